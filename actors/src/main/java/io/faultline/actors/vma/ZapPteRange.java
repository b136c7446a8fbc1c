package io.faultline.actors.vma;

import akka.actor.typed.ActorRef;
import io.faultline.config.CpuCosts;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.Release;
import io.faultline.protocol.SwapCacheMessage;
import io.faultline.protocol.SwapCacheMessage.FreeEntries;
import io.faultline.protocol.SwapCacheMessage.Unmapped;
import io.faultline.protocol.SwapEntry;
import io.faultline.protocol.VmaMessage.Zap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;

/** Removes ptes of a VMA: at exit, when a range is given back, and when a copy replaces a page. */
final class ZapPteRange {

  /**
   * What was found in some page tables.
   *
   * @param end the page after them
   * @param present the entries that mapped memory; a folio of 2 MiB has one
   * @param slots the entries that referred to a swap slot
   * @param held the pages that were left to a fault or a swapoff
   * @param freedTable whether a page table that had entries was freed
   */
  record Cleared(int end, int present, int slots, List<Integer> held, boolean freedTable) {}

  /** A range that waits for its last pages. */
  private record Range(List<Integer> pages, int cpu, Runnable whenEmpty) {}

  private final PageTable table;
  private final ActorRef<SwapCacheMessage> swapCache;
  private final ActorRef<MemoryMessage> memory;

  private final FolioRules folios;
  private final List<Range> unfinished = new ArrayList<>();
  private int[] released = new int[64];
  private final List<Integer> held = new ArrayList<>();
  private int slots;
  private int releasedCount;
  private long[] freed = new long[64];
  private int freedCount;
  private long[] unmapped = new long[64];
  private int unmappedCount;

  ZapPteRange(VmaState state, Vma.Surroundings outside) {
    state.zapping(this);
    this.table = state.table();
    this.swapCache = outside.swapCache();
    this.memory = outside.memory();

    this.folios = outside.folios();
  }

  /** {@code zap_pte_range}, up to the end of the first page table that has entries. */
  Cleared nextTable(int first, int end, boolean freesTables, int cpu) {
    Cleared cleared = new Cleared(first, 0, 0, List.of(), false);
    while (cleared.end() < end
        && cleared.present() + cleared.slots() == 0
        && cleared.held().isEmpty()) {
      int from = cleared.end();
      int to = Math.min(end, table.firstOfFolio(from, PmdEntries.PTES) + PmdEntries.PTES);
      boolean huge = folios.hasHuge() && table.pmds().isHuge(from);
      if (folios.hasHuge()) {
        table.pmds().zap(from, to, freesTables);
      }
      int present = clear(from, to, cpu);
      boolean whole =
          from == table.firstOfFolio(from, PmdEntries.PTES)
              && (to - from == PmdEntries.PTES || to % table.rowPages() == 0);
      cleared =
          new Cleared(
              to,
              huge ? CpuCosts.entries(present) : present,
              slots,
              List.copyOf(held),
              freesTables && whole && !huge && present + slots > 0);
    }
    return cleared;
  }

  /** Clears each of some pages as soon as no fault or swapoff holds it. */
  void finish(List<Integer> pages, int cpu, Runnable whenEmpty) {
    Range range = new Range(new ArrayList<>(pages), cpu, whenEmpty);
    if (!zap(range)) {
      unfinished.add(range);
    }
  }

  /** Clears a whole range in no time. */
  void atOnce(Zap range, IntConsumer whenEmpty) {
    int present = clear(range.first(), range.end(), range.cpu());
    finish(held, range.cpu(), () -> whenEmpty.accept(present));
  }

  /** Whether a range waits for a fault or a swapoff. */
  boolean waits() {
    return !unfinished.isEmpty();
  }

  /** The pages for which ranges wait. */
  List<Integer> awaitedPages() {
    return unfinished.stream().flatMap(range -> range.pages.stream()).toList();
  }

  /**
   * Retries the ranges in which swapoff or a fault held a page. The VMA calls this after each
   * message, so whoever lets a pte go need not wake anybody.
   */
  void retryHeldPages() {
    if (waits()) {
      unfinished.removeIf(this::zap);
    }
  }

  /** Removes all ptes that no fault holds; returns whether the range is empty. */
  private boolean zap(Range range) {
    range.pages.removeIf(
        page -> {
          clear(page, page + 1, range.cpu);
          return held.isEmpty();
        });
    boolean complete = range.pages.isEmpty();
    if (complete) {
      range.whenEmpty.run();
    }
    return complete;
  }

  /** Removes the ptes that no fault holds, and returns how many were present. */
  int clear(int first, int end, int cpu) {
    int present = 0;
    held.clear();
    for (int page = first; page < end; page++) {
      if (table.inFault(page)) {
        held.add(page);
      } else if (table.present(page)) {
        int frame = table.frame(page);
        long entry = table.entry(page);
        table.clear(page);
        gather(page, frame, entry);
        present++;
      } else if (table.swapped(page)) {
        addFreed(table.entry(page));
        table.clear(page);
      } else if (table.mapsZeroPage(page) || table.poisoned(page)) {
        table.clear(page);
      }
    }
    slots = freedCount + unmappedCount;
    send(cpu);
    return present;
  }

  /**
   * Gives up a frame that a pte has stopped mapping.
   *
   * @param page the pte
   * @param frame the frame it mapped
   * @param entry the slot that backed the page
   */
  void letGo(int page, int frame, long entry, int cpu) {
    gather(page, frame, entry);
    send(cpu);
  }

  private void gather(int page, int frame, long entry) {
    if (table.mappedElsewhere(page, frame) || table.comingElsewhere(page, entry)) {
      return;
    }
    if (entry == SwapEntry.NONE) {
      if (releasedCount == released.length) {
        released = Arrays.copyOf(released, 2 * releasedCount);
      }
      released[releasedCount++] = frame;
    } else {
      if (unmappedCount == unmapped.length) {
        unmapped = Arrays.copyOf(unmapped, 2 * unmappedCount);
      }
      unmapped[unmappedCount++] = entry;
    }
  }

  private void addFreed(long entry) {
    if (freedCount == freed.length) {
      freed = Arrays.copyOf(freed, 2 * freedCount);
    }
    freed[freedCount++] = entry;
  }

  private void send(int cpu) {
    if (releasedCount > 0) {
      memory.tell(new Release(Arrays.copyOf(released, releasedCount)));
    }
    if (unmappedCount > 0) {
      swapCache.tell(new Unmapped(cpu, Arrays.copyOf(unmapped, unmappedCount)));
    }
    if (freedCount > 0) {
      long[] entries = Arrays.copyOf(freed, freedCount);
      swapCache.tell(
          folios.freesSlotRanges()
              ? new SwapCacheMessage.FreeRanges(cpu, entries)
              : new FreeEntries(cpu, entries));
    }
    releasedCount = 0;
    unmappedCount = 0;
    freedCount = 0;
  }
}
