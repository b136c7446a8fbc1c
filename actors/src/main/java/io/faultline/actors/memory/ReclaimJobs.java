package io.faultline.actors.memory;

import io.faultline.actors.work.WorkAccount;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.Writers;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The reclaims under way, each by the number that answers to its questions carry. */
final class ReclaimJobs {

  private final StepCount steps;
  private final List<Group> allGroups;
  private final Frames frames;
  private final LruKind lru;
  private final int directGoal;
  private final List<Integer> kswapdThreads;
  private final WorkAccount work;

  /** One for each number, which outlasts its jobs. */
  private final List<FolioList> batches = new ArrayList<>();

  private final List<@Nullable ReclaimJob> jobs = new ArrayList<>();
  private final BitSet taken = new BitSet();
  private final Set<Integer> held = new TreeSet<>();
  private int underWay;

  /**
   * None yet.
   *
   * @param directGoal pages that a direct reclaim is to free, at least 1
   */
  ReclaimJobs(MemoryState state, int directGoal, WorkAccount work) {
    this.steps = state.steps();
    this.allGroups = state.groups();
    this.frames = state.frames();
    this.lru = state.lru();
    this.directGoal = directGoal;
    this.kswapdThreads = state.kswapdThreads();
    this.work = work;
    state.reclaims(this);
  }

  /** The reclaim of that number; throws an exception if it is not under way. */
  ReclaimJob get(int number) {
    ReclaimJob job = jobs.get(number);
    if (job == null) {
      throw new IllegalStateException("reclaim " + number + " is not under way");
    }
    return job;
  }

  /** The task or kswapd that does a reclaim; {@link MemoryMessage#NO_TASK} for any other thread. */
  int threadOf(int number) {
    return get(number).requester.thread();
  }

  /** Reclaims that are under way, those that wait for something among them. */
  int underWay() {
    return underWay;
  }

  /** Reclaims whose threads wait for a CPU, between two batches or because they are held. */
  int waitingForCpu() {
    return (int) jobs.stream().filter(job -> job != null && hasNoCpu(job)).count();
  }

  private boolean hasNoCpu(ReclaimJob job) {
    return job.waitsForCpu() || held.contains(job.requester.thread());
  }

  void held(int thread, boolean isHeld) {
    if (isHeld) {
      held.add(thread);
    } else {
      held.remove(thread);
    }
  }

  /** The goal of a direct reclaim that needs so many pages. */
  long directGoal(long pages) {
    return Math.max(directGoal, pages);
  }

  /** Begins a reclaim under the lowest free number. */
  ReclaimJob begin(Requester requester, List<Group> groups, long goal, int cpu) {
    return begin(takeNumber(), requester, groups, goal, cpu);
  }

  /**
   * Begins a reclaim.
   *
   * @param number from {@link #takeNumber}, or that of a thread of kswapd in {@link Writers}
   * @param groups the subtree that it reclaims, beginning with its top
   */
  ReclaimJob begin(int number, Requester requester, List<Group> groups, long goal, int cpu) {
    while (number >= jobs.size()) {
      jobs.add(null);
      batches.add(new FolioList(frames));
    }
    boolean global = groups.size() == allGroups.size() && requester.caller().needsFrames;
    ReclaimJob job =
        new ReclaimJob(
            number,
            batches.get(number),
            groups,
            global,
            goal,
            cpu,
            requester,
            lru.newScan(),
            work.newAccount(),
            steps);
    jobs.set(number, job);
    underWay++;
    return job;
  }

  /** Reserves a number for a reclaim, or for all reclaims under one of the {@link Plugs}. */
  int takeNumber() {
    int number = taken.nextClearBit(Writers.KSWAPD + kswapdThreads.size());
    taken.set(number);
    return number;
  }

  void returnNumber(int number) {
    taken.clear(number);
  }

  /** The reclaims that may have requests in a plug. */
  List<ReclaimJob> withPlug() {
    return all().filter(ReclaimJob::holdsPlug).toList();
  }

  /** A reclaim is over. Its number is free for another one, unless an outer plug keeps it. */
  void end(ReclaimJob job) {
    jobs.set(job.number, null);
    if (!job.isInOuterPlug()) {
      returnNumber(job.number);
    }
    underWay--;
  }

  Stream<ReclaimJob> all() {
    return jobs.stream().flatMap(Stream::ofNullable);
  }
}
