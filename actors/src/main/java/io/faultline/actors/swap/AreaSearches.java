package io.faultline.actors.swap;

import io.faultline.protocol.SwapCacheMessage.SlotsSearched;
import java.util.function.Consumer;

/** The searches for slots in one area that have not been reported to the owner of its lock yet. */
final class AreaSearches {

  private final AreaSlots area;
  private long entry;
  private int searches;
  private int slots;
  private int fragmented;
  private long reportedOperations;

  AreaSearches(AreaSlots area) {
    this.area = area;
    this.reportedOperations = listOperations();
  }

  /** One search has found so many slots, starting with an entry. */
  void found(long first, int count) {
    entry = first;
    searches++;
    slots += count;
    if (area.allocator() instanceof SsdClusters clusters && !clusters.hasFreeCluster()) {
      fragmented += count;
    }
  }

  /** Reports the searches, if there were any. */
  void report(int cpu, Consumer<SlotsSearched> to) {
    if (searches > 0) {
      int operations = (int) (listOperations() - reportedOperations);
      to.accept(new SlotsSearched(cpu, entry, searches, slots, fragmented, operations));
      reportedOperations += operations;
      searches = 0;
      slots = 0;
      fragmented = 0;
    }
  }

  private long listOperations() {
    return area.allocator() instanceof ClusterLists lists ? lists.listOperations() : 0;
  }
}
