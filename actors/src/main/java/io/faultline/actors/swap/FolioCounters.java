package io.faultline.actors.swap;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The {@link FolioStat}s of each size of large folios, as one actor has counted them. */
public final class FolioCounters {

  /** {@code HPAGE_PMD_ORDER} on x86-64. */
  private static final int LARGEST_ORDER = 9;

  /**
   * The counters of one size.
   *
   * @param values in the order of {@link FolioStat}
   */
  public record Size(int pages, List<Long> values) {

    public long get(FolioStat stat) {
      return values.get(stat.ordinal());
    }

    /** Folios that were read. */
    public long swpin() {
      return get(FolioStat.SWPIN);
    }

    /** Faults that had to try a smaller size. */
    public long swpinFallback() {
      return get(FolioStat.SWPIN_FALLBACK);
    }
  }

  private final long[][] byOrder = new long[LARGEST_ORDER + 1][FolioStat.values().length];

  /** Counts one folio. Single pages have no such counters. */
  public void count(FolioStat stat, int pages) {
    if (pages > 1) {
      byOrder[Integer.numberOfTrailingZeros(pages)][stat.ordinal()]++;
    }
  }

  /** Adds what another actor has counted. */
  public FolioCounters add(FolioCounters other) {
    for (int order = 0; order <= LARGEST_ORDER; order++) {
      for (FolioStat stat : FolioStat.values()) {
        byOrder[order][stat.ordinal()] += other.byOrder[order][stat.ordinal()];
      }
    }
    return this;
  }

  /** The events since an earlier reading, and the present levels. */
  public FolioCounters since(FolioCounters before) {
    FolioCounters result = new FolioCounters().add(this);
    for (int order = 0; order <= LARGEST_ORDER; order++) {
      for (FolioStat stat : FolioStat.values()) {
        result.byOrder[order][stat.ordinal()] -=
            stat.isLevel() ? 0 : before.byOrder[order][stat.ordinal()];
      }
    }
    return result;
  }

  /** The sizes that have a counter above 0, ascending. */
  public List<Size> sizes() {
    return IntStream.rangeClosed(0, LARGEST_ORDER)
        .filter(order -> Arrays.stream(byOrder[order]).anyMatch(value -> value > 0))
        .mapToObj(order -> new Size(1 << order, Arrays.stream(byOrder[order]).boxed().toList()))
        .toList();
  }
}
