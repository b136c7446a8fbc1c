package io.faultline.actors.hold;

import io.faultline.config.Schedule;

/**
 * A thread passes a point, or is held before it. A thread that was held passes the point later.
 *
 * @param nanos virtual time since the measured phase began
 * @param count which of the thread's arrivals at this point it is, from 1
 */
public record Step(long nanos, Arrival arrival, int count, boolean held) {

  /** The hold that stops the thread here. */
  public Schedule.Hold asHold() {
    return new Schedule.Hold(arrival.name(), arrival.at(), count);
  }
}
