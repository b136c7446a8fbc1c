package io.faultline.actors.machine;

import io.faultline.protocol.Tracepoints.Topic;
import io.faultline.protocol.observation.Observation;
import java.util.List;

/**
 * Watches the measured phase of a machine with one carrier, on that carrier. It sends no message,
 * so it changes nothing in the run. Times count from the start of the measured phase.
 */
public interface MachineObserver {
  /** The tracepoints that it needs. */
  List<Topic> topics();

  /** This is the first call. The view may be read during every later one. */
  default void begins(MachineView view) {}

  /** Gets an observation while its actor is handling a message, or between two instants. */
  void observe(Observation observation);

  /**
   * An instant has nothing left to do.
   *
   * @param last whether the run ends with it
   * @return false to end the run here
   */
  default boolean atRest(long nanos, boolean last) {
    return true;
  }
}
