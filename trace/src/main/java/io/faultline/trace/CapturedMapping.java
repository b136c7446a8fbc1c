package io.faultline.trace;

import io.faultline.trace.SwapIn.Region;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the swap-ins show about one mapping of a capture.
 *
 * @param processes for each thread that uses it, the index of its process among those that do
 * @param firstWindows for each process, the pages of its first window by address; 0 if unknown
 * @param forked whether other processes refer to its slots too
 * @param folioSizes the sum of the sizes of the large folios that were read, in pages
 */
public record CapturedMapping(
    SortedMap<Integer, Integer> processes,
    List<Integer> firstWindows,
    boolean forked,
    int folioSizes) {
  /** The window that the four hits of an unused readahead state allow. */
  public static final int FRESH_WINDOW = 8;

  /** The map gives the index of a thread by its ID. */
  static CapturedMapping of(
      CaptureFacts facts, List<SwapIn> swapIns, Map<Integer, Integer> threads) {
    Map<Region, Integer> regions = new HashMap<>();
    SortedMap<Integer, Integer> processes = new TreeMap<>();
    List<Integer> windows = new ArrayList<>();
    boolean readsAhead = facts.usesVmaReadahead() && facts.window() > 1;
    int folioSizes = 0;
    boolean forked = false;
    for (SwapIn each : swapIns) {
      int process = regions.computeIfAbsent(each.region(), any -> regions.size());
      if (process == windows.size()) {
        windows.add(0);
      }
      processes.putIfAbsent(Objects.requireNonNull(threads.get(each.thread())), process);
      folioSizes |= each.folioPages() & ~1;
      if (each.region().shmem()) {
        continue;
      }
      if (facts.isZram(each.slot().area())) {
        // On zram, only a slot with several references has a window.
        forked |= each.reads().size() > each.folioPages();
      } else if (readsAhead && windows.get(process) == 0) {
        windows.set(process, each.reads().size());
      }
    }
    return new CapturedMapping(
        Collections.unmodifiableSortedMap(processes),
        List.copyOf(windows),
        forked || regions.size() > 1,
        folioSizes);
  }
}
