package io.faultline.sweep;

import akka.Done;
import akka.actor.ActorRef;
import akka.actor.CoordinatedShutdown;
import akka.actor.PoisonPill;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.io.Tcp;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a node end in time, though others do not answer it.
 *
 * <p>Before Akka ends, it waits until each connection to another node is closed. It aborts them,
 * but where its own streams end in another order than usual it only closes its side of one (2.8.5:
 * {@code SystemMessageDelivery} completes when the stream of incoming control messages has ended
 * first). The other side then has to do the same, which nobody behind a cut network does, and TCP
 * goes on for a quarter of an hour before it gives up. So whatever is open after a while is cut off
 * from here.
 */
final class TimelyEnd {

  private static final Logger LOG = LoggerFactory.getLogger(TimelyEnd.class);

  /** Time for the last messages, for which Akka itself takes a second. */
  private static final long PATIENCE_SECONDS = 5;

  private TimelyEnd() {}

  /** Sees to it, whatever the reason for which the system will end. */
  static void of(ActorSystem<?> system) {
    Executor later = CompletableFuture.delayedExecutor(PATIENCE_SECONDS, TimeUnit.SECONDS);
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseActorSystemTerminate(),
            "cut-off-connections",
            () -> {
              later.execute(() -> cutOffWhatIsLeft(system));
              return CompletableFuture.completedFuture(Done.getInstance());
            });
  }

  private static void cutOffWhatIsLeft(ActorSystem<?> system) {
    if (!system.getWhenTerminated().toCompletableFuture().isDone()) {
      LOG.info("closing the open connections that delay this node's shutdown");
      cutOffConnections(system);
    }
  }

  /** Ends all connections at once, those that wait for the other side included. */
  static void cutOffConnections(ActorSystem<?> system) {
    Tcp.get(Adapter.toClassic(system))
        .getManager()
        .tell(PoisonPill.getInstance(), ActorRef.noSender());
  }
}
