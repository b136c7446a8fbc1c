package io.faultline.actors.work;

import io.faultline.config.LockClass;

/**
 * What {@code /proc/lock_stat} reports for a class of locks.
 *
 * @param contentions the acquisitions that had to wait
 * @param waitNanos the CPU time spent spinning, added up over all CPUs
 * @param holdNanos the time for which they were held, including the transfers of cache lines
 * @param busiestHoldNanos the longest such time of a single lock
 */
public record LockStat(
    LockClass lock,
    long acquisitions,
    long contentions,
    long waitNanos,
    long holdNanos,
    long busiestHoldNanos) {

  /** Adds the locks of the same class that another actor owns. */
  public LockStat plus(LockStat other) {
    return new LockStat(
        lock,
        acquisitions + other.acquisitions,
        contentions + other.contentions,
        waitNanos + other.waitNanos,
        holdNanos + other.holdNanos,
        Math.max(busiestHoldNanos, other.busiestHoldNanos));
  }
}
