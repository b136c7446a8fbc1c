package io.faultline.actors.virtualtime;

import akka.actor.LocalActorRef;
import akka.actor.typed.ActorRef;
import akka.actor.typed.internal.adapter.ActorRefAdapter;
import akka.dispatch.Mailbox;

/**
 * A reference that knows the queue of its actor. Akka's own finds it anew for each message, by way
 * of cell, dispatcher and mailbox, and wraps the message: a tenth of the time of a run. Both are
 * equal, and their messages keep their order.
 */
@SuppressWarnings({
  "serial",
  "unchecked"
}) // what it inherits from Scala; it never leaves the machine
final class Shortcut<T> extends ActorRefAdapter<T> {

  private final Mailbox mailbox;
  private final CarrierQueue queue;

  private Shortcut(LocalActorRef actor, Mailbox mailbox, CarrierQueue queue) {
    super(actor);
    this.mailbox = mailbox;
    this.queue = queue;
  }

  /**
   * The shortcut to an actor of a machine with {@link Delivery#FAST}; any other reference as it is.
   */
  static <T> ActorRef<T> to(ActorRef<T> actor) {
    if (actor instanceof ActorRefAdapter<T> adapter
        && adapter.classicRef() instanceof LocalActorRef local
        && local.underlying().mailbox().messageQueue() instanceof CarrierQueue queue) {
      return new Shortcut<>(local, local.underlying().mailbox(), queue);
    }
    return actor;
  }

  @Override
  public void tell(T message) {
    if (!queue.post(mailbox, message)) {
      super.tell(message);
    }
  }
}
