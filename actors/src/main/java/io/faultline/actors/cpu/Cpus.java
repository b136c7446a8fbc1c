package io.faultline.actors.cpu;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.faultline.config.CpuScheduler;
import io.faultline.config.Kernel;
import io.faultline.protocol.CpusMessage;
import io.faultline.protocol.CpusMessage.CountHitsAt;
import io.faultline.protocol.CpusMessage.HitsCounted;
import io.faultline.protocol.CpusMessage.HrTick;
import io.faultline.protocol.CpusMessage.KswapdReady;
import io.faultline.protocol.CpusMessage.KswapdSleeps;
import io.faultline.protocol.CpusMessage.KswapdYields;
import io.faultline.protocol.CpusMessage.LastOfTurn;
import io.faultline.protocol.CpusMessage.PushOutReady;
import io.faultline.protocol.CpusMessage.PushOutSleeps;
import io.faultline.protocol.CpusMessage.PushOutYields;
import io.faultline.protocol.CpusMessage.Ready;
import io.faultline.protocol.CpusMessage.ReclaimSleeps;
import io.faultline.protocol.CpusMessage.ReclaimWakes;
import io.faultline.protocol.CpusMessage.ReclaimYields;
import io.faultline.protocol.CpusMessage.Sleep;
import io.faultline.protocol.CpusMessage.SwapoffReady;
import io.faultline.protocol.CpusMessage.SwapoffYields;
import io.faultline.protocol.CpusMessage.TakeTurns;
import io.faultline.protocol.CpusMessage.Throttle;
import io.faultline.protocol.CpusMessage.Wake;
import io.faultline.protocol.CpusMessage.WorkerReady;
import io.faultline.protocol.CpusMessage.WorkerSleeps;
import io.faultline.protocol.CpusMessage.WorkerYields;
import io.faultline.protocol.CpusMessage.Yield;
import io.faultline.protocol.MachineActor;
import io.faultline.protocol.MemoryMessage.KswapdRuns;
import io.faultline.protocol.MemoryMessage.PushOutRuns;
import io.faultline.protocol.MemoryMessage.ReclaimRuns;
import io.faultline.protocol.ReadaheadMessage.CountHits;
import io.faultline.protocol.SwapoffMessage;
import io.faultline.protocol.TaskMessage;
import io.faultline.protocol.TaskMessage.Dispatched;
import io.faultline.protocol.TaskMessage.EndTurn;
import io.faultline.protocol.TaskMessage.Preempted;
import io.faultline.protocol.VirtualClock;
import io.faultline.protocol.VmaMessage.OnCpu;
import io.faultline.protocol.ZswapMessage.WorkerRuns;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The processors and their run queue. Tasks, swapoffs and the kernel's threads ask for CPU time
 * here. A task that sleeps in a fault is also woken here, so its VMA hears of the page only when
 * the task runs again.
 */
public final class Cpus extends MachineActor<CpusMessage> {

  private static final int KERNEL_THREADS = 3;

  private final VirtualClock clock;
  private final ActorRef<CpusMessage> self;
  private final int tasks;
  private final int kswapd;
  private final int worker;
  private final int pushOut;
  private final CpuQueue queue;
  private final CpuTime time;
  private final SchedClass policy;
  private final Turns turns;
  private final @Nullable Kworker kworker; // null under EEVDF, which knows its lag
  private final long[] sliceEnds;
  private final long[] hrTicks;
  private final long[] penalties;
  private final @Nullable ActorRef<? super TaskMessage>[] taskRefs;
  private final BitSet exhausted = new BitSet();
  private @Nullable ActorRef<? super CountHits> statistics; // null unless hits end turns
  private @Nullable LastOfTurn ending;

  @SuppressWarnings({"unchecked", "rawtypes"})
  private Cpus(
      VirtualClock clock,
      CpuScheduler scheduler,
      Kernel kernel,
      int cpus,
      int tasks,
      long timeSliceNanos,
      CpuTime time,
      List<Turn> turns,
      ActorRef<CpusMessage> self) {
    int all = tasks + KERNEL_THREADS;
    this.clock = clock;
    this.self = self;
    this.tasks = tasks;
    this.kswapd = tasks;
    this.worker = tasks + 1;
    this.pushOut = tasks + 2;
    this.queue = new CpuQueue(cpus, all);
    this.time = time;
    this.policy =
        switch (scheduler.in(kernel)) {
          case ROUND_ROBIN -> new RoundRobin(timeSliceNanos);
          case CFS -> new Cfs(cpus, all, timeSliceNanos);
          case EEVDF, KERNEL -> new Eevdf(kernel, cpus, all, timeSliceNanos);
        };
    this.turns = new Turns(turns);
    this.kworker = policy instanceof Eevdf ? null : new Kworker(timeSliceNanos);
    this.sliceEnds = new long[all];
    this.hrTicks = new long[all];
    this.penalties = new long[all];
    this.taskRefs = new ActorRef[tasks];
  }

  /**
   * Idle processors.
   *
   * @param scheduler decides who runs next when more want to run than there are processors
   * @param kernel the version whose scheduler rules apply
   * @param cpus number of processors, at least 1
   * @param tasks number of tasks and swapoffs that share them; the kernel's threads come on top
   * @param timeSliceNanos virtual nanoseconds that a task may run while others wait
   * @param time records how long the processors are busy
   * @param turns the order in which tasks have the processors once they are told to {@link
   *     TakeTurns}, whoever would be next otherwise; empty if tasks take no turns
   */
  public static Behavior<CpusMessage> create(
      VirtualClock clock,
      CpuScheduler scheduler,
      Kernel kernel,
      int cpus,
      int tasks,
      long timeSliceNanos,
      CpuTime time,
      List<Turn> turns) {
    return Behaviors.setup(
        context ->
            new Cpus(
                clock,
                scheduler,
                kernel,
                cpus,
                tasks,
                timeSliceNanos,
                time,
                turns,
                clock.shortcut(context.getSelf())));
  }

  @Override
  protected void onMessage(CpusMessage message) {
    if (message instanceof Sleep sleep) {
      leave(sleep.task(), false);
    } else if (message instanceof Wake) {
      wake(message);
    } else if (message instanceof Ready ready) {
      taskRefs[ready.task()] = ready.replyTo();
      wake(message);
    } else if (message instanceof Yield
        || message instanceof SwapoffYields
        || message instanceof WorkerYields
        || message instanceof PushOutYields) {
      yields(message);
    } else if (message instanceof KswapdYields) {
      kswapdYields(message);
    } else if (message instanceof ReclaimSleeps sleeps) {
      if (!turns.inForce()) {
        leave(sleeps.task(), false);
      }
    } else if (message instanceof ReclaimWakes wakes
        && queue.cpuOf(wakes.task()) != CpuQueue.NONE) {
      wakes.replyTo().tell(new ReclaimRuns(wakes.job(), queue.cpuOf(wakes.task())));
    } else if (message instanceof ReclaimYields yield) {
      reclaimYields(yield.cpu(), yield.next());
    } else if (message instanceof HrTick tick) {
      hrTick(tick.task());
    } else if (message instanceof KswapdSleeps) {
      leave(kswapd, false);
    } else if (message instanceof WorkerSleeps) {
      leave(worker, false);
    } else if (message instanceof PushOutSleeps) {
      leave(pushOut, false);
    } else if (message instanceof LastOfTurn last) {
      lastOfTurn(last);
    } else if (message instanceof HitsCounted counted) {
      hitsCounted(counted.hits());
    } else if (message instanceof CountHitsAt count) {
      statistics = count.statistics();
    } else if (message instanceof TakeTurns) {
      turns.begin();
    } else if (message instanceof Throttle throttle) {
      throttle(queue.taskOn(throttle.cpu()), throttle.nanos());
    } else if (message instanceof KswapdReady
        || message instanceof SwapoffReady
        || message instanceof WorkerReady
        || message instanceof PushOutReady
        || message instanceof ReclaimWakes) {
      wake(message);
    } else {
      throw unhandled(message);
    }
  }

  private void throttle(int task, long nanos) {
    if (task != CpuQueue.NONE && task < tasks && taskRefs[task] != null) {
      penalties[task] += nanos;
      preempt(task);
    }
  }

  /** Whether a task has to sleep first; then it wakes with this message. */
  private boolean sleepsFirst(int task, CpusMessage waiter) {
    long nanos = penalties[task];
    if (nanos > 0) {
      penalties[task] = 0;
      clock.tellAfter(nanos, self, waiter);
    }
    return nanos > 0;
  }

  private void wake(CpusMessage waiter) {
    int task = taskOf(waiter);
    if (sleepsFirst(task, waiter)) {
      return;
    }
    policy.wakes(task, queue.wakesOn(task), clock.now());
    if (!run(waiter)) {
      enqueue(waiter);
      if (ending != null) {
        lendIfIdle();
      } else {
        preemptFor(task);
      }
    }
  }

  private boolean run(CpusMessage waiter) {
    int task = taskOf(waiter);
    int cpu = mayRun(task) ? queue.place(task) : CpuQueue.NONE;
    if (cpu == CpuQueue.NONE) {
      return false;
    }
    begins(task);
    dispatch(waiter, cpu, policy.sliceEnd(task, clock.now()), false);
    return true;
  }

  private boolean mayRun(int task) {
    return task >= tasks || turns.has(task);
  }

  /** A task is about to make the last access of its turn; it may run in another task's turn. */
  private void lastOfTurn(LastOfTurn last) {
    int task = last.task();
    if (ending != null) {
      exhausted.set(task);
      enqueue(last);
      leave(task, true);
    } else if (statistics == null || turns.hits() == 0 || !turns.has(task)) {
      endTurn(last);
    } else {
      ending = last;
      Objects.requireNonNull(statistics).tell(new CountHits(self));
    }
  }

  private void hitsCounted(int hits) {
    LastOfTurn last = ending;
    if (last == null || othersRun()) {
      return;
    }
    int task = last.task();
    boolean others = hits < turns.hits() && anyoneElse(task);
    if (others) {
      if (queue.cpuOf(task) != CpuQueue.NONE) {
        ends(task, true);
      }
      lendIfIdle();
    } else if (runs(task)) {
      ending = null;
      exhausted.clear();
      endTurn(last);
    }
  }

  /** Whether a task has a processor, or gets one now. */
  private boolean runs(int task) {
    if (queue.cpuOf(task) == CpuQueue.NONE) {
      if (queue.place(task) == CpuQueue.NONE) {
        return false;
      }
      begins(task);
    }
    return true;
  }

  private void begins(int task) {
    time.begins(clock.now());
    policy.begins(task, queue.cpuOf(task), clock.now());
  }

  private boolean othersRun() {
    int last = Objects.requireNonNull(ending).task();
    for (int task = 0; task < tasks; task++) {
      if (queue.cpuOf(task) != CpuQueue.NONE && task != last) {
        return true;
      }
    }
    return false;
  }

  /** Whether another task has accesses left before the end of its next turn. */
  private boolean anyoneElse(int taskWithTurn) {
    for (int task = 0; task < tasks; task++) {
      if (task != taskWithTurn && !exhausted.get(task) && turns.comesAgain(task)) {
        return true;
      }
    }
    return false;
  }

  /** Lets another task make an access, if one waits to run. */
  private void lendIfIdle() {
    int last = Objects.requireNonNull(ending).task();
    if (queue.cpuOf(last) != CpuQueue.NONE || othersRun()) {
      return;
    }
    CpusMessage waiter =
        queue.first(task -> task < tasks && !exhausted.get(task) && turns.comesAgain(task));
    if (waiter != null) {
      int cpu = queue.place(taskOf(waiter));
      begins(taskOf(waiter));
      dispatch(waiter, cpu, clock.now(), false);
    }
  }

  private void endTurn(LastOfTurn last) {
    turns.ends(last.task());
    last.replyTo().tell(new EndTurn());
  }

  /** Only tasks are told of a preemption. The kernel's threads ask after each piece of work. */
  private void preemptFor(int woken) {
    int running = queue.runsInPlaceOf(woken);
    if (running == CpuQueue.NONE) {
      return;
    }
    if (policy.preempts(woken, running, clock.now())) {
      preempt(running);
      return;
    }
    long end = policy.sliceEnd(running, clock.now());
    if (running < tasks && end < sliceEnds[running] && end != hrTicks[running]) {
      hrTicks[running] = end;
      clock.tellAfter(Math.max(0, end - clock.now()), self, new HrTick(running));
    }
  }

  /** A slice ends earlier than its task was told, because another task has begun to wait. */
  private void hrTick(int task) {
    if (queue.cpuOf(task) != CpuQueue.NONE && clock.now() >= policy.sliceEnd(task, clock.now())) {
      preempt(task);
    }
  }

  private void preempt(int task) {
    ActorRef<? super TaskMessage> preempted = task < tasks ? taskRefs[task] : null;
    if (preempted != null) {
      preempted.tell(new Preempted(sliceEnds[task]));
    }
  }

  private void enqueue(CpusMessage waiter) {
    int task = taskOf(waiter);
    queue.enqueue(task, policy.rank(task, clock.now()), waiter);
    if (kworker != null && task == worker) {
      kworker.waits(clock.now());
    }
  }

  private void ends(int task, boolean goesOn) {
    queue.leave(task);
    time.ends(clock.now());
    policy.ends(task, clock.now(), goesOn);
  }

  /** Takes a task off its processor and runs the next one. */
  private void leave(int task, boolean goesOn) {
    int cpu = queue.cpuOf(task);
    ends(task, goesOn);
    turns.leaves(task);
    if (ending != null) { // the task ran in another task's turn
      Objects.requireNonNull(statistics).tell(new CountHits(self));
      return;
    }
    CpusMessage next = next(cpu);
    if (next != null && !run(next)) {
      enqueue(next);
    }
  }

  private @Nullable CpusMessage next(int cpu) {
    if (turns.inForce()) {
      CpusMessage next = queue.first(this::mayRun);
      return next != null ? next : queue.first(any -> true);
    }
    return queue.next(policy.pick(cpu));
  }

  /** A time slice is over: the next task runs, if any waits. */
  private void yields(CpusMessage waiter) {
    int task = taskOf(waiter);
    if (penalties[task] > 0) {
      leave(task, false);
      wake(new Ready(task, Objects.requireNonNull(taskRefs[task])));
    } else if (givesWay(task)) {
      enqueue(waiter);
      leave(task, true);
    } else {
      dispatch(waiter, queue.cpuOf(task), policy.sliceEnd(task, clock.now()), true);
    }
  }

  /** kswapd does not wait for a task that is ending its turn, since that task may need memory. */
  private void kswapdYields(CpusMessage waiter) {
    if (ending == null) {
      yields(waiter);
    } else {
      leave(kswapd, false);
      wake(waiter);
    }
  }

  /** Round-robin and prescribed turns switch tasks only outside the kernel. */
  private void reclaimYields(int cpu, ReclaimWakes next) {
    int task = next.task();
    boolean mayYield =
        queue.cpuOf(task) == cpu && !(policy instanceof RoundRobin) && !turns.inForce();
    if (mayYield && policy.givesWay(task, clock.now(), true) && queue.contended()) {
      enqueue(next);
      leave(task, true);
    } else {
      next.replyTo().tell(new ReclaimRuns(next.job(), cpu));
    }
  }

  private boolean givesWay(int task) {
    if (kworker != null && task == worker) {

      return kworker.givesWay(clock.now(), queue.contended(), queue.anyWoken());
    }
    boolean due = policy.givesWay(task, clock.now(), task == kswapd || task == worker);
    return ending != null || turns.over(task) || (due && queue.contended());
  }

  private void dispatch(CpusMessage waiter, int cpu, long sliceEnd, boolean ranBefore) {
    if (waiter
        instanceof ReclaimWakes wakes) { // the task learns of its new slice when it next yields
      wakes.replyTo().tell(new ReclaimRuns(wakes.job(), cpu));
      return;
    }
    int task = taskOf(waiter);
    sliceEnds[task] = sliceEnd;
    if (kworker != null && task == worker) {
      kworker.runs(clock.now(), sliceEnd, ranBefore);
    }
    if (waiter instanceof LastOfTurn last) {
      lastOfTurn(last);
    } else if (waiter instanceof Wake wake) {
      wake.resumed().fault().replyTo().tell(new OnCpu(cpu, sliceEnd, wake.resumed()));
    } else if (waiter instanceof Ready ready) {
      tellDispatched(ready.replyTo(), cpu, sliceEnd);
    } else if (waiter instanceof Yield yield) {
      tellDispatched(yield.replyTo(), cpu, sliceEnd);
    } else if (waiter instanceof KswapdReady ready) {
      ready.replyTo().tell(new KswapdRuns(cpu));
    } else if (waiter instanceof KswapdYields yield) {
      yield.replyTo().tell(new KswapdRuns(cpu));
    } else if (waiter instanceof SwapoffReady ready) {
      ready.replyTo().tell(new SwapoffMessage.Dispatched(cpu, sliceEnd));
    } else if (waiter instanceof SwapoffYields yield) {
      yield.replyTo().tell(new SwapoffMessage.Dispatched(cpu, sliceEnd));
    } else if (waiter instanceof WorkerReady ready) {
      ready.replyTo().tell(new WorkerRuns());
    } else if (waiter instanceof WorkerYields yield) {
      yield.replyTo().tell(new WorkerRuns());
    } else if (waiter instanceof PushOutReady ready) {
      ready.replyTo().tell(new PushOutRuns(cpu, sliceEnd));
    } else if (waiter instanceof PushOutYields yield) {
      yield.replyTo().tell(new PushOutRuns(cpu, sliceEnd));
    } else {
      throw unhandled(waiter);
    }
  }

  private static void tellDispatched(ActorRef<? super Dispatched> replyTo, int cpu, long sliceEnd) {
    replyTo.tell(new Dispatched(cpu, sliceEnd));
  }

  private int taskOf(CpusMessage waiter) {
    if (waiter instanceof Wake wake) {
      return wake.resumed().fault().task();
    } else if (waiter instanceof ReclaimWakes wakes) {
      return wakes.task();
    } else if (waiter instanceof LastOfTurn last) {
      return last.task();
    } else if (waiter instanceof Ready ready) {
      return ready.task();
    } else if (waiter instanceof Yield yield) {
      return yield.task();
    } else if (waiter instanceof SwapoffReady ready) {
      return ready.task();
    } else if (waiter instanceof SwapoffYields yield) {
      return yield.task();
    } else if (waiter instanceof WorkerReady || waiter instanceof WorkerYields) {
      return worker;
    } else if (waiter instanceof PushOutReady || waiter instanceof PushOutYields) {
      return pushOut;
    } else if (waiter instanceof KswapdReady || waiter instanceof KswapdYields) {
      return kswapd;
    } else {
      throw unhandled(waiter);
    }
  }
}
