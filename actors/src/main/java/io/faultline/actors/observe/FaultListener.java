package io.faultline.actors.observe;

import io.faultline.protocol.TaskMessage.Served;

/** Hears of the faults in one VMA, tmpfs object or file. */
@FunctionalInterface
public interface FaultListener {

  /**
   * An access that entered the kernel has been served.
   *
   * @param faults how many neighbouring pages were served together, from {@code page} on
   * @param served {@link Served#RESIDENT} for a system call that did not wait
   * @param from virtual time of the access, in nanoseconds
   * @param to when the task continues, which may lie ahead of the clock
   */
  void served(int task, int page, int faults, Served served, long from, long to);
}
