package io.faultline.actors.swap;

import static io.faultline.protocol.MachineActor.unhandled;

import akka.actor.typed.ActorRef;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.Release;
import io.faultline.protocol.MemoryMessage.SlotWanted;
import io.faultline.protocol.MemoryMessage.Unmapped;
import io.faultline.protocol.SwapCacheMessage;
import io.faultline.protocol.SwapCacheMessage.Abandoned;
import io.faultline.protocol.SwapCacheMessage.FreeEntries;
import io.faultline.protocol.SwapCacheMessage.FreeRanges;
import io.faultline.protocol.SwapCacheMessage.FreeUnreferenced;
import io.faultline.protocol.SwapCacheMessage.ReclaimSlots;
import io.faultline.protocol.SwapCacheMessage.Releases;
import io.faultline.protocol.SwapEntry;
import io.faultline.protocol.VmaMessage.GiveUpSlot;
import java.util.Arrays;
import java.util.function.LongPredicate;

/**
 * Frees slots and cached pages whose ptes go without a fault: at {@code munmap}, exit and copy on
 * write.
 */
final class PagesLetGo {

  private final SlotTable slots;
  private final SlotReferences references;
  private final ActorRef<MemoryMessage> memory;
  private int[] frames = new int[64];
  private int count;

  PagesLetGo(SlotTable slots, SlotReferences references, ActorRef<MemoryMessage> memory) {
    this.slots = slots;
    this.references = references;
    this.memory = memory;
  }

  void handle(Releases message) {
    if (message instanceof FreeEntries free) {
      freeEntries(free.cpu(), free.entries(), false);
    } else if (message instanceof FreeRanges free) {
      freeEntries(free.cpu(), free.entries(), true);
    } else if (message instanceof SwapCacheMessage.Unmapped unmapped) {
      unmapped(unmapped.cpu(), unmapped.entries());
    } else if (message instanceof FreeUnreferenced free) {
      freeUnreferenced(free.area(), free.cpu());
    } else if (message instanceof ReclaimSlots passed) {
      reclaim(passed.cpu(), passed.entries());
    } else if (message instanceof Abandoned page) {
      if (slots.mapped(page.entry())) {
        unmapped(page.cpu(), new long[] {page.entry()});
      }
    } else {
      throw unhandled(message);
    }
  }

  /** {@code free_swap_and_cache}. */
  private void freeEntries(int cpu, long[] entries, boolean inRanges) {
    count = 0;
    for (int from = 0, to; from < entries.length; from = to) {
      to = from + 1;
      while (inRanges && to < entries.length && entries[to] == entries[to - 1] + 1) {
        to++;
      }
      boolean atOnce = to - from > 1;
      for (int i = from; atOnce && i < to; i++) {
        atOnce = slots.count(entries[i]) == 1 && !slots.cached(entries[i]);
      }
      if (atOnce) {
        references.zappedRun(entries[from], to - from, cpu);
        continue;
      }
      for (int i = from; i < to; i++) {
        putEntry(entries[i], cpu);
      }
    }
    releaseDeleted();
  }

  private void putEntry(long entry, int cpu) {
    references.zapped(entry, cpu);
    if (slots.free(entry)) {
      references.freed(entry, cpu);
    } else if (deletable(entry)) {
      delete(entry, cpu);
    }
  }

  /** {@code free_page_and_swap_cache}. */
  private void unmapped(int cpu, long[] entries) {
    int[] kept = new int[entries.length];
    int keptCount = 0;
    count = 0;
    for (long entry : entries) {
      slots.noLongerMapped(entry);
      if (deletable(entry)) {
        delete(entry, cpu);
      } else {
        kept[keptCount++] = slots.frame(entry);
      }
    }
    if (keptCount > 0) {
      memory.tell(new Unmapped(Arrays.copyOf(kept, keptCount)));
    }
    releaseDeleted();
  }

  /** The last part of {@code try_to_unuse}. */
  private void freeUnreferenced(int area, int cpu) {
    count = 0;
    long entry = slots.nextInUse(SwapEntry.of(area, 0));
    while (entry != SwapEntry.NONE) {
      long next = slots.nextInUse(entry);
      if (deletable(entry)) {
        delete(entry, cpu);
      }
      entry = next;
    }
    releaseDeleted();
  }

  /**
   * {@code __try_to_reclaim_swap}. The VMA of a mapped page has to forget the slot first, so it is
   * the next search that finds it free, as since v6.18; earlier kernels take it at once.
   */
  private void reclaim(int cpu, long[] entries) {
    count = 0;
    long previous = SwapEntry.NONE;
    for (long entry : entries) {
      int pages = slots.folioPages(entry);
      long first = entry & -pages;
      if (deletable(entry)) {
        delete(entry, cpu);
      } else if ((pages == 1 || first != previous) && all(entry, this::isOnlyMapped)) {
        for (int i = 0; i < pages; i++) {
          askForSlot(first + i, cpu);
        }
      }
      previous = first;
    }
    releaseDeleted();
  }

  private boolean isOnlyMapped(long entry) {
    return slots.mapped(entry) && slots.count(entry) == 0 && !slots.writeback(entry);
  }

  private void askForSlot(long entry, int cpu) {
    int frame = slots.frame(entry);
    CachedFrames known = slots.frames();
    memory.tell(
        new SlotWanted(frame, known.vma(frame), new GiveUpSlot(cpu, known.page(frame), entry)));
  }

  /** Whether all slots of a slot's folio pass a test. */
  private boolean all(long entry, LongPredicate test) {
    int pages = slots.folioPages(entry);
    for (int i = pages - 1;
        i >= 0;
        i--) { // ptes go in ascending order, so the last one fails first
      if (!test.test((entry & -pages) + i)) {
        return false;
      }
    }
    return true;
  }

  /** A folio leaves the swap cache whole. */
  private boolean deletable(long entry) {
    return all(entry, this::isUnused);
  }

  private boolean isUnused(long entry) {
    return slots.cached(entry)
        && slots.count(entry) == 0
        && !slots.locked(entry)
        && !slots.mapped(entry)
        && !slots.writeback(entry);
  }

  private void delete(long any, int cpu) {
    int pages = slots.folioPages(any);
    if (count + pages > frames.length) {
      frames = Arrays.copyOf(frames, 2 * (count + pages));
    }
    for (long entry = any & -pages, end = entry + pages; entry < end; entry++) {
      frames[count++] = slots.frame(entry);
      references.delete(entry, cpu);
    }
  }

  private void releaseDeleted() {
    if (count > 0) {
      memory.tell(new Release(Arrays.copyOf(frames, count)));
    }
  }
}
