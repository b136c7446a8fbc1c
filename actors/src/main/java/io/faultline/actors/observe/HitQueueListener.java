package io.faultline.actors.observe;

/**
 * Hears of every change to the counters of one {@link HitLedger}, so that it can follow single
 * hits. A counter is a queue: the oldest hits leave first. Unlike a {@link LedgerListener}, it is
 * told tasks and not rows. Times are virtual nanoseconds.
 */
public interface HitQueueListener {

  /**
   * A task earned a hit.
   *
   * @param provider the task whose miss read the page, or {@link LedgerRows#NOBODY}
   * @param kept whether the counter took it
   */
  void earned(long nanos, int counter, int task, int provider, boolean kept);

  /** The counter gained hits that no task earned, or forgot some if {@code hits} is negative. */
  void changed(long nanos, int counter, int hits);

  /**
   * A task spent hits.
   *
   * @param window pages; 0 if there was no window to decide
   */
  void decided(long nanos, int counter, int task, int window, int spent, boolean stolen);
}
