package io.faultline.trace;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * The reclaim that went on during a capture. The replay keeps a cgroup at a limit, so that each
 * page that it reads evicts another one.
 *
 * @param pages the memory through which swapped-in pages passed
 * @param dirtyShare the share of the evicted pages that had to be written
 */
public record CapturedReclaim(int pages, double dirtyShare) {
  private static final int FEWEST_PAGES = 1024;

  /** Less reclaim than this share of the reads is left out. */
  private static final double NOTABLE = 0.1;

  /** The shortest distances between two reads of a page are outliers. This is their share. */
  private static final double OUTLIERS = 0.05;

  private record Page(SwapIn.Region region, long page) {}

  static Optional<CapturedReclaim> of(CaptureFacts facts, List<SwapIn> swapIns) {
    Map<Page, Long> readsBefore = new HashMap<>();
    Map<Page, Long> endedAt = new HashMap<>();
    List<Long> distances = new ArrayList<>();
    long reads = 0;
    for (SwapIn each : swapIns) {
      Page page = new Page(each.region(), each.page());
      Long before = readsBefore.put(page, reads);
      Long ended = endedAt.put(page, each.endNanos());
      if (before != null && ended != null && each.missed() && each.startNanos() > ended) {
        distances.add(reads - before);
      }
      reads += each.missed() ? Math.max(1, each.reads().size()) : 0;
    }
    OptionalLong stolen = facts.growth("memory.stat.pgsteal");
    boolean recurs = distances.size() * OUTLIERS >= 1;
    if (stolen.isPresent() ? stolen.getAsLong() <= NOTABLE * reads : !recurs) {
      return Optional.empty();
    }

    // Memory that no replay can fill would only take time.
    long pages = (long) swapIns.size() * CapturedLayout.NEIGHBORS / 4;
    pages = Math.min(pages, facts.pages("memory.current").orElse(pages));
    if (recurs) {
      // Pages that stay in use take the rest of the cgroup, and the capture does not see them.
      Collections.sort(distances);
      pages = Math.min(pages, distances.get((int) (distances.size() * OUTLIERS)));
    }
    OptionalLong written = facts.ownGrowth("pswpout");
    double dirty =
        stolen.isEmpty() || written.isEmpty()
            ? 1
            : (double) (written.getAsLong() + facts.ownGrowth("zswpout").orElse(0))
                / stolen.getAsLong();
    return Optional.of(
        new CapturedReclaim((int) Math.max(FEWEST_PAGES, pages), Math.min(1, dirty)));
  }

  /**
   * The swap-ins by loads whose pages are stored to later, which causes no swap-in. They are spread
   * evenly, so that reclaim has to write the captured share of the pages. Pages of shared memory or
   * from zram lose their slots anyway.
   */
  BitSet laterStores(CaptureFacts facts, List<SwapIn> swapIns) {
    int[] loads =
        IntStream.range(0, swapIns.size())
            .filter(i -> !swapIns.get(i).write() && !swapIns.get(i).region().shmem())
            .filter(i -> !facts.isZram(swapIns.get(i).slot().area()))
            .toArray();
    long reads = swapIns.stream().mapToLong(each -> each.reads().size()).sum();
    double share = (dirtyShare * reads - (swapIns.size() - loads.length)) / loads.length;
    BitSet stores = new BitSet();
    for (int i = 0; i < loads.length; i++) {
      stores.set(loads[i], (long) ((i + 1) * share) > (long) (i * share));
    }
    return stores;
  }
}
