package io.faultline.actors.cpu;

import java.util.function.IntToLongFunction;

/** First come, first served, each for a time slice. A task that wakes waits for its turn. */
record RoundRobin(long timeSliceNanos) implements SchedClass {

  @Override
  public boolean preempts(int woken, int running, long now) {
    return false;
  }

  @Override
  public long sliceEnd(int task, long now) {
    return now + timeSliceNanos;
  }

  @Override
  public boolean givesWay(int task, long now, boolean inKernel) {
    return true;
  }

  @Override
  public IntToLongFunction order(int cpu, long now) {
    return task -> 0;
  }
}
