package io.faultline.protocol;

import akka.actor.typed.Behavior;
import akka.actor.typed.ExtensibleBehavior;
import akka.actor.typed.Signal;
import akka.actor.typed.TypedActorContext;

/**
 * The base class of a machine's actors. An actor owns its state, accepts every message in every
 * state, and never changes its Akka behavior. It selects a handler with a chain of {@code
 * instanceof} tests, most frequent first, because Akka's receive builder would cost more than
 * handling the message.
 *
 * @param <M> the type of the messages that it receives
 */
public abstract class MachineActor<M> extends ExtensibleBehavior<M> {

  /** Handles a message. A chain of {@code instanceof} ends by throwing {@link #unhandled}. */
  protected abstract void onMessage(M message);

  /**
   * The failure for a message that the caller has no handler for. Throwing it ends the run. The
   * caller is an actor, or a part of one that handles a group of its messages.
   */
  public static IllegalStateException unhandled(Object message) {
    Class<?> caller =
        StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE).getCallerClass();
    return new IllegalStateException(caller.getSimpleName() + " has no handler for " + message);
  }

  /**
   * Handles a message without Akka's behavior interpreter, which would only pass it on. Only the
   * run loop may call this, during the actor's turn.
   *
   * @param message a message that was sent to this actor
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
