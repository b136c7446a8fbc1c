package io.faultline.actors.memory;

import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.Fate;
import java.util.function.IntFunction;

/**
 * Who a {@link ReclaimJob} works for. It decides how the reclaim continues after each batch, and
 * completes it. The other methods are what the kernel's callers put into {@code scan_control}.
 */
interface Requester {

  /** The kernel's entry into reclaim. */
  enum Caller {
    CHARGE(true),
    KSWAPD(true),
    /** A write to {@code memory.reclaim}. */
    WRITER(false),
    /** The push-out of all pages at the end of the setup phase. */
    PUSH_OUT(false),
    /** {@code shrink_all_memory}. */
    HIBERNATION(true),
    /** {@code madvise(MADV_PAGEOUT)}. */
    ADVICE(false);

    /** Whether it reclaims for lack of frames, and not because a user has asked for it. */
    final boolean needsFrames;

    Caller(boolean needsFrames) {
      this.needsFrames = needsFrames;
    }
  }

  /** A batch is over, and no drive holds back its writes. */
  void batchEnded(ReclaimJob job);

  /** The job has reached its goal, or has scanned everything. */
  void finished(ReclaimJob job);

  Caller caller();

  /**
   * Its name in the report of a run that is stuck.
   *
   * @param names gives the name of a thread
   */
  String name(IntFunction<String> names);

  /** The task or kswapd that a test can hold; {@link MemoryMessage#NO_TASK} for any other. */
  default int thread() {
    return MemoryMessage.NO_TASK;
  }

  /** The task that {@link Congestion} takes off its CPU, or {@link MemoryMessage#NO_TASK}. */
  default int sleepingTask() {
    return MemoryMessage.NO_TASK;
  }

  /** Whether the job has freed what it was started for. */
  default boolean isSatisfied(ReclaimJob job) {
    return job.reclaimed() >= job.goal || job.round().reachedGoal();
  }

  /** Whether there is use in another frame that nobody has chosen yet. */
  default boolean wantsMore() {
    return true;
  }

  /** {@code lru_add_drain_all}: whether it reaches the pages that wait on any processor. */
  default boolean drainsAll() {
    return true;
  }

  /** {@code sc_swappiness}. */
  default int swappiness(int vmSwappiness) {
    return vmSwappiness;
  }

  /** See {@link ReclaimJob#isInOuterPlug}. */
  default boolean isInOuterPlug() {
    return false;
  }

  /** {@code ignore_references}: whether it evicts pages that were found young. */
  default boolean ignoresReferences() {
    return false;
  }

  /** Whether its allocation lacks {@code __GFP_FS}. */
  default boolean isNofs() {
    return false;
  }

  /** Whether the OOM killer is invoked if the job frees nothing. */
  default boolean isLastAttempt() {
    return false;
  }

  /** See {@link PendingCharge#ranAgain}. */
  default boolean ranAgain(long now) {
    return false;
  }

  /** The job has got slots for so many pages. */
  default void gotSlots(int pages) {}

  /** A folio has got no slot. */
  default void gotNoSlot() {}

  /** Tells an observer what has become of evicted folios. */
  default void trace(Fate[] fates) {}
}
