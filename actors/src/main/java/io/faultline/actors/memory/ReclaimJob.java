package io.faultline.actors.memory;

import akka.actor.typed.ActorRef;
import io.faultline.config.MemoryProtection;
import io.faultline.protocol.WorkloadMessage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One reclaim under way: a direct reclaim for a charge, kswapd, a push-out, or a part of a
 * shrinking of all memory. It goes through its groups once a priority, from 12 down to 0, and stops
 * once it has reclaimed what it was started for ({@code do_try_to_free_pages}).
 */
final class ReclaimJob {

  /** {@code DEF_PRIORITY}: scan a 4096th of each list. */
  static final int DEF_PRIORITY = 12;

  /** What became of an isolated page. */
  enum Outcome {
    KEEP,
    ACTIVATE,
    DEACTIVATE,
    WRITEBACK,
    FREED
  }

  final int number;
  final List<Group> groups;
  private final int groupCount;
  long goal;
  final @Nullable PendingCharge charge;
  final @Nullable ActorRef<? super WorkloadMessage.PushedOut> pushOut;
  final @Nullable Shrinking shrinking;
  int cpu;

  int priority = DEF_PRIORITY;
  private int groupIndex;
  private Group group;
  boolean scanning;
  final long[] targets = new long[4];
  final long[] left = new long[4];
  int turn;
  boolean adjusted;
  boolean rebalanced;
  long scanned;
  long toScan;
  long evicted;
  boolean aged;

  /** Whether pages were out of its reach, in the batch of another processor. */
  boolean missedWaiting;

  /** Whether no batch has followed the last new generation yet. */
  boolean justAged;

  /** Whether {@code memory.low} has spared pages, and whether it does so no more. */
  private boolean lowSkipped;

  private boolean lowReclaim;

  /** Whether it found swap full, and whether zram or zswap refused a page. */
  boolean noSlots;

  boolean refused;

  /** Whether it met pages that nobody maps and that are busy all the same. */
  boolean metBusy;

  int slotsReserved;
  int walksAwaited;
  long reclaimed;
  long reclaimedThisRound;
  int fruitlessRounds;
  int fruitlessInCall;
  long newSlots;
  long roundGoal = Long.MAX_VALUE;
  long unbilledNanos;

  long taken;
  long underWriteback;
  long immediate;

  boolean agingActive;
  boolean ofFiles;
  final FolioList batch;
  int answersAwaited;
  boolean paid;

  ReclaimJob(
      int number,
      FolioList batch,
      List<Group> groups,
      long goal,
      int cpu,
      @Nullable PendingCharge charge,
      @Nullable ActorRef<? super WorkloadMessage.PushedOut> pushOut,
      @Nullable Shrinking shrinking) {
    this.number = number;
    this.batch = batch;
    this.groups = groups;
    this.groupCount = groups.size();
    this.group = groups.get(0);
    this.goal = goal;
    this.cpu = cpu;
    this.charge = charge;
    this.pushOut = pushOut;
    this.shrinking = shrinking;
  }

  /** Whether it has gone through all priorities. */
  boolean roundIsOver() {
    return priority < 0;
  }

  /** Goes through all priorities again. */
  void beginRound() {
    priority = DEF_PRIORITY;
    reclaimedThisRound = 0;
  }

  boolean kswapd() {
    return charge == null && pushOut == null && shrinking == null;
  }

  /** {@code lru_add_drain_all}: whether it reaches the pages that wait on any processor. */
  boolean drainsAll() {
    return charge == null ? !kswapd() : charge.drainsAll;
  }

  Group group() {
    return group;
  }

  /** On to the next group, after the last to the next priority. */
  void nextGroup() {
    if (++groupIndex == groupCount) {
      groupIndex = 0;
      priority--;
    }
    group = groups.get(groupIndex);
  }

  /** Whether the machine as a whole is short of memory, rather than a group at its limit. */
  boolean isGlobal(List<Group> all) {
    return groupCount == all.size() && pushOut == null;
  }

  /** {@code shrink_node_memcgs}: whether the present group has no more than it may keep. */
  boolean spares(List<Group> all) {
    long kept = protection(all);
    return kept > 0 && group().usage() <= kept;
  }

  /** {@code apply_proportional_protection}: how many of so many pages of the group count. */
  long unprotected(long pages, List<Group> all) {
    long kept = protection(all);
    return kept == 0
        ? pages
        : Math.max(
            Memory.SWAP_CLUSTER_MAX, pages - pages * kept / (Math.max(group().usage(), kept) + 1));
  }

  private long protection(List<Group> all) {
    MemoryProtection stated = group().protection();
    if (!isGlobal(all) || shrinking != null) {
      return 0;
    }
    if (lowReclaim || stated.lowPages() <= stated.minPages()) {
      return stated.minPages();
    }
    lowSkipped = true;
    return stated.lowPages();
  }

  /**
   * A direct reclaim that found nothing goes round once more, for what {@code memory.low} spared.
   */
  boolean goesBelowLow() {
    if (charge == null || reclaimed > 0 || !lowSkipped || lowReclaim) {
      return false;
    }
    lowReclaim = true;
    beginRound();
    return true;
  }

  /**
   * {@code can_reclaim_anon_pages}. Where slots ran out, files go first; but pages that have theirs
   * are tried before anybody is killed.
   */
  boolean maySwap() {
    boolean full = noSlots || group().swapLeft() == 0;
    return group().swapMax() > 0 && !(full && priority > 0 && group().filePages() > 0);
  }

  /** Whether a frame may be isolated; a shrinking of all memory takes no more than has to go. */
  boolean chooses(Frames frames, int frame) {
    if (shrinking != null && !frames.leaves(frame)) {
      if (!wantsMore()) {
        return false;
      }
      frames.leave(frame);
    }
    return true;
  }

  /** Whether there is use in another frame that nobody has chosen yet. */
  boolean wantsMore() {
    return shrinking == null || shrinking.wantsMore();
  }

  boolean satisfied() {
    return shrinking == null
        ? reclaimed >= goal || reclaimedThisRound >= roundGoal
        : shrinking.fits();
  }
}
