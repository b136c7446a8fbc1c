package io.faultline.actors.memory;

import io.faultline.actors.memory.Requester.Caller;
import io.faultline.actors.work.WorkAccount;
import io.faultline.config.Costs;
import io.faultline.config.CpuCosts;
import io.faultline.protocol.Writers;
import java.util.List;
import java.util.function.IntFunction;

/** Does for the tests of the LRU policies what only the memory actor may do. */
public final class MemoryFixtures {

  private static final CpuCosts COSTS = Costs.of("access = 1ns");

  /** The tests step their reclaims themselves. */
  private record Idle(Caller caller) implements Requester {
    @Override
    public void batchEnded(ReclaimJob job) {}

    @Override
    public void finished(ReclaimJob job) {}

    @Override
    public String name(IntFunction<String> names) {
      return "a test";
    }

    @Override
    public boolean isSatisfied(ReclaimJob job) {
      return caller != Caller.KSWAPD && Requester.super.isSatisfied(job);
    }

    @Override
    public boolean drainsAll() {
      return false;
    }
  }

  private MemoryFixtures() {}

  static ReclaimJobs jobs(MemoryState state) {
    return new ReclaimJobs(state, Memory.SWAP_CLUSTER_MAX, WorkAccount.withoutJitter(COSTS));
  }

  /** Takes a free frame for a cgroup. */
  public static int allocate(MemoryState state, int group) {
    return state.frames().allocate(group);
  }

  /** Puts a frame under writeback. */
  public static void beginWriteback(MemoryState state, int frame) {
    state.frames().beginWriteback(frame);
  }

  /** Leaves no slot on swap. */
  public static void fillSwap(MemoryState state) {
    state.groups().get(0).freeSlots(0);
  }

  /** A run of kswapd. */
  public static ReclaimJob kswapd(MemoryState state, long goal) {
    return jobs(state).begin(Writers.KSWAPD, new Idle(Caller.KSWAPD), state.groups(), goal, 0);
  }

  /** A direct reclaim of the whole machine. */
  public static ReclaimJob direct(MemoryState state) {
    return direct(jobs(state), state.groups());
  }

  static ReclaimJob direct(ReclaimJobs jobs, List<Group> groups) {
    return jobs.begin(new Idle(Caller.CHARGE), groups, jobs.directGoal(1), 0);
  }

  /** A reclaim of one cgroup. */
  public static ReclaimJob ofGroup(MemoryState state, Group group, int goal) {
    return new ReclaimJob(
        0,
        new FolioList(state.frames()),
        group.subtree(),
        false,
        goal,
        0,
        new Idle(Caller.KSWAPD),
        state.lru().newScan(),
        WorkAccount.withoutJitter(COSTS),
        new StepCount());
  }

  /** Begins a pass of a reclaim at a priority. */
  public static void beginPass(ReclaimJob job, int priority) {
    job.round().priority = priority;
    job.beginPass();
  }

  /** Counts the pages of a batch as freed, and empties the batch. */
  public static void freeBatch(ReclaimJob job) {
    job.endBatch(job.batch.size());
  }

  /** Rejects all pages of a batch. */
  public static void keepBatch(ReclaimJob job) {
    job.batch.settleAll(job.batch.all(), ReclaimJob.Outcome.KEEP);
  }

  /** The frames of the present batch. */
  public static int[] batch(ReclaimJob job) {
    return job.batch.frames(job.batch.all());
  }

  /** Takes a free frame for a file page of the root cgroup. */
  public static int filePage(MemoryState state, boolean dirty) {
    int frame = allocate(state, 0);
    state.frames().holdsFile(frame, 0, frame);
    if (dirty) {
      state.dirtyFiles().dirtied(frame);
    }
    return frame;
  }
}
