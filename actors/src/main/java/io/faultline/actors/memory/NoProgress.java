package io.faultline.actors.memory;

import akka.actor.typed.ActorRef;
import io.faultline.config.KernelRule;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.NoProgressEnded;
import io.faultline.protocol.VirtualClock;

/**
 * Direct reclaim that frees nothing while pages are being written to swap. The kernel does not wait
 * for those writes. A task survives only if one of them completes before its retries are used up,
 * so the duration of the retries matters.
 *
 * <p>Source: {@code consider_reclaim_throttle} in mm/vmscan.c, {@code should_reclaim_retry} in
 * mm/page_alloc.c and {@code try_charge_memcg} in mm/memcontrol.c, 6.1, 6.12 and 7.3 [V].
 */
final class NoProgress {

  /**
   * The CPU time to visit a cgroup at one priority without scanning a page. In the recording
   * pending-writes, the 468 visits before a kill without swap take about 0.38 ms.
   */
  private static final long VISIT_NANOS = 800;

  /** After a second, a charge waits for the next write, so that a stuck drive causes no polling. */
  private static final int MOST_SETUP_SLEEPS = 125;

  private final MemoryState state;
  private final Kswapd kswapd;
  private final Congestion congestion;
  private final VirtualClock clock;
  private final ActorRef<MemoryMessage> self;
  private final boolean applies;
  private boolean kills;
  private boolean inSetup = true;

  NoProgress(
      MemoryState state,
      Kswapd kswapd,
      Congestion congestion,
      Memory.Surroundings outside,
      ActorRef<MemoryMessage> self) {
    this.state = state;
    this.kswapd = kswapd;
    this.congestion = congestion;
    this.clock = outside.clock();
    this.self = self;
    // The exact LRU and a user's policy do not scan as a kernel does.
    this.applies =
        KernelRule.KILLS_DESPITE_SWAP_WRITES.in(outside.kernel())
            && !outside.lru().awaitsWrites()
            && !outside.lru().judgesEveryPage();
  }

  /** The setup phase always waits, because its speed is not part of the experiment. */
  void setupEnded(boolean waitsForSwapWrites) {
    inSetup = false;
    kills = applies && !waitsForSwapWrites;
  }

  /** Whether a reclaim that frees nothing is retried without a sleep. */
  boolean retriesAtOnce() {
    return kills;
  }

  /** Whether a charge that has used up its retries waits for the pending writes. */
  boolean waitsForWrites() {
    return !kills || congestion.holdsWrites();
  }

  /** Lets the time of a fruitless round pass. Returns false if the job goes on at once. */
  boolean pauses(ReclaimJob job) {
    if (!applies || state.frames().underWriteback() == 0) {
      return false;
    }
    long end = clock.now() + VISIT_NANOS * (ReclaimJob.DEF_PRIORITY + 1) * job.groups.size();
    boolean sleeps = job.isGlobal() && isThrottled();
    job.enter(ReclaimState.Throttled.NO_PROGRESS);
    if (sleeps) {
      congestion.sleep(job);
      end = afterJiffy(end);
    }
    clock.tellAfter(end - clock.now(), self, new NoProgressEnded(job.number, sleeps));
    return true;
  }

  /**
   * In the setup phase, a charge at a cgroup's limit sleeps for a jiffy where Linux would kill, as
   * it does in the recorder's guest. A retry after each write would issue many small requests.
   *
   * @return when the sleep ends; 0 if the charge does not sleep
   */
  long sleepInSetup(ReclaimJob job, ChargeRetries retries) {
    if (!applies
        || !inSetup
        || job.isGlobal()
        || congestion.holdsWrites()
        || retries.setupSleeps++ >= MOST_SETUP_SLEEPS) {
      return 0;
    }
    long until = afterJiffy(clock.now());
    retries.tryAfresh();
    clock.tellAfter(until - clock.now(), self, new MemoryMessage.SetupSleepEnded());
    return until;
  }

  /** The end of a timeout of one jiffy. A timer never expires early, so the wheel adds another. */
  private static long afterJiffy(long from) {
    return (from / Memory.TICK_NANOS + 2) * Memory.TICK_NANOS;
  }

  /** The opposite of {@code skip_throttle_noprogress}. */
  private boolean isThrottled() {
    long reclaimable =
        state.groups().get(0).slotsLeft() > 0
            ? state.groups().stream().mapToLong(Group::listed).sum()
            : state.node().file();
    return !kswapd.isHopeless() && 2L * state.frames().underWriteback() > reclaimable;
  }

  void ended(ReclaimJob job, boolean slept) {
    if (slept) {
      congestion.wake(job);
    } else {
      congestion.condResched(job);
    }
  }
}
