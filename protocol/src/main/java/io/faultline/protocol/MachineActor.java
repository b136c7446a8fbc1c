package io.faultline.protocol;

import akka.actor.typed.Behavior;
import akka.actor.typed.ExtensibleBehavior;
import akka.actor.typed.Signal;
import akka.actor.typed.TypedActorContext;

/**
 * An actor of the machine: it owns its state, answers every message in every state, and never
 * changes its behaviour. Handlers are told apart by a chain of {@code instanceof}, most frequent
 * first: a receive builder would cost more than the message.
 *
 * @param <M> what can be said to it
 */
public abstract class MachineActor<M> extends ExtensibleBehavior<M> {

  /** Handles a message. A chain of {@code instanceof} ends by throwing {@link #unhandled}. */
  protected abstract void onMessage(M message);

  /** The failure for a message that this actor has no handler for. Throwing it ends the run. */
  protected final IllegalStateException unhandled(M message) {
    return new IllegalStateException(getClass().getSimpleName() + " has no handler for " + message);
  }

  /**
   * Handles a message past Akka's interpreter, which would do nothing else with it. Only for the
   * run loop, in the actor's turn.
   *
   * @param message one that the actor was told
   */
  @SuppressWarnings("unchecked") // an ActorRef<M> let it in
  public final void receive(Object message) {
    onMessage((M) message);
  }

  @Override
  public final Behavior<M> receive(TypedActorContext<M> context, M message) {
    onMessage(message);
    return this;
  }

  @Override
  public final Behavior<M> receiveSignal(TypedActorContext<M> context, Signal signal) {
    return this;
  }
}
