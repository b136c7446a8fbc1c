package io.faultline.actors.swap;

import io.faultline.protocol.SwapEntry;
import java.util.function.LongConsumer;

/**
 * Swap slots as reclaim sees them: one at a time from the CPU's cache of 64, which is refilled from
 * the areas and gathers what is freed ({@code mm/swap_slots.c}, v4.11 to v6.11; up to v6.14 without
 * the gathering). Other kernels have no caches: each slot comes from the areas.
 *
 * <p>The caches are in use while plenty of swap is free: they start at more than {@code cpus * 5 *
 * 64} free slots and stop, and are drained, below {@code cpus * 2 * 64}. Meanwhile a freed slot is
 * not at once reusable.
 */
public final class SwapSlots {

  private static final int ACTIVATE = 5 * SlotCache.SIZE;
  private static final int DEACTIVATE = 2 * SlotCache.SIZE;

  private final ActiveAreas areas;
  private final SlotCache[] caches;
  private final boolean caching;
  private final boolean gathering;
  private final long[] single = new long[1];
  private boolean enabled = true;
  private boolean active;
  private int swapoffs;

  /**
   * The slots of a number of CPUs over given areas.
   *
   * @param areas where slots come from; to be used only through this object
   * @param cpus number of CPUs, at least 1
   * @param caching whether each CPU takes slots in advance, while plenty are free
   * @param gathering whether it also gathers those freed; without caches none does
   */
  public SwapSlots(ActiveAreas areas, int cpus, boolean caching, boolean gathering) {
    if (cpus < 1) {
      throw new IllegalArgumentException("a machine has at least one CPU, got " + cpus);
    }
    this.areas = areas;
    this.caching = caching;
    this.gathering = gathering;
    caches = new SlotCache[cpus];
    for (int cpu = 0; cpu < cpus; cpu++) {
      caches[cpu] = new SlotCache();
    }
  }

  /**
   * Allocates one slot, {@code get_swap_page}.
   *
   * @param cpu the CPU that asks, from 0
   * @return its entry, or {@link SwapEntry#NONE} if swap is full
   */
  public long allocate(int cpu) {
    if (checkActive()) {
      SlotCache cache = caches[cpu];
      if (cache.isEmpty()) {
        cache.refill(areas, cpu);
      }
      if (!cache.isEmpty()) {
        return cache.take();
      }
    }
    return areas.allocate(cpu, 1, single) == 0 ? SwapEntry.NONE : single[0];
  }

  /**
   * Allocates the aligned slots of a folio, {@code folio_alloc_swap}. A large folio bypasses the
   * CPU's cache.
   *
   * @param order 0 for a single page, up to {@link SwapMap#MAX_ORDER}
   * @return the entry of the first of {@code 1 << order} slots, or {@link SwapEntry#NONE}
   */
  public long allocateFolio(int cpu, int order) {
    return order == 0 ? allocate(cpu) : areas.allocateFolio(cpu, order);
  }

  /**
   * Frees one slot, {@code free_swap_slot}: by way of the CPU's return list while the caches are in
   * use.
   *
   * @param cpu the CPU that frees, from 0
   */
  public void free(int cpu, long entry) {
    if (active && gathering) {
      caches[cpu].giveBack(areas, entry);
    } else {
      areas.free(entry);
    }
  }

  /** Gives everything in the caches back to the areas, CPU by CPU. */
  public void drain() {
    for (SlotCache cache : caches) {
      cache.drain(areas);
    }
  }

  /**
   * Stops and drains the caches until {@link #enable}, as {@code swapoff} does for its whole
   * duration.
   */
  public void disable() {
    enabled = false;
    active = false;
    drain();
  }

  /** Lets the caches start again, when enough swap is free. */
  public void enable() {
    enabled = true;
  }

  /** A swapoff begins: no more slots come from its area, nor through the caches. */
  public void swapoffBegins(int area) {
    swapoffs++;
    disable();
    areas.deactivate(area);
  }

  /** A swapoff is over; unless it has emptied the area, that comes back. */
  public void swapoffEnded(int area, boolean emptied) {
    swapoffs--;
    if (!emptied) {
      areas.activate(area);
    }
    if (swapoffs == 0) {
      enable();
    }
  }

  /** The areas below the caches; slots in a cache or a return list count as allocated there. */
  public ActiveAreas areas() {
    return areas;
  }

  /** Visits the slots in the CPUs' caches: allocated on their areas, but not handed out yet. */
  public void forEachCached(LongConsumer consumer) {
    for (SlotCache cache : caches) {
      cache.forEachReady(consumer);
    }
  }

  /** Visits the slots in the CPUs' return lists: freed, but still allocated on their areas. */
  public void forEachReturning(LongConsumer consumer) {
    for (SlotCache cache : caches) {
      cache.forEachReturning(consumer);
    }
  }

  private boolean checkActive() {
    if (!caching || !enabled) {
      return false;
    }
    long free = areas.freeSlots();
    if (!active) {
      active = free > (long) caches.length * ACTIVATE;
    } else if (free < (long) caches.length * DEACTIVATE) {
      active = false;
      drain();
    }
    return active;
  }
}
