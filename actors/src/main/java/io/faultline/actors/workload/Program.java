package io.faultline.actors.workload;

/** The steps of a thread. Each call makes a new cursor, so a second one can look ahead. */
public interface Program {
  /** A position among the steps. */
  interface Cursor {
    /** The next step; {@link Step#EXIT} at the end and after it. */
    Step next();

    /** The step that replaces all others when the thread is stopped or killed. */
    default Step abort() {
      return Step.EXIT;
    }
  }

  /** The steps that fill its memory in the setup phase. */
  default Cursor populate() {
    return () -> Step.EXIT;
  }

  default Cursor warmUp() {
    return () -> Step.EXIT;
  }

  /**
   * The steps of the measured phase.
   *
   * @param position for a pattern, the accesses of its warm-up; for a build, the number of the
   *     process
   */
  Cursor run(long position);
}
