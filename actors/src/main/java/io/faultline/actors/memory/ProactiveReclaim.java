package io.faultline.actors.memory;

import akka.actor.typed.ActorRef;
import io.faultline.actors.memory.Memory.Surroundings;
import io.faultline.actors.memory.Requester.Caller;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.protocol.CpusMessage;
import io.faultline.protocol.CpusMessage.Ready;
import io.faultline.protocol.CpusMessage.Reason;
import io.faultline.protocol.CpusMessage.Sleep;
import io.faultline.protocol.CpusMessage.Yield;
import io.faultline.protocol.KernelThreads;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.PushOutPaused;
import io.faultline.protocol.VirtualClock;
import io.faultline.protocol.WorkloadMessage.PushedOut;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proactive reclaim ({@code memory.reclaim}): pushes everything out, in rounds through all
 * priorities, while they free anything. With zswap it shares the processors with zswap's worker.
 */
final class ProactiveReclaim {

  private static final Logger LOG = LoggerFactory.getLogger(ProactiveReclaim.class);

  /** Pages that a call asks for: 16 MiB. */
  private static final long PUSH_OUT_PAGES = 4096;

  /**
   * With more pages under writeback than this (64 MiB), the next call waits for all of them. Each
   * fruitless round scans them all, so a round after every write would take quadratic time.
   */
  private static final long LONG_BACKLOG_PAGES = 4 * PUSH_OUT_PAGES;

  /** Pause after a push-out with zswap: 0.3 s, as in the recorded runs. */
  private static final long PAUSE_NANOS = 300_000_000;

  private final boolean logs;
  private final Frames frames;
  private final List<Group> groups;
  private final ReclaimJobs jobs;
  private final Reclaim reclaim;
  private final Kswapd kswapd;
  private final Kernel kernel;
  private final LruTraits lru;
  private final long seed;
  private final Neighbours neighbours;
  private final ActorRef<CpusMessage> cpus;
  private final VirtualClock clock;
  private final ActorRef<MemoryMessage> self;
  private @Nullable ReclaimJob underWay;
  private long sliceEnd;

  /** See {@link MemoryState#endPushOutEarly}. */
  private final boolean endsEarly;

  /** Whether a write has ended since the last round. Its pages are still in the swap cache. */
  private boolean writtenInPause;

  /** One push-out. */
  private final class Run implements Requester {
    final ActorRef<? super PushedOut> replyTo;

    /** The rounds of the present call that have freed nothing, and the slots that it has got. */
    int fruitlessInCall;

    long newSlots;

    /** Whether it has had a round that neither freed nor wrote a page. */
    boolean ranDry;

    Run(ActorRef<? super PushedOut> replyTo) {
      this.replyTo = replyTo;
    }

    /** With zswap, the time slice may be over too. */
    @Override
    public void batchEnded(ReclaimJob job) {
      if (hasZswap() && clock.now() >= sliceEnd) {
        job.awaitCpu();
        cpus.tell(new Yield(KernelThreads.PUSH_OUT, self));
      } else {
        reclaim.step(job);
      }
    }

    @Override
    public void finished(ReclaimJob job) {
      roundFinished(job, this);
    }

    @Override
    public Caller caller() {
      return Caller.PUSH_OUT;
    }

    @Override
    public String name(IntFunction<String> names) {
      return names.apply(KernelThreads.PUSH_OUT);
    }

    @Override
    public boolean drainsAll() {
      return ranDry;
    }

    @Override
    public void gotSlots(int pages) {
      newSlots += pages;
    }
  }

  ProactiveReclaim(
      MemoryState state,
      ReclaimJobs jobs,
      Reclaim reclaim,
      Kswapd kswapd,
      Neighbours neighbours,
      Surroundings outside,
      ActorRef<MemoryMessage> self) {
    this.logs = state.logs();
    this.frames = state.frames();
    this.groups = state.groups();
    this.endsEarly = state.endsPushOutEarly();
    this.jobs = jobs;
    this.reclaim = reclaim;
    this.kswapd = kswapd;
    this.kernel = outside.kernel();
    this.lru = outside.lru();
    this.seed = outside.seed();
    this.neighbours = neighbours;
    this.cpus = outside.cpus();
    this.clock = outside.clock();
    this.self = self;
  }

  void begin(ActorRef<? super PushedOut> replyTo) {
    long goal = inCalls() ? PUSH_OUT_PAGES : Long.MAX_VALUE;
    underWay = jobs.begin(new Run(replyTo), groups, goal, 0);
    beginRound(underWay, hasZswap());
  }

  private void beginRound(ReclaimJob job, boolean needsCpu) {
    job.beginRound(roundGoal(job));
    if (needsCpu) {
      job.awaitCpu();
      cpus.tell(Ready.inKernel(KernelThreads.PUSH_OUT, self));
    } else {
      reclaim.step(job);
    }
  }

  private boolean hasZswap() {
    return neighbours.zswap() != null;
  }

  /**
   * Whether pages are asked for call by call, as in the recorded runs. One large call would empty
   * zswap if it has a shrinker, and would begin more generations, which changes later walks.
   */
  private boolean inCalls() {
    return neighbours.shrinker() || lru.pushesOutInCalls();
  }

  /** It has a processor. */
  void runs(int cpu, long endOfSlice) {
    ReclaimJob job = Objects.requireNonNull(underWay);
    sliceEnd = endOfSlice;
    job.cpu = cpu;
    reclaim.step(job);
  }

  /** Whether it waits for a processor. */
  boolean waits() {
    return underWay != null && underWay.state() instanceof ReclaimState.AwaitingCpu;
  }

  /** Pages have been written: begins another round if it waited for that. */
  void written() {
    writtenInPause = true;
    if (underWay != null
        && underWay.state() instanceof ReclaimState.AwaitingWrites awaited
        && !(awaited.all() && frames.underWriteback() > 0)) {
      beginRound(underWay, awaited.asleep());
    }
  }

  /** A round through all priorities is over; another follows while rounds free anything. */
  private void roundFinished(ReclaimJob job, Run run) {
    int fruitlessRounds = job.endRound();
    boolean fruitful = fruitlessRounds == 0;
    if (frames.underWriteback() > 0 && !fruitful && !neighbours.shrinker()) {
      boolean all = inCalls() && !endsEarly && frames.underWriteback() > LONG_BACKLOG_PAGES;
      // The writes in the plug of kswapd or of zswap's worker cannot start while this thread keeps
      // the CPU that they need.
      boolean sleeps = hasZswap() && (kswapd.waitsWithPlug() || jobs.waitingForCpu() > 0);
      job.enter(new ReclaimState.AwaitingWrites(all, sleeps));
      if (sleeps) {
        cpus.tell(new Sleep(KernelThreads.PUSH_OUT, Reason.IDLE));
      }
      return;
    }
    run.ranDry |= !fruitful;
    if (inCalls()) {
      if (!fruitful) {
        run.fruitlessInCall++;
      }
      callFinished(job, run);
    } else if (anythingListed() && fruitlessRounds <= KernelRule.RECLAIM_RETRIES.in(kernel)) {
      nextRound(job);
    } else {
      end(job, run.replyTo);
    }
  }

  /**
   * Each call asks for 16 MiB, and gives up after {@code limitRetries} fruitless rounds,
   * consecutive or not. With a shrinker it never waits for writeback. A call can reach its goal
   * with pages that earlier calls have written, so one that allocates no slot does not show that
   * memory is empty.
   *
   * <p>Source: {@code memory_reclaim} in mm/memcontrol.c, 6.9 and later [M].
   */
  private void callFinished(ReclaimJob job, Run run) {
    boolean callGoesOn =
        job.reclaimed() < job.goal && run.fruitlessInCall <= KernelRule.RECLAIM_RETRIES.in(kernel);
    boolean callFreedPages = job.reclaimed() > job.goal - PUSH_OUT_PAGES;
    if (callGoesOn) {
      nextRound(job);
    } else if (run.newSlots > 0 || (!endsEarly && callFreedPages && anythingListed())) {
      run.newSlots = 0;
      run.fruitlessInCall = 0;
      job.goal = job.reclaimed() + PUSH_OUT_PAGES;
      nextRound(job);
    } else {
      end(job, run.replyTo);
    }
  }

  /** Since 6.9 each round asks for a quarter of the remaining pages, so priorities stay high. */
  private long roundGoal(ReclaimJob job) {
    return inCalls()
        ? Math.max(Memory.SWAP_CLUSTER_MAX, (job.goal - job.reclaimed()) / 4)
        : Long.MAX_VALUE;
  }

  private void nextRound(ReclaimJob job) {
    beginRound(job, false);
  }

  private boolean anythingListed() {
    return groups.stream().anyMatch(group -> group.listed() > 0);
  }

  /** With zswap, the answer comes after a pause in which zswap's worker finishes. */
  private void end(ReclaimJob job, ActorRef<? super PushedOut> replyTo) {
    if (logs) {
      LOG.info("swapped out {} pages", job.reclaimed());
    }
    underWay = null;
    jobs.end(job);
    groups.forEach(group -> group.lruvec().pushedOut(seed));
    if (hasZswap()) {
      cpus.tell(new Sleep(KernelThreads.PUSH_OUT, Reason.IDLE));
      writtenInPause = false;
      clock.tellAfter(PAUSE_NANOS, self, new PushOutPaused(replyTo));
    } else {
      replyTo.tell(new PushedOut());
    }
  }

  /** The pages that zswap has written back meanwhile need another push-out. */
  void paused(PushOutPaused pause) {
    if (!endsEarly && frames.underWriteback() > 0) {
      clock.tellAfter(PAUSE_NANOS, self, pause);
    } else if (!endsEarly && writtenInPause) {
      begin(pause.replyTo());
    } else {
      pause.replyTo().tell(new PushedOut());
    }
  }
}
