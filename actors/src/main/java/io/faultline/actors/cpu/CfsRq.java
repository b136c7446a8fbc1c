package io.faultline.actors.cpu;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The run queue of one CPU under EEVDF ({@code cfs_rq}). All tasks have the same weight and slice.
 * A task's lag is the average virtual runtime of the queue minus its own. A task is eligible if its
 * lag is not negative, and the eligible task with the earliest deadline runs.
 *
 * <p>Source: kernel/sched/fair.c, 6.12.122 [V].
 */
final class CfsRq {

  /** What the scheduler knows of a task ({@code sched_entity}). */
  static final class Entity {
    final int task;
    @Nullable CfsRq queue;
    private long vruntime;
    private long deadline;
    private long lag;

    /** It sleeps, but stays queued until its negative lag is gone ({@code DELAY_DEQUEUE}). */
    private boolean delayed;

    Entity(int task) {
      this.task = task;
    }
  }

  private final long slice;
  private final long largestLag;
  private final List<Entity> queued = new ArrayList<>();
  private long vruntimeSum;
  private @Nullable Entity current;
  private long updatedAt;

  /** The current task has not reached a deadline since it was picked ({@code RUN_TO_PARITY}). */
  private boolean protectedSlice;

  private boolean needResched;

  CfsRq(long slice, long tickNanos) {
    this.slice = slice;
    this.largestLag = Math.max(2 * slice, tickNanos);
  }

  /** {@code update_curr}: charges the running task, and notices if it has passed its deadline. */
  void update(long now) {
    Entity running = current;
    if (running == null || now == updatedAt) {
      return;
    }
    running.vruntime += now - updatedAt;
    vruntimeSum += now - updatedAt;
    updatedAt = now;
    boolean expired = running.vruntime >= running.deadline;
    if (expired) {
      running.deadline = running.vruntime + slice;
      protectedSlice = false;
    }
    needResched |= contended() && (expired || (!protectedSlice && !eligible(running)));
  }

  /** A task wakes here. It keeps the lag with which it went to sleep, and gets a new deadline. */
  void wake(Entity woken, long now) {
    CfsRq before = woken.queue;
    update(now);
    if (before == this && lagOf(woken) <= 0) {
      woken.delayed = false;
      return;
    }
    if (before != null) {
      before.update(now);
      before.dequeue(woken);
    }
    place(woken, slice);
  }

  /** Takes a waiting task from another queue. It keeps its lag and the rest of its slice. */
  void pull(Entity moved, long now) {
    CfsRq before = Objects.requireNonNull(moved.queue);
    before.update(now);
    before.dequeue(moved);
    update(now);
    place(moved, moved.deadline - moved.vruntime);
  }

  /** {@code place_entity}. The lag is inflated because the new task moves the average. */
  private void place(Entity entity, long untilDeadline) {
    int others = queued.size();
    entity.vruntime = others == 0 ? 0 : average() - entity.lag * (others + 1) / others;
    entity.deadline = entity.vruntime + untilDeadline;
    entity.queue = this;
    queued.add(entity);
    vruntimeSum += entity.vruntime;
  }

  private void dequeue(Entity entity) {
    long lag = Math.max(-largestLag, Math.min(largestLag, average() - entity.vruntime));
    entity.lag = entity.delayed ? Math.min(0, lag) : lag; // DELAY_ZERO
    entity.delayed = false;
    entity.queue = null;
    queued.remove(entity);
    vruntimeSum -= entity.vruntime;
  }

  /** {@code set_next_entity}. */
  void run(Entity next, long now) {
    current = next;
    updatedAt = now;
    protectedSlice = true;
    needResched = false;
  }

  /** The current task stays runnable, behind the tasks that have the same deadline. */
  void putBack(long now) {
    Entity previous = stop(now);
    queued.remove(previous);
    queued.add(previous);
  }

  /** The current task goes to sleep. */
  void sleep(long now, boolean mayDelay) {
    Entity previous = stop(now);
    previous.delayed = mayDelay && !eligible(previous);
    if (!previous.delayed) {
      dequeue(previous);
    }
  }

  private Entity stop(long now) {
    update(now);
    Entity previous = Objects.requireNonNull(current);
    current = null;
    return previous;
  }

  /** {@code check_preempt_wakeup_fair}: whether the current task has to call the scheduler. */
  boolean preemptFor(Entity woken) {
    needResched |= woken.equals(best());
    return needResched;
  }

  /** Whether the current task was asked to call the scheduler, and another task is picked. */
  boolean switches(long now) {
    if (needResched) {
      update(now);
      needResched = !Objects.equals(pick(), current);
    }
    return needResched;
  }

  /** {@code pick_next_entity}: a delayed task leaves the queue when it is picked. */
  @Nullable Entity pick() {
    Entity best = best();
    while (best != null && best.delayed) {
      dequeue(best);
      best = best();
    }
    return best;
  }

  /** {@code pick_eevdf}. */
  private @Nullable Entity best() {
    Entity running = current != null && eligible(current) ? current : null;
    if (running != null && protectedSlice) {
      return running;
    }
    Entity best = null;
    for (int i = 0; i < queued.size(); i++) {
      Entity each = queued.get(i);
      if (!each.equals(current)
          && eligible(each)
          && (best == null || each.deadline < best.deadline)) {
        best = each;
      }
    }
    return best == null || (running != null && running.deadline < best.deadline) ? running : best;
  }

  private boolean eligible(Entity entity) {
    return lagOf(entity) >= 0;
  }

  private long lagOf(Entity entity) {
    return average() - entity.vruntime;
  }

  private long average() {
    return queued.size() == 1 ? vruntimeSum : Math.floorDiv(vruntimeSum, queued.size());
  }

  /** When the current task reaches its deadline. */
  long deadlineAt() {
    Entity running = Objects.requireNonNull(current);
    return updatedAt + running.deadline - running.vruntime;
  }

  boolean contended() {
    return queued.size() > 1;
  }

  /** The tasks that run or wait here. */
  long runnable() {
    return queued.stream().filter(entity -> !entity.delayed).count();
  }

  /** The task that has waited longest; null if none waits. */
  @Nullable Entity waiting() {
    return queued.stream()
        .filter(entity -> !entity.delayed && !entity.equals(current))
        .findFirst()
        .orElse(null);
  }
}
