package io.faultline.actors.machine;

import io.faultline.actors.swap.FolioStat;
import io.faultline.config.FolioSpec;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * The metrics of large folios, such as {@code hugepages.64kB.swpout} and its sum over all sizes,
 * {@code hugepages.swpout}. They are 0 in a run without large folios, so that it can be a baseline.
 */
public final class FolioMetrics {

  private static final String PREFIX = "hugepages.";

  private FolioMetrics() {}

  /** Whether a name, or a pattern for names, is about these metrics. */
  public static boolean includes(String name) {
    return name.startsWith(PREFIX);
  }

  /** The sum of a counter over some sizes, given as a sum of powers of two in pages. */
  public static long count(MachineReport run, FolioStat stat, int sizes) {
    return run.folios().stream()
        .filter(size -> (size.pages() & sizes) != 0)
        .mapToLong(size -> size.get(stat))
        .sum();
  }

  static void addTo(Map<String, ToDoubleFunction<MachineReport>> all) {
    addCounters(all, PREFIX, ~0);
    all.put(PREFIX + "unused.zeroed", run -> run.unused().zeroed());
    all.put(PREFIX + "unused.read", run -> run.unused().read());
    all.put(PREFIX + "unused.written", run -> run.unused().written());
    all.put(PREFIX + "unused.resident", run -> run.unused().resident());
    for (int pages = FolioSpec.SMALLEST; pages <= FolioSpec.LARGEST; pages *= 2) {
      addCounters(all, PREFIX + FolioSpec.key(pages) + ".", pages);
    }
  }

  private static void addCounters(
      Map<String, ToDoubleFunction<MachineReport>> all, String prefix, int sizes) {
    for (FolioStat stat : FolioStat.values()) {
      all.put(prefix + stat.word(), run -> count(run, stat, sizes));
    }
  }
}
