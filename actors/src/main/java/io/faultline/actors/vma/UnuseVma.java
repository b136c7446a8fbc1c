package io.faultline.actors.vma;

import static io.faultline.protocol.MachineActor.unhandled;

import akka.actor.typed.ActorRef;
import io.faultline.actors.work.Work;
import io.faultline.actors.work.WorkAccount;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.Mapped;
import io.faultline.protocol.SwapCacheMessage;
import io.faultline.protocol.SwapCacheMessage.FreeSlots;
import io.faultline.protocol.SwapEntry;
import io.faultline.protocol.SwapFault;
import io.faultline.protocol.SwapoffMessage.Progress;
import io.faultline.protocol.UnuseRules;
import io.faultline.protocol.UnuseRules.Hits;
import io.faultline.protocol.UnuseRules.Reads;
import io.faultline.protocol.VirtualClock;
import io.faultline.protocol.VmaMessage;
import io.faultline.protocol.VmaMessage.Unuse;
import io.faultline.protocol.VmaMessage.UnuseSlot;
import java.util.Arrays;

/** Brings in the pages of one VMA for swapoff ({@code unuse_vma}, mm/swapfile.c). */
final class UnuseVma {

  private static final int NOWHERE = -1;

  /** {@code shmem_unuse_inode} looks pages up and reads ahead on a miss in all kernels. */
  private static final UnuseRules SHMEM_UNUSE = new UnuseRules(true, true, Reads.WINDOW, Hits.KEPT);

  private static final UnuseRules ONE_PAGE = new UnuseRules(false, false, Reads.PAGE, Hits.KEPT);

  /**
   * The search for one slot only compares PTEs, so a cache line of 8 costs one {@code pte-scan}.
   * That is 0.5 ns per PTE with the CPU model {@code server}. Commit b56a2d8af914 reports 384 s of
   * CPU time for 1.2 billion page tables, which is at most 0.63 ns per PTE.
   */
  private static final int PTES_PER_LINE = 8;

  private final VmaState state;
  private final PageTable table;
  private final VmaFaults faults;
  private final WorkAccount work;
  private final double lockScale;
  private final VirtualClock clock;
  private final ActorRef<SwapCacheMessage> swapCache;
  private final ActorRef<MemoryMessage> memory;

  UnuseVma(VmaFaults faults, Vma.Surroundings outside) {
    this.state = faults.state();
    this.table = state.table();
    this.faults = faults;
    this.work = outside.work();
    this.lockScale = outside.lockScale();
    this.clock = outside.clock();
    this.swapCache = outside.swapCache();
    this.memory = outside.memory();
  }

  void handle(VmaMessage.Swapoffs message) {
    if (message instanceof Unuse unuse) {
      unuse(unuse);
    } else if (message instanceof UnuseSlot unuse) {
      unuseSlot(unuse);
    } else if (message instanceof VmaMessage.NoMemory failed) {
      noMemory(failed.fault());
    } else {
      throw unhandled(message);
    }
  }

  /** {@code unuse_vma}. */
  private void unuse(Unuse unuse) {
    VmaThread thread = state.thread(unuse.task());
    thread.runsOn(unuse.cpu(), unuse.sliceEnd());
    UnuseRules rules = state.object() ? SHMEM_UNUSE : unuse.rules();
    unuseNext(thread, new UnuseWalk(unuse.area(), unuse.from(), rules, unuse.replyTo()), 0);
  }

  /**
   * Goes on to the next page that is on the area. A page in a fault is left to its fault; if it
   * stays on swap, another walk finds it.
   */
  private void unuseNext(VmaThread thread, UnuseWalk walk, long owedNanos) {
    if (clock.now() + owedNanos >= thread.sliceEnd()) {
      walk.report(Progress.SLICE_USED, owedNanos, thread);
      return;
    }
    int sibling = walk.slot() == SwapEntry.NONE ? NOWHERE : pageOnSlot(walk.slot());
    if (sibling != NOWHERE && toUnuse(sibling, walk.area)) {
      unuse(thread, walk, sibling, owedNanos);
      return;
    }
    int page = walk.next();
    while (page < table.pages() && !toUnuse(page, walk.area)) {
      page++;
    }
    long owed = owedNanos + work.add(Work.PTE_SCAN, page - walk.next()).settleExactly();
    if (page < table.pages()) {
      walk.visitedUpTo(page + 1);
      unuse(thread, walk, page, owed);
    } else {
      walk.visitedUpTo(page);
      freeSlotsOfMappedPages(walk.area, thread.cpu());
      walk.report(Progress.DONE, owed, thread);
    }
  }

  private boolean toUnuse(int page, int area) {
    return table.swapped(page) && SwapEntry.area(table.entry(page)) == area && !table.inFault(page);
  }

  private void unuse(VmaThread thread, UnuseWalk walk, int page, long owedNanos) {
    UnuseFault fault = new UnuseFault(this, thread, walk, page);
    thread.begin(fault);
    table.enterFault(page);
    SwapFault wanted = faults.swapFault(fault);
    long nanos =
        owedNanos + (walk.rules.lookup() ? work.add(Work.SWAPOFF_LOOKUP).settleExactly() : 0);
    clock.tellAfter(nanos, swapCache, new SwapCacheMessage.Unuse(wanted, walk.rules));
  }

  /** Maps the page that the walk waited for and continues the walk. */
  void unused(UnuseFault fault, SwappedIn swappedIn) {
    long owedNanos = work.add(Work.MAP).settle(clock.now());
    unusePte(fault, swappedIn);
    unuseNext(fault.thread(), fault.walk(), owedNanos);
  }

  /** Continues the walk after a page that could not be read. */
  void skip(UnuseFault fault) {
    fault.thread().endFault();
    unuseNext(fault.thread(), fault.walk(), 0);
  }

  /** {@code unuse_pte}. */
  private void unusePte(UnuseFault fault, SwappedIn swappedIn) {
    int page = fault.page();
    table.mapUnused(page, swappedIn.frame(), swappedIn.slotKept(), swappedIn.content());
    table.leaveFault(page);
    memory.tell(new Mapped(swappedIn.frame(), state.vma(), page, true, false));
    fault.walk().mapped();
    fault.thread().endFault();
    faults.wakeFollowers(fault);
  }

  /** The group has no room for a page whose slot is gone: maps it uncharged and ends the walk. */
  void unusedInVain(UnuseFault fault, SwappedIn swappedIn) {
    unusePte(fault, swappedIn);
    fault.walk().report(Progress.NO_MEMORY, 0, fault.thread());
  }

  /** Ends the walk: there is no memory for its present page. */
  private void noMemory(SwapFault swapFault) {
    UnuseFault fault = state.unuseFault(swapFault.task());
    table.leaveFault(fault.page());
    fault.thread().endFault();
    faults.wakeFollowers(fault);
    fault.walk().report(Progress.NO_MEMORY, 0, fault.thread());
  }

  /**
   * Frees the slots of pages that are in memory. A page in a fault keeps its slot; the store or
   * another pass frees it.
   */
  private void freeSlotsOfMappedPages(int area, int cpu) {
    long[] freed = new long[64];
    int count = 0;
    for (int page = 0; page < table.pages(); page++) {
      if (table.present(page)
          && !table.inFault(page)
          && table.entry(page) != SwapEntry.NONE
          && SwapEntry.area(table.entry(page)) == area
          && !table.onSlotElsewhere(page, table.entry(page))) {
        if (count == freed.length) {
          freed = Arrays.copyOf(freed, 2 * count);
        }
        freed[count++] = table.entry(page);
        table.forgetSlot(page);
      }
    }
    if (count > 0) {
      swapCache.tell(new FreeSlots(cpu, Arrays.copyOf(freed, count)));
    }
  }

  /** Looks for the page of one slot, as {@code unuse_vma} did before v5.1. */
  private void unuseSlot(UnuseSlot unuse) {
    int area = SwapEntry.area(unuse.entry());
    int page = pageOnSlot(unuse.entry());
    VmaThread thread = state.thread(unuse.task());
    thread.runsOn(unuse.cpu(), unuse.sliceEnd());
    int searched = page != NOWHERE ? page + 1 : table.pages();
    UnuseWalk walk = UnuseWalk.forSlot(unuse.entry(), table.pages(), ONE_PAGE, unuse.replyTo());
    // A scaled machine searches the real one's page tables, so that the search keeps its share.
    long lines = (long) Math.ceil(searched * lockScale / PTES_PER_LINE);
    long owed = work.add(Work.PTE_SCAN, lines).settleExactly();
    if (page != NOWHERE && toUnuse(page, area)) {
      unuse(thread, walk, page, owed);
      return;
    } else if (page != NOWHERE
        && table.present(page)
        && !table.inFault(page)
        && !table.onSlotElsewhere(page, unuse.entry())) {
      table.forgetSlot(page);
      swapCache.tell(new FreeSlots(unuse.cpu(), new long[] {unuse.entry()}));
      walk.mapped();
    }
    walk.report(Progress.DONE, owed, thread);
  }

  /** Finds a page that is on a slot or backed by it, and prefers one that must be brought in. */
  private int pageOnSlot(long entry) {
    int known = state.pagesBySlot(SwapEntry.area(entry)).page(entry);
    int found = NOWHERE;
    if (known != NOWHERE) {
      for (int page = table.firstPte(known); page < table.pages(); page += table.rowPages()) {
        if (table.entry(page) == entry) {
          if (toUnuse(page, SwapEntry.area(entry))) {
            return page;
          }
          found = page;
        }
      }
    }
    return found;
  }
}
