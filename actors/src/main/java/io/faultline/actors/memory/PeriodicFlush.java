package io.faultline.actors.memory;

/**
 * The timer that flushes all memcg statistics: {@code stats_flush_dwork} in mm/memcontrol.c. It
 * needs no event of its own, because the lists change only when memory handles a message.
 */
final class PeriodicFlush {

  private long period;
  private long next;

  PeriodicFlush(long period) {
    this.period = period;
  }

  /** Whether the timer expires at or before a time. */
  boolean isDue(long time) {
    return time >= next;
  }

  /** Returns whether the timer has expired since the last call. */
  boolean expired(long now) {
    if (!isDue(now)) {
      return false;
    }
    next += period * (1 + (now - next) / period);
    return true;
  }

  /** Makes the timer expire after a share of its new period. */
  void restart(long now, double phase, long newPeriod) {
    period = newPeriod;
    next = now + (long) (phase * period);
  }
}
