package io.faultline.actors.memory;

import io.faultline.actors.memory.MemoryWaits.Event;

/** What a {@link ReclaimJob} is doing. Each state says what ends it. */
sealed interface ReclaimState {

  /** What ends the state, as the object of "waits for". */
  String awaited();

  /** Whether the job continues in zswap's shrinker, and not with its next scan. */
  default boolean inShrinker() {
    return false;
  }

  /** Its thread works. */
  enum Running implements ReclaimState {
    /** It is in {@link Reclaim#step}, which takes no time. */
    SCANNING("nothing"),
    /** It evicts a batch, or spends CPU time, until {@link MemoryMessage.BatchEnded}. */
    IN_BATCH("the end of its batch"),
    /** VMAs walk their page tables for it, until the last {@link MemoryMessage.Walked}. */
    WALKING("a walk of page tables");

    private final String awaited;

    Running(String awaited) {
      this.awaited = awaited;
    }

    @Override
    public String awaited() {
      return awaited;
    }
  }

  /** Its thread is in {@code reclaim_throttle}. */
  enum Throttled implements ReclaimState {
    /** Until fewer pages are isolated, or {@link MemoryMessage.ThrottleExpired}. */
    ISOLATED("other reclaims to put back their pages"),
    /** A round has freed nothing. It pauses until {@link MemoryMessage.NoProgressEnded}. */
    NO_PROGRESS(Event.SLEEP_ENDED.phrase),
    /** kswapd rests until enough writes have ended, or {@link MemoryMessage.KswapdRested}. */
    WRITEBACK(Event.SWAP_WRITES_ENDED.phrase);

    private final String awaited;

    Throttled(String awaited) {
      this.awaited = awaited;
    }

    @Override
    public String awaited() {
      return awaited;
    }
  }

  /**
   * It has called zswap's shrinker, until {@link MemoryMessage.Shrunk} or {@link
   * MemoryMessage.ShrinkerBlocked}.
   *
   * @param writer the one of the {@link Writers} by which the drives know the shrinker's writes
   */
  record InShrinker(int writer) implements ReclaimState {
    @Override
    public boolean inShrinker() {
      return true;
    }

    @Override
    public String awaited() {
      return "zswap's shrinker";
    }
  }

  /**
   * It sleeps until a drive admits its writes with {@link MemoryMessage.Congested}, or until the
   * end of a write frees a bio.
   */
  record Blocked(int writer, boolean inShrinker) implements ReclaimState {
    @Override
    public String awaited() {
      return "a drive to admit its writes";
    }
  }

  /**
   * A push-out or a hibernation can free nothing until {@link Event#SWAP_WRITES_ENDED}.
   *
   * @param all whether it waits for all writes, and not only for the next
   * @param asleep whether its thread has given up its CPU
   */
  record AwaitingWrites(boolean all, boolean asleep) implements ReclaimState {
    @Override
    public String awaited() {
      return Event.SWAP_WRITES_ENDED.phrase;
    }
  }

  /** Its thread has asked for a CPU, until {@link Dispatched}. */
  record AwaitingCpu(boolean inShrinker) implements ReclaimState {
    @Override
    public String awaited() {
      return "a CPU";
    }
  }
}
