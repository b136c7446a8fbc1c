package io.faultline.actors.machine;

import io.faultline.protocol.SwapEntry;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The lengths of the runs in a swap layout. A run is a stretch of consecutive pages of one VMA or
 * object in consecutive slots, ascending or descending.
 */
public final class RunLengths {

  private final SortedMap<Integer, Long> pagesByLength = new TreeMap<>();
  private long pages;

  /**
   * Adds the runs of a VMA or an object.
   *
   * @param entries the swap entry of each page; {@link SwapEntry#NONE} if it is not on swap
   */
  public RunLengths add(long[] entries) {
    int length = 0;
    for (int page = 0; page < entries.length; page++) {
      if (entries[page] == SwapEntry.NONE) {
        continue;
      }
      length++;
      if (page + 1 == entries.length
          || entries[page + 1] == SwapEntry.NONE
          || Math.abs(entries[page + 1] - entries[page]) != 1) {
        pagesByLength.merge(length, (long) length, Long::sum);
        pages += length;
        length = 0;
      }
    }
    return this;
  }

  /** The number of pages on swap. */
  public long pages() {
    return pages;
  }

  /**
   * The length of the run that contains the median page; NaN without a page. Unlike the mean length
   * of the runs, it is neither raised by one long run nor lowered by a few scattered pages.
   */
  public double typical() {
    long seen = 0;
    for (Map.Entry<Integer, Long> length : pagesByLength.entrySet()) {
      seen += length.getValue();
      if (2 * seen >= pages) {
        return length.getKey();
      }
    }
    return Double.NaN;
  }
}
