package io.faultline.actors.virtualtime;

import akka.actor.typed.ActorRef;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A message to be told later. Nobody cancels one, so it can be set again once it has fired. */
final class TellTimer extends Timer {

  private @Nullable ActorRef<Object> receiver;
  private @Nullable Object message;

  @SuppressWarnings("unchecked") // it is told this message alone
  <T> TellTimer set(ActorRef<T> whom, T what) {
    receiver = (ActorRef<Object>) whom;
    message = what;
    return this;
  }

  @Override
  void fire() {
    Objects.requireNonNull(receiver).tell(message);
  }
}
