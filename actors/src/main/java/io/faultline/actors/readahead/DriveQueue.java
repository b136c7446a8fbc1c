package io.faultline.actors.readahead;

import io.faultline.actors.readahead.FaultContext.Backing;

/**
 * What {@link Lookahead} knows about the drive of a swap area. While other threads miss too, it
 * bounds the pages in flight by a budget, as TCP does: the budget starts small, grows while misses
 * are as fast as they have been at best, and shrinks while they are slower.
 */
final class DriveQueue {

  /** A drive that takes longer for one page probably limits its requests, as a cloud disk does. */
  private static final long SLOW_NANOS = 250_000;

  /** The average latency means little before so many misses. */
  private static final int SETTLING_MISSES = 16;

  /** The budget counts sixteenths of a page. */
  private static final int PAGE = 16;

  private static final int LEAST_BUDGET = 8 * PAGE;

  /** Linux's own largest window, besides the page that missed. */
  private static final int SMALL_WINDOW = 7;

  /** So few pages can all be under writeback, and reclaim kills if their writes wait too long. */
  private static final int TINY_MEMORY = 256;

  private static final int SHARED_DISK_PAGES = 64;
  private static final long LONG_AGO = Long.MIN_VALUE / 2;

  private int budget = LEAST_BUDGET;
  private int misses;
  private long bestLatency;
  private int lastTask = -1;
  private long lastMiss = LONG_AGO;

  /** The last miss of another thread than {@link #lastTask}. */
  private long otherMiss = LONG_AGO;

  private long tinyMiss = LONG_AGO;

  void missed(Fault fault) {
    long quiet = fault.quietLatency().orElse(0);
    if (misses < SETTLING_MISSES || bestLatency == 0) {
      misses = Math.min(SETTLING_MISSES, misses + 1);
      bestLatency = quiet;
    } else { // It drifts upward, in case the drive has become slower for good.
      bestLatency = Math.min(bestLatency + bestLatency / 8192, Math.min(quiet, latency(fault)));
    }
    budget += isBusy(fault) ? -budget / 16 : PAGE / 2;
    budget = Math.min(Math.max(LEAST_BUDGET, budget), 256 * PAGE);

    otherMiss = otherMiss(fault);
    lastTask = fault.task();
    lastMiss = fault.nanos();
    tinyMiss = fault.capacity() < TINY_MEMORY ? lastMiss : tinyMiss;
  }

  /** Whether a request costs much more than the transfer of a page. */
  boolean isSlow(Fault fault) {
    return rotates(fault) || bestLatency > SLOW_NANOS;
  }

  /** Whether misses wait in a queue. The seeks of a disk vary too much to tell. */
  boolean isBusy(Fault fault) {
    return !rotates(fault) && bestLatency > 0 && latency(fault) > bestLatency + bestLatency / 4;
  }

  /** Whether another thread has lately missed. */
  boolean isShared(Fault fault) {
    return isRecent(fault, otherMiss(fault));
  }

  /** Whether a tiny cgroup has lately missed. */
  boolean servesTinyMemory(Fault fault) {
    return isRecent(fault, tinyMiss);
  }

  /** The most pages that a fault may add to the queue. A miss may always match Linux's window. */
  int allowance(Fault fault, boolean miss) {
    if (!isShared(fault)) {
      return Integer.MAX_VALUE;
    } else if (rotates(fault)) {
      // A disk serves a nearby request first, so the others get their turn only if there is none.
      return miss ? SHARED_DISK_PAGES : 0;
    }
    int least = !miss ? 0 : isSlow(fault) ? 2 * SMALL_WINDOW + 1 : SMALL_WINDOW;
    return Math.max(least, budget / PAGE - fault.readsInFlight());
  }

  /** The slots on each side of a miss whose transfer costs about as much as its request. */
  int cheapNeighbors(Fault fault) {
    if (bestLatency == 0) {
      return 0;
    } else if (rotates(fault)) {
      return 64;
    }
    return isSlow(fault) ? 4 : isBusy(fault) ? 0 : 32;
  }

  /** The largest stride that is read with its gaps, because they cost less than more requests. */
  int denseStride(Fault fault, boolean full) {
    if (!isSlow(fault)) {
      return 1;
    }
    return full ? 2 : 8;
  }

  private long otherMiss(Fault fault) {
    return fault.task() == lastTask ? otherMiss : lastMiss;
  }

  private static boolean isRecent(Fault fault, long nanos) {
    return fault.nanos() - nanos < 16 * latency(fault);
  }

  private static long latency(Fault fault) {
    return fault.latency().orElse(0);
  }

  private static boolean rotates(Fault fault) {
    return fault.backing() == Backing.ROTATING;
  }
}
