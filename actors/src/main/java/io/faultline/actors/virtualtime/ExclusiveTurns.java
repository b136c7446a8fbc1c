package io.faultline.actors.virtualtime;

import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;

/** See {@link VirtualRuntime#exclusive}. */
final class ExclusiveTurns<T> extends BehaviorInterceptor<T, T> {

  private final ParallelCarriers carriers;

  ExclusiveTurns(Class<T> messages, ParallelCarriers carriers) {
    super(messages);
    this.carriers = carriers;
  }

  @Override
  public Behavior<T> aroundReceive(
      TypedActorContext<T> context, T message, ReceiveTarget<T> target) {
    carriers.beginExclusiveTurn();
    try {
      return target.apply(context, message);
    } finally {
      carriers.endExclusiveTurn();
    }
  }
}
