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
  private long reportedMoves;

  AreaSearches(AreaSlots area) {
    this.area = area;
    this.reportedMoves = listMoves();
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
      int moves = (int) (listMoves() - reportedMoves);
      to.accept(new SlotsSearched(cpu, entry, searches, slots, fragmented, moves));
      reportedMoves += moves;
      searches = 0;
      slots = 0;
      fragmented = 0;
    }
  }

  private long listMoves() {
    return area.allocator() instanceof ClusterLists lists ? lists.moves() : 0;
  }
}
