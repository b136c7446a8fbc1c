package io.faultline.actors.vma;

import akka.actor.typed.ActorRef;
import io.faultline.actors.vma.FaultState.ChargingSwappedIn;
import io.faultline.actors.vma.FaultState.MappingFolio;
import io.faultline.actors.work.Work;
import io.faultline.actors.work.WorkAccount;
import io.faultline.protocol.FaultStep;
import io.faultline.protocol.FaultStep.Hop;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.ChargeMapped;
import io.faultline.protocol.MemoryMessage.MappedRun;
import io.faultline.protocol.SwapCacheMessage;
import io.faultline.protocol.SwapCacheMessage.LookupRun;
import io.faultline.protocol.SwapCacheMessage.MapFolio;
import io.faultline.protocol.SwapFault;
import io.faultline.protocol.TaskMessage.Served;
import io.faultline.protocol.Tracepoints;
import io.faultline.protocol.VirtualClock;
import io.faultline.protocol.VmaMessage;
import io.faultline.protocol.VmaMessage.FolioMapped;
import io.faultline.protocol.VmaMessage.Found;
import io.faultline.protocol.VmaMessage.FoundRun;
import io.faultline.protocol.VmaMessage.PageReady;
import java.util.Arrays;

/**
 * Gets a page from the swap cache and maps it ({@code do_swap_page}, mm/memory.c). Swapoff and
 * tmpfs get their pages in the same way.
 */
final class DoSwapPage {

  private static final int ROOT = 0;

  private final VmaState state;
  private final Tracepoints trace;
  private final PageTable table;
  private final VmaFaults faults;
  private final DoWpPage wpPage;
  private final FinishFault finish;
  private final ZapPteRange zapping;
  private final HitsInARow row;
  private final WorkAccount work;
  private final boolean chargesWhenMapped;
  private final boolean tellsMapping;
  private final FolioRules folios;
  private final VirtualClock clock;
  private final ActorRef<SwapCacheMessage> swapCache;
  private final ActorRef<MemoryMessage> memory;

  DoSwapPage(
      VmaFaults faults,
      DoWpPage wpPage,
      FinishFault finish,
      ZapPteRange zapping,
      Vma.Surroundings outside) {
    this.state = faults.state();
    this.trace = state.trace();
    this.table = state.table();
    this.faults = faults;
    this.wpPage = wpPage;
    this.finish = finish;
    this.zapping = zapping;
    this.row = new HitsInARow(state, outside);
    this.work = outside.work();
    this.chargesWhenMapped = outside.chargesWhenMapped();
    this.tellsMapping = outside.tellsMapping();
    this.folios = outside.folios();
    this.clock = outside.clock();
    this.swapCache = outside.swapCache();
    this.memory = outside.memory();
  }

  /** Holds the pte, and looks its page up. */
  void begin(TaskFault fault) {
    clock.tellAfter(0, swapCache, folios.lookup(table, hold(fault)));
  }

  /** The same for an access that is yet to come. The faults after it may share its lookup. */
  void beginAfter(TaskFault fault, long delayNanos) {
    SwapFault swapFault = hold(fault);
    long[] entries = row.entries(fault, clock.now() + delayNanos);
    clock.tellAfter(
        delayNanos,
        swapCache,
        entries == null ? folios.lookup(table, swapFault) : new LookupRun(swapFault, entries));
  }

  private SwapFault hold(TaskFault fault) {
    table.enterFault(fault.page());
    fault.await(FaultState.SWAPPING_IN);
    return faults.swapFault(fault);
  }

  /** The swap cache had the page. */
  void found(Found found) {
    if (trace.isOn()) {
      trace.step(
          found.fault().task(),
          new FaultStep.Found(
              found.frame(),
              found.slotKept(),
              found.folioPages(),
              found.readahead(),
              found.provider()));
    }
    swappedIn(
        state.fault(found.fault().task()),
        found.fault(),
        new SwappedIn(found.frame(), found.slotKept(), found.content(), Served.SWAP_CACHE),
        found.folioPages());
  }

  /** It had that page, and some that follow. Returns the nanoseconds until the next fault. */
  long foundRow(TaskFault fault, FoundRun found) {
    return row.map(fault, found);
  }

  /** The page that a fault waited for is in the swap cache. */
  void ready(FaultInProgress fault, PageReady ready) {
    Served served = ready.major() ? Served.MAJOR : Served.SWAP_CACHE;
    swappedIn(
        fault,
        ready.fault(),
        new SwappedIn(ready.frame(), ready.slotKept(), ready.content(), served),
        ready.folioPages());
  }

  private void swappedIn(
      FaultInProgress fault, SwapFault swapFault, SwappedIn page, int folioPages) {
    if (page.frame() == VmaMessage.UNREADABLE) {
      unreadable(fault, page.served());
    } else if (chargesWhenMapped && !isPaidFor()) {
      charge(fault, page);
    } else if (folios.mapsWhole(table, swapFault, folioPages) && fault.mapsFolios()) {
      int[] others = faults.holdFolio(fault.page(), folioPages);
      boolean exclusive =
          others.length == folioPages - 1
              && !table.slotElsewhere(fault.page())
              && Arrays.stream(others).noneMatch(table::slotElsewhere);
      fault.await(new MappingFolio(page, others));
      trace.step(fault.task(), Hop.MAP_FOLIO, others.length, exclusive);
      swapCache.tell(new MapFolio(swapFault, others, exclusive));
    } else {
      fault.map(page);
    }
  }

  /** The root group pays for a page that nobody else does, so memory would only say yes. */
  private boolean isPaidFor() {
    return state.group() == ROOT && clock.quietNanos() > 0;
  }

  private void charge(FaultInProgress fault, SwappedIn page) {
    fault.await(new ChargingSwappedIn(page, clock.now()));
    trace.step(fault.task(), Hop.CHARGE_MAPPED, page.frame(), false);
    memory.tell(
        new ChargeMapped(
            fault.task(),
            page.frame(),
            state.group(),
            fault.cpu(),
            fault.mayBeRefused(),
            faults.self()));
  }

  void charged(FaultInProgress fault, ChargingSwappedIn charging, boolean granted) {
    trace.step(fault.task(), Hop.MAPPED_CHARGED);
    fault.thread().waitedForSwapCharge(clock.now() - charging.askedAt());
    if (granted) {
      fault.map(charging.page());
    } else {
      fault.refused(charging.page());
    }
  }

  /**
   * The page is not up to date. {@code do_swap_page} leaves the swap entry in place, while {@code
   * unuse_pte} and {@code shmem_swapin_folio} poison it.
   */
  private void unreadable(FaultInProgress fault, Served served) {
    int page = fault.page();
    long entry = table.entry(page);
    table.leaveFault(page);
    if (table.rowPages() < table.pages() && !table.slotInUse(page)) {
      swapCache.tell(new SwapCacheMessage.Abandoned(fault.cpu(), entry));
    }
    faults.wakeFollowers(fault, VmaMessage.UNREADABLE);
    if (fault.poisons()) {
      table.poison(page);
      swapCache.tell(new SwapCacheMessage.FreeEntries(fault.cpu(), new long[] {entry}));
    }
    fault.fail(served);
  }

  /** Maps the other pages of a large folio, and then that of the fault. */
  void folioMapped(TaskFault fault, FolioMapped folio) {
    if (!(fault.state() instanceof MappingFolio mapping)) {
      throw fault.unexpected("a folio");
    }
    SwappedIn own = mapping.page();
    int[] pages = mapping.others();
    faults.leaveFolio(pages);
    int[] frames = folio.frames();
    trace.step(fault.task(), Hop.FOLIO_MAPPED, frames.length, folio.slotsKept());
    for (int i = 0, run = 0; i < frames.length; i++) {
      table.mapSwappedIn(pages[i], frames[i], folio.slotsKept(), folio.contents()[i], false);
      if (!table.shared(pages[i])) {
        table.allowStores(pages[i]);
      }
      if (own.served() == Served.MAJOR) {
        table.readWithFolio(pages[i]);
      }
      if (i + 1 == frames.length || pages[i + 1] != pages[i] + 1) {
        memory.tell(new MappedRun(Arrays.copyOfRange(frames, run, i + 1), state.vma(), pages[run]));
        run = i + 1;
      }
    }
    if (!table.slotElsewhere(fault.page()) && !table.mappedElsewhere(fault.page(), own.frame())) {
      table.allowStores(fault.page());
    }
    boolean slotKept = own.slotKept() && folio.slotsKept();
    map(
        fault,
        new SwappedIn(own.frame(), slotKept, own.content(), own.served()),
        1 + frames.length);
  }

  /** Maps the page of a task's fault, which has then set so many ptes in all. */
  void map(TaskFault fault, SwappedIn page, int ptes) {
    table.mapSwappedIn(fault.page(), page.frame(), page.slotKept(), page.content(), false);
    fault.thread().swapsIn();
    if (page.slotKept() && !fault.hasFollowers() && !zapping.waits()) {
      row.begin(fault);
    }
    if (tellsMapping) {
      finish.tellMapped(fault, page.frame(), !page.slotKept());
    }
    if (fault.write() && !state.object()) {
      if (table.shared(fault.page())) {
        wpPage.copy(fault, page.served());
        return;
      }
      table.reuse(fault.page());
    }
    work.add(Work.MAP, ptes);
    if (!page.slotKept()) {
      finish.payForFreedSlot(fault);
    }
    finish.answerMapped(fault, page.frame(), page.served());
    row.end();
  }
}
