package io.faultline.actors.memory;

import akka.actor.typed.ActorRef;
import io.faultline.actors.memory.MemoryWaits.Event;
import io.faultline.actors.memory.ReclaimJob.Obstacle;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.protocol.MachineActor;
import io.faultline.protocol.MemoryMessage.AfterRetries;
import io.faultline.protocol.MemoryMessage.ForceSignal;
import io.faultline.protocol.MemoryMessage.OomHandled;
import io.faultline.protocol.MemoryMessage.ReadsAwaited;
import io.faultline.protocol.MemoryMessage.SetupSleepEnded;
import io.faultline.protocol.MemoryMessage.SwapoffBegan;
import io.faultline.protocol.MemoryMessage.SwapoffOver;
import io.faultline.protocol.SwapoffMessage.GiveUp;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Decides about a charge whose retries have freed nothing, where the kernel calls {@code
 * mem_cgroup_oom} or {@code __alloc_pages_may_oom}. The emulation has more steps before the kill,
 * because it charges a whole window at once, and because a charge does not spin while others work.
 */
final class OutOfRetries {

  /**
   * Reclaims can keep each other under way: after so many stalls without a page, none is trusted.
   */
  private static final int MOST_STALLS_IN_VAIN = 4096;

  private final MemoryState state;
  private final DirectReclaim direct;
  private final CommitCharge commit;
  private final PageWriteback writeback;
  private final Shortage shortage;
  private final NoProgress noProgress;
  private final MemoryWaits waits;
  private final Consumer<PendingCharge> retry;
  private final Kernel kernel;
  private final List<ActorRef<? super GiveUp>> swapoffs = new ArrayList<>();

  OutOfRetries(
      MemoryState state,
      DirectReclaim direct,
      CommitCharge commit,
      PageWriteback writeback,
      Shortage shortage,
      NoProgress noProgress,
      MemoryWaits waits,
      Consumer<PendingCharge> retry,
      Kernel kernel) {
    this.state = state;
    this.direct = direct;
    this.commit = commit;
    this.writeback = writeback;
    this.shortage = shortage;
    this.noProgress = noProgress;
    this.waits = waits;
    this.retry = retry;
    this.kernel = kernel;
  }

  void handle(AfterRetries message) {
    if (message instanceof ReadsAwaited awaited) {
      waits.stalled().forEach(charge -> charge.retries.nothingIsRead = !awaited.any());
      waits.announce(Event.SWAP_READS_ENDED);
    } else if (message instanceof SetupSleepEnded) {
      waits.announce(Event.SLEEP_ENDED);
    } else if (message instanceof SwapoffBegan began) {
      swapoffs.add(began.replyTo());
    } else if (message instanceof SwapoffOver over) {
      swapoffs.remove(over.replyTo());
      waits.announce(Event.SWAPOFF_ENDED);
    } else if (message instanceof OomHandled handled) {
      shortage.handled(handled.outcome());
      waits.stalled().forEach(charge -> charge.retries.tryAfresh());
      waits.announce(Event.OOM_HANDLED);
    } else if (message instanceof ForceSignal forced) {
      shortage.forward(forced.signal());
    } else {
      throw MachineActor.unhandled(message);
    }
  }

  /**
   * Lets the charge wait for work that is under way, or takes what others can spare, or kills.
   *
   * @param job its last reclaim
   */
  void decide(ReclaimJob job, PendingCharge charge) {
    boolean patient = charge.retries.failing.isWorthWaiting();
    if (job.hasMet(Obstacle.PAGES_ON_OTHER_CPUS) && !waitsForWrites(job)) {
      charge.retries.drainsAll = true;
      retryAfresh(charge);
    } else if (patient && waitsForWrites(job)) {
      long until = noProgress.sleepInSetup(job, charge.retries);
      stall(charge, until > 0 ? Event.SLEEP_ENDED : Event.SWAP_WRITES_ENDED, until);
    } else if (patient && commit.countStallInVain() < MOST_STALLS_IN_VAIN && direct.othersRun()) {
      stall(charge, Event.RECLAIM_ENDED);
    } else if (shortage.isHandled()) {
      stall(charge, Event.OOM_HANDLED);
    } else if (writeback.willEnd(job)) {
      stall(charge, writeback.hasDirty(job) ? Event.FILE_WRITES_ENDED : Event.FILE_READS_ENDED);
    } else if (killsBeforeGivingWay(job, charge)) {
      charge.retries.hasTriedKill = true;
      outOfMemory(job, charge, true);
    } else if (charge.request.mayFail() || (charge.isWindow() && windowsGiveWay(job))) {
      commit.fail(charge);
      waits.announce(Event.FRAMES_FREED);
    } else if (windowsGiveWay(job) && takeBackFrames()) {
      retryAfresh(charge);
      waits.announce(Event.FRAMES_FREED);
    } else if (!swapoffs.isEmpty()) {
      charge.retries.tryAfresh();
      stall(charge, Event.SWAPOFF_ENDED);
      swapoffsGiveUp();
    } else if (patient && commit.stallsInVain() < MOST_STALLS_IN_VAIN && readsHelp(job, charge)) {
      stall(charge, Event.SWAP_READS_ENDED);
      shortage.awaitReads(job, commit.lastAnswerAt() + 1);
    } else {
      outOfMemory(job, charge, false);
    }
  }

  private void retryAfresh(PendingCharge charge) {
    charge.retries.tryAfresh();
    retry.accept(charge);
  }

  private void stall(PendingCharge charge, Event awaited) {
    stall(charge, awaited, 0);
  }

  private void stall(PendingCharge charge, Event awaited, long notBefore) {
    direct.flushPlug(charge);
    waits.stall(charge, new ChargeState.Stalled(awaited, notBefore));
  }

  private void outOfMemory(ReclaimJob job, PendingCharge charge, boolean canGiveWay) {
    stall(charge, Event.OOM_HANDLED);
    shortage.declare(job, charge, canGiveWay);
    if (!job.isGlobal()) {
      direct.flushStats(job.target()); // the OOM report prints memory.stat
    }
  }

  /** Whether the pages that were busy may be those of reads, which reclaim can free afterwards. */
  private static boolean readsHelp(ReclaimJob job, PendingCharge charge) {
    return job.hasMet(Obstacle.BUSY_PAGES)
        && !job.hasMet(Obstacle.FULL_SWAP)
        && !job.hasMet(Obstacle.REFUSED_PAGE)
        && !charge.retries.nothingIsRead;
  }

  /**
   * Whether a window or a swapoff invokes the OOM killer because its cgroup's writes have not ended
   * in time. Readahead charges each page as a fault does. Its earlier pages cannot be reclaimed,
   * because their reads wait in its plug, unless the window is too large for that. Only the
   * machine's OOM killer chooses the task in swapoff, which is outside the cgroup.
   *
   * <p>Source: {@code swap_cluster_readahead} and {@code select_bad_process}, 6.12 [V]; the
   * recordings 028, 035 and 117 in timed/hunt.
   */
  private boolean killsBeforeGivingWay(ReclaimJob job, PendingCharge charge) {
    return (charge.isWindow() || !swapoffs.isEmpty())
        && charge.frames.length <= KernelRule.PLUG_REQUESTS.in(kernel)
        && !charge.retries.hasTriedKill
        && !charge.retries.forced
        && !job.isGlobal()
        && !noProgress.waitsForWrites()
        && shortage.writesHelp(job)
        && shortage.underWriteback(job) > 0;
  }

  /**
   * The kernel can reclaim one page of a window for the next, unless it cannot write such pages.
   */
  private boolean windowsGiveWay(ReclaimJob job) {
    return !state.unwritable().fill(job, state.frames());
  }

  private boolean waitsForWrites(ReclaimJob job) {
    return shortage.writesHelp(job) && noProgress.waitsForWrites();
  }

  /** Swapoff causes the shortage: its charges fail, and its area is used again. */
  private void swapoffsGiveUp() {
    swapoffs.forEach(swapoff -> swapoff.tell(new GiveUp()));
    waits.takeStalled(charge -> charge.request.mayFail()).forEach(commit::fail);
  }

  /**
   * Takes back the frames of readahead windows that wait, and returns whether there were any. A
   * window holds its frames until it has all of them. The kernel reads each page at once, and can
   * reclaim it for the next. So here windows give way before any process is killed.
   */
  private boolean takeBackFrames() {
    List<PendingCharge> holders =
        Stream.concat(waits.stalled(), direct.chargesWithoutCpu())
            .filter(charge -> charge.allocated() > 0 && !charge.complete())
            .toList();
    holders.forEach(commit::release);
    return !holders.isEmpty();
  }
}
