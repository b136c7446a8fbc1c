package io.faultline.actors.workload;

import io.faultline.protocol.Dispatched;
import io.faultline.protocol.VirtualClock;

/** What a task knows of its CPU, and when it has to give that up. */
final class TimeSlice {
  private final VirtualClock clock;
  private final long quantumNanos;

  /** The numbers of the accesses that end its prescribed turns, ascending. */
  private final long[] turnEnds;

  private int cpu;
  private long end;
  private long revokedEnd = -1;
  private boolean throttled;
  private boolean empty;
  private int turn;
  private boolean turnIsOver;

  TimeSlice(VirtualClock clock, long quantumNanos, long[] turnEnds) {
    this.clock = clock;
    this.quantumNanos = quantumNanos;
    this.turnEnds = turnEnds;
  }

  int cpu() {
    return cpu;
  }

  long end() {
    return end;
  }

  void begins(Dispatched dispatched) {
    continues(dispatched.cpu(), dispatched.sliceEnd());
    revokedEnd = -1;
    throttled = false;
    empty = end <= clock.now();
  }

  /** The task returns from the kernel, where it may have slept. */
  void continues(int onCpu, long sliceEnd) {
    cpu = onCpu;
    end = sliceEnd;
  }

  /** Sets {@code TIF_NEED_RESCHED}, and returns whether that interrupts a computation. */
  boolean revoke(long sliceEnd, boolean throttles) {
    revokedEnd = sliceEnd;
    throttled |= throttles;
    return end == revokedEnd && !turnIsOver;
  }

  /** Whether the scheduler has asked for the CPU, or for a sleep at {@code memory.high}. */
  boolean isPreempted() {
    return throttled || end == revokedEnd;
  }

  boolean isOverAfter(long nanos) {
    return turnIsOver || clock.now() + nanos >= end || end == revokedEnd;
  }

  /** Whether the task may make further accesses before the time that it owes has passed. */
  boolean mayOwe(long nanos) {
    return nanos < quantumNanos && !isOverAfter(nanos);
  }

  /**
   * How much of a computation runs in this slice. One that is nearly done ends first, because its
   * accesses have been made. A task that runs in another's turn has an empty slice, and would never
   * finish otherwise.
   */
  long shareOf(long nanos) {
    long left = end == revokedEnd ? 0 : end - clock.now();
    return turnIsOver || empty || nanos - left <= quantumNanos ? nanos : Math.max(0, left);
  }

  /** The accesses that precede the last one of the present turn. */
  long beforeLastOfTurn(long made) {
    return turn < turnEnds.length ? turnEnds[turn] - made : Long.MAX_VALUE;
  }

  void hasMade(long accesses) {
    if (beforeLastOfTurn(accesses) < 0) {
      turn++;
      turnIsOver = true;
    }
  }

  void yields() {
    turnIsOver = false;
  }
}
