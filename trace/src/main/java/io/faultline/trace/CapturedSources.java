package io.faultline.trace;

import io.faultline.trace.CapturedLayout.Place;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/** Tells from its time where a miss found its data. The counters only set bounds. */
final class CapturedSources {
  /**
   * No drive answers sooner. The kernel has filled the page with zeros, or another thread has read
   * it.
   */
  static final long FASTEST_DRIVE_NANOS = 6000;

  /** Decompressing a page takes less, and a read from flash takes more. */
  static final long SLOWEST_ZSWAP_NANOS = 25_000;

  private final CaptureFacts facts;
  private final Set<SwapIn> fromZswap = Collections.newSetFromMap(new IdentityHashMap<>());
  private final double zswapShare;

  CapturedSources(CaptureFacts facts, List<SwapIn> swapIns) {
    this.facts = facts;
    List<SwapIn> misses =
        swapIns.stream()
            .filter(SwapIn::missed)
            .sorted(Comparator.comparingLong(SwapIn::lastReadNanos))
            .toList();
    long fast = misses.stream().filter(each -> each.lastReadNanos() < SLOWEST_ZSWAP_NANOS).count();
    long least = misses.size() - facts.ownGrowth("pswpin").orElse(misses.size());
    misses.stream()
        .limit(Math.min(Math.max(fast, least), facts.ownGrowth("zswpin").orElse(0)))
        .forEach(fromZswap::add);
    zswapShare = (double) fromZswap.size() / Math.max(1, misses.size());
  }

  /** The share of the misses that zswap served. */
  double zswapShare() {
    return zswapShare;
  }

  Place of(SwapIn miss) {
    if (fromZswap.contains(miss) || zswapShare == 1) {
      return Place.ZSWAP;
    }
    return miss.nanos() < FASTEST_DRIVE_NANOS && !facts.isZram(miss.slot().area())
        ? Place.SWAP_CACHE
        : Place.DEVICE;
  }
}
