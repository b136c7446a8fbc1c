package io.faultline.actors.swap;

import io.faultline.actors.work.SlotRanges;
import java.util.Arrays;

/**
 * The slots of an area on a device without seeks: each CPU fills a cluster of its own and takes the
 * next from the head of the list of free ones ({@code scan_swap_map_try_ssd_cluster} in {@code
 * mm/swapfile.c}, v3.12 to v6.11).
 *
 * <p>Free clusters are listed column by column, 16384 slots apart, so that CPUs work in different
 * address spaces of the swap cache. The header's cluster and an incomplete last one are never on
 * the list; their slots are found by the scan that is left when the list is empty.
 *
 * <p>As in v6.10, a CPU has a cluster for each order, and a large folio gets no slots when that has
 * no room and the list is empty. For 2 MiB, v4.14 to v6.9 do the same ({@code swap_alloc_cluster}).
 */
public final class SsdClusters implements SlotAllocator {

  /** Slots of one address space of the swap cache, {@code SWAP_ADDRESS_SPACE_PAGES}. */
  public static final int ADDRESS_SPACE = SlotRanges.ADDRESS_SPACE;

  private static final int NONE = -1;

  private final int clusterSlots;
  private final boolean inColumns;
  private int[] used = {};
  private boolean[] listed = {};
  private int[] next = {};
  private int[] previous = {};
  private int head = NONE;
  private int tail = NONE;

  /** By CPU and order, as is {@link #cpuNext}. */
  private int[] cpuCluster = {};

  private int[] cpuNext = {};
  private int clusterNext;
  private int base;
  private int latency;

  /**
   * An allocator for one area.
   *
   * @param clusterNext slot whose column comes first; 1 since v5.8, where {@code swapon} puts its
   *     random draw elsewhere, as all recorded layouts show
   * @param clusterSlots slots of a cluster, {@code SWAPFILE_CLUSTER}: 512, or 256 without huge
   *     pages on swap
   * @param inColumns whether free clusters are in columns, or as before v4.11 one behind the other
   */
  public SsdClusters(int clusterNext, int clusterSlots, boolean inColumns) {
    if (clusterSlots < 1 || ADDRESS_SPACE % clusterSlots != 0) {
      throw new IllegalArgumentException(
          "a cluster has a number of slots that divides 16384, got " + clusterSlots);
    }
    this.clusterNext = clusterNext;
    this.clusterSlots = clusterSlots;
    this.inColumns = inColumns;
  }

  @Override
  public void swapon(SwapMap area) {
    int max = area.size();
    int clusters = (max - 1) / clusterSlots + 1;
    used = new int[clusters];
    listed = new boolean[clusters];
    next = new int[clusters];
    previous = new int[clusters];
    cpuCluster = new int[area.cpus() * AreaSlots.ORDERS];
    Arrays.fill(cpuCluster, NONE);
    cpuNext = new int[cpuCluster.length];

    used[0] = 1; // the header
    used[clusters - 1] += (int) ((long) clusters * clusterSlots - max);
    int columns = inColumns ? ADDRESS_SPACE / clusterSlots : clusters;
    int firstColumn = clusterNext / clusterSlots % columns;
    for (int k = 0; k < columns; k++) {
      for (int cluster = (firstColumn + k) % columns; cluster < clusters; cluster += columns) {
        if (used[cluster] == 0) {
          append(cluster);
        }
      }
    }
  }

  @Override
  public int choose(SwapMap area, int cpu) {
    latency = HddSlots.LATENCY_LIMIT;
    int slot = nextInCluster(area, cpu, 0);
    if (slot != SwapMap.NONE) {
      base = slot;
    } else {
      base = clusterNext > area.highest() ? area.lowest() : clusterNext;
      slot = HddSlots.scanAround(area, base, base);
    }
    clusterNext = slot + 1;
    return slot;
  }

  @Override
  public int chooseInBatch(SwapMap area, int cpu, int last) {
    if (last >= area.highest()) {
      return SwapMap.NONE;
    }
    latency--;
    int slot = nextInCluster(area, cpu, 0);
    if (slot != SwapMap.NONE) {
      base = slot;
    } else {
      int limit = last < base ? base : area.highest();
      slot = area.firstFree(last, (int) Math.min(limit, (long) last + latency - 2));
      if (slot == SwapMap.NONE) {
        return SwapMap.NONE;
      }
      latency -= slot - last + 1;
    }
    clusterNext = slot + 1;
    return slot;
  }

  @Override
  public int chooseForFolio(SwapMap area, int cpu, int order) {
    return (1 << order) > clusterSlots ? SwapMap.NONE : nextInCluster(area, cpu, order);
  }

  @Override
  public void freed(SwapMap area, int slot) {
    int cluster = slot / clusterSlots;
    if (--used[cluster] == 0) {
      append(cluster);
    }
  }

  @Override
  public void allocated(SwapMap area, int slot) {
    int cluster = slot / clusterSlots;
    used[cluster]++;
    if (listed[cluster]) {
      unlink(cluster);
    }
  }

  /**
   * The next free run of the CPU's cluster, or of the first free cluster, or {@link SwapMap#NONE}.
   */
  private int nextInCluster(SwapMap area, int cpu, int order) {
    int cursor = cpu * AreaSlots.ORDERS + order;
    while (true) {
      int cluster = cpuCluster[cursor];
      if (cluster != NONE && listed[cluster] && cluster != head) {
        // All its slots were freed meanwhile and it waits its turn on the list: not this CPU's any
        // more.
        cluster = NONE;
      }
      if (cluster == NONE) {
        cluster = head;
        if (cluster == NONE) {
          cpuCluster[cursor] = NONE;
          return SwapMap.NONE;
        }
        cpuCluster[cursor] = cluster;
        cpuNext[cursor] = cluster * clusterSlots;
      }
      int last = (int) Math.min(area.size(), (cluster + 1L) * clusterSlots) - 1;
      int slot = area.firstFreeRun(cpuNext[cursor], last, order);
      if (slot != SwapMap.NONE) {
        cpuNext[cursor] = slot + (1 << order);
        return slot;
      }
      cpuCluster[cursor] = NONE;
    }
  }

  boolean hasFreeCluster() {
    return head != NONE;
  }

  private void append(int cluster) {
    listed[cluster] = true;
    next[cluster] = NONE;
    previous[cluster] = tail;
    if (tail == NONE) {
      head = cluster;
    } else {
      next[tail] = cluster;
    }
    tail = cluster;
  }

  private void unlink(int cluster) {
    listed[cluster] = false;
    int before = previous[cluster];
    int after = next[cluster];
    if (before == NONE) {
      head = after;
    } else {
      next[before] = after;
    }
    if (after == NONE) {
      tail = before;
    } else {
      previous[after] = before;
    }
  }
}
