package io.faultline.actors.swap;

import java.util.Arrays;

/**
 * For which order the slots and the clusters of an area were allocated. It is kept for reports, the
 * same way for every allocator, and no choice depends on it.
 */
final class FolioRuns {

  private static final int CLUSTER = ClusterLists.CLUSTER;

  private final SwapMap area;
  private final byte[] ofCluster;

  /** By cluster, then by slot; empty for a cluster that never had a large folio. */
  private final byte[][] ofSlot;

  FolioRuns(SwapMap area) {
    this.area = area;
    ofCluster = new byte[(area.size() - 1) / CLUSTER + 1];
    ofSlot = new byte[ofCluster.length][];
    Arrays.fill(ofSlot, new byte[0]);
  }

  /** Call it before the folio's slots are marked as used. */
  void add(int first, int order) {
    int cluster = first / CLUSTER;
    if (cluster > 0 && isEmpty(cluster)) { // the header is the first allocation of cluster 0
      ofCluster[cluster] = (byte) order;
    }
    if (ofSlot[cluster].length == 0) {
      ofSlot[cluster] = new byte[CLUSTER];
    }
    Arrays.fill(ofSlot[cluster], first % CLUSTER, first % CLUSTER + (1 << order), (byte) order);
  }

  /** Call it after the slot is marked as free. */
  void remove(int slot) {
    int cluster = slot / CLUSTER;
    if (ofSlot[cluster].length > 0) {
      ofSlot[cluster][slot % CLUSTER] = 0;
      if (isEmpty(cluster)) {
        ofCluster[cluster] = 0;
      }
    }
  }

  int orderOfSlot(int slot) {
    byte[] orders = ofSlot[slot / CLUSTER];
    return orders.length == 0 ? 0 : orders[slot % CLUSTER];
  }

  int orderOfCluster(int cluster) {
    return ofCluster[cluster];
  }

  private boolean isEmpty(int cluster) {
    return area.lastUsed(cluster * CLUSTER, cluster * CLUSTER + CLUSTER - 1) == SwapMap.NONE;
  }
}
