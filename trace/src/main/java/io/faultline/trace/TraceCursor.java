package io.faultline.trace;

/**
 * One thread's way through a trace, a step at a time. It belongs to one reader; a trace has any
 * number of them at once, each from the beginning.
 */
public interface TraceCursor {

  /** What a thread does next. */
  enum Step {
    /** It makes accesses to one mapping. */
    ACCESSES,
    /** Pages of a mapping are given back: what was in them is gone. */
    GIVES_BACK,
    /** It goes on when another thread has made so many accesses. */
    WAITS,
    /** It sleeps for {@link TraceCursor#sleepNanos}. */
    SLEEPS,
    /** It has ended. */
    ENDS
  }

  /** Most accesses of a step. */
  int MOST_ACCESSES = 64;

  /** Goes to the next step; after the end it stays there. */
  Step advance();

  /** Index of the mapping that the step is about. */
  int mapping();

  /** Pages that are accessed, in order; 1 to {@link #MOST_ACCESSES}, a new array for each step. */
  int[] pages();

  /**
   * For each access twice the processor time since the one before, in nanoseconds, plus one if it
   * stores; a new array for each step.
   */
  long[] costs();

  /** Whether the accesses are made by {@code read()} or {@code write()} on a file or shmem. */
  boolean byCalls();

  /** How long the thread sleeps, in nanoseconds. */
  long sleepNanos();

  /** First page that is given back. */
  int first();

  /** One past the last page that is given back. */
  int end();

  /** Index of the thread that is waited for. */
  int thread();

  /** How many accesses that thread must have made. */
  long accesses();
}
