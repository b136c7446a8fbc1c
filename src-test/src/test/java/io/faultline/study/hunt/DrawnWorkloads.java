package io.faultline.study.hunt;

import io.faultline.config.pattern.SplitMix64;

/** The hunt's generator, for the tests of other packages. */
public final class DrawnWorkloads {
  private DrawnWorkloads() {}

  /** The next workload, as an experiment that names no kernel. */
  public static String next(SplitMix64 random) {
    return KernelWorkload.drawn(random).text();
  }
}
