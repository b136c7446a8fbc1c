package io.faultline.actors.memory;

import akka.actor.typed.ActorRef;
import io.faultline.protocol.WorkloadMessage.PushedOut;

/** What a {@link ReclaimJob} reclaims for. */
sealed interface Requester
    permits PendingCharge, ReclaimWriter, Shrinking, Requester.PushOut, Requester.Background {

  /** kswapd, which reclaims for the watermarks. */
  record Background() implements Requester {}

  /** The push-out of all pages at the end of the setup phase. */
  record PushOut(ActorRef<? super PushedOut> replyTo) implements Requester {}
}
