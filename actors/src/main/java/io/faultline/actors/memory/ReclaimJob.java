package io.faultline.actors.memory;

import io.faultline.actors.memory.Requester.Caller;
import io.faultline.actors.work.WorkAccount;
import io.faultline.config.MemoryProtection;
import io.faultline.protocol.MemoryMessage;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * One reclaim under way: a direct reclaim for a charge, kswapd, a push-out, a part of a write to
 * {@code memory.reclaim}, or a part of a shrinking of all memory. It goes through its groups once a
 * priority, from 12 down to 0, and stops once it has reclaimed what it was started for ({@code
 * do_try_to_free_pages}).
 *
 * <p>Its own fields last for the whole reclaim. State with a shorter lifetime is in its parts: a
 * round has several passes, a pass scans each cgroup of its walk, and a scan takes several batches.
 * Between two messages, it waits in one {@link ReclaimState}.
 */
public final class ReclaimJob {

  /** {@code DEF_PRIORITY}: scan a 4096th of each list. */
  public static final int DEF_PRIORITY = 12;

  /** What became of an isolated page. */
  public enum Outcome {
    KEEP,
    ACTIVATE,
    DEACTIVATE,
    WRITEBACK,
    FREED,
    /** It was split, or has to let the pages of a split folio go first. */
    LATER
  }

  /** A reason why a reclaim could not free pages. */
  public enum Obstacle {
    /** Outdated statistics hid that a cgroup had active anonymous pages, but no inactive ones. */
    STALE_STATISTICS,
    /** Pages were out of its reach, in the batch of another processor. */
    PAGES_ON_OTHER_CPUS,
    FULL_SWAP,
    /** zram or zswap refused a folio of any size. */
    REFUSED_PAGE,
    REFUSED_LARGE_FOLIO,
    /** It met pages that nobody maps and that are busy all the same. */
    BUSY_PAGES
  }

  public final int number;
  public final List<Group> groups;

  /** Whether the machine is short of memory, as opposed to one cgroup being at its limit. */
  private final boolean global;

  final Requester requester;
  private final Caller caller;
  final WorkAccount work;
  public final StepCount steps;

  /** The state that the LRU policy keeps for this reclaim. */
  public final LruPolicy.Scan policyState;

  private ReclaimRound round = new ReclaimRound(Long.MAX_VALUE);
  public final ReclaimPass pass = new ReclaimPass();
  public final GroupWalk walk;
  public final GroupScan scan = new GroupScan();
  public final FolioList batch;
  public final ReclaimRetries retries = new ReclaimRetries();
  private final Set<Obstacle> obstacles = EnumSet.noneOf(Obstacle.class);
  private ReclaimState state = ReclaimState.Running.SCANNING;

  public long goal;
  private long reclaimed;
  private int fruitlessRounds;

  /** Pages scanned since {@link Vmpressure} last counted them. */
  private int scannedForVmpressure;

  int cpu;

  /** Whether it uses the protection that an earlier reclaim has stored in each cgroup. */
  public boolean usesStoredProtection;

  ReclaimJob(
      int number,
      FolioList batch,
      List<Group> groups,
      boolean global,
      long goal,
      int cpu,
      Requester requester,
      LruPolicy.Scan policyState,
      WorkAccount work,
      StepCount steps) {
    this.steps = steps;
    this.number = number;
    this.batch = batch;
    this.groups = groups;
    this.global = global;
    this.walk = new GroupWalk(groups);
    this.goal = goal;
    this.cpu = cpu;
    this.requester = requester;
    this.caller = requester.caller();
    this.policyState = policyState;
    this.work = work;
  }

  ReclaimState state() {
    return state;
  }

  void enter(ReclaimState next) {
    state = next;
  }

  /** Asks for a CPU, after which it continues where it has stopped. */
  void awaitCpu() {
    state = new ReclaimState.AwaitingCpu(state.inShrinker());
  }

  /** Whether its task cannot continue before it gets a CPU. Kernel threads are not counted here. */
  boolean waitsForCpu() {
    return state == ReclaimState.Throttled.ISOLATED
        || (state instanceof ReclaimState.AwaitingCpu
            && requester.sleepingTask() != MemoryMessage.NO_TASK);
  }

  public void meet(Obstacle obstacle) {
    obstacles.add(obstacle);
  }

  public boolean hasMet(Obstacle obstacle) {
    return obstacles.contains(obstacle);
  }

  public ReclaimRound round() {
    return round;
  }

  /** Goes through all priorities again. */
  void beginRound() {
    beginRound(Long.MAX_VALUE);
  }

  /** Begins a round that ends early when it has freed a number of pages. */
  void beginRound(long roundGoal) {
    round = new ReclaimRound(roundGoal);
  }

  /** Ends a round, and returns how many consecutive rounds have now freed nothing. */
  int endRound() {
    fruitlessRounds = round.reclaimed > 0 ? 0 : fruitlessRounds + 1;
    return fruitlessRounds;
  }

  /** Counts the pages of a batch that was just taken from a list. */
  void batchTaken(int pages) {
    steps.addPages(pages);
    scan.batchTaken();
    if (!scan.agingActive) {
      pass.addScanned(pages);
      scannedForVmpressure += pages;
    }
  }

  /** Returns the pages that were scanned since the last call. */
  int takeScannedForVmpressure() {
    int pages = scannedForVmpressure;
    scannedForVmpressure = 0;
    return pages;
  }

  /**
   * Empties the batch, releases its reservation of swap, and counts the pages that it has freed.
   */
  void endBatch(int freed) {
    group().reserveSwap(-batch.slotsReserved);
    batch.clear();
    scan.addReclaimed(freed);
    pass.addReclaimed(freed);
    round.reclaimed += freed;
    reclaimed += freed;
  }

  /** The pages that all rounds have freed. */
  public long reclaimed() {
    return reclaimed;
  }

  public boolean kswapd() {
    return caller == Caller.KSWAPD;
  }

  /** Whether it is a part of {@code shrink_all_memory}. */
  public boolean shrinksAll() {
    return caller == Caller.HIBERNATION;
  }

  /** Whether it is a push-out or a hibernation, which take any page that they can get. */
  public boolean takesAll() {
    return caller == Caller.PUSH_OUT || shrinksAll();
  }

  /** Whether it serves a write to {@code memory.reclaim}. */
  public boolean isOfWriter() {
    return caller == Caller.WRITER;
  }

  /** Whether it serves {@code MADV_PAGEOUT}, which chooses its pages without a scan. */
  boolean isAdvised() {
    return caller == Caller.ADVICE;
  }

  /** See {@link Requester#ignoresReferences}. */
  boolean ignoresReferences() {
    return requester.ignoresReferences();
  }

  /**
   * Whether it runs inside the block plug of a swap readahead window or of madvise. {@code
   * blk_finish_plug} ignores a nested plug, so the end of a scan does not submit its writes.
   *
   * <p>Source: mm/swap_state.c, mm/madvise.c and block/blk-core.c, 6.1, 6.12 and 7.3 [V].
   */
  boolean isInOuterPlug() {
    return requester.isInOuterPlug();
  }

  /** Whether requests may wait in its plug. */
  boolean holdsPlug() {
    return isInOuterPlug() || scan.isPlugged();
  }

  /** Whether its allocation lacks {@code __GFP_FS}. */
  public boolean isNofs() {
    return requester.isNofs();
  }

  /** Whether a task reclaims for its own charge. */
  public boolean isOfCharge() {
    return caller == Caller.CHARGE;
  }

  /** Whether the OOM killer is invoked if it frees nothing. */
  public boolean isLastAttempt() {
    return requester.isLastAttempt();
  }

  /** See {@link PendingCharge#ranAgain}; false unless it reclaims for a charge. */
  public boolean taskRanAgain(long now) {
    return requester.ranAgain(now);
  }

  /** Whether it is one call of {@code do_try_to_free_pages}, with all its retries. */
  public boolean isDirect() {
    return isOfCharge() || isOfWriter();
  }

  /** {@code sc->proactive}. */
  public boolean isProactive() {
    return caller == Caller.PUSH_OUT || isOfWriter();
  }

  /** {@code root_reclaim}: for the machine, or through the root's {@code memory.reclaim}. */
  public boolean isOfRoot() {
    return global || (isOfWriter() && target().isRoot());
  }

  /** {@code sc_swappiness}: the argument of a write to {@code memory.reclaim} takes precedence. */
  public int swappiness(int vmSwappiness) {
    return requester.swappiness(vmSwappiness);
  }

  /** {@code lru_add_drain_all}: whether it reaches the pages that wait on any processor. */
  boolean drainsAll() {
    return requester.drainsAll();
  }

  public Group group() {
    return walk.group();
  }

  /** The cgroup whose shortage the job relieves: {@code target_mem_cgroup}. */
  public Group target() {
    return groups.get(0);
  }

  /** Begins a call of {@code shrink_node}, which visits all cgroups of the job. */
  void beginPass() {
    pass.begin();
    walk.begin();
  }

  /** Whether it reclaims a cgroup that has children, other than the root. */
  public boolean isOfSubtree() {
    return target().hasChildren() && !target().isRoot();
  }

  /** Makes the pass join the shared walk of its subtree, unless such walks have freed nothing. */
  void resumeWalk() {
    if (!retries.walksFully()) {
      walk.joinShared();
    }
  }

  void endPass() {
    pass.end();
    retries.passEnded(pass);
  }

  /** Starts over without {@code cache_trim_mode} if kswapd has freed nothing with it. */
  void retryWithoutCacheTrim() {
    if (round.priority < 1 && reclaimed == 0 && retries.leavesCacheTrim()) {
      beginRound();
    }
  }

  /**
   * Returns true once per round, if a charge has reached the last priority without freeing a page.
   */
  boolean hasJustStalled() {
    if (round.priority != 0 || reclaimed > 0 || round.stalled || !isOfCharge()) {
      return false;
    }
    round.stalled = true;
    return true;
  }

  public boolean mayTrimCache() {
    return retries.mayTrimCache();
  }

  /** {@code sc->force_deactivate}; see {@link #startsOver}. */
  public boolean forcesDeactivation() {
    return retries.forcesDeactivation();
  }

  public boolean isGlobal() {
    return global;
  }

  /** {@code shrink_node_memcgs}: whether the present group has no more than it may keep. */
  public boolean spares() {
    long kept = protection();
    if (kept > 0 && group().usage() <= kept) {
      return true;
    }
    if (retries.ignoresLow() && group().usage() > 0 && group().usage() <= effective().lowPages()) {
      group().count(MemoryEvent.LOW, 1);
    }
    return false;
  }

  /** {@code apply_proportional_protection}: how many of so many pages of the group count. */
  public long unprotected(long pages) {
    long kept = protection();
    return kept == 0
        ? pages
        : Math.max(
            Memory.SWAP_CLUSTER_MAX, pages - pages * kept / (Math.max(group().usage(), kept) + 1));
  }

  /** The protection of the present cgroup. A push-out and a hibernation ignore all protection. */
  public MemoryProtection effective() {
    if (takesAll()) {
      return MemoryProtection.NONE;
    }
    return usesStoredProtection ? group().storedProtection() : group().protection(target());
  }

  private long protection() {
    return retries.protectedPages(effective());
  }

  /** A direct reclaim that has freed nothing starts over, as long as it can try harder. */
  boolean startsOver(boolean walksPartly) {
    if (!isDirect() || reclaimed > 0 || !retries.tryHarder(walksPartly)) {
      return false;
    }
    beginRound();
    return true;
  }

  /**
   * {@code can_reclaim_anon_pages}. Without free slots the kernel scans only file pages. Here a
   * push-out or a hibernation also tries the anonymous pages that already have a slot.
   *
   * @param leastSlots the number of free slots that anonymous reclaim needs
   */
  public boolean maySwap(int leastSlots) {
    if (group().swapMax() == 0) {
      return false;
    }

    return (!hasMet(Obstacle.FULL_SWAP) && group().slotsLeft() >= leastSlots)
        || (takesAll() && (round.priority == 0 || group().filePages() == 0));
  }

  /** Whether a frame may be isolated; a shrinking of all memory takes no more than has to go. */
  public boolean chooses(Frames frames, int frame) {
    if (shrinksAll() && !frames.leaves(frame)) {
      if (!wantsMore()) {
        return false;
      }
      frames.leave(frame);
    }
    return true;
  }

  /** Whether there is use in another frame that nobody has chosen yet. */
  public boolean wantsMore() {
    return requester.wantsMore();
  }

  /** Whether the job has freed what it was started for. kswapd goes by the watermarks instead. */
  public boolean satisfied() {
    return requester.isSatisfied(this);
  }
}
