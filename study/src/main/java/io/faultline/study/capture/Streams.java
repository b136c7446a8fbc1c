package io.faultline.study.capture;

import io.faultline.trace.SwapIn;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.IntStream;

/**
 * Finds the sequential streams among the swap-ins of one thread, which may alternate between many.
 */
final class Streams {
  /**
   * A step may be this long. Some pages are in memory, and PostgreSQL reads each block backward.
   */
  private static final int REACH = 4;

  /** A lookup of a large record gives a shorter run. This is two full windows. */
  static final int SHORTEST = 16;

  private static final int FOLLOWED = 64;

  /**
   * The share of its way by which a stream must have advanced. Steps of -1 and +3 give one half.
   */
  private static final double PROGRESS = 0.4;

  private Streams() {}

  static List<List<SwapIn>> of(List<SwapIn> swapIns) {
    List<List<SwapIn>> all = new ArrayList<>();
    List<List<SwapIn>> recent = new ArrayList<>();
    for (SwapIn each : swapIns) {
      int index = recent.size() - 1;
      while (index >= 0 && !continues(recent.get(index), each)) {
        index--;
      }
      List<SwapIn> run = index < 0 ? new ArrayList<>() : recent.remove(index);
      run.add(each);
      recent.add(run);
      if (run.size() == SHORTEST) {
        all.add(run);
      }
      if (recent.size() > FOLLOWED) {
        recent.remove(0);
      }
    }
    return all.stream().filter(Streams::advances).toList();
  }

  private static boolean continues(List<SwapIn> run, SwapIn next) {
    SwapIn last = run.get(run.size() - 1);
    return last.region().equals(next.region()) && Math.abs(next.page() - last.page()) <= REACH;
  }

  private static boolean advances(List<SwapIn> run) {
    long way =
        IntStream.range(1, run.size())
            .mapToLong(i -> Math.abs(run.get(i).page() - run.get(i - 1).page()))
            .sum();
    LongSummaryStatistics pages = run.stream().mapToLong(SwapIn::page).summaryStatistics();
    return pages.getMax() - pages.getMin() > PROGRESS * way;
  }
}
