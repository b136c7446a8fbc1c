package io.faultline.actors.machine;

import io.faultline.actors.memory.Group;
import io.faultline.actors.readahead.VirtualPages;
import io.faultline.actors.workload.Lookahead;
import io.faultline.actors.workload.TaskRecord;
import io.faultline.config.BuildSpec;
import io.faultline.config.ProcessSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The pages that some task will access before reclaim would evict them, if they were read now.
 *
 * <p>The accesses are exact, but the eviction is an estimate. An unused page is taken to last until
 * the running tasks, in equal shares, have accessed half of the pages that their limit holds.
 */
final class UpcomingPages {

  /** The accesses that are kept for all tasks together. */
  static final int MOST_ACCESSES = 1 << 20;

  private final MachineState state;
  private final List<Follower> followers = new ArrayList<>();
  private final Map<Long, Integer> users = new HashMap<>();

  /** By cgroup: the running tasks in it and below it. */
  private final int[] running;

  UpcomingPages(MachineState state) {
    this.state = state;
    running = new int[state.memory.groups().size()];
    for (MachineState.TaskPlace task : state.tasks) {
      ProcessSpec process = state.experiment.processes().get(task.processIndex());
      followers.add(new Follower(task.record(), process.group()));
    }
    for (MachineState.WorkerPlace worker : state.workers) {
      BuildSpec build = state.experiment.builds().get(worker.build());
      followers.add(new Follower(worker.record(), build.group()));
    }
  }

  /** Catches up with the tasks. */
  void update() {
    Arrays.fill(running, 0);
    followers.forEach(Follower::followPlan);
    followers.forEach(Follower::slide);
  }

  boolean contains(int vma, int page) {
    return users.containsKey(VirtualPages.of(vma, page));
  }

  private long limit(Group group) {
    return group.isRoot()
        ? state.memory.frames().total()
        : Math.min(
            group.limit(), state.experiment.groups().get(group.index() - 1).limits().highPages());
  }

  /** Keeps a lookahead in step with one task. */
  private final class Follower {
    private final TaskRecord record;
    private final Group group;

    private TaskRecord.@Nullable Plan plan;
    private @Nullable Lookahead lookahead;

    Follower(TaskRecord record, Optional<String> group) {
      this.record = record;
      this.group = state.memory.groups().get(state.group(group));
    }

    void followPlan() {
      TaskRecord.Plan present = record.plan();
      if (!Objects.equals(present, plan)) {
        if (lookahead != null) {
          lookahead.abandon();
        }
        plan = present;
        int most = MOST_ACCESSES / followers.size();
        lookahead = present == null ? null : new Lookahead(present.steps().get(), most, users);
      }
      for (Group at = group; present != null && at != null; at = at.parent()) {
        running[at.index()]++;
      }
    }

    void slide() {
      if (lookahead != null && plan != null) {
        long share = Long.MAX_VALUE;
        for (Group at = group; at != null; at = at.parent()) {
          share = Math.min(share, limit(at) / running[at.index()]);
        }
        lookahead.slide(record.accessesSince(plan), share / 2);
      }
    }
  }
}
