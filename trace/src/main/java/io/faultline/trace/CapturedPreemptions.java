package io.faultline.trace;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Takes the time for which a thread had lost its CPU out of its swap-ins. That time is known only
 * where a swap-in has nothing to sleep for: in zram or zswap, and without reclaim.
 */
record CapturedPreemptions(List<SwapIn> swapIns, Optional<String> note) {
  /** Far more than the time of a decompression varies. */
  private static final long SHORTEST_NANOS = 200_000;

  static CapturedPreemptions of(CaptureFacts facts, List<SwapIn> listed, boolean reclaims) {
    boolean onlyZswap = facts.ownGrowth("pswpin").orElse(1) == 0;
    Predicate<SwapIn> runs = each -> onlyZswap || facts.isZram(each.slot().area());
    long[] ofPages =
        listed.stream()
            .filter(runs.and(SwapIn::missed))
            .mapToLong(each -> each.nanos() / pages(each))
            .sorted()
            .toArray();
    if (reclaims || ofPages.length == 0) {
      return new CapturedPreemptions(listed, Optional.empty());
    }
    long usual = ofPages[ofPages.length / 2];
    // A hit may have waited for all that another thread read.
    int most = listed.stream().mapToInt(CapturedPreemptions::pages).max().orElseThrow();
    List<SwapIn> shortened =
        listed.stream()
            .map(
                each ->
                    runs.test(each)
                            && each.nanos()
                                > 2 * usual * (each.missed() ? pages(each) : most) + SHORTEST_NANOS
                        ? each.lasting(usual * pages(each))
                        : each)
            .toList();
    double share = 1 - (double) waited(shortened) / waited(listed);
    return new CapturedPreemptions(
        shortened,
        share > Capture.NOTABLE
            ? Optional.of(
                "Threads seem to have been preempted for %s %% of their time in swap-ins, which counts as a pause."
                    .formatted(Math.round(100 * share)))
            : Optional.empty());
  }

  private static int pages(SwapIn swapIn) {
    return Math.max(1, swapIn.reads().size());
  }

  private static long waited(List<SwapIn> swapIns) {
    return swapIns.stream().mapToLong(SwapIn::nanos).sum();
  }
}
