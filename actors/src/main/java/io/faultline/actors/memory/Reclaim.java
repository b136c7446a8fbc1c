package io.faultline.actors.memory;

import akka.actor.typed.ActorRef;
import io.faultline.actors.memory.Memory.Surroundings;
import io.faultline.actors.memory.ReclaimState.Running;
import io.faultline.actors.observe.Vmstat;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.work.Work;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.protocol.Heads;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.Walked;
import io.faultline.protocol.VirtualClock;
import io.faultline.protocol.Writers;
import io.faultline.protocol.ZswapMessage;
import io.faultline.protocol.ZswapMessage.Shrink;
import java.util.function.Supplier;

/**
 * {@code shrink_node} of {@code mm/vmscan.c}: scans the groups of a job, priority by priority,
 * until the job has its goal. {@link LruPolicy} chooses the pages of each batch, and {@link
 * ShrinkFolioList} reclaims them.
 */
final class Reclaim {

  private final Vmstat vmstat;
  private final LruPolicy lru;
  private final ShadowShrinker shadows;
  private final LruLocks locks;
  private final VirtualClock clock;
  private final boolean isClassic;
  private final boolean kswapdFinishesPasses;
  private final LruAddBatch adds;
  private final CpuBatches batches;
  private final ShrinkFolioList folioList;
  private final FolioSplits splits;
  private final boolean kswapdRests;
  private final boolean walksPartly;
  private final boolean shrinkerFlushes;
  private final boolean kswapdHoldsPriority;
  private final boolean kswapdLeavesCacheTrim;
  private final Frames frames;
  private final IsolatedPages isolated;
  private final long highWatermark;
  private final Vmpressure vmpressure;
  private final Neighbours neighbours;
  private final PoolFrames pool;
  private final Kernel kernel;
  private final Supplier<ReclaimThreads> threads;
  private final ActorRef<MemoryMessage> self;

  /**
   * Reclaim of a machine.
   *
   * @param threads is told when a job has to pause, and when it is finished
   */
  Reclaim(
      MemoryState state,
      LruPolicy lru,
      ShadowShrinker shadows,
      LruAddBatch adds,
      CpuBatches batches,
      ShrinkFolioList folioList,
      FolioSplits splits,
      Neighbours neighbours,
      PoolFrames pool,
      Surroundings outside,
      Supplier<ReclaimThreads> threads,
      ActorRef<MemoryMessage> self) {
    this.frames = state.frames();
    this.isolated = state.isolated();
    this.highWatermark = state.watermarks().high();
    this.vmstat = state.vmstat();
    this.lru = lru;
    this.shadows = shadows;
    this.locks = state.locks();
    this.clock = outside.clock();
    this.isClassic = !outside.lru().looksAround();
    this.adds = adds;
    this.batches = batches;
    this.folioList = folioList;
    this.splits = splits;
    this.kernel = outside.kernel();
    this.kswapdRests = outside.lru().kswapdRests();
    this.kswapdHoldsPriority = KernelRule.KSWAPD_HOLDS_PRIORITY.in(kernel);
    this.kswapdFinishesPasses = KernelRule.KSWAPD_FINISHES_PASSES.in(kernel);
    this.kswapdLeavesCacheTrim = KernelRule.KSWAPD_LEAVES_CACHE_TRIM.in(kernel);
    this.walksPartly = KernelRule.DIRECT_RECLAIM_STOPS_BETWEEN_GROUPS.in(kernel);
    this.shrinkerFlushes = KernelRule.ZSWAP_SHRINKER_FLUSHES.in(kernel);
    this.vmpressure = new Vmpressure(state.groups().size(), outside);
    this.neighbours = neighbours;
    this.pool = pool;
    this.threads = threads;
    this.self = self;
  }

  /** Takes a job to its next batch, or to its end. */
  void step(ReclaimJob job) {
    if (job.state().inShrinker()) {
      shrinkZswap(job);
      return;
    }
    job.enter(Running.SCANNING);
    isolated.release(job);
    while (true) {
      job.steps.add(1);
      boolean begins = !job.scan.isRunning();
      if (!job.scan.isRunning()) {
        if (!job.pass.isRunning()) {
          if (vmpressure.queuesWork(job)) {
            threads.get().interrupted(job);
            return;
          }
          if (job.hasJustStalled() && threads.get().pauses(job)) {
            return;
          }
          if (isDone(job)) {
            if (!job.isInOuterPlug()) {
              finishPlug(job);
            }
            lru.finished(job.target()); // snapshot_refaults
            threads.get().finished(job);
            return;
          }
          job.beginPass();
          if (walksPartly && job.isOfSubtree()) {
            job.resumeWalk();
          }
          lru.beginPass(job);
          if (isClassic) {
            locks.beginPass(job, clock.now());
          }
        }
        if (lru.spares(job)) {
          if (!job.walk.next() && endPass(job)) {
            threads.get().throttled(job);
            return;
          }
          continue;
        }
        adds.drain();
      }
      switch (choose(job)) {
        case BATCH -> {
          job.enter(Running.IN_BATCH);
          folioList.start(job);
          return;
        }
        case WALK -> {
          job.enter(Running.WALKING);
          return;
        }
        case PROMOTE -> {
          job.enter(Running.IN_BATCH);
          job.work.add(Work.AGE_PAGE, job.scan.promoting);
          folioList.settleWork(job);
          return;
        }
        case THROTTLE -> {
          threads.get().tooManyIsolated(job);
          return;
        }
        case OVER -> {
          splits.shrink(job);
          shadows.shrink(job.group().index(), job.round().priority);
          if (job.group().isRoot() && job.isOfRoot()) {
            pool.shrink(job.round().priority, kernel); // a shrinker that knows no cgroups
          }
          if (shrinkZswap(job)) {
            return;
          }
          if (endScan(job, begins)) {
            threads.get().throttled(job);
            return;
          }
        }
      }
    }
  }

  /** Takes the next step when the time of some work has passed. */
  void stepAfter(Work work, ReclaimJob job) {
    job.enter(Running.IN_BATCH);
    job.work.add(work);
    folioList.settleWork(job);
  }

  void finishPlug(ReclaimJob job) {
    if (job.scan.finishPlug()) {
      neighbours.unplugDrives(job.number);
    }
  }

  /** The loop conditions of {@code balance_pgdat} and {@code do_try_to_free_pages}. */
  private boolean isDone(ReclaimJob job) {
    if (job.kswapd()) {
      if (kswapdLeavesCacheTrim) {
        job.retryWithoutCacheTrim();
      }
      return frames.free() >= highWatermark
          || job.round().priority < (kswapdFinishesPasses ? 1 : 0);
    }
    return job.satisfied() || (job.round().isOver() && !job.startsOver(walksPartly));
  }

  /** Begins a scan or goes on with it, among the pages that the job's processor finds. */
  private LruPolicy.Next choose(ReclaimJob job) {
    batches.hideFrom(job);
    if (!job.scan.isRunning()) {
      job.scan.begin();
      lru.begin(job);
    }
    LruPolicy.Next next = lru.next(job);
    batches.putBack();
    return next;
  }

  /**
   * The part of {@code shrink_slab} that is zswap's.
   *
   * @return whether zswap has one; it answers by {@link #shrunk}
   */
  private boolean shrinkZswap(ReclaimJob job) {
    ActorRef<? super ZswapMessage> zswap = neighbours.zswap();
    if (zswap == null || !neighbours.shrinker() || job.isNofs()) {
      return false;
    }
    // The plug of lru_gen_shrink_node includes shrink_slab.
    boolean underPlug = job.isInOuterPlug() || (!isClassic && job.isOfRoot());
    if (!underPlug) {
      finishPlug(job); // that of shrink_lruvec, which has returned
    }
    job.enter(new ReclaimState.InShrinker(underPlug ? job.number : Writers.ZSWAP));
    zswap.tell(new Shrink(job.number, job.group().index(), job.round().priority, underPlug, self));
    return true;
  }

  /** The shrinker of zswap is done with the group. */
  void shrunk(ReclaimJob job, long scanned) {
    job.enter(Running.SCANNING);
    vmstat.count(VmstatItem.SLABS_SCANNED, scanned);
    if (endScan(job, false)) {
      threads.get().throttled(job);
    } else {
      step(job);
    }
  }

  /**
   * The end of {@code shrink_lruvec}: on to the next cgroup, or to the end of the pass.
   *
   * @param idle whether the scan has ended without a batch or a walk
   * @return whether kswapd has to wait for writeback
   */
  private boolean endScan(ReclaimJob job, boolean idle) {
    job.scan.end();
    if (job.scan.wakesFlusher) {
      neighbours.wakeFlushers(job);
    }
    if (!job.isInOuterPlug()) {
      finishPlug(job);
    }
    boolean enough = lru.endScan(job);
    if (job.isOfSubtree() ? job.walk.isShared() && job.satisfied() : enough) {
      return endPass(job);
    }
    if (idle && job.target().isRoot() && job.groups.size() > 1 && !job.shrinksAll()) {
      passOverIdleGroups(job);
    }
    return !job.walk.next() && endPass(job);
  }

  /**
   * The kernel visits every cgroup at every priority, and most visits to small cgroups do nothing.
   * Leaving those out keeps the cost of a run linear in the number of cgroups.
   */
  private void passOverIdleGroups(ReclaimJob job) {
    int from = job.group().index() + 1;
    int to = job.walk.lastInRow();
    if (from < to) {
      to = splits.firstGroupWaiting(from, batches.firstGroupWaiting(from, to));
      to = shadows.firstGroupWaiting(from, to);
    }
    if (from < to) {
      job.walk.skipTo(lru.passOver(job, from, to));
    }
  }

  /**
   * The end of {@code shrink_node}. kswapd keeps its priority while a pass scans enough and frees
   * something ({@code kswapd_shrink_node}). Otherwise the next pass scans twice as much.
   *
   * @return whether kswapd has to wait, because it met pages that it wrote in an earlier pass
   */
  private boolean endPass(ReclaimJob job) {
    job.endPass();
    if (!job.kswapd()
        || !kswapdHoldsPriority
        || job.pass.reclaimed() == 0
        || job.pass.scanned() < job.goal) {
      job.round().priority--;
    }
    if (job.kswapd() && kswapdRests && job.pass.foundOnlyWriteback()) {
      folioList.nodeUnderWriteback(true);
    }
    return job.pass.throttles();
  }

  /** {@code mem_cgroup_flush_stats}. A shrinker that flushes for itself need not hear of it. */
  void flushStats(Group group) {
    lru.flushStats(group);
    if (neighbours.shrinker() && !shrinkerFlushes) {
      neighbours.tellZswap(new ZswapMessage.StatsFlushed(group.index()));
    }
  }

  /** kswapd has reached the high watermark. */
  void balanced() {
    folioList.nodeUnderWriteback(false);
  }

  /** A VMA has been walked for young pages. */
  void walked(ReclaimJob job, Walked walked) {
    lru.foundYoung(
        job, Heads.distinct(frames.heads(walked.young())), walked.vma(), walked.densePmds());
    job.work.add(Work.PTE_SCAN, walked.ptes());
    job.scan.walksAwaited--;
    if (job.scan.walksAwaited == 0) {
      batches.hideFrom(job);
      lru.walked(job);
      batches.putBack();
      step(job);
    }
  }
}
