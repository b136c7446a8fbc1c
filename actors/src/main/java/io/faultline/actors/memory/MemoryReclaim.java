package io.faultline.actors.memory;

import akka.actor.typed.ActorRef;
import io.faultline.actors.memory.Memory.Surroundings;
import io.faultline.actors.memory.Requester.Caller;
import io.faultline.actors.work.Work;
import io.faultline.config.KernelRule;
import io.faultline.protocol.CpusMessage;
import io.faultline.protocol.CpusMessage.Reason;
import io.faultline.protocol.CpusMessage.Sleep;
import io.faultline.protocol.MemoryMessage.WriteReclaim;
import io.faultline.protocol.VirtualClock;
import io.faultline.protocol.WorkloadMessage.ReclaimWritten;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.LongUnaryOperator;

/**
 * Writes to {@code memory.reclaim}. The writer calls {@code try_to_free_mem_cgroup_pages} until it
 * has the amount; each call is one {@link ReclaimJob}. It does the work on its own CPU time and is
 * not in a memory stall. It does not wait for writeback, so pages that it sent to a drive count
 * only when a later scan frees them.
 *
 * <p>Source: {@code memory_reclaim} in mm/memcontrol.c, 6.1.195 and 6.12.122, and {@code
 * user_proactive_reclaim} in mm/vmscan.c, 7.3 [V].
 */
final class MemoryReclaim {

  /** One write, as the requester of its calls. */
  private final class Write implements Requester {
    final ReclaimWriter writer;
    final WriteReclaim asked;

    Write(ReclaimWriter writer, WriteReclaim asked) {
      this.writer = writer;
      this.asked = asked;
    }

    @Override
    public void batchEnded(ReclaimJob job) {
      congestion.condResched(job);
    }

    @Override
    public void finished(ReclaimJob job) {
      if (job.reclaimed() > 0) {
        kswapd.forgetFailures();
      }
      callFinished(job, this);
    }

    @Override
    public Caller caller() {
      return Caller.WRITER;
    }

    @Override
    public String name(IntFunction<String> names) {
      return "a writer to memory.reclaim";
    }

    @Override
    public int sleepingTask() {
      return writer.thread;
    }

    @Override
    public boolean drainsAll() {
      return writer.retries == 0;
    }

    @Override
    public int swappiness(int vmSwappiness) {
      return asked.swappiness() == WriteReclaim.VM_SWAPPINESS ? vmSwappiness : asked.swappiness();
    }
  }

  private final List<ReclaimWriter> writers;
  private final List<Group> allGroups;
  private final Kswapd kswapd;
  private final ReclaimJobs jobs;
  private final Reclaim reclaim;
  private final Congestion congestion;
  private final int retries;
  private final LongUnaryOperator step;
  private final ActorRef<CpusMessage> cpus;
  private final VirtualClock clock;

  MemoryReclaim(
      MemoryState state,
      ReclaimJobs jobs,
      Reclaim reclaim,
      Congestion congestion,
      Kswapd kswapd,
      Surroundings outside) {
    this.writers = state.reclaimWriters();
    this.allGroups = state.groups();
    this.kswapd = kswapd;
    this.jobs = jobs;
    this.reclaim = reclaim;
    this.congestion = congestion;
    this.retries = KernelRule.RECLAIM_RETRIES.in(outside.kernel());
    this.step = KernelRule.MEMORY_RECLAIM_STEP.in(outside.kernel());
    this.cpus = outside.cpus();
    this.clock = outside.clock();
  }

  void begin(WriteReclaim write) {
    ReclaimWriter writer = writers.get(write.writer());
    writer.begin(write, retries, clock.now());
    congestion.wake(call(new Write(writer, write), 0));
  }

  private ReclaimJob call(Write write, int cpu) {
    ReclaimWriter writer = write.writer;
    List<Group> groups = writer.group.isRoot() ? allGroups : writer.group.subtree();
    ReclaimJob job = jobs.begin(write, groups, jobs.directGoal(step.applyAsLong(writer.rest)), cpu);
    writer.job = job;
    return job;
  }

  /** A call has ended. Each call that frees nothing uses up a retry for good. */
  private void callFinished(ReclaimJob job, Write write) {
    ReclaimWriter writer = write.writer;
    jobs.end(job);
    writer.job = null;
    writer.freed(job.reclaimed());
    if (writer.rest > 0 && (job.reclaimed() > 0 || writer.retries-- > 0)) {
      ReclaimJob next = call(write, job.cpu);
      if (job.reclaimed() > 0) {
        reclaim.step(next);
      } else {
        reclaim.stepAfter(Work.FRUITLESS_RECLAIM, next);
      }
      return;
    }
    cpus.tell(new Sleep(writer.thread, Reason.IDLE));
    write.asked.replyTo().tell(new ReclaimWritten());
    writer.end(clock.now());
  }
}
