package io.faultline.actors.memory.lru;

import static io.faultline.actors.memory.lru.GenerationLruvec.anon;
import static io.faultline.actors.memory.lru.GenerationLruvec.file;
import static io.faultline.actors.memory.lru.GenerationLruvec.generations;
import static io.faultline.actors.memory.lru.GenerationProgress.progress;

import io.faultline.actors.memory.DirtyFiles;
import io.faultline.actors.memory.FrameBits;
import io.faultline.actors.memory.FrameList;
import io.faultline.actors.memory.Frames;
import io.faultline.actors.memory.Frames.Mark;
import io.faultline.actors.memory.Group;
import io.faultline.actors.memory.LruPolicy.Next;
import io.faultline.actors.memory.MemoryState;
import io.faultline.actors.memory.ReclaimJob;
import io.faultline.actors.memory.lru.MultiGenerationLru.Walks;
import io.faultline.actors.observe.Vmstat;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.config.MemoryReclaimSpec;

/** Which pages a reclaim takes from the generations of a group, and when it begins a new one. */
final class GenerationScan {

  /** {@code MIN_LRU_BATCH}: pages that are isolated at once. */
  static final int BATCH = 64;

  /** {@code MAX_LRU_BATCH}: pages that are looked at for a batch. */
  private static final int MOST_SORTED = 64 * BATCH;

  private final Frames frames;
  private final DirtyFiles dirtyFiles;
  private final long lowWatermark;
  private final long highWatermark;
  private final boolean agesOnDemand;
  private final boolean agesByCount;
  private final boolean comparesAllTiers;
  private final boolean countsExactly;
  private final boolean evictsAfterAging;
  private final Vmstat vmstat;
  private final Kernel kernel;
  private final int swappiness;
  private final Walks walks;
  private final boolean countsSightings;
  private final boolean oneShare;
  private final boolean passesWritebackOn;
  private final Sightings sightings;
  private final FrameBits refaulted;
  private final ActivateBatch activates;
  private final MinTtl minTtl;
  private final SharedAging aging;

  /** A scan; pages among {@code refaulted} are spared once. */
  GenerationScan(
      MemoryState state,
      Kernel kernel,
      int swappiness,
      Walks walks,
      Sightings sightings,
      FrameBits refaulted,
      ActivateBatch activates,
      MinTtl minTtl,
      SharedAging aging) {
    this.aging = aging;
    this.minTtl = minTtl;
    this.frames = state.frames();
    this.highWatermark = state.watermarks().high();
    this.lowWatermark = state.watermarks().low();
    this.dirtyFiles = state.dirtyFiles();
    this.agesOnDemand = KernelRule.MGLRU_KSWAPD_AGES_ON_DEMAND.in(kernel);
    this.agesByCount = KernelRule.MGLRU_AGES_BY_GENERATION_COUNT.in(kernel);
    this.comparesAllTiers = KernelRule.MGLRU_COMPARES_ALL_TIERS.in(kernel);
    this.countsExactly = KernelRule.MGLRU_COUNTS_EXACT_SCAN.in(kernel);
    this.evictsAfterAging = KernelRule.MGLRU_EVICTS_AFTER_AGING.in(kernel);
    this.vmstat = state.vmstat();
    this.kernel = kernel;
    this.swappiness = swappiness;
    this.walks = walks;
    this.countsSightings = KernelRule.GENERATIONS_COUNT_SIGHTINGS.in(kernel);
    this.oneShare = KernelRule.GENERATIONS_SCAN_ONE_SHARE.in(kernel);
    this.passesWritebackOn = KernelRule.GENERATIONS_PASS_WRITEBACK_ON.in(kernel);
    this.sightings = sightings;
    this.refaulted = refaulted;
    this.activates = activates;
  }

  Evictable evictable(ReclaimJob job) {
    Group group = job.group();
    int wanted = job.swappiness(swappiness);
    boolean sparesFiles =
        wanted == MemoryReclaimSpec.ANON_ONLY && !KernelRule.MGLRU_ANON_ONLY_TAKES_FILES.in(kernel);
    return evictable(group, sparesFiles || job.maySwap(BATCH) ? wanted : 0);
  }

  private Evictable evictable(Group group, int withSwappiness) {
    return new Evictable(anon(group), file(group), withSwappiness, agesByCount, comparesAllTiers);
  }

  void begin(ReclaimJob job) {
    GenerationProgress progress = progress(job);
    progress.scanned = 0;
    progress.toScan = oneShare ? share(job) : 0;
    progress.evicted = 1;
    progress.aged = false;
    progress.swapped = false;
    progress.justAged = false;
  }

  /** {@code try_to_shrink_lruvec}, from one batch to the next. */
  Next next(ReclaimJob job) {
    GenerationProgress progress = progress(job);
    Evictable generations = evictable(job);
    if ((oneShare && progress.toScan == 0)
        || (generations.swappiness() == 0 && generations.size() == 0)
        || (generations.anonOnly() && !job.maySwap(1))) {
      return Next.OVER;
    }
    while (!isOver(job)) {
      job.steps.add(1);
      if (wouldOnlySkipAgain(job, generations)) {
        job.scan.wakesFlusher |=
            dirtyFiles.hasUnqueued(job.group()) && KernelRule.GENERATIONS_WAKE_FLUSHER.in(kernel);
        return Next.OVER;
      } else if (wantsAging(job, generations)) {
        boolean joins = aging.isOpen(job.group());
        if ((generations.anon().walking() && !joins) || leavesAgingToNextPass(job)) {
          return Next.OVER;
        }
        progress.aged = true;
        progress.justAged = true;
        if (joins) {
          progress.agesFrom = generations.anon().maxSeq();
          if (promotes(job)) {
            return Next.PROMOTE;
          }
        } else if (walks.walk(job)) {
          return Next.WALK;
        } else {
          walked(job);
        }
      } else if (!evict(job)) {
        return Next.OVER;
      } else if (job.batch.size() > 0) {
        return Next.BATCH;
      }
    }
    return Next.OVER;
  }

  /**
   * Whether only file pages that await I/O are left, and the next one has been skipped before.
   * Linux goes on scanning them until a write ends or its retries run out. Here a skip takes no
   * time, so no write could end meanwhile, and the charge waits for one instead.
   */
  private boolean wouldOnlySkipAgain(ReclaimJob job, Evictable generations) {
    Generations file = generations.file();
    if (dirtyFiles.awaitingIo(job.group()) < file.size()
        || (generations.swappiness() > 0 && generations.anon().size() > 0)) {
      return false;
    }
    FrameList oldest = file.list(file.oldestInUse());
    return oldest.size() > 0 && dirtyFiles.wasSkipped(oldest.tail());
  }

  private boolean wantsAging(ReclaimJob job, Evictable generations) {
    GenerationProgress progress = progress(job);
    if (progress.justAged) {
      return false;
    } else if (oneShare && generations.usedUp()) {
      return true;
    }
    if (kswapdAgesByPass(job)) {
      return (job.round().priority < ReclaimJob.DEF_PRIORITY || progress.agesInPass)
          && generations.wantsAging();
    }
    return (evictsAfterAging || !progress.aged)
        && job.round().priority < ReclaimJob.DEF_PRIORITY
        && generations.wantsAging();
  }

  /** Whether a cgroup wants aging, either with or without swap. */
  boolean mightAge(Group group) {
    return evictable(group, 1).wantsAging()
        || (file(group).size() > 0 && evictable(group, 0).wantsAging());
  }

  /** Whether the present pass may age a cgroup that is too small to be scanned. */
  boolean agesSmallGroups(ReclaimJob job) {
    return !oneShare
        && (kswapdAgesByPass(job)
            ? progress(job).agesInPass
            : job.round().priority < ReclaimJob.DEF_PRIORITY);
  }

  private boolean kswapdAgesByPass(ReclaimJob job) {
    return !agesOnDemand && job.kswapd();
  }

  /**
   * In Linux 6.1, kswapd ages a cgroup only before it evicts from it, and only if no cgroup had
   * enough cold pages in the previous pass ({@code memcgs_need_aging}).
   */
  private boolean leavesAgingToNextPass(ReclaimJob job) {
    GenerationProgress progress = progress(job);
    return kswapdAgesByPass(job)
        && (!progress.agesInPass
            || progress.aged
            || progress.scanned > 0
            || minTtl.isYoung(job.group()));
  }

  /** Whether the scan that is over freed a batch of pages without running out of cold ones. */
  boolean foundColdPages(ReclaimJob job) {
    return job.scan.reclaimed() >= BATCH
        && progress(job).evicted > 0
        && !evictable(job).wantsAging();
  }

  /** {@code lruvec_is_sizable}: whether the cgroup has anything to scan at the job's priority. */
  boolean isSizable(ReclaimJob job) {
    return evictable(job).size() >> job.round().priority > 0;
  }

  /** {@code should_abort_scan}. */
  boolean hasEnough(ReclaimJob job) {
    boolean stopsAtGoal = KernelRule.MGLRU_GLOBAL_SCAN_STOPS.in(kernel);
    if (!job.kswapd()) {
      return (stopsAtGoal || !job.isDirect()) ? job.satisfied() : directReclaimStops(job);
    }
    if (frames.free() >= highWatermark + BATCH && KernelRule.MGLRU_STOPS_AT_WATERMARK.in(kernel)) {
      return true;
    }
    return job.pass.reclaimed() >= job.goal
        && (stopsAtGoal
            || (job.round().priority <= ReclaimJob.DEF_PRIORITY - 2
                && frames.free() >= highWatermark));
  }

  /** In Linux 6.1, a scan that has taken only file pages continues beyond its target. */
  private boolean directReclaimStops(ReclaimJob job) {
    return job.satisfied()
        && (progress(job).swapped
            || (job.isGlobal()
                && job.round().priority <= ReclaimJob.DEF_PRIORITY - 2
                && frames.free() >= lowWatermark));
  }

  /** All VMAs have reported their young pages. */
  void walked(ReclaimJob job) {
    if (aging.opens(job.group())) {
      progress(job).agesFrom = anon(job.group()).maxSeq();
    } else {
      beginGeneration(job);
    }
  }

  /**
   * Continues a job's part in an aging, if it has one. Returns whether it has taken another
   * process.
   */
  boolean promotes(ReclaimJob job) {
    GenerationProgress progress = progress(job);
    if (progress.agesFrom == 0) {
      return false;
    }
    aging.done(job.number);
    progress.overtaken = progress.agesFrom != anon(job.group()).maxSeq();
    if (progress.overtaken) {
      endAging(job);
      return false;
    }
    job.scan.promoting = aging.take(job.number, job.group());
    if (job.scan.promoting == 0) {
      beginGeneration(job);
    }
    return job.scan.promoting > 0;
  }

  private void beginGeneration(ReclaimJob job) {
    if (job.isProactive() && frames.underWriteback() > 0) {
      anon(job.group()).racedWithWrites();
    }
    anon(job.group()).walking(false);
    anon(job.group()).begin();
    file(job.group()).begin();
    aging.generationBegan(job.group());
    minTtl.born(job.group());
    progress(job).overtaken = false;
    endAging(job);
  }

  private void endAging(ReclaimJob job) {
    progress(job).agesFrom = 0;
    if (KernelRule.MGLRU_AGING_ENDS_SCAN.in(kernel) && !evictsAfterAging) {
      progress(job).evicted = 0; // this scan is over: the group is low on cold pages
    }
  }

  private boolean isOver(ReclaimJob job) {
    GenerationProgress progress = progress(job);
    boolean stopsAtGoal =
        !KernelRule.GROUP_RECLAIM_OF_GENERATIONS_GOES_ON.in(kernel)
            || KernelRule.GENERATIONS_STOP_AT_GOAL.in(kernel)
            || job.isOfRoot();
    return progress.evicted == 0
        || (progress.scanned > 0 && progress.scanned >= progress.toScan)
        || ((job.shrinksAll() || stopsAtGoal) && progress.scanned > 0 && hasEnough(job))
        || (evictsAfterAging && progress.aged && !progress.justAged && job.isOfRoot());
  }

  /** {@code get_nr_to_scan} and {@code evict_folios}; false where there is nothing to scan. */
  private boolean evict(ReclaimJob job) {
    GenerationProgress progress = progress(job);
    Evictable generations = evictable(job);
    if (countsExactly) {
      generations.dropEmpty();
    }
    if (generations.usedUp()) {
      return false;
    }
    if (!oneShare) {
      progress.toScan = share(job);
    }
    if (progress.toScan == 0) {
      return false;
    }
    job.scan.ofFiles = generations.filesFirst();
    long scanned = isolate(job, generations.highestTier(job.scan.ofFiles, true));
    if (scanned == 0 && generations.swappiness() > 0 && !generations.anonOnly()) {
      job.scan.ofFiles = !job.scan.ofFiles;
      scanned = isolate(job, generations.highestTier(job.scan.ofFiles, false));
    }
    if (generations.dropEmpty() && !countsExactly) {
      scanned++;
    }
    if (!countsExactly && generations.usedUp()) {
      scanned = 0;
    }
    progress.swapped |= !job.scan.ofFiles && job.batch.size() > 0;
    progress.evicted = scanned;
    progress.justAged = false;
    progress.scanned += scanned;
    job.scan.agingActive = false;
    return true;
  }

  long share(ReclaimJob job) {
    long pages = evictable(job).size();
    boolean scaled = KernelRule.GENERATIONS_PROTECT_IN_PROPORTION.in(kernel);
    return (scaled ? job.unprotected(pages) : pages) >> job.round().priority;
  }

  private long mostLookedAt(ReclaimJob job) {
    GenerationProgress progress = progress(job);
    int most = KernelRule.MGLRU_SMALL_BATCHES.in(kernel) ? BATCH : MOST_SORTED;
    if (oneShare) {
      return Math.min(progress.toScan - progress.scanned, most);
    }
    return KernelRule.GENERATIONS_LOOK_AT_SHARE_ALONE.in(kernel)
        ? Math.min(progress.toScan, most)
        : most;
  }

  private long isolate(ReclaimJob job, int highestTier) {
    Generations generations = generations(job.group(), job.scan.ofFiles);
    if (generations.usedUp()) {
      return 0;
    }
    long most = mostLookedAt(job);
    long scanned = isolate(job, generations, generations.minSeq(), most, highestTier);
    return countsExactly || job.batch.size() > 0 || scanned >= most ? scanned : 0;
  }

  /**
   * {@code scan_folios}: looks at so many folios of a generation at most, and returns their pages.
   */
  long isolate(ReclaimJob job, Generations generations, long seq, long most, int highestTier) {
    long scanned = 0;
    int sorted = 0;
    FrameList oldest = generations.list(seq);
    boolean mayPassOn = seq < generations.maxSeq();

    int isolated = 0;
    for (long looked = 0; oldest.size() > 0 && looked < most && isolated < BATCH; looked++) {
      int frame = oldest.tail();
      int pages = frames.pages(frame);
      if (generations.sortPromoted(frame, seq)) {
        sorted += pages;
      } else if (mayPassOn && refaulted.get(frame)) { // all its LRU_REFS_MASK is set
        refaulted.clear(frame);
        generations.remove(frame);
        generations.addTail(frame, seq + 1);
        countProtected(job, pages);
        sorted += pages;
      } else if (mayPassOn && sightings.saturated(frame)) {
        passOn(generations, frame, seq, !countsSightings);
        countProtected(job, pages);
        sorted += pages;
      } else if (mayPassOn && sightings.tier(frame) > highestTier) {
        generations.tiers().met(sightings.tier(frame), pages);
        passOn(generations, frame, seq, !countsSightings);
        countProtected(job, pages);
        sorted += pages;
      } else if (mayPassOn
          && (job.scan.ofFiles ? dirtyFiles.contains(frame) : frames.writeback(frame))
          && passesWritebackOn) {
        job.scan.wakesFlusher |=
            job.scan.ofFiles
                && dirtyFiles.skip(frame)
                && KernelRule.GENERATIONS_WAKE_FLUSHER.in(kernel);
        passOn(generations, frame, seq, false);
        sorted += pages;
      } else if (job.chooses(frames, frame)) {
        generations.remove(frame);
        frames.clearReferenced(frame);
        // Its batch has hold of it, so it cannot be freed. LruPolicy.pins covers anonymous pages.
        if (job.scan.ofFiles
            && activates.holds(frame)
            && !KernelRule.MGLRU_EVICTS_BATCHED_PAGES.in(kernel)) {
          frames.setReferenced(frame);
        }
        job.batch.add(frame);
        isolated += pages;
      } else {
        break;
      }
      scanned += pages;
    }
    job.steps.addPages(sorted);
    vmstat.count(VmstatItem.PGREFILL, sorted);
    return scanned;
  }

  /** Linux 6.1 counts an activation in {@code sort_folio}; later kernels, at the refault. */
  private void countProtected(ReclaimJob job, int pages) {
    if (!KernelRule.MGLRU_COUNTS_EVERY_REFAULT.in(kernel)) {
      vmstat.count(
          job.scan.ofFiles
              ? VmstatItem.WORKINGSET_ACTIVATE_FILE
              : VmstatItem.WORKINGSET_ACTIVATE_ANON,
          pages);
    }
  }

  /** {@code folio_inc_gen}. Before Linux 6.14, a protected page goes to the tail. */
  private void passOn(Generations generations, int frame, long seq, boolean toTail) {
    sightings.forget(frame);
    if (!countsSightings) {
      frames.mark(frame, Mark.WORKINGSET, false);
    }
    generations.remove(frame);
    if (toTail) {
      generations.addTail(frame, seq + 1);
    } else {
      generations.addHead(frame, seq + 1);
    }
  }
}
