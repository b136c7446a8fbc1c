package io.faultline.actors.memory;

import akka.actor.typed.ActorRef;
import io.faultline.actors.memory.Memory.Surroundings;
import io.faultline.actors.memory.Requester.Caller;
import io.faultline.actors.observe.Vmstat;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.KernelRule;
import io.faultline.protocol.CpusMessage;
import io.faultline.protocol.CpusMessage.CondResched;
import io.faultline.protocol.CpusMessage.Interrupted;
import io.faultline.protocol.CpusMessage.Ready;
import io.faultline.protocol.CpusMessage.Reason;
import io.faultline.protocol.CpusMessage.Sleep;
import io.faultline.protocol.CpusMessage.StallBegins;
import io.faultline.protocol.KernelThreads;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.KswapdRested;
import io.faultline.protocol.Stall;
import io.faultline.protocol.VirtualClock;
import io.faultline.protocol.Writers;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * kswapd: woken below the low watermark, it takes its turns on the processors and reclaims batch by
 * batch until free memory has reached the high watermark.
 *
 * <p>With {@code patches.kswapd-threads}, several threads do so. They share the wait queue and the
 * count of fruitless runs.
 */
final class Kswapd {

  /** The longest that it rests while pages are being written: {@code HZ / 10}. */
  private static final long REST_NANOS = 100_000_000;

  /** Fruitless runs after which it is not woken again until other reclaim succeeds. */
  private static final int MAX_RECLAIM_RETRIES = 16;

  /** One thread. */
  private final class Worker implements Requester {
    final int index;

    /** Its number for the CPUs. */
    final int thread;

    @Nullable ReclaimJob run;

    /** Whether it is inside {@code balance_pgdat}, all of which is a memory stall. */
    boolean stalls;

    int restsBegun;
    int writtenInRest;

    Worker(int index, int thread) {
      this.index = index;
      this.thread = thread;
    }

    @Override
    public void batchEnded(ReclaimJob job) {
      if (finishesPasses || frames.free() < watermarks.high()) {
        job.awaitCpu();
        cpus.tell(new CondResched(thread, self));
      } else {
        reclaim.finishPlug(job);
        finished(job);
      }
    }

    @Override
    public void finished(ReclaimJob job) {
      stalls = false;
      cpus.tell(new Sleep(thread, Reason.IDLE));
      end(this, job);
    }

    @Override
    public Caller caller() {
      return Caller.KSWAPD;
    }

    @Override
    public String name(IntFunction<String> names) {
      return KernelThreads.kswapdName(index);
    }

    @Override
    public int thread() {
      return thread;
    }

    @Override
    public boolean isSatisfied(ReclaimJob job) {
      return false;
    }

    @Override
    public boolean drainsAll() {
      return false;
    }
  }

  private final List<Group> groups;
  private final Frames frames;
  private final boolean finishesPasses;
  private final boolean hasTarget;
  private final boolean revivesWhenBalanced;
  private final Watermarks watermarks;
  private final Vmstat vmstat;
  private final ReclaimJobs jobs;
  private final Reclaim reclaim;
  private final ActorRef<CpusMessage> cpus;
  private final VirtualClock clock;
  private final ActorRef<MemoryMessage> self;
  private final Worker[] workers;
  private int failures;

  Kswapd(
      MemoryState state,
      ReclaimJobs jobs,
      Reclaim reclaim,
      Surroundings outside,
      ActorRef<MemoryMessage> self) {
    this.groups = state.groups();
    this.frames = state.frames();
    this.finishesPasses = KernelRule.KSWAPD_FINISHES_PASSES.in(outside.kernel());
    this.hasTarget = KernelRule.KSWAPD_HAS_TARGET.in(outside.kernel());
    this.revivesWhenBalanced = KernelRule.KSWAPD_REVIVES_WHEN_BALANCED.in(outside.kernel());
    this.watermarks = state.watermarks();
    this.vmstat = state.vmstat();
    this.jobs = jobs;
    this.reclaim = reclaim;
    this.cpus = outside.cpus();
    this.clock = outside.clock();
    this.self = self;
    this.workers = new Worker[state.kswapdThreads().size()];
    Arrays.setAll(workers, index -> new Worker(index, state.kswapdThreads().get(index)));
  }

  /**
   * {@code wakeup_kswapd}: no effect on a thread that is awake, or after too many fruitless runs.
   */
  void wake() {
    for (Worker worker : workers) {
      wake(worker);
    }
  }

  private void wake(Worker worker) {
    if (worker.run == null && failures < MAX_RECLAIM_RETRIES) {
      vmstat.count(VmstatItem.PAGEOUTRUN);
      long goal = hasTarget ? Math.max(watermarks.high(), Memory.SWAP_CLUSTER_MAX) : Long.MAX_VALUE;
      worker.run = jobs.begin(Writers.KSWAPD + worker.index, worker, groups, goal, 0);
      worker.run.awaitCpu();
      cpus.tell(Ready.inKernel(worker.thread, self));
    }
  }

  /** Whether it has given up after too many fruitless runs. */
  boolean isHopeless() {
    return failures >= MAX_RECLAIM_RETRIES;
  }

  /** A thread has a CPU. */
  void runs(int index, int cpu) {
    Worker worker = workers[index];
    if (worker.run != null) {
      if (!worker.stalls) {
        worker.stalls = true;
        cpus.tell(new StallBegins(worker.thread, Stall.KSWAPD));
      }
      worker.run.cpu = cpu;
      reclaim.step(worker.run);
    }
  }

  /** The number of threads that are awake but wait, for a CPU or for writeback. */
  int waiting() {
    return (int)
        Arrays.stream(workers).filter(each -> each.run != null && !isOnCpu(each.run)).count();
  }

  /** Whether a thread without a CPU may have writes in its plug. */
  boolean waitsWithPlug() {
    return Arrays.stream(workers)
        .anyMatch(each -> each.run != null && !isOnCpu(each.run) && each.run.holdsPlug());
  }

  private static boolean isOnCpu(ReclaimJob job) {
    return job.state() instanceof ReclaimState.Running
        || job.state() instanceof ReclaimState.InShrinker;
  }

  private Worker workerOf(ReclaimJob job) {
    return workers[job.number - Writers.KSWAPD];
  }

  /** A kworker interrupts it between two passes. */
  void interrupted(ReclaimJob job) {
    Worker worker = workerOf(job);
    job.awaitCpu();
    cpus.tell(new Interrupted(worker.thread));
    cpus.tell(new CondResched(worker.thread, self));
  }

  private void end(Worker worker, ReclaimJob job) {
    jobs.end(job);
    worker.run = null;
    if (frames.free() >= watermarks.high()) {
      reclaim.balanced();
    }
    if (job.reclaimed() > 0) {
      forgetFailures();
    } else if (frames.free() < Math.max(1, watermarks.high()) // a tiny machine has watermarks of 0
        && (finishesPasses || frames.underWriteback() == 0)) {
      failures++;
    }
    if (finishesPasses && frames.free() < watermarks.high()) {
      wake(worker); // kswapd_try_to_sleep returns at once
    }
  }

  /** {@code congestion_wait} or {@code reclaim_throttle}: until 32 pages are written, or 100 ms. */
  void rest(ReclaimJob job) {
    Worker worker = workerOf(job);
    job.enter(ReclaimState.Throttled.WRITEBACK);
    cpus.tell(new Sleep(worker.thread, Reason.RECLAIM));
    worker.restsBegun++;
    worker.writtenInRest = 0;
    clock.tellAfter(REST_NANOS, self, new KswapdRested(worker.index, worker.restsBegun));
  }

  /**
   * The time for a rest is over.
   *
   * @param rest number of that rest; it may have ended before
   */
  void rested(int index, int rest) {
    Worker worker = workers[index];
    if (rest == worker.restsBegun) {
      goOn(worker);
    }
  }

  /** Writeback of so many pages has ended ({@code __acct_reclaim_writeback}). */
  void written(int pages) {
    for (Worker worker : workers) {
      worker.writtenInRest += pages;
      if (worker.writtenInRest > Memory.SWAP_CLUSTER_MAX || frames.underWriteback() == 0) {
        goOn(worker);
      }
    }
  }

  /** A drive holds back its writes, so it sleeps in {@code submit_bio}. */
  void block(ReclaimJob job) {
    cpus.tell(new Sleep(workerOf(job).thread, Reason.RECLAIM));
  }

  /** The drive has accepted its writes. */
  void unblock(ReclaimJob job) {
    job.awaitCpu();
    cpus.tell(Ready.inKernel(workerOf(job).thread, self));
  }

  private void goOn(Worker worker) {
    if (worker.run != null && worker.run.state() == ReclaimState.Throttled.WRITEBACK) {
      unblock(worker.run);
    }
  }

  /** Reclaim has freed a page, so kswapd may be woken again ({@code kswapd_try_clear_hopeless}). */
  void forgetFailures() {
    if (!revivesWhenBalanced || frames.free() >= watermarks.high()) {
      failures = 0;
    }
  }
}
