package io.faultline.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.AbstractActor;
import akka.actor.Actor;
import akka.actor.ActorIdentity;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.AddressFromURIString;
import akka.actor.Deploy;
import akka.actor.ExtendedActorSystem;
import akka.actor.Identify;
import akka.actor.IndirectActorProducer;
import akka.actor.Props;
import akka.pattern.Patterns;
import akka.remote.RemoteScope;
import akka.testkit.javadsl.TestKit;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A peer cannot have a node create an actor. */
@Tag("integration")
@Isolated
class NoDeploymentTest {

  private static final String AKKAS_SERIALIZER =
      "akka.actor.serializers.daemon-create = akka.remote.serialization.DaemonMsgCreateSerializer";

  private static final String PEER =
      """
      akka.loglevel = OFF
      akka.actor.provider = remote
      akka.remote.use-unsafe-remote-features-outside-cluster = on
      akka.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }
      """;

  /** The names of the threads that have constructed a producer. */
  private static final Set<String> PRODUCERS = ConcurrentHashMap.newKeySet();

  /** Does nothing. */
  public static final class Idle extends AbstractActor {
    @Override
    public Receive createReceive() {
      return receiveBuilder().build();
    }
  }

  /** Notes where it is constructed. */
  public static final class Producer implements IndirectActorProducer {
    public Producer() {
      PRODUCERS.add(Thread.currentThread().getName());
    }

    @Override
    public Actor produce() {
      return new Idle();
    }

    @Override
    public Class<? extends Actor> actorClass() {
      return Idle.class;
    }
  }

  /** The other rows lift the guards one by one, and show that each is needed. */
  @ParameterizedTest
  @CsvSource({
    "'', false, false",
    AKKAS_SERIALIZER + ", true, false",
    "'" + AKKAS_SERIALIZER + ", akka.remote.deployment.enable-allow-list = off', true, true"
  })
  void aNodeNeitherCreatesAnActorNorItsProducer(String lifted, boolean constructs, boolean creates)
      throws Exception {
    NodeSettings settings =
        new NodeSettings(
            NodeAddress.LOOPBACK,
            NodeAddress.LOOPBACK,
            List.of(),
            0,
            Optional.empty(),
            "1.0",
            "s",
            ConfigFactory.parseString(lifted));
    PRODUCERS.clear();
    ActorSystem peer = ActorSystem.create("peer", ConfigFactory.parseString(PEER));
    try (SweepSystem node =
        SweepSystem.node(
            settings, (plan, point) -> new PointRunner.Outcome(TestNode.row(0), false))) {
      Address address = AddressFromURIString.parse("akka://faultline@" + node.address());
      Props props = Props.create(Producer.class).withDeploy(new Deploy(new RemoteScope(address)));
      ActorRef deployed = peer.actorOf(props, "idle");
      // Akka sends a watch on the same stream as the request, so its answer comes after that.
      TestKit watcher = new TestKit(peer);
      ActorRef absent =
          ((ExtendedActorSystem) peer).provider().resolveActorRef(address + "/user/absent");
      watcher.expectTerminated(Duration.ofSeconds(60), watcher.watch(absent));

      ActorIdentity found =
          (ActorIdentity)
              Patterns.ask(
                      peer.actorSelection(deployed.path()), new Identify(1), Duration.ofSeconds(60))
                  .toCompletableFuture()
                  .get();

      assertThat(found.getActorRef().isPresent()).isEqualTo(creates);
      assertThat(PRODUCERS.stream().anyMatch(name -> name.startsWith(SweepSystem.NAME)))
          .isEqualTo(constructs);
    } finally {
      peer.terminate();
      peer.getWhenTerminated().toCompletableFuture().join();
    }
  }
}
