package io.faultline.trace;

import io.faultline.trace.SwapIn.Region;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Numbers the pages of a capture. Each VMA and shared memory object becomes a mapping, without the
 * ranges of 2 MiB in which nothing was swapped in. VMA readahead does not cross their bounds.
 */
final class CapturedPages {
  private static final int RANGE_SHIFT = 9;
  static final int RANGE = 1 << RANGE_SHIFT;

  private record Numbered(int mapping, SortedMap<Long, Integer> ranges) {}

  private final Map<Region, Numbered> regions = new LinkedHashMap<>();
  private final List<TraceMapping> mappings = new ArrayList<>();

  CapturedPages(List<SwapIn> swapIns, TraceReading reading) {
    for (SwapIn each : swapIns) {
      regions
          .computeIfAbsent(each.region(), any -> new Numbered(regions.size(), new TreeMap<>()))
          .ranges()
          .put(each.page() >>> RANGE_SHIFT, 0);
    }

    reading.reached(
        swapIns.size(),
        regions.values().stream().mapToLong(each -> each.ranges().size()).sum() * RANGE);
    TraceNames names = new TraceNames();
    regions.forEach(
        (region, numbered) -> {
          int pages = 0;
          for (Map.Entry<Long, Integer> range : numbered.ranges().entrySet()) {
            range.setValue(pages);
            pages += RANGE;
          }
          mappings.add(
              region.shmem()
                  ? TraceMapping.ofShmem(names.numbered("shmem-"), pages)
                  : new TraceMapping(names.numbered("anon-"), false, pages));
        });
  }

  List<TraceMapping> mappings() {
    return List.copyOf(mappings);
  }

  int mapping(SwapIn swapIn) {
    return of(swapIn).mapping();
  }

  int page(SwapIn swapIn) {
    return Objects.requireNonNull(of(swapIn).ranges().get(swapIn.page() >>> RANGE_SHIFT))
        + (int) (swapIn.page() & (RANGE - 1));
  }

  private Numbered of(SwapIn swapIn) {
    return Objects.requireNonNull(regions.get(swapIn.region()));
  }
}
