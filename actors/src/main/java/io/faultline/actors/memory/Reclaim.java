package io.faultline.actors.memory;

import akka.actor.typed.ActorRef;
import io.faultline.actors.memory.Memory.Surroundings;
import io.faultline.actors.observe.Vmstat;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.config.Lru;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.Walked;
import io.faultline.protocol.ZswapMessage;
import io.faultline.protocol.ZswapMessage.Shrink;
import java.util.List;

/**
 * {@code shrink_node} of {@code mm/vmscan.c}: scans the groups of a job, priority by priority,
 * until the job has its goal. {@link LruPolicy} chooses the pages of each batch, and {@link
 * ShrinkFolioList} reclaims them.
 */
final class Reclaim {

  private final List<Group> groups;
  private final Vmstat vmstat;
  private final LruPolicy lru;
  private final LruAddBatch adds;
  private final CpuBatches batches;
  private final ShrinkFolioList folioList;
  private final long pteScanNanos;
  private final boolean kswapdRests;
  private final Neighbours neighbours;
  private final Memory memory;
  private final ActorRef<MemoryMessage> self;

  /**
   * Reclaim of a machine.
   *
   * @param memory is told when a job is finished, and when kswapd has to rest
   */
  Reclaim(
      MemoryState state,
      LruPolicy lru,
      LruAddBatch adds,
      CpuBatches batches,
      ShrinkFolioList folioList,
      Neighbours neighbours,
      Surroundings outside,
      Memory memory,
      ActorRef<MemoryMessage> self) {
    this.groups = state.groups();
    this.vmstat = state.vmstat();
    this.lru = lru;
    this.adds = adds;
    this.batches = batches;
    this.folioList = folioList;
    this.pteScanNanos = outside.costs().pteScanNanos();
    Kernel kernel = outside.kernel();
    // Only shrink_inactive_list counts nr.immediate, evict_folios does not.
    this.kswapdRests =
        KernelRule.KSWAPD_RESTS_IN_WRITEBACK.in(kernel) && outside.lru() != Lru.MULTI_GENERATION;
    this.neighbours = neighbours;
    this.memory = memory;
    this.self = self;
  }

  /** Takes a job to its next batch, or to its end. */
  void step(ReclaimJob job) {
    while (true) {
      if (!job.scanning) {
        if (job.satisfied() || (job.roundIsOver() && !job.goesBelowLow())) {
          memory.finished(job);
          return;
        }
        if (job.spares(groups)) {
          endScan(job);
          continue;
        }
        adds.drain();
      }
      switch (choose(job)) {
        case BATCH -> {
          folioList.start(job);
          return;
        }
        case WALK -> {
          return;
        }
        case OVER -> {
          if (shrinkZswap(job)) {
            return;
          }
          if (endScan(job)) {
            memory.throttled();
            return;
          }
        }
      }
    }
  }

  /** Begins a scan or goes on with it, among the pages that the job's processor finds. */
  private LruPolicy.Next choose(ReclaimJob job) {
    batches.hideFrom(job);
    if (!job.scanning) {
      lru.begin(job);
      job.scanning = true;
    }
    LruPolicy.Next next = lru.next(job);
    batches.putBack();
    return next;
  }

  /**
   * {@code shrink_slab}, of which zswap's shrinker is the only one here.
   *
   * @return whether zswap has one; it answers by {@link #shrunk}
   */
  private boolean shrinkZswap(ReclaimJob job) {
    ActorRef<? super ZswapMessage> zswap = neighbours.zswap();
    if (zswap == null || !neighbours.shrinker()) {
      return false;
    }
    zswap.tell(new Shrink(job.number, groups.indexOf(job.group()), job.priority, self));
    return true;
  }

  /** The shrinker of zswap is done with the group. */
  void shrunk(ReclaimJob job, long scanned) {
    vmstat.count(VmstatItem.SLABS_SCANNED, scanned);
    if (endScan(job)) {
      memory.throttled();
    } else {
      step(job);
    }
  }

  /**
   * The end of {@code shrink_lruvec}: on to the next group, after the last to the next priority.
   *
   * @return whether kswapd has to rest, since it met pages that it wrote in an earlier scan
   */
  private boolean endScan(ReclaimJob job) {
    job.scanning = false;
    job.nextGroup();
    boolean immediate = job.immediate > 0;
    if (job.kswapd() && kswapdRests && job.underWriteback > 0 && job.underWriteback == job.taken) {
      folioList.nodeUnderWriteback(true);
    }
    job.taken = 0;
    job.underWriteback = 0;
    job.immediate = 0;
    return immediate;
  }

  /** kswapd has reached the high watermark. */
  void balanced() {
    folioList.nodeUnderWriteback(false);
  }

  /** A VMA has been walked for young pages. */
  void walked(ReclaimJob job, Walked walked) {
    lru.foundYoung(job, walked.young(), walked.vma(), walked.densePmds());
    job.unbilledNanos += walked.ptes() * pteScanNanos;
    job.walksAwaited--;
    if (job.walksAwaited == 0) {
      batches.hideFrom(job);
      lru.walked(job);
      batches.putBack();
      step(job);
    }
  }
}
