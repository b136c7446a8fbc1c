package io.faultline.actors.workload;

import akka.actor.typed.ActorRef;
import io.faultline.protocol.TaskMessage;
import io.faultline.protocol.TaskMessage.Resume;
import io.faultline.protocol.VirtualClock;

/** CPU time that a task spends outside the kernel. A preemption interrupts it. */
final class Computation {

  private final VirtualClock clock;
  private final ActorRef<TaskMessage> task;
  private boolean underWay;
  private long until;

  Computation(VirtualClock clock, ActorRef<TaskMessage> task) {
    this.clock = clock;
    this.task = task;
  }

  /** The task is told {@link Resume} after so many nanoseconds. */
  void begin(long nanos) {
    underWay = true;
    until = clock.now() + nanos;
    clock.tellAfter(nanos, task, new Resume());
  }

  boolean underWay() {
    return underWay;
  }

  /** Stops early, and returns the nanoseconds that are left. */
  long interrupt() {
    underWay = false;
    return until - clock.now();
  }

  /** Takes a {@link Resume}; false if that belongs to an interrupted computation. */
  boolean ends() {
    boolean ends = underWay && clock.now() >= until;
    underWay &= !ends;
    return ends;
  }
}
