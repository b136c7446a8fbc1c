package io.faultline.protocol;

import io.faultline.protocol.TaskMessage.Served;
import io.faultline.protocol.observation.Observation;

/** An observation that lasts from {@link #nanos} to {@link #endNanos}. */
public sealed interface Span extends Observation {
  /** The end, which may lie ahead of the clock. */
  long endNanos();

  /**
   * An access that entered the kernel.
   *
   * @param place the name of its VMA, tmpfs object or file
   * @param faults how many adjacent pages were served together, from {@code page} on
   * @param served {@link Served#RESIDENT} for a system call that did not wait
   */
  record Fault(
      long nanos,
      long endNanos,
      String actor,
      int thread,
      String place,
      int page,
      int faults,
      Served served)
      implements Span {}

  /**
   * A memory stall, which may have begun in the setup phase.
   *
   * @param thread tasks come first, then the kernel's threads
   */
  record Stalled(long nanos, long endNanos, String actor, int thread, Stall cause)
      implements Span {}

  /** The service of a request by a device. */
  record Request(long nanos, long endNanos, String actor, boolean write, int firstPage, int size)
      implements Span {}
}
