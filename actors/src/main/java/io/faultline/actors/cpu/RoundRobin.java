package io.faultline.actors.cpu;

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
}
