package io.faultline.actors.cpu;

import io.faultline.protocol.CpusMessage;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Which processor runs which task, and which tasks wait. A task that wakes gets the processor it
 * last ran on if that is idle, else any idle one.
 */
final class CpuQueue {

  /** No task, or no processor. */
  static final int NONE = -1;

  private final int[] running;
  private final int[] cpuOf;
  private final int[] lastCpu;
  private final ArrayDeque<CpusMessage> waiting = new ArrayDeque<>();

  /**
   * All processors idle.
   *
   * @param cpus number of processors, at least 1
   * @param tasks number of tasks
   */
  CpuQueue(int cpus, int tasks) {
    running = new int[cpus];
    Arrays.fill(running, NONE);
    cpuOf = new int[tasks];
    Arrays.fill(cpuOf, NONE);
    lastCpu = new int[tasks];
    for (int task = 0; task < tasks; task++) {
      lastCpu[task] = task % cpus;
    }
  }

  /** Puts a task on an idle processor and returns that, or {@link #NONE} if none is idle. */
  int place(int task) {
    int cpu = idleFor(task);
    if (cpu != NONE) {
      running[cpu] = task;
      cpuOf[task] = cpu;
      lastCpu[task] = cpu;
    }
    return cpu;
  }

  /** The CPU on which a task wakes: an idle one, or else the one that it last ran on. */
  int wakesOn(int task) {
    int cpu = idleFor(task);
    return cpu == NONE ? lastCpu[task] : cpu;
  }

  private int idleFor(int task) {
    return running[lastCpu[task]] == NONE ? lastCpu[task] : firstIdle();
  }

  /** Who runs on a processor, or {@link #NONE}. */
  int taskOn(int cpu) {
    return running[cpu];
  }

  private int firstIdle() {
    for (int cpu = 0; cpu < running.length; cpu++) {
      if (running[cpu] == NONE) {
        return cpu;
      }
    }
    return NONE;
  }

  /** Lets a task wait for a processor. */
  void enqueue(CpusMessage waiter) {
    waiting.add(waiter);
  }

  /** Takes a running task off its processor. */
  void leave(int task) {
    int cpu = cpuOf[task];
    if (cpu == NONE) {
      throw new IllegalStateException("task " + task + " sleeps, but it does not run");
    }
    running[cpu] = NONE;
    cpuOf[task] = NONE;
  }

  /**
   * Takes the waiter with the smallest value, the longest waiting among equals; null if nobody
   * waits.
   */
  @Nullable CpusMessage least(ToLongFunction<CpusMessage> of) {
    @Nullable CpusMessage least = null;
    for (CpusMessage waiter : waiting) {
      if (least == null || of.applyAsLong(waiter) < of.applyAsLong(least)) {
        least = waiter;
      }
    }
    if (least != null) {
      waiting.remove(least);
    }
    return least;
  }

  /** Takes the longest waiting one that matches; null if none does. */
  @Nullable CpusMessage first(Predicate<CpusMessage> such) {
    for (CpusMessage waiter : waiting) {
      if (such.test(waiter)) {
        waiting.remove(waiter);
        return waiter;
      }
    }
    return null;
  }

  /** Whether any waiter matches. */
  boolean anyWaiting(Predicate<CpusMessage> such) {
    for (CpusMessage waiter : waiting) {
      if (such.test(waiter)) {
        return true;
      }
    }
    return false;
  }

  /** Whether anybody waits for a processor. */
  boolean contended() {
    return !waiting.isEmpty();
  }

  /** Task on the processor that a task ran on last. */
  int runsInPlaceOf(int task) {
    return running[lastCpu[task]];
  }

  /** Processor that a task runs on, or {@link #NONE}. */
  int cpuOf(int task) {
    return cpuOf[task];
  }
}
