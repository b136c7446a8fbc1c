package io.faultline.actors.memory;

import static io.faultline.actors.memory.FolioList.first;
import static io.faultline.actors.memory.FolioList.rest;

import akka.actor.typed.ActorRef;
import io.faultline.actors.memory.Memory.Surroundings;
import io.faultline.actors.memory.ReclaimJob.Outcome;
import io.faultline.actors.observe.Vmstat;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.CpuCosts;
import io.faultline.config.JitterSource;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.Aged;
import io.faultline.protocol.MemoryMessage.BatchEnded;
import io.faultline.protocol.MemoryMessage.Fate;
import io.faultline.protocol.MemoryMessage.MappedBy;
import io.faultline.protocol.MemoryMessage.Reference;
import io.faultline.protocol.SwapAreasMessage;
import io.faultline.protocol.SwapAreasMessage.Allocate;
import io.faultline.protocol.SwapAreasMessage.Free;
import io.faultline.protocol.SwapCacheMessage.Drop;
import io.faultline.protocol.SwapCacheMessage.WhoMaps;
import io.faultline.protocol.SwapEntry;
import io.faultline.protocol.VirtualClock;
import io.faultline.protocol.VmaMessage;
import io.faultline.protocol.VmaMessage.Age;
import io.faultline.protocol.VmaMessage.AgeAndUnmap;
import io.faultline.protocol.VmaMessage.Unmap;
import java.util.Objects;

/**
 * {@code shrink_folio_list} of {@code mm/vmscan.c}: reclaims a batch of pages that were taken off
 * their lists. VMAs read the young bits, pages in use go back to a list, and old ones get a slot,
 * are unmapped and go to swap. Each answer carries the number of the job; when every page of the
 * batch has an outcome, the batch ends after the CPU time that it took.
 */
final class ShrinkFolioList {

  private static final int[] NO_PMDS = {};

  private final Frames frames;
  private final MemoryState state;
  private final Vmstat vmstat;
  private final LruPolicy lru;
  private final CpuCosts costs;

  /** The outcome of a page under writeback. */
  private final Outcome underWriteback;

  private final JitterSource jitter;
  private final VirtualClock clock;
  private final ActorRef<SwapAreasMessage> swapAreas;
  private final Neighbours neighbours;
  private final ActorRef<MemoryMessage> self;
  private final boolean hearsOfMapping;
  private final boolean looksAround;
  private final boolean judgesEveryPage;
  private final boolean writesAfterBatch;
  private final boolean pastBatch;
  private final ReclaimCounters counters;
  private boolean nodeUnderWriteback;
  private boolean anyRefused;

  ShrinkFolioList(
      MemoryState state,
      LruPolicy lru,
      Neighbours neighbours,
      Surroundings outside,
      ActorRef<MemoryMessage> self) {
    this.frames = state.frames();
    this.state = state;
    this.vmstat = state.vmstat();
    this.lru = lru;
    this.costs = outside.costs();
    Kernel kernel = outside.kernel();
    this.underWriteback =
        KernelRule.RECLAIM_ACTIVATES_WRITEBACK.in(kernel) ? Outcome.ACTIVATE : Outcome.KEEP;
    this.jitter = outside.jitter();
    this.clock = outside.clock();
    this.swapAreas = outside.swapAreas();
    this.neighbours = neighbours;
    this.self = self;
    this.counters =
        new ReclaimCounters(vmstat, KernelRule.LIMIT_RECLAIM_COUNTS_AS_DIRECT.in(kernel));
    this.pastBatch = KernelRule.GENERATIONS_COUNT_SIGHTINGS.in(kernel);
    this.hearsOfMapping = outside.lru().hearsOfMapping();
    this.judgesEveryPage = outside.lru().judgesEveryPage();
    this.looksAround = outside.lru().looksAround();
    this.writesAfterBatch = outside.lru().writesAfterBatch();
  }

  /** {@code PGDAT_WRITEBACK}: whether kswapd has met a list with nothing but writeback. */
  void nodeUnderWriteback(boolean set) {
    nodeUnderWriteback = set;
  }

  /** Starts the batch that the job has taken. */
  void start(ReclaimJob job) {
    FolioList batch = job.batch;
    job.taken += job.agingActive ? 0 : batch.size();
    job.scannedInPass += job.agingActive ? 0 : batch.size();
    job.scannedForVmpressure += job.agingActive ? 0 : batch.size();
    job.written = 0;
    job.submitted = 0;
    job.unbilledNanos += batch.size() * costs.reclaimScanNanos();
    counters.scanned(job);
    long unmapped = batch.unmapped();
    if (unmapped != 0 && !hearsOfMapping && !job.ofFiles) { // their pages came from swap
      neighbours.swapCache().tell(new WhoMaps(job.number, batch.frames(unmapped)));
    } else {
      askAboutBatch(job, unmapped);
    }
  }

  /** The swap cache has said who maps the frames of a batch that were not known to be mapped. */
  void mappedBy(ReclaimJob job, MappedBy answer) {
    for (int i = 0; i < answer.frames().length; i++) {
      if (answer.vmas()[i] != Frames.NONE) {
        frames.mapped(answer.frames()[i], answer.vmas()[i], answer.pages()[i]);
        job.batch.mappedByCache |= 1L << frames.batchIndex(answer.frames()[i]);
      }
    }
    askAboutBatch(job, job.batch.unmapped());
  }

  private void askAboutBatch(ReclaimJob job, long unmapped) {
    FolioList batch = job.batch;
    if (job.agingActive) {
      batch.settleAll(unmapped, Outcome.DEACTIVATE);
    } else {
      if (judgesEveryPage) {
        judge(job, unmapped & ~batch.underWriteback());
      }
      // The pages of a file set are clean.
      batch.settleAll(job.ofFiles ? unmapped & batch.pending() : 0, Outcome.FREED);
      long written = batch.underWriteback() & batch.pending();
      noteUnderWriteback(job, Long.bitCount(written));
      batch.settleAll(written, underWriteback);
    }
    boolean atOnce = unmapsAtOnce(job);
    int evictionAge = lru.evictionAge(job);
    if ((batch.pending() & unmapped) != 0) {
      int[] dropped = batch.frames(batch.pending() & unmapped);
      neighbours.swapCache().tell(new Drop(job.number, dropped, evictionAge, tiers(dropped)));
    }
    boolean lookAround = looksAround && !job.agingActive;
    for (long rest = batch.pending() & ~unmapped; rest != 0; ) {
      long part = batch.ofFirstVma(rest);
      int[] mapped = batch.frames(part);
      int[] pages = frames.pages(mapped);
      vma(batch, part)
          .tell(
              atOnce
                  ? new AgeAndUnmap(job.number, mapped, pages, evictionAge, tiers(mapped))
                  : new Age(job.number, mapped, pages, lookAround, pastBatch));
      job.answersAwaited++;
      rest &= ~part;
    }
    endBatchIfSettled(job);
  }

  /** Lets the policy spare pages that nobody maps. */
  private void judge(ReclaimJob job, long unmapped) {
    for (long rest = unmapped; rest != 0; rest = rest(rest)) {
      if (lru.keeps(job, job.batch.frame(first(rest)), false)) {
        job.batch.settle(first(rest), Outcome.KEEP);
      }
    }
  }

  /**
   * Whether clean pages may be unmapped as they are found old: nobody else is about, and no time
   * lies between the two. A page that came from zswap, or that zram has refused, is clean to its
   * pte and has to be written all the same, in its turn.
   */
  private boolean unmapsAtOnce(ReclaimJob job) {
    return !job.agingActive
        && !job.ofFiles
        && !looksAround
        && !writesAfterBatch
        && !judgesEveryPage
        && neighbours.zswap() == null
        && !anyRefused
        && clock.quietNanos() > 0;
  }

  private ActorRef<VmaMessage> vma(FolioList batch, long part) {
    return neighbours.vma(batch.vma(first(part))).replyTo();
  }

  /** After a scan that met only such pages, kswapd counts them, and rests at the end of a scan. */
  private void noteUnderWriteback(ReclaimJob job, int pages) {
    job.underWriteback += pages;
    if (job.kswapd() && nodeUnderWriteback) {
      vmstat.count(VmstatItem.NR_VMSCAN_IMMEDIATE_RECLAIM, pages);
      job.immediate += pages;
    }
  }

  /** {@code folio_check_references}; then old pages go to swap. */
  void aged(ReclaimJob job, Aged answer) {
    FolioList batch = job.batch;
    int[] aged = answer.frames();
    int vma = frames.vma(aged[0]); // none if the page has gone since the VMA answered
    lru.foundYoung(job, answer.around(), vma, vma == Frames.NONE ? NO_PMDS : answer.densePmds());
    for (int i = 0; i < aged.length; i++) {
      if (answer.references()[i] == Reference.UNMAPPED) {
        frames.clearReferenced(aged[i]);
      } else {
        checkReferences(job, aged[i], answer.references()[i]);
      }
    }
    job.answersAwaited--;
    if (job.answersAwaited == 0 && batch.old != 0) {
      if (writesAfterBatch) {
        long cpuNanos = job.unbilledNanos + Long.bitCount(batch.old) * costs.reclaimPageNanos();
        job.unbilledNanos = 0;
        job.paid = true; // for the mapped pages
        endAfter(job, cpuNanos);
      } else {
        pageOut(job);
      }
    }
    endBatchIfSettled(job);
  }

  private void checkReferences(ReclaimJob job, int frame, Reference reference) {
    int place = frames.batchIndex(frame);
    if (reference == Reference.BUSY && (job.batch.mappedByCache >>> place & 1) != 0) {
      // A frame that was charged a moment ago is still known there by its previous page.
      frames.unmapped(frame);
    }
    boolean young = reference.young();
    if (reference == Reference.YOUNG_IN_SEVERAL) {
      lru.accessedInSeveral(frame);
    }
    boolean keeps = young;
    if (judgesEveryPage && reference != Reference.BUSY) {
      // The answer for a page with several young ptes does not say whether it has a slot.
      keeps = lru.keeps(job, frame, young) || reference == Reference.YOUNG_IN_SEVERAL;
    }
    if (job.agingActive || keeps || reference == Reference.BUSY || foundYoung(frame)) {
      job.batch.settle(place, lru.inUse(job, frame, young, reference == Reference.YOUNG_WITH_SLOT));
    } else {
      frames.clearReferenced(frame);
      job.batch.old |= 1L << place;
      boolean hasSlot =
          reference == Reference.OLD_WITH_SLOT
              || reference == Reference.YOUNG_WITH_SLOT
              || job.ofFiles;
      job.batch.withoutSlot |= hasSlot ? 0 : 1L << place;
    }
  }

  /** Whether the look around another page found this one young. */
  private boolean foundYoung(int frame) {
    return looksAround && frames.referenced(frame);
  }

  /** Unmaps and writes the old pages of a batch, after the time that this takes. */
  void pageOut(ReclaimJob job) {
    int slotsWanted = Long.bitCount(job.batch.withoutSlot);
    job.slotsReserved = (int) Math.min(slotsWanted, job.group().swapLeft());
    job.group().reserveSwap(job.slotsReserved);
    countSwapEvent(job, MemoryEvent.SWAP_MAX, slotsWanted - job.slotsReserved);
    if (job.slotsReserved > 0) {
      swapAreas.tell(new Allocate(job.number, job.cpu, job.slotsReserved, self));
    } else if (slotsWanted > 0) {
      slotsAllocated(job, new long[0]);
    } else {
      unmap(job);
    }
    endBatchIfSettled(job);
  }

  /**
   * {@code add_to_swap}: pages get slots in the order of the batch; pages without one are
   * activated.
   */
  void slotsAllocated(ReclaimJob job, long[] entries) {
    FolioList batch = job.batch;
    int used = 0;
    job.noSlots |= entries.length < job.slotsReserved;
    for (long rest = batch.withoutSlot; rest != 0; rest = rest(rest)) {
      if (used < entries.length) {
        batch.newEntry(first(rest), entries[used++]);
        job.newSlots++;
      } else {
        batch.settle(first(rest), Outcome.ACTIVATE);
        countSwapEvent(job, MemoryEvent.SWAP_FAIL, 1);
        if (job.requester instanceof Shrinking shrinking) {
          shrinking.noSlots();
        }
      }
    }
    for (; used < entries.length; used++) {
      swapAreas.tell(new Free(job.cpu, entries[used]));
    }
    unmap(job);
    endBatchIfSettled(job);
  }

  /** The kernel does not make the last attempt before a kill, so that leaves no events. */
  private static void countSwapEvent(ReclaimJob job, MemoryEvent event, int pages) {
    if (!job.isLastAttempt()) {
      job.group().count(event, pages);
    }
  }

  /** Pages that were unmapped since they were aged are kept: a later scan finds them again. */
  private void unmap(ReclaimJob job) {
    FolioList batch = job.batch;
    for (long rest = batch.old & batch.pending() & batch.unmapped(); rest != 0; rest = rest(rest)) {
      keep(job, first(rest));
    }
    int evictionAge = lru.evictionAge(job);
    for (long rest = batch.old & batch.pending(); rest != 0; ) {
      long part = batch.ofFirstVma(rest);
      int[] mapped = batch.frames(part);
      long[] entries = batch.newEntries(part);
      vma(batch, part)
          .tell(
              new Unmap(
                  job.number, mapped, frames.pages(mapped), entries, evictionAge, tiers(mapped)));
      rest &= ~part;
    }
  }

  private int[] tiers(int[] evicted) {
    int[] tiers = new int[evicted.length];
    for (int i = 0; i < tiers.length; i++) {
      tiers[i] = lru.tier(evicted[i]);
    }
    return tiers;
  }

  /** An old page stays after all, and gives a new slot back. */
  private void keep(ReclaimJob job, int place) {
    if (job.batch.newEntry(place) != SwapEntry.NONE) {
      swapAreas.tell(new Free(job.cpu, job.batch.newEntry(place)));
    }
    job.batch.settle(place, Outcome.KEEP);
  }

  /** Pages were freed, are being written, or were busy. */
  void evicted(ReclaimJob job, int[] evicted, Fate[] fates) {
    for (int i = 0; i < evicted.length; i++) {
      int frame = evicted[i];
      if (fates[i] == Fate.FREED) {
        bill(job, frame);
        frames.unmapped(frame);
        job.batch.settle(frames.batchIndex(frame), Outcome.FREED);
      } else if (fates[i] == Fate.BUSY) {
        job.metBusy |= frames.vma(frame) == Frames.NONE;
        keep(job, frames.batchIndex(frame));
      } else {
        job.batch.settle(frames.batchIndex(frame), written(job, frame, fates[i]));
      }
    }
    endBatchIfSettled(job);
  }

  /** What comes of a page that had to be written. */
  private Outcome written(ReclaimJob job, int frame, Fate fate) {
    if (fate == Fate.STILL_WRITEBACK) {
      if (job.ofFiles) {
        noteUnderWriteback(job, 1);
      } else {
        frames.unmapped(frame);
      }
      return underWriteback;
    } else if (fate == Fate.REFUSED) {
      job.refused = true;
      anyRefused = true;
      frames.unmapped(frame);
      return Outcome.ACTIVATE;
    }
    bill(job, frame);
    job.unbilledNanos += costs.pageoutNanos();
    frames.unmapped(frame);
    job.written++;
    if (fate == Fate.WRITTEN) {
      return Outcome.FREED;
    }
    frames.beginWriteback(frame);
    job.submitted++;
    job.plugged = true;
    return Outcome.WRITEBACK;
  }

  private void bill(ReclaimJob job, int frame) {
    if (!job.paid || frames.vma(frame) == Frames.NONE) {
      job.unbilledNanos += costs.reclaimPageNanos();
    }
  }

  private void endBatchIfSettled(ReclaimJob job) {
    if (job.batch.size() > 0 && job.batch.pending() == 0) {
      endBatch(job);
    }
  }

  private void endBatch(ReclaimJob job) {
    FolioList batch = job.batch;
    int freed = 0;
    long left = batch.all();
    long back = left & ~batch.with(Outcome.FREED);
    // a page of a file that is freed remembers how many were activated before it
    if (back != 0 && batch.goBack(back) && !job.ofFiles) {
      lru.putBack(state.group(batch.frame(first(back))), batch, back);
      left &= ~back;
    }
    for (; left != 0; left = rest(left)) {
      int place = first(left);
      if (!batch.has(place, Outcome.FREED)) {
        putBack(batch, place);
      } else if (free(job, batch.frame(place))) {
        freed++;
      }
    }
    counters.freed(job, freed);
    if (!job.agingActive) {
      lru.noteCost(job, job.written, batch.size() - freed);
    }
    job.group().reserveSwap(-job.slotsReserved);
    job.slotsReserved = 0;
    batch.clear();
    job.paid = false;
    job.reclaimed += freed;
    job.reclaimedThisRound += freed;
    job.reclaimedInPass += freed;
    job.reclaimedInScan += freed;
    long cpuNanos = job.unbilledNanos;
    job.unbilledNanos = 0;
    endAfter(job, cpuNanos);
  }

  /** A page goes back to a list, unless its last owner has let go of it meanwhile. */
  private void putBack(FolioList batch, int place) {
    int frame = batch.frame(place);
    Group group = state.group(frame);
    if (frames.leaves(frame)
        && (frames.vma(frame) != Frames.NONE || batch.has(place, Outcome.KEEP))) {
      frames.stay(frame);
    }
    if (frames.gone(frame) && !frames.writeback(frame)) {
      lru.dropped(frame);
      frames.release(frame);
      group.uncharge();
    } else {
      lru.putBack(group, batch, 1L << place);
    }
  }

  /** Frees a frame; false if its last owner had let go of it, so that reclaim gets no credit. */
  private boolean free(ReclaimJob job, int frame) {
    Group group = state.group(frame);
    boolean reclaimed = !frames.gone(frame) || frames.writeback(frame);
    if (reclaimed) {
      if (job.ofFiles && frames.page(frame) != Frames.NONE) {
        int shadow = lru.evictionAge(job) | lru.tier(frame) << MemoryMessage.TIER_SHIFT;
        Objects.requireNonNull(group.files()).evicted(frames.page(frame), shadow);
      }
      lru.freed(group, frame);
    } else {
      lru.dropped(frame);
    }
    frames.release(frame);
    group.uncharge();
    return reclaimed;
  }

  private void endAfter(ReclaimJob job, long cpuNanos) {
    long delay = jitter.apply(clock.now(), cpuNanos);
    clock.tellAfter(delay, self, new BatchEnded(job.number));
  }
}
