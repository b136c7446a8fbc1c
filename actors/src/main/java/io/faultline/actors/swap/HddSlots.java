package io.faultline.actors.swap;

/**
 * The slots of an area on a rotational device: ascending from where the last allocation ended, and
 * once a cluster is used up a look for an empty run of that length, so that what is written
 * together lies together ({@code scan_swap_map_slots} without cluster information in {@code
 * mm/swapfile.c}).
 *
 * <p>The constructor builds the form up to v5.7 (v4.11 to v5.7 for batches, before that each slot
 * by itself), {@link #since58} the later one. They differ in two ways that layouts recorded from
 * 6.1 and 6.12 show. A batch goes on behind an allocated slot or the end of a cluster. And what a
 * search scanned is taken off the {@code LATENCY_LIMIT} of the batch that follows it: a fresh
 * cluster of 512 begins with a batch of 3.
 */
public final class HddSlots implements SlotAllocator {

  /** {@code SWAPFILE_CLUSTER} of a kernel that cannot swap huge pages. */
  public static final int CLUSTER = 256;

  /** {@code SWAPFILE_CLUSTER} where huge pages can be swapped, as x86-64 distributions build it. */
  public static final int HUGE_PAGE_CLUSTER = 512;

  /** Steps of a search before the kernel pauses, {@code LATENCY_LIMIT}. */
  static final int LATENCY_LIMIT = 256;

  private final int cluster;
  private final boolean countsLatency;
  private final boolean seeks;
  private int clusterNext;
  private int clusterNr;
  private int base;
  private int latency;
  private boolean scannedMany;

  /** The form up to v5.7, with clusters of so many slots. */
  public HddSlots(int cluster) {
    this(1, cluster, false, true);
  }

  private HddSlots(int clusterNext, int cluster, boolean countsLatency, boolean seeks) {
    this.clusterNext = clusterNext;
    this.seeks = seeks;
    this.cluster = cluster;
    this.countsLatency = countsLatency;
  }

  /** The form of v5.8 to v6.11, with clusters of 512. */
  public static HddSlots since58() {
    return new HddSlots(1, HUGE_PAGE_CLUSTER, true, true);
  }

  /**
   * The form for a device that does not seek, up to v3.11, where it has no clusters of CPUs yet. An
   * empty run is looked for from where the last allocation ended, then from the bottom, so that all
   * parts of a flash device wear alike.
   *
   * @param clusterNext slot where the first scan starts: {@code swapon} draws it
   */
  public static HddSlots withoutSeeks(int clusterNext) {
    return new HddSlots(clusterNext, CLUSTER, false, false);
  }

  /**
   * Continues an area whose slots were {@linkplain AreaSlots#take taken} one by one.
   *
   * @param clusterNext slot where the next scan starts, from 1 to one past the last slot
   * @param clusterNr slots left before an empty run is looked for, 0 to one less than a cluster
   */
  public void resumeAt(int clusterNext, int clusterNr) {
    if (clusterNext < 1 || clusterNr < 0 || clusterNr >= cluster) {
      throw new IllegalArgumentException(
          "cannot resume at slot " + clusterNext + " with " + clusterNr + " slots left");
    }
    this.clusterNext = clusterNext;
    this.clusterNr = clusterNr;
  }

  /** Where the next scan starts, {@code cluster_next}; may be one past the last slot. */
  public int clusterNext() {
    return clusterNext;
  }

  /** Slots left before the next look for an empty run, {@code cluster_nr}. */
  public int clusterNr() {
    return clusterNr;
  }

  @Override
  public int choose(SwapMap area, int cpu) {
    latency = LATENCY_LIMIT;
    scannedMany = false;
    base = clusterNext;
    if (clusterNr > 0) {
      clusterNr--;
      return scanFrom(area, base);
    }
    clusterNr = cluster - 1;
    int run = SwapMap.NONE;
    if (area.freeSlots() >= cluster) {
      base = seeks ? area.lowest() : base;
      run = seeks ? lowestEmptyRun(area) : nextEmptyRun(area);
    }
    return scanFrom(area, run == SwapMap.NONE ? base : run);
  }

  @Override
  public int chooseInBatch(SwapMap area, int cpu, int previous) {
    int offset = previous >= area.highest() ? SwapMap.NONE : nextOfBatch(area, previous);
    return offset == SwapMap.NONE ? SwapMap.NONE : scanFrom(area, offset);
  }

  private int scanFrom(SwapMap area, int wanted) {
    int from = wanted;
    if (from > area.highest()) {
      base = area.lowest();
      from = base;
    }
    int slot = scanAround(area, from, base);
    if (slot != from) {
      countScan(area, from, slot);
    }
    clusterNext = slot + 1;
    return slot;
  }

  /**
   * The part of {@code scan_swap_map_slots} after its label {@code scan}: upwards, then from the
   * bottom to where the search began.
   */
  static int scanAround(SwapMap area, int from, int base) {
    int slot = area.scan(from, area.highest());
    return slot != SwapMap.NONE ? slot : area.scan(area.lowest(), base - 1);
  }

  private int nextOfBatch(SwapMap area, int taken) {
    if (countsLatency && --latency < 0) {
      return SwapMap.NONE;
    }
    int offset = taken;
    if (clusterNr > 0) {
      offset++;
      if (area.isFree(offset)) {
        clusterNr--;
        return offset;
      }
    }
    if (!countsLatency || scannedMany) {
      return SwapMap.NONE;
    }
    int limit = offset < base ? base : area.highest();
    int free = area.firstFree(offset, (int) Math.min(limit, (long) offset + latency - 2));
    latency -= free - offset + 1;
    return free;
  }

  /**
   * First slot of the lowest run of free slots as long as a cluster. It looks at a run from its
   * end: whatever run holds an allocated slot can be passed as far as that slot.
   */
  private int lowestEmptyRun(SwapMap area) {
    int start = emptyRun(area, area.lowest(), area.highest());
    if (start == SwapMap.NONE) {
      countFailedSearch(area);
    } else {
      countLatency(start + cluster - 1 - area.lowest());
    }
    return start;
  }

  /** Start of the first empty run from a slot to the last, or else of the first that ends below. */
  private int nextEmptyRun(SwapMap area) {
    int run = emptyRun(area, base, area.highest());
    return run != SwapMap.NONE ? run : emptyRun(area, area.lowest(), base - 1);
  }

  private int emptyRun(SwapMap area, int from, int last) {
    int start = from;
    while (start <= last - (cluster - 1)) {
      int used = area.lastUsed(start, start + cluster - 1);
      if (used == SwapMap.NONE) {
        return start;
      }
      start = used + 1;
    }
    return SwapMap.NONE;
  }

  /** The kernel gives up at the first allocated slot behind which no run fits any more. */
  private void countFailedSearch(SwapMap area) {
    int slot = area.highest() - cluster + 1;
    if (slot >= area.lowest()) {
      while (area.isFree(slot)) {
        slot++;
      }
      countLatency(slot - area.lowest() + 1);
    }
  }

  /** The scan passed the slots above {@code from}, and from the bottom if it had to turn round. */
  private void countScan(SwapMap area, int from, int found) {
    int passed = found > from ? found - from - 1 : area.highest() - from + found - area.lowest();
    if (passed > latency) {
      scannedMany = true;
    }
    countLatency(passed);
  }

  /** One step each costs one; a step too many is a pause, after which counting starts again. */
  private void countLatency(int steps) {
    if (steps <= latency) {
      latency -= steps;
    } else {
      latency = LATENCY_LIMIT - (steps - latency - 1) % (LATENCY_LIMIT + 1);
    }
  }
}
