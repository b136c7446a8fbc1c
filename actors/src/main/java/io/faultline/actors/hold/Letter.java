package io.faultline.actors.hold;

import akka.actor.typed.ActorRef;
import io.faultline.protocol.SwapCacheMessage.WriteBack;
import io.faultline.protocol.ZswapMessage;
import io.faultline.protocol.ZswapMessage.WritebackResumes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A message and its receiver. */
record Letter(ActorRef<Object> receiver, Object message) {

  static <T> Letter to(ActorRef<T> receiver, T message) {
    return new Letter(receiver.unsafeUpcast(), message);
  }

  /** The letter after a wait. A writeback first checks that zswap still has its entry. */
  Letter rechecked(@Nullable ActorRef<ZswapMessage> zswap) {
    return message instanceof WriteBack asked
        ? to(Objects.requireNonNull(zswap), new WritebackResumes(asked))
        : this;
  }

  void send() {
    receiver.tell(message);
  }
}
