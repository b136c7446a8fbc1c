package io.faultline.actors.vma;

import akka.actor.typed.ActorRef;
import io.faultline.protocol.CpusMessage;
import io.faultline.protocol.CpusMessage.Reason;
import io.faultline.protocol.CpusMessage.Sleep;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.Release;
import io.faultline.protocol.SwapCacheMessage;
import io.faultline.protocol.SwapCacheMessage.FreeEntries;
import io.faultline.protocol.SwapCacheMessage.Unmapped;
import io.faultline.protocol.SwapEntry;
import io.faultline.protocol.VmaMessage.Zap;
import io.faultline.protocol.Zapped;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Removes ptes of a VMA: at exit, when a range is given back, and when a copy replaces a page. */
final class ZapPteRange {

  /** A range that is being emptied. */
  private static final class Range {
    final Zap zap;
    final boolean forgets;
    int present; // pages found in memory so far
    boolean waited;

    Range(Zap zap, boolean forgets) {
      this.zap = zap;
      this.forgets = forgets;
    }
  }

  private final VmaState state;
  private final PageTable table;
  private final ActorRef<SwapCacheMessage> swapCache;
  private final ActorRef<MemoryMessage> memory;
  private final ActorRef<CpusMessage> cpus;
  private final FolioRules folios;
  private final List<Range> unfinished = new ArrayList<>();
  private int[] released = new int[64];
  private int held;
  private int releasedCount;
  private long[] freed = new long[64];
  private int freedCount;
  private long[] unmapped = new long[64];
  private int unmappedCount;

  ZapPteRange(VmaState state, Vma.Surroundings outside) {
    this.state = state;
    this.table = state.table();
    this.swapCache = outside.swapCache();
    this.memory = outside.memory();
    this.cpus = outside.cpus();
    this.folios = outside.folios();
  }

  /**
   * {@code zap_pte_range}.
   *
   * @param forgets whether the address space ends, and with it its readahead word
   */
  void zap(Zap zap, boolean forgets) {
    if (folios.hasHuge()) {
      table.pmds().zap(zap.first(), zap.end(), forgets || folios.discardFreesTables());
    }
    Range range = new Range(zap, forgets);
    if (!zap(range)) {
      unfinished.add(range);
      waitFor(range);
    }
  }

  /** Gives up the processor: the fault or swapoff that holds a page may need it to finish. */
  private void waitFor(Range range) {
    range.waited = true;
    if (range.zap.task() != Zap.NOBODY) {
      cpus.tell(new Sleep(range.zap.task(), Reason.IO));
    }
  }

  /** Whether a range waits for a fault or a swapoff. */
  boolean waits() {
    return !unfinished.isEmpty();
  }

  /** Retries the ranges in which swapoff or a fault held a page. */
  void goOn() {
    if (waits()) {
      unfinished.removeIf(this::zap);
    }
  }

  /** Removes all ptes that no fault holds; returns whether the range is empty. */
  private boolean zap(Range range) {
    Zap zap = range.zap;
    range.present += clear(zap.first(), zap.end(), zap.cpu());
    boolean complete = held == 0;
    if (complete) {
      if (range.forgets) {
        state.forgetReadahead(zap.first());
      }
      zap.replyTo().tell(new Zapped(range.present, range.waited));
    }
    return complete;
  }

  /** Removes the ptes that no fault holds, and returns how many were present. */
  int clear(int first, int end, int cpu) {
    int present = 0;
    held = 0;
    for (int page = first; page < end; page++) {
      if (table.inFault(page)) {
        held++;
      } else if (table.present(page)) {
        int frame = table.frame(page);
        long entry = table.entry(page);
        table.clear(page);
        gather(page, frame, entry);
        present++;
      } else if (table.swapped(page)) {
        addFreed(table.entry(page));
        table.clear(page);
      } else if (table.mapsZeroPage(page)) {
        table.clear(page);
      }
    }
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
