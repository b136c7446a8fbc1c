package io.faultline.actors.memory;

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
import io.faultline.protocol.VmaMessage.Age;
import io.faultline.protocol.VmaMessage.Unmap;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * {@code shrink_folio_list} of {@code mm/vmscan.c}: reclaims a batch of pages that were taken off
 * their lists. VMAs read the young bits, pages in use go back to a list, and old ones get a slot,
 * are unmapped and go to swap. Each answer carries the number of the job; when every page of the
 * batch has an outcome, the batch ends after the CPU time that it took.
 */
final class ShrinkFolioList {

  private static final int[] NO_FRAMES = {};
  private static final int[] NO_PMDS = {};

  private final Frames frames;
  private final List<Group> groups;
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
  private final boolean pastBatch;
  private final ReclaimCounters counters;
  private boolean nodeUnderWriteback;
  private int[] picked = NO_FRAMES;

  ShrinkFolioList(
      MemoryState state,
      LruPolicy lru,
      Neighbours neighbours,
      Surroundings outside,
      ActorRef<MemoryMessage> self) {
    this.frames = state.frames();
    this.groups = state.groups();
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
        new ReclaimCounters(vmstat, groups, KernelRule.LIMIT_RECLAIM_COUNTS_AS_DIRECT.in(kernel));
    this.pastBatch = KernelRule.GENERATIONS_COUNT_SIGHTINGS.in(kernel);
    this.hearsOfMapping = Memory.hearsOfMapping(kernel, outside.lru());
  }

  /** {@code PGDAT_WRITEBACK}: whether kswapd has met a list with nothing but writeback. */
  void nodeUnderWriteback(boolean set) {
    nodeUnderWriteback = set;
  }

  /** Starts the batch that the job has taken. */
  void start(ReclaimJob job) {
    job.taken += job.agingActive ? 0 : job.batchSize;
    job.outstanding = job.batchSize;
    job.unbilledNanos += job.batchSize * costs.reclaimScanNanos();
    counters.scanned(job);
    int[] unknown = hearsOfMapping ? NO_FRAMES : unknown(job);
    if (unknown.length > 0) {
      neighbours.swapCache().tell(new WhoMaps(job.number, unknown));
    } else {
      askAboutBatch(job);
    }
  }

  /** Frames of which memory does not know that they are mapped: their pages came from swap. */
  private int[] unknown(ReclaimJob job) {
    if (job.ofFiles) {
      return NO_FRAMES;
    }
    if (picked.length < job.batchSize) {
      picked = new int[job.batchSize];
    }
    int count = 0;
    for (int i = 0;
        i < job.batchSize;
        i++) { // without a branch, which would be guessed wrong half of the time
      picked[count] = job.batch[i];
      count += frames.vma(job.batch[i]) == Frames.NONE ? 1 : 0;
    }
    return count == 0 ? NO_FRAMES : Arrays.copyOf(picked, count);
  }

  /** The swap cache has said who maps the frames of a batch that were not known to be mapped. */
  void mappedBy(ReclaimJob job, MappedBy answer) {
    for (int i = 0; i < answer.frames().length; i++) {
      if (answer.vmas()[i] != Frames.NONE) {
        frames.mapped(answer.frames()[i], answer.vmas()[i], answer.pages()[i]);
      }
    }
    askAboutBatch(job);
  }

  private void askAboutBatch(ReclaimJob job) {
    int[] unmapped = NO_FRAMES;
    int unmappedCount = 0;
    for (int i = 0; i < job.batchSize; i++) {
      int frame = job.batch[i];
      if (job.ofFiles && frames.vma(frame) == Frames.NONE) { // of a file set, which is clean
        settle(job, i, job.agingActive ? Outcome.DEACTIVATE : Outcome.FREED);
      } else if (frames.writeback(frame) && !job.agingActive) {
        noteUnderWriteback(job);
        settle(job, i, underWriteback);
      } else if (frames.vma(frame) == Frames.NONE) {
        if (job.agingActive) {
          settle(job, i, Outcome.DEACTIVATE);
        } else {
          if (unmappedCount == 0) {
            unmapped = new int[job.batchSize - i];
          }
          unmapped[unmappedCount++] = frame;
        }
      }
    }
    List<BatchPart> mapped = BatchPart.all(frames, job, Outcome.PENDING);
    job.answersAwaited = mapped.size();
    if (unmappedCount > 0) {
      int[] dropped = Arrays.copyOf(unmapped, unmappedCount);
      neighbours
          .swapCache()
          .tell(
              new Drop(
                  job.number, dropped, lru.evictionAge(job.group(), job.ofFiles), tiers(dropped)));
    }
    boolean lookAround = lru.looksAround() && !job.agingActive;
    for (BatchPart part : mapped) {
      neighbours
          .vma(part.vma())
          .replyTo()
          .tell(new Age(job.number, part.frames(), part.pages(), lookAround, pastBatch));
    }
    endBatchIfSettled(job);
  }

  /** After a scan that met only such pages, kswapd counts them, and rests at the end of a scan. */
  private void noteUnderWriteback(ReclaimJob job) {
    job.underWriteback++;
    if (job.kswapd() && nodeUnderWriteback) {
      vmstat.count(VmstatItem.NR_VMSCAN_IMMEDIATE_RECLAIM);
      job.immediate++;
    }
  }

  /** {@code folio_check_references}; then old pages go to swap. */
  void aged(ReclaimJob job, Aged answer) {
    int[] aged = answer.frames();
    int vma = frames.vma(aged[0]); // none if the page has gone since the VMA answered
    lru.foundYoung(job, answer.around(), vma, vma == Frames.NONE ? NO_PMDS : answer.densePmds());
    for (int i = 0; i < aged.length; i++) {
      int index = frames.batchIndex(aged[i]);
      Reference reference = answer.references()[i];
      boolean young = reference.young();
      if (reference == Reference.YOUNG_IN_SEVERAL) {
        lru.accessedInSeveral(aged[i]);
      }
      if (job.agingActive || young || reference == Reference.BUSY || foundYoung(aged[i])) {
        settle(job, index, lru.inUse(job, aged[i], young, reference == Reference.YOUNG_WITH_SLOT));
        continue;
      }
      frames.clearReferenced(aged[i]);
      job.outcomes[index] =
          reference == Reference.OLD_WITH_SLOT ? Outcome.UNMAP : Outcome.NEEDS_SLOT;
    }
    job.answersAwaited--;
    if (job.answersAwaited == 0 && job.outstanding > 0) {
      int pages = lru.writesBehindBatch() ? pagesOut(job) : 0;
      if (pages > 0) {
        long cpuNanos = job.unbilledNanos + pages * costs.reclaimPageNanos();
        job.unbilledNanos = 0;
        job.paid = true; // for the mapped pages
        endAfter(job, cpuNanos);
      } else {
        pageOut(job);
      }
    }
    endBatchIfSettled(job);
  }

  /** Whether the look around another page found this one young. */
  private boolean foundYoung(int frame) {
    return lru.looksAround() && frames.referenced(frame);
  }

  /** Unmaps and writes the old pages of a batch, after the time that this takes. */
  void pageOut(ReclaimJob job) {
    int slotsWanted = slotsWanted(job);
    job.slotsReserved = (int) Math.min(slotsWanted, job.group().swapLeft());
    job.group().reserveSwap(job.slotsReserved);
    if (job.slotsReserved > 0) {
      swapAreas.tell(new Allocate(job.number, job.cpu, job.slotsReserved, self));
    } else if (slotsWanted > 0) {
      slotsAllocated(job, new long[0]);
    } else {
      unmap(job);
    }
    endBatchIfSettled(job);
  }

  private static int pagesOut(ReclaimJob job) {
    int pages = 0;
    for (int i = 0; i < job.batchSize; i++) {
      if (job.outcomes[i] == Outcome.NEEDS_SLOT || job.outcomes[i] == Outcome.UNMAP) {
        pages++;
      }
    }
    return pages;
  }

  private static int slotsWanted(ReclaimJob job) {
    int wanted = 0;
    for (int i = 0; i < job.batchSize; i++) {
      if (job.outcomes[i] == Outcome.NEEDS_SLOT) {
        wanted++;
      }
    }
    return wanted;
  }

  /**
   * {@code add_to_swap}: pages get slots in the order of the batch; pages without one are
   * activated.
   */
  void slotsAllocated(ReclaimJob job, long[] entries) {
    int used = 0;
    job.noSlots |= entries.length < job.slotsReserved;
    for (int i = 0; i < job.batchSize; i++) {
      if (job.outcomes[i] != Outcome.NEEDS_SLOT) {
        continue;
      }
      if (used < entries.length) {
        job.newEntries[i] = entries[used++];
        job.newSlots++;
        job.outcomes[i] = Outcome.UNMAP;
      } else {
        settle(job, i, Outcome.ACTIVATE);
        if (job.shrinking != null) {
          job.shrinking.noSlots();
        }
      }
    }
    for (; used < entries.length; used++) {
      swapAreas.tell(new Free(job.cpu, entries[used]));
    }
    unmap(job);
    endBatchIfSettled(job);
  }

  private void unmap(ReclaimJob job) {
    keepUnmapped(job);
    for (BatchPart part : BatchPart.all(frames, job, Outcome.UNMAP)) {
      long[] entries = new long[part.frames().length];
      for (int i = 0; i < entries.length; i++) {
        int index = frames.batchIndex(part.frames()[i]);
        entries[i] = job.newEntries[index];
        job.outcomes[index] = Outcome.PENDING;
      }
      neighbours
          .vma(part.vma())
          .replyTo()
          .tell(
              new Unmap(
                  job.number,
                  part.frames(),
                  part.pages(),
                  entries,
                  lru.evictionAge(job.group(), job.ofFiles),
                  tiers(part.frames())));
    }
  }

  private int[] tiers(int[] evicted) {
    int[] tiers = new int[evicted.length];
    for (int i = 0; i < tiers.length; i++) {
      tiers[i] = lru.tier(evicted[i]);
    }
    return tiers;
  }

  /** Keeps pages that were unmapped since they were aged: a later scan finds them again. */
  private void keepUnmapped(ReclaimJob job) {
    for (int i = 0; i < job.batchSize; i++) {
      if (job.outcomes[i] == Outcome.UNMAP && frames.vma(job.batch[i]) == Frames.NONE) {
        if (job.newEntries[i] != SwapEntry.NONE) {
          swapAreas.tell(new Free(job.cpu, job.newEntries[i]));
        }
        settle(job, i, Outcome.KEEP);
      }
    }
  }

  /** Pages were freed, are being written, or were busy. */
  void evicted(ReclaimJob job, int[] evicted, Fate[] fates) {
    for (int i = 0; i < evicted.length; i++) {
      int frame = evicted[i];
      int index = frames.batchIndex(frame);
      switch (fates[i]) {
        case FREED -> {
          bill(job, frame);
          frames.unmapped(frame);
          settle(job, index, Outcome.FREED);
        }
        case WRITTEN -> {
          bill(job, frame);
          frames.unmapped(frame);
          lru.pagedOut(job.group());
          settle(job, index, Outcome.FREED);
        }
        case WRITEBACK -> {
          bill(job, frame);
          frames.unmapped(frame);
          frames.beginWriteback(frame);
          lru.pagedOut(job.group());
          settle(job, index, Outcome.WRITEBACK);
        }
        case REFUSED -> {
          job.refused = true;
          frames.unmapped(frame);
          settle(job, index, Outcome.ACTIVATE);
        }
        case STILL_WRITEBACK -> {
          if (job.ofFiles) {
            noteUnderWriteback(job);
          } else {
            frames.unmapped(frame);
          }
          settle(job, index, underWriteback);
        }
        case BUSY -> {
          if (job.newEntries[index] != SwapEntry.NONE) {
            swapAreas.tell(new Free(job.cpu, job.newEntries[index]));
          }
          settle(job, index, Outcome.KEEP);
        }
      }
    }
    endBatchIfSettled(job);
  }

  private void bill(ReclaimJob job, int frame) {
    if (!job.paid || frames.vma(frame) == Frames.NONE) {
      job.unbilledNanos += costs.reclaimPageNanos();
    }
  }

  private void settle(ReclaimJob job, int index, Outcome outcome) {
    job.outcomes[index] = outcome;
    job.outstanding--;
  }

  private void endBatchIfSettled(ReclaimJob job) {
    if (job.outstanding > 0 || job.batchSize == 0) {
      return;
    }
    int freed = 0;
    for (int i = 0; i < job.batchSize; i++) {
      int frame = job.batch[i];
      Group group = groups.get(frames.group(frame));
      frames.putBack(frame);
      if (frames.leaves(frame)
          && (frames.vma(frame) != Frames.NONE || job.outcomes[i] == Outcome.KEEP)) {
        frames.stay(frame);
      }
      if (frames.gone(frame) && !frames.writeback(frame)) {
        frames.release(frame);
        group.uncharge();
      } else if (job.outcomes[i] == Outcome.FREED) {
        if (job.ofFiles && frames.page(frame) != Frames.NONE) {
          int shadow = lru.evictionAge(group, true) | lru.tier(frame) << MemoryMessage.TIER_SHIFT;
          Objects.requireNonNull(group.files()).evicted(frames.page(frame), shadow);
        }
        lru.freed(group, frame);
        frames.release(frame);
        group.uncharge();
        freed++;
      } else {
        lru.putBack(group, frame, job.outcomes[i]);
      }
    }
    counters.freed(job, freed);
    if (!job.agingActive) {
      lru.rotated(job, job.batchSize - freed);
    }
    job.group().reserveSwap(-job.slotsReserved);
    job.slotsReserved = 0;
    job.batchSize = 0;
    job.paid = false;
    job.reclaimed += freed;
    job.reclaimedThisRound += freed;
    long cpuNanos = job.unbilledNanos;
    job.unbilledNanos = 0;
    endAfter(job, cpuNanos);
  }

  private void endAfter(ReclaimJob job, long cpuNanos) {
    long delay = jitter.apply(clock.now(), cpuNanos);
    clock.tellAfter(delay, self, new BatchEnded(job.number));
  }
}
