package io.faultline.actors.machine;

import io.faultline.actors.observe.FaultListener;
import io.faultline.actors.observe.HitQueueListener;
import io.faultline.actors.observe.StallListener;
import io.faultline.device.RequestListener;
import java.util.List;

/**
 * Hears of every fault, stall, hit and request in the measured phase of a machine with one carrier.
 * It sends no message and so changes nothing of the run. Times are virtual nanoseconds.
 */
public interface Tracer extends StallListener {

  /**
   * What a thread is called.
   *
   * @param process its process, build or swapoff; empty for a thread of the kernel or a daemon
   */
  record ThreadName(String process, String name) {}

  /**
   * The measured phase begins. This is the first call.
   *
   * @param threads by the number that listeners are told
   */
  void begins(long nanos, List<ThreadName> threads);

  /** Who hears of the faults in a VMA, a tmpfs object or a file. */
  FaultListener faults(String place);

  /** Who hears of the hit counters of shared readahead statistics or of a VMA. */
  HitQueueListener hits(String owner);

  /** Who hears of the requests of a device. Devices are announced in their order. */
  RequestListener requests(String device);

  /**
   * An instant has nothing left to do.
   *
   * @param swapPages slots in use in all swap areas
   */
  void atRest(long nanos, MachineView view, long swapPages);
}
