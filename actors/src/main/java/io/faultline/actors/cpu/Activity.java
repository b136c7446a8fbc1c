package io.faultline.actors.cpu;

/** What a thread is doing at one moment. */
public enum Activity {
  /** It holds a CPU and does not reclaim. */
  RUNNING,
  /** It waits for a CPU. */
  RUNNABLE,
  /** It sleeps until I/O completes. */
  IO,
  /** It reclaims, on a CPU or not, or sleeps because its cgroup is above {@code memory.high}. */
  RECLAIM,
  /** It has no work, or has ended. */
  IDLE
}
