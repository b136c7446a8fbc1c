package io.faultline.actors.memory;

/**
 * The reclaims for the next page of one charge that follow a failed write to swap. Linux does not
 * count them. The emulation does, so that every run ends.
 */
final class FailingReclaims {

  /** So many that free pages, but do not lower the usage, are taken for a livelock. */
  static final int MOST_IN_CIRCLES = 1024;

  /**
   * Some charges wait for writes or other reclaims after the kernel's retries are used up. They
   * stop that after so many that free nothing.
   */
  private static final int MOST_FRUITLESS = 32;

  private long failuresSeen = -1;
  private int mostAllocated;
  private long leastUsage = Long.MAX_VALUE;
  private int inCircles;
  private int fruitless;

  /**
   * A reclaim has ended.
   *
   * @param failures {@link FailedWrites#completions}
   * @param allocated the frames that the charge has
   * @param usage the pages in use in the reclaimed cgroup or machine
   */
  void ended(long failures, int allocated, boolean progress, long usage) {
    boolean failed = failuresSeen >= 0 && failures > failuresSeen;
    failuresSeen = failures;
    if (allocated > mostAllocated) {
      mostAllocated = allocated;
      leastUsage = Long.MAX_VALUE;
      inCircles = 0;
      fruitless = 0;
    } else if (progress && (failed || any())) {
      inCircles = usage < leastUsage ? 1 : inCircles + 1;
      leastUsage = Math.min(leastUsage, usage);
    } else if (failed) {
      fruitless++;
    }
  }

  boolean any() {
    return inCircles + fruitless > 0;
  }

  boolean isWorthWaiting() {
    return fruitless < MOST_FRUITLESS;
  }

  boolean isLivelock() {
    return inCircles >= MOST_IN_CIRCLES;
  }
}
