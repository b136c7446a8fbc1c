package io.faultline.study.capture;

import io.faultline.trace.SwapIn;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.Predicate;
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

  /** Files that are too short for a stream, if read from last to first, are this far apart. */
  private static final int SLOTS_TO_NEXT_FILE = 2 * SHORTEST;

  private static final int FOLLOWED = 64;

  /**
   * The share of its way by which a stream must have advanced. Steps of -1 and +3 give one half.
   */
  private static final double PROGRESS = 0.4;

  /**
   * A swap-in of a stream.
   *
   * @param position its page, as if the files of the stream were joined into one
   */
  record Step(SwapIn swapIn, long position) {
    private Step followedBy(SwapIn next) {
      boolean sameRegion = swapIn.region().equals(next.region());
      return new Step(next, position + (sameRegion ? next.page() - swapIn.page() : 1));
    }
  }

  private Streams() {}

  static List<List<Step>> of(List<SwapIn> swapIns) {
    List<List<Step>> all = new ArrayList<>();
    List<List<Step>> recent = new ArrayList<>();
    for (SwapIn each : swapIns) {
      int index = latest(recent, last -> continues(last, each));
      if (index < 0) {
        int file = latest(recent, last -> last.region().shmem());
        index = file >= 0 && opensNextFile(end(recent.get(file)).swapIn(), each) ? file : -1;
      }
      List<Step> run = index < 0 ? new ArrayList<>() : recent.remove(index);
      run.add(index < 0 ? new Step(each, each.page()) : end(run).followedBy(each));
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

  /** The index of the most recent run whose last swap-in fits, or -1. */
  private static int latest(List<List<Step>> recent, Predicate<SwapIn> fits) {
    int index = recent.size() - 1;
    while (index >= 0 && !fits.test(end(recent.get(index)).swapIn())) {
      index--;
    }
    return index;
  }

  private static Step end(List<Step> run) {
    return run.get(run.size() - 1);
  }

  private static boolean continues(SwapIn last, SwapIn next) {
    return last.region().equals(next.region())
        && Math.abs(next.page() - last.page()) < REACH + last.folioPages();
  }

  /** Files have no order but that of their slots. */
  private static boolean opensNextFile(SwapIn last, SwapIn next) {
    return next.region().shmem()
        && !next.region().equals(last.region())
        && next.page() < REACH
        && next.slot().area() == last.slot().area()
        && Math.abs(next.slot().offset() - last.slot().offset())
            < SLOTS_TO_NEXT_FILE + last.folioPages();
  }

  private static boolean advances(List<Step> run) {
    long way =
        IntStream.range(1, run.size())
            .mapToLong(i -> Math.abs(run.get(i).position() - run.get(i - 1).position()))
            .sum();
    LongSummaryStatistics pages = run.stream().mapToLong(Step::position).summaryStatistics();
    return pages.getMax() - pages.getMin() > PROGRESS * way;
  }
}
