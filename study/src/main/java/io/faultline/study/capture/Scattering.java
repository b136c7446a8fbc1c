package io.faultline.study.capture;

import io.faultline.actors.observe.SlotOrder;

/**
 * The definition of a scattered reader, in experiments and in captures. A reader is scattered if it
 * meets these thresholds as it ran, and also in a control run with a readahead state of its own.
 */
public final class Scattering {
  private static final int LEAST_SWAP_INS = 64;

  /** Twice the misses of a healthy scan with the default window of eight pages. */
  private static final double LEAST_SHARE = 0.25;

  private Scattering() {}

  /** Whether one run meets the thresholds. */
  public static boolean showsIn(SlotOrder.Counts counts, int pageCluster) {
    double least = Math.max(LEAST_SHARE, Math.scalb(2.0, -pageCluster));
    return counts.sequential() >= Math.max(LEAST_SWAP_INS, counts.swapIns() / 2)
        && 1 - counts.adjacentShare() > least
        && counts.missShare() > least;
  }
}
