package io.faultline.actors.memory.lru;

import java.util.Arrays;

/**
 * How often the evicted pages of each tier come back, and which tiers are therefore spared: {@code
 * get_tier_idx} and {@code reset_ctrl_pos} of mm/vmscan.c, since v6.14 (7.3.4 [V]).
 */
final class Tiers {

  /** The highest tier: that of the working set. */
  static final int WORKINGSET = 3;

  /** {@code MIN_LRU_BATCH}: fewer refaults say nothing. */
  private static final int FEW = 64;

  private final long[] refaulted = new long[WORKINGSET + 1];
  private final long[] total = new long[WORKINGSET + 1];

  /** Pages were evicted or spared. */
  void met(int tier, int pages) {
    total[tier] += pages;
  }

  /** Pages came back soon. */
  void refaulted(int tier, int pages) {
    refaulted[tier] += pages;
  }

  /** The oldest generation is gone: what was counted weighs half. */
  void halve() {
    for (int tier = 0; tier <= WORKINGSET; tier++) {
      refaulted[tier] /= 2;
      total[tier] /= 2;
    }
  }

  /**
   * {@code get_type_to_scan}: whether these file pages come back more seldom than anonymous ones,
   * weighed by swappiness.
   *
   * @param tiers how many count, from the lowest
   */
  boolean goBefore(Tiers anon, int swappiness, int tiers) {
    long back = sum(refaulted, tiers);
    return back < FEW
        || (double) back * (sum(anon.total, tiers) + FEW) * swappiness
            <= (sum(anon.refaulted, tiers) + 1.0)
                * sum(total, tiers)
                * (ScanBalance.MAX_SWAPPINESS - swappiness);
  }

  /** Refaults per 4096 evictions of all tiers, 1 to 4096. Without evictions it is 4096. */
  long rate() {
    long back = sum(refaulted, refaulted.length) + FEW;
    return Math.max(1, Math.min(4096, back * 4096 / (sum(total, total.length) + FEW)));
  }

  private static long sum(long[] counts, int tiers) {
    return Arrays.stream(counts, 0, tiers).sum();
  }

  /**
   * {@code positive_ctrl_err} for each tier: the last one below the first tier that refaults more
   * often than tier 0 of a reference. Each side's rate is divided by its gain.
   */
  int highestEvicted(int gain, Tiers reference, int referenceGain) {
    for (int tier = 1; tier <= WORKINGSET; tier++) {
      if (refaulted[tier] >= FEW
          && (double) refaulted[tier] * (reference.total[0] + FEW) * referenceGain
              > (reference.refaulted[0] + 1.0) * total[tier] * gain) {
        return tier - 1;
      }
    }
    return WORKINGSET;
  }
}
