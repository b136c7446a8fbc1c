package io.faultline.actors.vma;

import io.faultline.protocol.TaskMessage.Served;
import io.faultline.protocol.TaskMessage.Touched;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** What a VMA knows of a task or a swapoff beyond one fault: where it runs, and its accounts. */
final class VmaThread {

  private final int task;
  private @Nullable FaultInProgress fault;
  private int cpu;
  private long sliceEnd;
  private long accessedAt;
  private long deferredNanos;
  private long[] earlier = new long[16];
  private int earlierCount;
  private int freedSlots;
  private boolean swappedIn;
  private long newPageMemoryNanos;
  private long swappedInMemoryNanos;

  VmaThread(int task) {
    this.task = task;
  }

  int task() {
    return task;
  }

  /** The one fault that it is in; null if there is none. */
  @Nullable FaultInProgress fault() {
    return fault;
  }

  void begin(FaultInProgress begun) {
    fault = begun;
  }

  /** The access has been made, or the page was brought in. */
  void endFault() {
    fault = null;
  }

  /** The task has been given a processor. */
  void runsOn(int cpu, long sliceEnd) {
    this.cpu = cpu;
    this.sliceEnd = sliceEnd;
  }

  /** Cuts a time slice short, unless another one has begun since. */
  void preempt(long endOfSlice, long now) {
    if (sliceEnd == endOfSlice) {
      sliceEnd = Math.min(sliceEnd, now);
    }
  }

  int cpu() {
    return cpu;
  }

  long sliceEnd() {
    return sliceEnd;
  }

  /** Virtual time of its latest access that faulted. */
  long accessedAt() {
    return accessedAt;
  }

  void accessesAt(long time) {
    accessedAt = time;
  }

  /** Adds CPU time that passes when a fault ends. */
  void defer(long nanos) {
    deferredNanos += nanos;
  }

  boolean hasDeferred() {
    return deferredNanos > 0;
  }

  /** Removes and returns the deferred time. */
  long takeDeferred() {
    long nanos = deferredNanos;
    deferredNanos = 0;
    return nanos;
  }

  /** Adds a fault that the run has gone past. */
  void note(Served served, long latencyNanos) {
    if (earlierCount == earlier.length) {
      earlier = Arrays.copyOf(earlier, 2 * earlierCount);
    }
    earlier[earlierCount++] = Touched.packed(served, latencyNanos);
  }

  /** The faults that the run went on past. */
  long[] takeEarlier() {
    if (earlierCount == 0) {
      return Touched.NO_FAULTS;
    }
    long[] all = Arrays.copyOf(earlier, earlierCount);
    earlierCount = 0;
    return all;
  }

  void swapsIn() {
    swappedIn = true;
  }

  /** Whether the task has had a page from swap since this was last asked. */
  boolean hasSwappedIn() {
    boolean has = swappedIn;
    swappedIn = false;
    return has;
  }

  /** Adds a slot to the task's batch, and returns how many slots had to leave the batch for it. */
  int collectFreedSlot(int batch) {
    int returned = freedSlots == batch ? batch : 0;
    freedSlots += 1 - returned;
    return returned;
  }

  /** Counts the time that the task has waited for new frames. */
  void waitedForNewFrames(long nanos) {
    newPageMemoryNanos += nanos;
  }

  /** Counts the time that the task has waited for the charge of a page that was swapped in. */
  void waitedForSwapCharge(long nanos) {
    swappedInMemoryNanos += nanos;
  }

  /** How long the task has waited here for the memory of new pages, in nanoseconds. */
  long newPageMemoryNanos() {
    return newPageMemoryNanos;
  }

  /** How long the task has waited here for room for pages that were swapped in, in nanoseconds. */
  long swappedInMemoryNanos() {
    return swappedInMemoryNanos;
  }
}
