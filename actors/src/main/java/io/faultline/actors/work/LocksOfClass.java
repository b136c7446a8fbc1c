package io.faultline.actors.work;

import io.faultline.config.LockClass;
import java.util.Arrays;
import java.util.LongSummaryStatistics;
import org.jspecify.annotations.Nullable;

/**
 * The locks of one class that an actor owns, and their statistics. Each is made when first used.
 */
final class LocksOfClass {

  private final LockClass lock;

  /** By the part that a CPU uses if a patch has split the locks, and then by number. */
  private final @Nullable SpinLock[][] parts;

  /** The only part if the locks are not split, and otherwise empty. */
  private @Nullable SpinLock[] unsplit = {};

  final boolean isRemoved;

  /** By part, the time for which a semaphore was held. It replaces the time of its cache line. */
  final long[] sleepingHolds;

  long acquisitions;
  long contentions;
  long waitNanos;

  /** Each lock is split into so many. With 0, the class is removed. */
  LocksOfClass(LockClass lock, int ways) {
    this.lock = lock;
    this.sleepingHolds = new long[lock == LockClass.MMAP_LOCK ? ways : 0];
    this.parts = new SpinLock[Math.max(1, ways)][0];
    this.isRemoved = ways == 0;
  }

  SpinLock get(int number, int cpu) {
    SpinLock found = number < unsplit.length ? unsplit[number] : null;
    return found != null ? found : inPart(cpu % parts.length, number);
  }

  private SpinLock inPart(int part, int number) {
    @Nullable SpinLock[] locks = parts[part];
    SpinLock found = number < locks.length ? locks[number] : null;
    return found != null ? found : add(part, number);
  }

  private SpinLock add(int part, int number) {
    if (number >= parts[part].length) {
      parts[part] = Arrays.copyOf(parts[part], Math.max(number + 1, 2 * parts[part].length));
      if (parts.length == 1) {
        unsplit = parts[0];
      }
    }
    SpinLock added = new SpinLock();
    parts[part][number] = added;
    return added;
  }

  void waited(long nanos) {
    waitNanos += nanos;
    contentions += nanos > 0 ? 1 : 0;
  }

  void reset() {
    Arrays.fill(sleepingHolds, 0);
    acquisitions = 0;
    contentions = 0;
    waitNanos = 0;
    for (@Nullable SpinLock[] part : parts) {
      for (SpinLock each : part) {
        if (each != null) {
          each.heldNanos = 0;
        }
      }
    }
  }

  LockStat stat() {
    if (sleepingHolds.length > 0) {
      LongSummaryStatistics holds = Arrays.stream(sleepingHolds).summaryStatistics();
      return new LockStat(
          lock, acquisitions, contentions, waitNanos, holds.getSum(), holds.getMax());
    }
    long holdNanos = 0;
    long busiest = 0;
    for (@Nullable SpinLock[] part : parts) {
      for (SpinLock each : part) {
        long held = each == null ? 0 : each.heldNanos;
        holdNanos += held;
        busiest = Math.max(busiest, held);
      }
    }
    return new LockStat(lock, acquisitions, contentions, waitNanos, holdNanos, busiest);
  }
}
