package io.faultline.actors.memory;

import akka.actor.typed.ActorRef;
import io.faultline.actors.memory.ReclaimJob.Obstacle;
import io.faultline.config.KernelRule;
import io.faultline.config.Sizes;
import io.faultline.protocol.KillCause;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.OomMessage;
import io.faultline.protocol.OomMessage.Invoke;
import io.faultline.protocol.OomMessage.Killer;
import io.faultline.protocol.SwapCacheMessage.AwaitReads;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A reclaim has found nothing: says why, and calls for the OOM killer, once at a time. */
final class Shortage {

  private final MemoryState state;
  private final Memory.Surroundings outside;
  private final PoolFrames pool;
  private final int leastSlots;
  private final Neighbours neighbours;
  private @Nullable PendingCharge caller;
  private boolean invoked;
  private boolean callerCanGiveWay;
  private String why = "";

  Shortage(MemoryState state, Memory.Surroundings outside, PoolFrames pool, Neighbours neighbours) {
    this.state = state;
    this.outside = outside;
    this.pool = pool;
    this.leastSlots = outside.lru().leastSlots();
    this.neighbours = neighbours;
  }

  void forward(OomMessage.BusError signal) {
    Objects.requireNonNull(neighbours.oomKiller()).tell(signal);
  }

  /** Whether the killer is at work. */
  boolean isHandled() {
    return invoked;
  }

  /**
   * Pages that are being read can be reclaimed soon, so a charge tries again after a tick ({@code
   * reclaim_throttle} with {@code VMSCAN_THROTTLE_NOPROGRESS} in mm/vmscan.c; here for all
   * kernels). The swap cache answers with {@link MemoryMessage.ReadsAwaited}.
   *
   * @param mappedAt when the frames that other charges have got will have been mapped
   */
  void awaitReads(ReclaimJob job, long mappedAt) {
    int group = job.target().index();
    long untilMapped = Math.max(0, mappedAt - outside.clock().now());
    neighbours.swapCache().tell(new AwaitReads(group, Memory.TICK_NANOS, untilMapped));
  }

  /**
   * Whether reclaim can free pages when the pending writes end. Without free slots a kernel does
   * not scan anonymous pages, not even those that it has already written, so it kills at once.
   */
  boolean writesHelp(ReclaimJob job) {
    return state.frames().underWriteback() > 0
        && (outside.lru().awaitsWrites()
            || job.groups.stream()
                .anyMatch(group -> group.filePages() > 0 || group.slotsLeft() >= leastSlots));
  }

  /**
   * {@code out_of_memory}.
   *
   * @param canGiveWay whether the run goes on if no process can be killed
   */
  void declare(ReclaimJob job, PendingCharge charge, boolean canGiveWay) {
    Group group = job.target();
    boolean atLimit = group.full() && !job.isGlobal();
    why =
        (atLimit
                ? "cgroup " + group.name() + " was at its limit of " + Sizes.inWords(group.limit())
                : "all "
                    + Sizes.inWords(state.frames().total())
                    + " of the machine's memory was in use")
            + ", and "
            + (charge.retries.failing.any() ? "writes to swap failed" : cause(job, atLimit));
    ActorRef<OomMessage> killer = neighbours.oomKiller();
    if (killer == null || charge.retries.forced) {
      throw fatal();
    }
    caller = charge;
    callerCanGiveWay = canGiveWay;
    group.count(MemoryEvent.OOM, atLimit ? 1 : 0);
    invoked = true;
    killer.tell(
        atLimit
            ? new Invoke(group.index(), Killer.CGROUP, why)
            : new Invoke(0, Killer.MACHINE, why));
  }

  /**
   * Notes the end of a direct reclaim. A page that zswap fails to write back is stored in zswap
   * again, which counts as progress. Linux retries without limit while there is progress.
   *
   * <p>Source: {@code try_charge_memcg} and {@code should_reclaim_retry}, 7.3 [V]; the writers in
   * tools/record/errors.
   *
   * @throws Livelock if the charge has done that for too long
   */
  void checkForLivelock(ReclaimJob job, PendingCharge charge) {
    Frames frames = state.frames();
    long usage = job.isGlobal() ? frames.total() - frames.free() : job.target().usage();
    charge.retries.failing.ended(
        state.failedWrites().completions(), charge.allocated(), job.reclaimed() > 0, usage);
    if (charge.retries.failing.isLivelock()) {
      throw new Livelock(
          "livelock in "
              + (job.isGlobal() ? "global reclaim" : "cgroup " + job.target().name())
              + ": writes to swap failed, and "
              + FailingReclaims.MOST_IN_CIRCLES
              + " reclaims freed pages without making room. Linux would keep retrying;"
              + " add memory, or let fewer writes fail");
    }
  }

  /** kswapd found nothing older than {@code min_ttl_ms}. It does not wait for {@code oom_lock}. */
  void declareMinTtl() {
    ActorRef<OomMessage> killer = neighbours.oomKiller();
    if (killer != null && !invoked) {
      invoked = true;
      why =
          "kswapd found no reclaimable pages older than min_ttl_ms, which is "
              + outside.minTtlMillis();
      killer.tell(new Invoke(0, Killer.MIN_TTL, why));
    }
  }

  private String cause(ReclaimJob job, boolean atLimit) {
    Group largest = Collections.max(job.groups, Comparator.comparingInt(Group::listed));
    boolean swapIsFull =
        job.hasMet(Obstacle.FULL_SWAP) || state.groups().get(0).slotsLeft() < leastSlots;
    if (state.groups().get(0).swapMax() == 0) {
      return "there is no swap";
    } else if (!atLimit
        && pool.ofZram() > largest.listed()
        && !swapIsFull
        && !job.hasMet(Obstacle.REFUSED_PAGE)) {
      return "zram used " + Sizes.inWords(pool.ofZram()) + " of it";
    } else if (largest.swapLeft() < leastSlots) {
      String limiter = largest.swapLimiter().name();
      String reason = outside.whyNoSwap().get(limiter);
      return "memory.swap.max of cgroup "
          + limiter
          + (largest.swapMax() > 0
              ? " was reached"
              : reason == null ? " is 0" : " is 0 (" + reason + ")");
    } else if (swapIsFull) {
      return "swap was full";
    } else if (isMostlyUnderWriteback(job)) {
      return KillCause.PENDING_WRITES.clause();
    } else if (job.hasMet(Obstacle.REFUSED_LARGE_FOLIO)
        && neighbours.zswap() != null
        && pool.ofZram() == 0
        && !KernelRule.ZSWAP_STORES_LARGE_FOLIOS.in(outside.kernel())) {
      return "this kernel's zswap refuses large folios, which memory.zswap.writeback=0 keeps off the drive";
    } else if (job.hasMet(Obstacle.REFUSED_PAGE)) {
      return "zram or zswap was at its limit";
    } else if (state.failedWrites().completions() > 0
        && state.unwritable().fill(job, state.frames())) {
      return "reclaim could not write pages from tmpfs or zswap after writes to swap had failed";
    } else if (state.unwritable().fill(job, state.frames())) {
      return "although swap had room, reclaim could not free the unused pages that were read ahead from zswap";
    } else if (job.hasMet(Obstacle.STALE_STATISTICS)) {
      return KillCause.STALE_STATISTICS.clause();
    } else if (atLimit && largest.compressed() > largest.listed()) {
      return "its pages in zswap used " + Sizes.inWords(largest.compressed()) + " of that";
    } else if (largest.protection(job.target()).minPages() > 0) {
      return "memory.min protects cgroup " + largest.name();
    }
    return outside.swappiness() == 0
        ? "nothing was swapped because swappiness is 0"
        : "no page could be reclaimed";
  }

  private boolean isMostlyUnderWriteback(ReclaimJob job) {
    return 2 * underWriteback(job) > job.groups.stream().mapToLong(Group::listed).sum();
  }

  /** The pages of a reclaim's cgroups that are being written to swap. */
  long underWriteback(ReclaimJob job) {
    Frames frames = state.frames();
    if (frames.underWriteback() == 0) {
      return 0;
    }
    BitSet groups = new BitSet();
    job.groups.forEach(group -> groups.set(group.index()));
    return frames.underWritebackIn(groups);
  }

  /** Who is dying may have the reserves; where nobody can be killed, the kernel panics. */
  void handled(MemoryMessage.Oom outcome) {
    if (outcome == MemoryMessage.Oom.NOBODY && caller != null && !callerCanGiveWay) {
      throw fatal();
    } else if (outcome == MemoryMessage.Oom.UNKILLABLE && !callerCanGiveWay) {
      throw new OutOfMemory(
          "out of memory, and every remaining process has oom-score-adj = -1000: "
              + why
              + "; add memory or swap, or raise the oom-score-adj of a process");
    }
    if (caller != null) {
      caller.retries.forced = outcome == MemoryMessage.Oom.DYING;
    }
    invoked = false;
    caller = null;
    callerCanGiveWay = false;
  }

  private OutOfMemory fatal() {
    return new OutOfMemory(
        "out of memory, with no process to kill: " + why + "; add memory or swap");
  }
}
