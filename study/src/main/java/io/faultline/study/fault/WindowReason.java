package io.faultline.study.fault;

import io.faultline.actors.observe.LedgerEntry;
import io.faultline.actors.readahead.SwapinNrPages;
import io.faultline.actors.readahead.VmaReadahead;
import io.faultline.config.Experiment;
import io.faultline.config.ReadaheadSpec;

/** Says why a window has its size, by the arithmetic of {@code __swapin_nr_pages}. */
final class WindowReason {

  private WindowReason() {}

  /** Explains a decision; {@code byAddresses} says whether its window lies around an address. */
  static String of(
      Experiment experiment, LedgerEntry.Spent decision, int previous, boolean byAddresses) {
    int hits = decision.hits();
    int window = decision.window();
    int cluster = experiment.machine().pageCluster();
    String algorithm = experiment.readahead().algorithm();
    if (algorithm.equals(ReadaheadSpec.FIXED)) {
      return "The window is fixed by page-cluster " + cluster + ".";
    } else if (!algorithm.equals(ReadaheadSpec.HITS)) {
      return "The heuristic " + algorithm + " chose this size.";
    } else if (hits == 0) {
      return withoutHits(decision, previous, byAddresses ? "fault" : "miss without hits");
    }
    int wanted = SwapinNrPages.pages(0, 0, hits, Integer.MAX_VALUE, 0);
    String sum = FaultSteps.count(hits, "hit") + " + 2, rounded up to a power of two, is " + wanted;
    if (window == wanted) {
      return sum + ".";
    } else if (window > wanted) {
      return sum + ", but a window is at least half of the previous one.";
    }
    boolean ceiling = byAddresses && cluster > VmaReadahead.ORDER_CEILING;
    return sum
        + (ceiling ? ". VMA readahead" : ". page-cluster " + cluster)
        + " allows at most "
        + window
        + ".";
  }

  private static String withoutHits(LedgerEntry.Spent decision, int previous, String before) {
    String adjacent = "next to that of the previous " + before;
    if (decision.window() == 1) {
      return "There were no hits, and the page is not " + adjacent + ".";
    } else if (decision.window() > 2 || previous == 4) {
      return "There were no hits, so the window shrinks to half of the previous one."
          + (decision.stolen() ? " Hits of other tasks had opened that." : "");
    }
    return previous > 0
        ? "There were no hits, but the page is " + adjacent + "."
        : "There were no hits. The page is " + adjacent + ", or the previous window had 4 pages.";
  }
}
