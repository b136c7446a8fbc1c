package io.faultline.actors.observe;

import io.faultline.protocol.Stall;

/** Hears of the memory stalls of all threads. */
@FunctionalInterface
public interface StallListener {

  /**
   * A stall has ended. Times are virtual nanoseconds.
   *
   * @param thread tasks come first, then the kernel's threads
   */
  void stalled(int thread, Stall cause, long from, long to);
}
