package io.faultline.actors.memory;

import static io.faultline.actors.memory.FolioList.first;
import static io.faultline.actors.memory.FolioList.rest;

import akka.actor.typed.ActorRef;
import io.faultline.actors.memory.Memory.Surroundings;
import io.faultline.actors.memory.ReclaimJob.Obstacle;
import io.faultline.actors.memory.ReclaimJob.Outcome;
import io.faultline.actors.observe.Vmstat;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.swap.FolioStat;
import io.faultline.actors.work.Work;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.protocol.Heads;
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
import java.util.Arrays;
import java.util.Objects;

/**
 * {@code shrink_folio_list} of {@code mm/vmscan.c}: reclaims a batch of pages that were taken off
 * their lists. VMAs read the young bits, pages in use go back to a list, and old ones get a slot,
 * are unmapped and go to swap. Each answer carries the number of the job; when every page of the
 * batch has an outcome, the batch ends after the CPU time that it took.
 *
 * <p>The unit is the folio. Its costs are those of its pages, except that a folio of 2 MiB is
 * looked at through one page table entry.
 */
final class ShrinkFolioList {

  private static final int[] NO_PMDS = {};

  private final Frames frames;
  private final MemoryState state;
  private final Vmstat vmstat;
  private final LruPolicy lru;
  private final ShadowShrinker shadows;
  private final FolioSplits splits;
  private final int smallestSwappedWhole;
  private final int freedTogether;

  /** The outcome of a page under writeback. */
  private final Outcome underWriteback;

  private final VirtualClock clock;
  private final ActorRef<SwapAreasMessage> swapAreas;
  private final Neighbours neighbours;
  private final ActorRef<MemoryMessage> self;
  private final boolean hearsOfMapping;
  private final boolean looksAround;
  private final boolean judgesEveryPage;
  private final boolean writesAfterBatch;
  private final boolean pastBatch;
  private final boolean sorts;
  private final boolean fullSwapSparesFolios;
  private final ReclaimCounters counters;
  private boolean nodeUnderWriteback;
  private boolean anyRefused;

  ShrinkFolioList(
      MemoryState state,
      LruPolicy lru,
      ShadowShrinker shadows,
      FolioSplits splits,
      Neighbours neighbours,
      Surroundings outside,
      ActorRef<MemoryMessage> self) {
    this.frames = state.frames();
    this.state = state;
    this.vmstat = state.vmstat();
    this.lru = lru;
    this.shadows = shadows;
    this.splits = splits;
    this.smallestSwappedWhole = KernelRule.SMALLEST_FOLIO_SWAPPED_WHOLE.in(outside.kernel());
    Kernel kernel = outside.kernel();
    this.underWriteback =
        KernelRule.RECLAIM_ACTIVATES_WRITEBACK.in(kernel) ? Outcome.ACTIVATE : Outcome.KEEP;
    this.freedTogether = KernelRule.RECLAIM_FREES_TOGETHER.in(kernel);
    this.clock = outside.clock();
    this.swapAreas = outside.swapAreas();
    this.neighbours = neighbours;
    this.self = self;
    this.counters =
        new ReclaimCounters(vmstat, KernelRule.LIMIT_RECLAIM_COUNTS_AS_DIRECT.in(kernel));
    this.sorts = KernelRule.SORTED_SWAP_OUT.in(kernel);
    this.pastBatch = KernelRule.GENERATIONS_COUNT_SIGHTINGS.in(kernel);
    this.fullSwapSparesFolios = KernelRule.FULL_SWAP_SPARES_FOLIOS.in(kernel);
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
    int pages = job.batch.pages();
    job.batchTaken(pages);
    counters.scanned(job, pages);
    state.locks().isolate(job, clock.now(), !looksAround);
    if (job.scan.ofFiles && !job.scan.agingActive && isAllUnqueued(job.batch)) {
      neighbours.wakeFlushers(job);
    }
    lookAt(job);
  }

  /** Reclaim wakes the flusher only for such a batch ({@code nr_unqueued_dirty == nr_taken}). */
  private boolean isAllUnqueued(FolioList batch) {
    for (int place = 0; place < batch.size(); place++) {
      if (!state.dirtyFiles().isUnqueued(batch.frame(place))) {
        return false;
      }
    }
    return true;
  }

  /** Starts a batch with the isolated folios that the job has left for later. */
  void goOn(ReclaimJob job) {
    BatchStops stops = state.batchStops();
    if (stops != null && stops.holds(job.number, self)) {
      return;
    }
    FolioList batch = job.batch;
    while (batch.hasLater() && batch.size() < Long.SIZE) {
      int frame = batch.takeLater();
      if (frames.allGone(frame) && !frames.writeback(frame)) {
        lru.dropped(frame);
        vmstat.count(VmstatItem.PGFREE, state.free(frame));
      } else {
        batch.add(frame);
      }
    }
    if (batch.size() == 0) {
      settleWork(job);
    } else {
      lookAt(job);
    }
  }

  private void lookAt(ReclaimJob job) {
    FolioList batch = job.batch;
    BatchStops stops = state.batchStops();
    if (stops != null && !job.scan.agingActive && !job.scan.ofFiles) {
      batch.shorten(stops.foliosBeforeStop(job.number, batch.frames(batch.all())));
    }
    job.work.add(Work.RECLAIM_SCAN, batch.entries(batch.all()));
    long unmapped = batch.unmapped();
    if (unmapped != 0 && !hearsOfMapping && !job.scan.ofFiles) { // their pages came from swap
      neighbours.swapCache().tell(new WhoMaps(job.number, batch.frames(unmapped)));
    } else {
      askAboutBatch(job, sorts ? sort(job) : unmapped);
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
    askAboutBatch(job, sorts ? sort(job) : job.batch.unmapped());
  }

  /** Applies {@code patches.sorted-swap-out}, and returns the places of the unmapped folios. */
  private static long sort(ReclaimJob job) {
    if (!job.scan.agingActive && !job.scan.ofFiles) {
      job.batch.sortByOwner();
    }
    return job.batch.unmapped();
  }

  private void askAboutBatch(ReclaimJob job, long unmapped) {
    FolioList batch = job.batch;
    if (job.scan.agingActive) {
      batch.settleAll(unmapped, Outcome.DEACTIVATE);
    } else {
      if (judgesEveryPage && !job.isAdvised()) {
        judge(job, unmapped & ~batch.underWriteback());
      }
      // The pages of a file set are clean.
      batch.settleAll(job.scan.ofFiles ? unmapped & batch.pending() : 0, Outcome.FREED);
      long written = batch.underWriteback() & batch.pending();
      noteUnderWriteback(job, batch.pages(written));
      batch.settleAll(written, underWriteback);
      batch.pinned = pinned(batch);
      batch.settleAll(batch.pinned & unmapped, Outcome.KEEP);
      for (long rest = batch.pending() & unmapped & batch.large(); rest != 0; rest = rest(rest)) {
        if (frames.partlyGone(batch.frame(first(rest)))) {
          splitFirst(batch, first(rest));
        }
      }
    }
    boolean atOnce = unmapsAtOnce(job);
    int evictionAge = lru.evictionAge(job);
    long droppable = batch.pending() & unmapped & ~batch.toSplit;
    if (droppable != 0) {
      int[] dropped = batch.framesOfPages(droppable, Frames.NONE);
      int[] heads = frames.heads(dropped);
      neighbours
          .swapCache()
          .tell(new Drop(job.number, job.cpu, dropped, heads, evictionAge, tiers(heads)));
    }
    boolean lookAround = looksAround && !job.scan.agingActive && !job.ignoresReferences();
    for (long rest = batch.pending() & ~unmapped; rest != 0; ) {
      long part = batch.ofFirstVma(rest);
      int[] mapped = batch.framesOfPages(part, batch.vma(first(part)));
      int[] pages = frames.pagesOfVma(mapped);
      vma(batch, part)
          .tell(
              atOnce
                  ? new AgeAndUnmap(job.number, job.cpu, mapped, pages, evictionAge, tiers(mapped))
                  : new Age(
                      job.number, mapped, pages, frames.heads(mapped), lookAround, pastBatch));
      batch.answersAwaited++;
      rest &= ~part;
    }
    pageOutIfAged(job);
  }

  private static void splitFirst(FolioList batch, int place) {
    batch.old |= 1L << place;
    batch.withoutSlot |= 1L << place;
    batch.toSplit |= 1L << place;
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
    return !job.scan.agingActive
        && job.batch.large() == 0
        && !job.isAdvised()
        && !job.scan.ofFiles
        && !looksAround
        && !writesAfterBatch
        && !judgesEveryPage
        && neighbours.zswap() == null
        && !anyRefused
        && state.failedWrites().completions() == 0
        && clock.quietNanos() > 0;
  }

  private ActorRef<VmaMessage> vma(FolioList batch, long part) {
    return neighbours.vma(batch.vma(first(part))).replyTo();
  }

  /** After a scan that met only such pages, kswapd counts them, and rests at the end of a scan. */
  private void noteUnderWriteback(ReclaimJob job, int pages) {
    boolean immediate = job.kswapd() && nodeUnderWriteback;
    job.pass.addUnderWriteback(pages, immediate);
    if (immediate) {
      vmstat.count(VmstatItem.NR_VMSCAN_IMMEDIATE_RECLAIM, pages);
    }
  }

  /** {@code folio_check_references}; then old pages go to swap. */
  void aged(ReclaimJob job, Aged answer) {
    int[] aged = answer.frames();
    int vma = frames.vma(aged[0]); // none if the page has gone since the VMA answered
    lru.foundYoung(
        job,
        Heads.distinct(frames.heads(answer.around())),
        vma,
        vma == Frames.NONE ? NO_PMDS : answer.densePmds());
    boolean hasAnonVma = vma >= 0 && !neighbours.vma(vma).object();
    long now = clock.now();
    for (int i = 0; i < aged.length; i++) {
      if (answer.references()[i] == Reference.UNMAPPED) {
        frames.clearReferenced(aged[i]);
      } else {
        checkReferences(job, aged[i], answer.references()[i]);
      }
      if (hasAnonVma) {
        // The walk of try_to_unmap is booked here too, because one message may do both.
        boolean unmaps = !job.scan.agingActive && !answer.references()[i].young();
        state.locks().walkRmap(job, now, vma, unmaps && !job.ignoresReferences() ? 2 : 1);
      }
    }
    job.batch.answersAwaited--;
    pageOutIfAged(job);
  }

  private void pageOutIfAged(ReclaimJob job) {
    FolioList batch = job.batch;
    if (batch.answersAwaited == 0 && batch.old != 0) {
      if (writesAfterBatch) {
        batch.paid = true;
        job.work.add(eviction(job), batch.pages(batch.old));
        settleWork(job);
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
    boolean keeps = young && (!job.ignoresReferences() || reference == Reference.YOUNG_IN_SEVERAL);
    if (judgesEveryPage && !job.isAdvised() && reference != Reference.BUSY) {
      // The answer for a page with several young ptes does not say whether it has a slot.
      keeps = lru.keeps(job, frame, young) || reference == Reference.YOUNG_IN_SEVERAL;
    }
    if (job.scan.agingActive
        || keeps
        || reference == Reference.BUSY
        || (foundYoung(frame) && !job.ignoresReferences())) {
      job.batch.settle(place, lru.inUse(job, frame, young, reference == Reference.YOUNG_WITH_SLOT));
    } else {
      frames.clearReferenced(frame);
      job.batch.old |= 1L << place;
      boolean hasSlot =
          reference == Reference.OLD_WITH_SLOT
              || reference == Reference.YOUNG_WITH_SLOT
              || job.scan.ofFiles;
      job.batch.withoutSlot |= hasSlot ? 0 : 1L << place;
      int pages = frames.pages(frame);
      if (pages > 1
          && (reference == Reference.OLD_IN_PARTS
              || !frames.whollyMapped(frame)
              || (!hasSlot && pages < smallestSwappedWhole))) {
        splitFirst(job.batch, place);
      }
    }
  }

  /** Whether the look around another page found this one young. */
  private boolean foundYoung(int frame) {
    return looksAround && frames.referenced(frame);
  }

  /** Unmaps and writes the old pages of a batch, after the time that this takes. */
  void pageOut(ReclaimJob job) {
    FolioList batch = job.batch;
    long swapLeft = job.group().swapLeft();
    int[] orders = new int[Long.bitCount(batch.withoutSlot)];
    int count = 0;
    for (long rest = batch.withoutSlot; rest != 0; rest = rest(rest)) {
      int pages = frames.pages(batch.frame(first(rest)));
      if ((batch.toSplit >>> first(rest) & 1) != 0 || batch.slotsReserved + pages > swapLeft) {
        break;
      }
      batch.slotsReserved += pages;
      orders[count++] = Integer.numberOfTrailingZeros(pages);
    }
    batch.foliosAsked = count;
    job.group().reserveSwap(batch.slotsReserved);
    if (count > 0) {
      swapAreas.tell(
          new Allocate(
              job.number,
              job.cpu,
              count == orders.length ? orders : Arrays.copyOf(orders, count),
              self));
    } else {
      slotsAllocated(job, new long[0]);
    }
  }

  /**
   * {@code add_to_swap}: folios get slots in the order of the batch. A single page without one is
   * activated, and a large folio is split.
   */
  void slotsAllocated(ReclaimJob job, long[] entries) {
    FolioList batch = job.batch;
    int index = 0;
    for (long rest = batch.withoutSlot; rest != 0; rest = rest(rest), index++) {
      int place = first(rest);
      int pages = frames.pages(batch.frame(place));
      if (index < entries.length) {
        batch.newEntry(place, entries[index]);
        job.requester.gotSlots(pages);
        continue;
      }
      if ((batch.toSplit >>> place & 1) == 0) {
        state.folioEvents().count(FolioStat.SWPOUT_FALLBACK, pages);
        countSwapEvent(job, MemoryEvent.SWAP_MAX, index < batch.foliosAsked ? 0 : 1);
        countSwapEvent(job, MemoryEvent.SWAP_FAIL, 1);
      }
      if (pages > 1 && splitHelps(job, place, index < batch.foliosAsked)) {
        split(job, rest);
        break;
      }
      if (index < batch.foliosAsked) {
        job.meet(Obstacle.FULL_SWAP);
      }
      batch.settle(place, Outcome.ACTIVATE);
      job.requester.gotNoSlot();
    }
    unmap(job);
    endBatchIfSettled(job);
  }

  /** Whether a large folio that got no slots is split. The folios before it have taken theirs. */
  private boolean splitHelps(ReclaimJob job, int place, boolean asked) {
    return !fullSwapSparesFolios
        || (job.batch.toSplit >>> place & 1) != 0
        || (state.groups().get(0).slotsLeft() > 0 && (asked || job.group().swapLeft() > 0));
  }

  /** Splits the first folio of a set. Its pages get their slots before the others of the set. */
  private void split(ReclaimJob job, long set) {
    FolioList batch = job.batch;
    int[] heads = batch.frames(set);
    // A later batch adds the work for these folios again.
    job.work.refund(Work.RECLAIM_SCAN, batch.entries(set));
    if (batch.paid) {
      job.work.refund(Work.RECLAIM_PAGE, batch.pages(set));
    }
    batch.settleAll(set, Outcome.LATER);
    for (int i = heads.length - 1; i > 0; i--) {
      batch.addNext(heads[i]);
    }
    splits.splitIsolated(job, heads[0]);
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
    long unmapped = batch.unmapped();
    for (long rest = batch.old & batch.pending() & (unmapped | batch.large());
        rest != 0;
        rest = rest(rest)) {
      if (!frames.whollyMapped(batch.frame(first(rest)))) {
        keep(job, first(rest));
      }
    }
    int evictionAge = lru.evictionAge(job);
    for (long rest = batch.old & batch.pending(); rest != 0; ) {
      long part = batch.ofFirstVma(rest);
      if (neighbours.zswap() != null) {
        // zswap's LRU must get the pages in the order of the batch, so a part ends at another VMA's
        // page.
        part &= Long.lowestOneBit(rest & ~part) - 1;
      }
      int[] mapped = batch.framesOfPages(part, batch.vma(first(part)));
      int[] heads = frames.heads(mapped);
      long[] entries = batch.newEntries(part);
      int[] pinned = batch.frames(part & batch.pinned);
      vma(batch, part)
          .tell(
              new Unmap(
                  job.number,
                  job.cpu,
                  mapped,
                  frames.pagesOfVma(mapped),
                  heads,
                  entries,
                  evictionAge,
                  tiers(heads),
                  pinned));
      rest &= ~part;
    }
  }

  /**
   * The pages that reclaim can unmap, but neither write nor free. They are next to the previous
   * batch, so their turn comes before a young page of this one can fill and drain the per-CPU
   * batch.
   */
  private long pinned(FolioList batch) {
    long pinned = 0;
    for (long rest = looksAround ? batch.pending() : 0; rest != 0; rest = rest(rest)) {
      int frame = batch.frame(first(rest));
      if (!frames.file(frame) && frames.pages(frame) == 1 && lru.pins(frame)) {
        pinned |= Long.lowestOneBit(rest);
      }
    }
    return pinned;
  }

  private int[] tiers(int[] evicted) {
    int[] tiers = new int[evicted.length];
    for (int i = 0; i < tiers.length; i++) {
      tiers[i] = lru.tier(evicted[i]);
    }
    return tiers;
  }

  /** An old folio stays after all, and gives its new slots back. */
  private void keep(ReclaimJob job, int place) {
    long first = job.batch.newEntry(place);
    for (int i = 0; first != SwapEntry.NONE && i < frames.pages(job.batch.frame(place)); i++) {
      swapAreas.tell(new Free(job.cpu, first + i));
    }
    job.batch.settle(place, Outcome.KEEP);
  }

  /** Pages were freed, are being written, or were busy. */
  void evicted(ReclaimJob job, int[] evicted, Fate[] fates) {
    if (state.trace().isOn()) {
      job.requester.trace(fates);
    }
    for (int i = 0; i < evicted.length; i++) {
      int frame = evicted[i];
      if (fates[i] == Fate.FREED) {
        bill(job, frame);
        frames.folioUnmapped(frame);
        job.batch.settle(frames.batchIndex(frame), Outcome.FREED);
      } else if (fates[i] == Fate.BUSY) {
        if (frames.vmaOfFolio(frame) == Frames.NONE) {
          job.meet(Obstacle.BUSY_PAGES);
        }
        keep(job, frames.batchIndex(frame));
      } else {
        job.batch.settle(frames.batchIndex(frame), written(job, frame, fates[i]));
      }
    }
    endBatchIfSettled(job);
  }

  /** What comes of a page that had to be written. */
  private Outcome written(ReclaimJob job, int frame, Fate fate) {
    if (fate == Fate.WRITEBACK && !job.scan.ofFiles) {
      int vma = frames.vma(frame);
      state.failedWrites().writing(frame, vma < 0 || !neighbours.vma(vma).object());
    }
    if (fate == Fate.STILL_WRITEBACK) {
      if (job.scan.ofFiles) {
        noteUnderWriteback(job, state.dirtyFiles().isUnqueued(frame) ? 0 : 1);
      } else {
        frames.folioUnmapped(frame);
      }
      return underWriteback;
    } else if (fate == Fate.PINNED) {
      bill(job, frame);
      frames.folioUnmapped(frame);
      return Outcome.KEEP;
    } else if (fate == Fate.UNWRITABLE) {
      state.unwritable().met(frame);
      return Outcome.ACTIVATE;
    } else if (fate == Fate.REFUSED) {
      job.meet(Obstacle.REFUSED_PAGE);
      if (frames.pages(frame) > 1) {
        job.meet(Obstacle.REFUSED_LARGE_FOLIO);
      }
      anyRefused = true;
      frames.folioUnmapped(frame);
      return Outcome.ACTIVATE;
    }
    bill(job, frame);
    job.work.add(Work.PAGEOUT, frames.pages(frame));
    frames.folioUnmapped(frame);
    job.batch.pagesWritten += frames.pages(frame);
    if (fate == Fate.WRITTEN) {
      return Outcome.FREED;
    }
    frames.beginWriteback(frame);
    job.scan.writeSubmitted();
    return Outcome.WRITEBACK;
  }

  private static Work eviction(ReclaimJob job) {
    return job.scan.ofFiles ? Work.RECLAIM_FILE_PAGE : Work.RECLAIM_PAGE;
  }

  /** Only the page cache knows which pages of a file were mapped, so it reports that time. */
  private void bill(ReclaimJob job, int frame) {
    if (frames.vma(frame) != Frames.NONE && !job.scan.ofFiles) {
      job.work.add(Work.UNMAP, frames.pages(frame));
    }
    if (!job.batch.paid || frames.vma(frame) == Frames.NONE) {
      job.work.add(eviction(job), frames.pages(frame));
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
    long left = batch.all() & ~batch.with(Outcome.LATER);
    int pages = batch.pages(left);
    long back = left & ~batch.with(Outcome.FREED);
    boolean notesCost = !looksAround && !job.isAdvised() && (back != 0 || batch.pagesWritten > 0);
    if (!looksAround && !job.isAdvised()) {
      state.locks().counters().evicted(job, clock.now(), Long.bitCount(left & ~back));
    }
    state.locks().putBack(job, clock.now(), Long.bitCount(back), notesCost);
    // a page of a file that is freed remembers how many were activated before it
    if (back != 0 && batch.goBack(back) && !job.scan.ofFiles) {
      lru.putBack(state.group(batch.frame(first(back))), batch, back);
      left &= ~back;
    }
    for (; left != 0; left = rest(left)) {
      int place = first(left);
      if (!batch.has(place, Outcome.FREED)) {
        putBack(batch, place);
      } else {
        freed += free(job, batch.frame(place));
      }
    }
    vmstat.count(VmstatItem.PGFREE, freed);
    if (!job.isAdvised()) {
      counters.freed(job, freed, pages - freed);
      if (!job.scan.agingActive) {
        lru.noteCost(job, batch.pagesWritten, pages - freed);
      }
    }
    job.endBatch(freed);
    settleWork(job);
  }

  /** A page goes back to a list, unless its last owner has let go of it meanwhile. */
  private void putBack(FolioList batch, int place) {
    int frame = batch.frame(place);
    Group group = state.group(frame);
    if (frames.leaves(frame)
        && (frames.vmaOfFolio(frame) != Frames.NONE || batch.has(place, Outcome.KEEP))) {
      frames.stay(frame);
    }
    if (frames.allGone(frame) && !frames.writeback(frame)) {
      lru.dropped(frame);
      state.free(frame);
    } else {
      lru.putBack(group, batch, 1L << place);
    }
  }

  /** Frees a folio, and returns the pages that count as reclaimed: none if nobody owned it. */
  private int free(ReclaimJob job, int frame) {
    Group group = state.group(frame);
    if (job.scan.ofFiles) {
      shadows.evict(frame);
    }
    boolean reclaimed = !frames.allGone(frame) || frames.writeback(frame);
    if (reclaimed) {
      if (job.scan.ofFiles && frames.page(frame) != Frames.NONE) {
        int shadow = lru.evictionAge(job) | lru.tier(frame) << MemoryMessage.TIER_SHIFT;
        Objects.requireNonNull(group.files()).evicted(frames.page(frame), shadow);
      }
      lru.freed(group, frame);
    } else {
      lru.dropped(frame);
    }
    int pages = frames.pages(frame);
    if (job.isDirect() || job.kswapd()) {
      job.batch.evicted.add(frame);
    } else {
      state.free(frame);
    }
    return reclaimed ? pages : 0;
  }

  /** Continues the job after the CPU time of its work has passed. */
  void settleWork(ReclaimJob job) {
    long now = clock.now();
    job.batch.evicted.takes(job.work.settle(now) + state.locks().settle(job, now));
    beginPart(job);
  }

  private void beginPart(ReclaimJob job) {
    clock.tellAfter(job.batch.evicted.beginPart(freedTogether), self, new BatchEnded(job.number));
  }

  /** Frees the evicted folios whose CPU time has passed. Returns whether none is left. */
  boolean freeEvicted(ReclaimJob job) {
    job.batch.evicted.endPart(state);
    if (job.batch.evicted.isEmpty()) {
      return true;
    }
    beginPart(job);
    return false;
  }
}
