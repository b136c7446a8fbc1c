package io.faultline.actors.swap;

import java.util.Arrays;

/**
 * The slots of an area in clusters of 512 that are kept in lists: free, with room since a slot was
 * freed, fragmented, full ({@code cluster_alloc_swap_entry} in {@code mm/swapfile.c}, since v6.12).
 *
 * <p>Each CPU goes on in a cluster of its own; on a rotational device all go on in the same. {@link
 * Search} says which is next when that has no room left above the last slot. The header's cluster
 * and an incomplete last one begin on the list of those with room.
 *
 * <p>Source: mm/swapfile.c, 6.12.0, 6.14.0, 6.15.4, 6.18.4, 7.3.4 [V].
 */
public final class ClusterLists implements SlotAllocator {

  /** Which cluster is next. */
  public enum Search {
    /** A free one, else one with room, as which a cluster counts that a CPU has begun. */
    SINCE_6_12,
    /** A free one, else one with room, else a fragmented one, as which a begun cluster counts. */
    SINCE_6_14,
    /** One with room, else a free one, else a fragmented one. */
    SINCE_6_18
  }

  /** Slots of a cluster, where huge pages can be swapped. */
  public static final int CLUSTER = 512;

  private static final int NONE = -1;
  private static final int FREE = 0;
  private static final int WITH_ROOM = 1;
  private static final int FRAGMENTED = 2;
  private static final int FULL = 3;

  private final int clusterSlots;
  private int[] used = {};
  private int[] list = {};
  private int[] next = {};
  private int[] previous = {};
  private final int[] head = {NONE, NONE, NONE, NONE};
  private final int[] tail = {NONE, NONE, NONE, NONE};

  private final Search search;
  private boolean rotational;

  /** Where each CPU goes on, or all do; SwapMap.NONE if its cluster has no more room. */
  private int[] nextSlot = {};

  /**
   * An allocator for one area.
   *
   * @param clusterSlots slots of a cluster, which divide 16384: {@link #CLUSTER}, or 256 where huge
   *     pages cannot be swapped
   */
  public ClusterLists(Search search, int clusterSlots) {
    if (clusterSlots < 1 || SsdClusters.ADDRESS_SPACE % clusterSlots != 0) {
      throw new IllegalArgumentException(
          "a cluster has a number of slots that divides 16384, got " + clusterSlots);
    }
    this.search = search;
    this.clusterSlots = clusterSlots;
  }

  @Override
  public void swapon(SwapMap area) {
    rotational = area.rotational();
    int max = area.size();
    int clusters = (max - 1) / clusterSlots + 1;
    used = new int[clusters];
    list = new int[clusters];
    next = new int[clusters];
    previous = new int[clusters];
    nextSlot = new int[rotational ? 1 : area.cpus()];
    Arrays.fill(list, NONE);

    used[0] = 1; // the header
    used[clusters - 1] += (int) ((long) clusters * clusterSlots - max);
    int columns = search == Search.SINCE_6_18 ? 1 : SsdClusters.ADDRESS_SPACE / clusterSlots;
    for (int column = 0; column < columns; column++) {
      for (int cluster = column; cluster < clusters; cluster += columns) {
        move(cluster, used[cluster] == 0 ? FREE : used[cluster] < clusterSlots ? WITH_ROOM : FULL);
      }
    }
  }

  @Override
  public int choose(SwapMap area, int cpu) {
    int slot = find(area, cpu);
    if (slot != SwapMap.NONE) {
      nextSlot[current(cpu)] = slot % clusterSlots == clusterSlots - 1 ? SwapMap.NONE : slot + 1;
    }
    return slot;
  }

  /** It searches a full area too, which reclaims from the oldest full cluster. */
  @Override
  public int chooseInBatch(SwapMap area, int cpu, int last) {
    return choose(area, cpu);
  }

  @Override
  public void freed(SwapMap area, int slot) {
    int cluster = slot / clusterSlots;
    used[cluster]--;
    if (used[cluster] == 0) {
      move(cluster, FREE);
    } else if (list[cluster] != WITH_ROOM) {
      move(cluster, WITH_ROOM);
    }
  }

  /** {@code relocate_cluster}. */
  @Override
  public void allocated(SwapMap area, int slot) {
    int cluster = slot / clusterSlots;
    used[cluster]++;
    if (used[cluster] == clusterSlots) {
      move(cluster, FULL);
    } else if (search != Search.SINCE_6_12 && list[cluster] != FRAGMENTED) {
      move(cluster, FRAGMENTED);
    } else if (list[cluster] == FREE) {
      move(cluster, WITH_ROOM);
    }
  }

  /** The line of areas turns at each slot of a rotational one, and at each refill of a cache. */
  @Override
  public boolean keepsCpu(SwapMap area, int cpu) {
    if (rotational || search == Search.SINCE_6_12) {
      return false;
    }
    int from = nextSlot[cpu];
    return from != SwapMap.NONE
        && area.firstFree(from, lastSlot(area, from / clusterSlots)) != SwapMap.NONE;
  }

  private int current(int cpu) {
    return rotational ? 0 : cpu;
  }

  private int lastSlot(SwapMap area, int cluster) {
    return (int) Math.min(area.size(), (cluster + 1L) * clusterSlots) - 1;
  }

  private int find(SwapMap area, int cpu) {
    int slot = findInCurrent(area, nextSlot[current(cpu)]);
    boolean roomFirst = search == Search.SINCE_6_18;
    if (slot == SwapMap.NONE) {
      slot = findInFirst(area, roomFirst ? WITH_ROOM : FREE);
    }
    if (slot == SwapMap.NONE && roomFirst) {
      slot = findInFirst(area, FREE);
    }
    if (slot == SwapMap.NONE) {
      slot = reclaimFromFirstFull(area);
    }
    if (slot == SwapMap.NONE && !roomFirst) {
      slot = findInFirst(area, WITH_ROOM);
    }
    if (slot == SwapMap.NONE) {
      slot = findInFirst(area, FRAGMENTED);
    }
    return slot;
  }

  private int findInCurrent(SwapMap area, int from) {
    if (from == SwapMap.NONE) {
      return SwapMap.NONE;
    }
    int cluster = from / clusterSlots;
    return findIn(area, cluster, list[cluster] == FREE ? 0 : from);
  }

  /** Takes the oldest cluster of a list; with a slot less it is a fragmented one. */
  private int findInFirst(SwapMap area, int which) {
    int cluster = head[which];
    if (cluster == NONE) {
      return SwapMap.NONE;
    }
    if (which != FREE) {
      move(cluster, FRAGMENTED);
    }
    return findIn(area, cluster, 0);
  }

  /** Looks upwards only: what was freed below is found when the cluster has its turn again. */
  private int findIn(SwapMap area, int cluster, int from) {
    return area.scan(Math.max(from, Math.max(1, cluster * clusterSlots)), lastSlot(area, cluster));
  }

  /** {@code swap_reclaim_full_clusters}: while swap is full, the oldest full cluster is tried. */
  private int reclaimFromFirstFull(SwapMap area) {
    if (head[FULL] == NONE) {
      return SwapMap.NONE;
    }
    int cluster = head[FULL];
    move(cluster, FULL);
    return findIn(area, cluster, 0);
  }

  /** Moves a cluster to the end of a list. */
  private void move(int cluster, int to) {
    int from = list[cluster];
    if (from != NONE) {
      int before = previous[cluster];
      int after = next[cluster];
      if (before == NONE) {
        head[from] = after;
      } else {
        next[before] = after;
      }
      if (after == NONE) {
        tail[from] = before;
      } else {
        previous[after] = before;
      }
    }
    list[cluster] = to;
    next[cluster] = NONE;
    previous[cluster] = tail[to];
    if (tail[to] == NONE) {
      head[to] = cluster;
    } else {
      next[tail[to]] = cluster;
    }
    tail[to] = cluster;
  }
}
