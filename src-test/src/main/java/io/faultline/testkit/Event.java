package io.faultline.testkit;

import io.faultline.actors.hold.Step;

/**
 * A thread passes a point, or is held before it. A thread that was held passes the point after its
 * release, which is a second event.
 *
 * @param nanos virtual time since the measured phase began
 * @param thread such as {@code p1.seq} or {@code kswapd}
 * @param point the name of the kernel function
 * @param detail the page, slot, hits or window, in words that may change with a release
 */
public record Event(long nanos, String thread, String point, boolean held, String detail) {

  static Event of(Step step) {
    return new Event(
        step.nanos(),
        step.arrival().name(),
        step.arrival().point().function(),
        step.held(),
        step.arrival().detail());
  }
}
