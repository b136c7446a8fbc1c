package io.faultline.study.report;

import io.faultline.actors.machine.LeftInMemory;
import io.faultline.actors.machine.LeftInMemory.Cause;
import java.util.ArrayList;
import java.util.List;

/** Tells whose pages started in memory, although {@code push-out} puts all pages on swap. */
public final class StartText {

  private static final int MOST_NAMED = 4;

  private StartText() {}

  /** The sentences for one run; empty if it started as stated. */
  static String ofRun(List<LeftInMemory> left) {
    if (left.isEmpty()) {
      return "";
    }
    List<String> sentences = new ArrayList<>(List.of("Not all pages started on swap."));
    for (Cause cause : Cause.values()) {
      List<String> amounts =
          left.stream()
              .filter(each -> each.cause() == cause)
              .map(
                  each ->
                      each.pages() + (each.pages() == 1 ? " page of " : " pages of ") + each.name())
              .toList();
      if (!amounts.isEmpty()) {
        sentences.add(reason(cause) + " " + listed(amounts, "pages of ") + " in memory.");
      }
    }
    return String.join(" ", sentences);
  }

  private static String reason(Cause cause) {
    return switch (cause) {
      case SWAP_FULL -> "Swap was full, which left";
      case SWAP_MAX -> "A cgroup reached memory.swap.max, which left";
      case REFUSED -> "zram or zswap refused pages, which left";
      case UNKNOWN -> "Reclaim left";
    };
  }

  /**
   * The sentences for several runs, with a line end; empty if all started as stated.
   *
   * @param names for each run, the names of its {@link LeftInMemory}
   */
  public static String ofRuns(List<List<String>> names) {
    long runs = names.stream().filter(ofRun -> !ofRun.isEmpty()).count();
    if (runs == 0) {
      return "";
    }
    return ("In %s of %s runs, not all pages started on swap. Pages of %s stayed in memory."
            + " Check that the swap areas and the limits on swap have room for them.\n")
        .formatted(
            runs,
            names.size(),
            listed(names.stream().flatMap(List::stream).distinct().sorted().toList(), ""));
  }

  private static String listed(List<String> all, String beforeCount) {
    List<String> shown = new ArrayList<>(all);
    if (all.size() > MOST_NAMED + 1) {
      shown.subList(MOST_NAMED, all.size()).clear();
      shown.add(beforeCount + (all.size() - MOST_NAMED) + " others");
    }
    String last = shown.remove(shown.size() - 1);
    return shown.isEmpty() ? last : String.join(", ", shown) + " and " + last;
  }
}
