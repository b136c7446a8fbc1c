package io.faultline.actors.cpu;

import io.faultline.actors.cpu.PsiCollector.Growth;

/**
 * Adds up the stall times of the machine at intervals of its own, and changes nothing in the
 * machine. On several CPUs its sums need not equal those of {@code /proc/pressure/memory}, because
 * the CPUs are weighted in each interval.
 */
public final class PressureMonitor {

  private final PsiGroup group;
  private final PsiCollector collector = new PsiCollector();
  private long someNanos;
  private long fullNanos;

  PressureMonitor(PsiGroup group, long now) {
    this.group = group;
    group.collectInto(collector, now);
  }

  /** Ends an interval. */
  public void sample(long now) {
    Growth growth = group.collectInto(collector, now);
    someNanos += growth.someNanos();
    fullNanos += growth.fullNanos();
  }

  /** The time in which some thread was stalled, up to the last sample. */
  public long someNanos() {
    return someNanos;
  }

  /** The time in which all threads with work were stalled, up to the last sample. */
  public long fullNanos() {
    return fullNanos;
  }
}
