package io.faultline.actors.cpu;

import static io.faultline.actors.cpu.PsiGroupCpu.IO_WAIT;
import static io.faultline.actors.cpu.PsiGroupCpu.ON_CPU;
import static io.faultline.actors.cpu.PsiGroupCpu.RUNNABLE;
import static io.faultline.actors.cpu.PsiGroupCpu.STALLED;

import io.faultline.protocol.CpusMessage.Reason;
import io.faultline.protocol.Pressure;
import io.faultline.protocol.Span;
import io.faultline.protocol.Stall;
import io.faultline.protocol.Tracepoints;
import io.faultline.protocol.Tracepoints.Topic;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Pressure stall information (PSI) for memory: kernel/sched/psi.c, 6.12.122 and 7.3. A stall is a
 * mark on a thread. It counts for the thread's cgroup, its ancestors and the machine, whether the
 * thread runs, waits for a CPU or sleeps. {@link Cpus} owns this state.
 *
 * <p>The kernel updates the averages from a timer. Here they catch up at the next change or read,
 * which gives the same values and needs no messages.
 */
public final class Psi {

  private static final int MOST_SAMPLES = 128;
  private static final long SHORTEST_SAMPLE_NANOS = 1_000_000;

  private static final class ThreadState {
    final int thread;

    /** Its cgroup and all ancestors. */
    final PsiGroup[] groups;

    /** Their states on {@link #cpu}. */
    final PsiGroupCpu[] onCpu;

    int cpu = CpuQueue.NONE;
    int flags;
    Reason sleepsFor = Reason.IDLE;

    /** The cause of the outermost stall; null if the thread is not stalled. */
    @Nullable Stall stall;

    /** Whether the stall is a sleep, which ends when the thread runs again. */
    boolean stallEndsOnCpu;

    long stalledSince;
    long stallNanos;

    ThreadState(int thread, PsiGroup[] groups) {
      this.thread = thread;
      this.groups = groups;
      this.onCpu = new PsiGroupCpu[groups.length];
    }
  }

  private final PsiGroup[] groups;
  private final ThreadState[] threads;
  private long sampleNanos = SHORTEST_SAMPLE_NANOS;
  private int samples;
  private final Tracepoints trace = new Tracepoints();
  private long sampleEnd = Long.MAX_VALUE;
  private long periodEnd = Long.MAX_VALUE;

  /**
   * A machine on which every thread is idle.
   *
   * @param parents the index of each cgroup's parent; the entry of the root, index 0, is ignored
   * @param groupOfThread the cgroup of each thread, in the order of {@link Cpus}
   */
  public Psi(int[] parents, int[] groupOfThread) {
    groups = new PsiGroup[parents.length];
    for (int group = 0; group < groups.length; group++) {
      groups[group] = new PsiGroup(group);
    }
    threads = new ThreadState[groupOfThread.length];
    for (int thread = 0; thread < threads.length; thread++) {
      List<PsiGroup> path = new ArrayList<>();
      for (int group = groupOfThread[thread]; group != 0; group = parents[group]) {
        path.add(groups[group]);
      }
      path.add(groups[0]);
      threads[thread] = new ThreadState(thread, path.toArray(new PsiGroup[0]));
    }
  }

  /** The number of threads, including those of the kernel and of daemons. */
  int threads() {
    return threads.length;
  }

  /** The cause of a thread's stall; null if it is not stalled. */
  @Nullable Stall stall(int thread) {
    return threads[thread].stall;
  }

  public Tracepoints trace() {
    return trace;
  }

  /** Emits the stalls that are under way as if they ended now. */
  public void endTrace(long now) {
    for (ThreadState state : threads) {
      if (state.stall != null) {
        traceStall(state.thread, state.stall, state.stalledSince, now);
      }
    }
  }

  private void traceStall(int thread, Stall cause, long from, long to) {
    if (trace.isOn(Topic.SPANS)) {
      trace.emit(
          Topic.SPANS,
          new Span.Stalled(trace.time(from), trace.time(to), trace.actor(), thread, cause));
    }
  }

  /** The measured phase begins. */
  void measureFrom(long now) {
    for (PsiGroup group : groups) {
      group.measureFrom(now);
    }
    for (ThreadState thread : threads) {
      thread.stallNanos = 0;
      thread.stalledSince = now;
    }
    sampleEnd = now + sampleNanos;
    periodEnd = now + PsiAverages.PERIOD_NANOS;
  }

  /** A thread gets a CPU. */
  void runs(int thread, int cpu, long now) {
    catchUp(now);
    ThreadState state = threads[thread];
    if (state.stallEndsOnCpu) {
      unmark(state, now);
    }
    state.sleepsFor = Reason.IDLE;
    change(state, cpu, RUNNABLE | ON_CPU, now);
  }

  /** A thread begins to wait for a CPU. */
  void waits(int thread, int cpu, long now) {
    catchUp(now);
    change(threads[thread], cpu, RUNNABLE, now);
  }

  /** A thread goes to sleep. It stays on the CPU on which it ran. */
  void sleeps(int thread, Reason reason, long now) {
    catchUp(now);
    ThreadState state = threads[thread];
    state.sleepsFor = reason;
    if (reason == Reason.IDLE) {
      unmark(state, now);
    } else if (reason == Reason.SWAP_REFAULT) {
      mark(state, Stall.SWAP_REFAULT, true, now);
    } else if (reason == Reason.FILE_REFAULT) {
      mark(state, Stall.FILE_REFAULT, true, now);
    }
    change(state, state.cpu, reason == Reason.IDLE ? 0 : IO_WAIT, now);
  }

  /** Why a thread sleeps or has slept; {@link Reason#IDLE} if it has run since. */
  Reason sleepsFor(int thread) {
    return threads[thread].sleepsFor;
  }

  /** A thread that is on no CPU begins its sleep for {@code memory.high}. */
  void throttled(int thread, long now) {
    catchUp(now);
    ThreadState state = threads[thread];
    if (state.stallEndsOnCpu) {
      unmark(state, now);
    }
    mark(state, Stall.MEMORY_HIGH, true, now);
    change(state, state.cpu, 0, now);
  }

  /** {@code psi_memstall_enter}. */
  void stallBegins(int thread, Stall cause, long now) {
    catchUp(now);
    ThreadState state = threads[thread];
    mark(state, cause, false, now);
    change(state, state.cpu, state.flags & ~STALLED, now);
  }

  /** {@code psi_memstall_leave}. */
  void stallEnds(int thread, long now) {
    catchUp(now);
    ThreadState state = threads[thread];
    unmark(state, now);
    change(state, state.cpu, state.flags & ~STALLED, now);
  }

  /** A running thread has been stalled for so long, until now. */
  void ranStalled(int thread, Stall cause, long nanos, long now) {
    catchUp(now);
    ThreadState state = threads[thread];
    if (state.stall != null || (state.flags & ON_CPU) == 0) {
      return;
    }
    state.stallNanos += nanos;
    traceStall(thread, cause, now - nanos, now);
    for (int level = 0; level < state.groups.length; level++) {
      state.onCpu[level].ranStalled(nanos, now);
      state.groups[level].stallBegins(cause, now - nanos);
      state.groups[level].stallEnds(cause, now);
    }
  }

  private static void mark(ThreadState state, Stall cause, boolean endsOnCpu, long now) {
    if (state.stall == null) {
      state.stall = cause;
      state.stallEndsOnCpu = endsOnCpu;
      state.stalledSince = now;
      for (PsiGroup group : state.groups) {
        group.stallBegins(cause, now);
      }
    }
  }

  private void unmark(ThreadState state, long now) {
    Stall cause = state.stall;
    if (cause != null) {
      state.stall = null;
      state.stallEndsOnCpu = false;
      state.stallNanos += now - state.stalledSince;
      traceStall(state.thread, cause, state.stalledSince, now);
      for (PsiGroup group : state.groups) {
        group.stallEnds(cause, now);
      }
    }
  }

  /** {@code psi_task_change}. */
  private static void change(ThreadState state, int cpu, int scheduling, long now) {
    if (cpu == CpuQueue.NONE) {
      return;
    }
    if (cpu != state.cpu) {
      for (int level = 0; level < state.groups.length; level++) {
        if (state.flags != 0) {
          state.onCpu[level].change(state.flags, 0, now);
        }
        state.onCpu[level] = state.groups[level].on(cpu);
      }
      state.cpu = cpu;
      state.flags = 0;
    }
    int flags = scheduling | (state.stall == null ? 0 : STALLED);
    for (PsiGroupCpu level : state.onCpu) {
      level.change(state.flags, flags, now);
    }
    state.flags = flags;
  }

  private void catchUp(long now) {
    if (now >= sampleEnd || now >= periodEnd) {
      endPeriods(now);
    }
  }

  private void endPeriods(long now) {
    for (; now >= periodEnd; periodEnd += PsiAverages.PERIOD_NANOS) {
      for (PsiGroup group : groups) {
        group.updateAverages(periodEnd);
      }
    }
    for (; now >= sampleEnd; sampleEnd += sampleNanos) {
      for (PsiGroup group : groups) {
        group.endSample(sampleEnd);
      }
      if (++samples == MOST_SAMPLES) {
        for (PsiGroup group : groups) {
          group.mergeSamples();
        }
        samples /= 2;
        sampleNanos *= 2;
      }
    }
  }

  /** What a thread is doing. Call this only while no actor runs. */
  public Activity activity(int thread) {
    ThreadState state = threads[thread];
    if (state.stall != null
        && state.stall != Stall.SWAP_REFAULT
        && state.stall != Stall.FILE_REFAULT) {
      return Activity.RECLAIM;
    } else if ((state.flags & RUNNABLE) != 0) {
      return (state.flags & ON_CPU) != 0 ? Activity.RUNNING : Activity.RUNNABLE;
    } else if ((state.flags & IO_WAIT) != 0) {
      return state.sleepsFor == Reason.RECLAIM ? Activity.RECLAIM : Activity.IO;
    }
    return Activity.IDLE;
  }

  /**
   * The machine's total of {@code some} or {@code full}, as a report would have it now. On several
   * CPUs it can shrink a little when their weights change. Call this only while no actor runs.
   */
  public long totalNanos(boolean full, long now) {
    catchUp(now);
    PsiCollector.Growth totals = groups[0].peek(now);
    return full ? totals.fullNanos() : totals.someNanos();
  }

  /** A read of a cgroup's {@code memory.pressure}. */
  Pressure read(int group, long now) {
    catchUp(now);
    return groups[group].read(now);
  }

  /** The pressure of the measured phase. Call this only after the machine has stopped. */
  public PressureReport report(long now) {
    catchUp(now);
    List<PressureReport.Scope> scopes = new ArrayList<>();
    for (PsiGroup group : groups) {
      scopes.add(group.report(now, now > sampleEnd - sampleNanos));
    }
    List<Long> stalls = new ArrayList<>();
    for (ThreadState thread : threads) {
      stalls.add(thread.stallNanos + (thread.stall == null ? 0 : now - thread.stalledSince));
    }
    return new PressureReport(sampleNanos, List.copyOf(scopes), List.copyOf(stalls));
  }
}
