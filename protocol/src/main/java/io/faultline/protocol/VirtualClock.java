package io.faultline.protocol;

import akka.actor.typed.ActorRef;

/**
 * The clock of the machine: the one thing besides messages that its actors are given.
 *
 * <p>Its methods may be called only by an actor of the machine while it handles a message.
 */
public interface VirtualClock {

  /** The present virtual time, in nanoseconds since the machine was started. */
  long now();

  /**
   * Delivers a message later.
   *
   * @param delayNanos virtual nanoseconds from now, at least 0; 0 means in this instant, after what
   *     is already under way to the receiver
   * @param receiver the actor that is told
   * @param message what it is told
   */
  <T> void tellAfter(long delayNanos, ActorRef<T> receiver, T message);

  /**
   * For how many nanoseconds from now nothing will happen but what the caller brings about: no
   * message is under way, and none is due. Within that time steps may be taken together, since
   * nobody can come between them.
   *
   * @return 0 if something may happen in this instant, as always where actors are meant to race
   */
  default long quietNanos() {
    return 0;
  }

  /** A reference that equals a given one and is cheaper to tell: for actors on a fault's way. */
  default <T> ActorRef<T> shortcut(ActorRef<T> actor) {
    return actor;
  }
}
