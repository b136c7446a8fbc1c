package io.faultline.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.InternalClusterAction;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import akka.pattern.Patterns;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes of one cluster are the same program. */
class SameProgramTest {

  private static NodeSettings settings(List<NodeAddress> join, String version) {
    return new NodeSettings(
        NodeAddress.LOOPBACK,
        NodeAddress.LOOPBACK,
        join,
        0,
        Optional.empty(),
        version,
        "s",
        ConfigFactory.empty());
  }

  private static Config program(String version, String schema) {
    return ConfigFactory.parseString(
        SameProgram.VERSION + " = \"" + version + "\"\n" + SameProgram.SCHEMA + " = " + schema);
  }

  @ParameterizedTest
  @CsvSource({"1.0, s, 1.0, s, true", "1.0, s, 1.1, s, false", "1.0, s, 1.0, t, false"})
  void onlyTheSameVersionAndSchemaMayJoin(
      String theirVersion, String theirSchema, String version, String schema, boolean allowed) {
    assertThat(
            new SameProgram()
                .check(program(theirVersion, theirSchema), program(version, schema))
                .toString()
                .startsWith("Invalid"))
        .isNotEqualTo(allowed);
  }

  @Tag("integration")
  @Test
  void aNodeOfAnotherVersionIsRefused() throws Exception {
    try (SweepSystem first = SweepSystem.node(settings(List.of(), "1.0"), neverRun())) {
      List<NodeAddress> join = List.of(NodeAddress.parse(first.address()));
      try (SweepSystem other = SweepSystem.node(settings(join, "1.1"), neverRun())) {
        other.ended().toCompletableFuture().get(60, TimeUnit.SECONDS);

        assertThat(other.isRefused()).isTrue();
      }
      assertThat(first.ended().toCompletableFuture()).isNotDone();
    }
  }

  /**
   * Akka by itself tells also a whole section that has a secret in it, if only the secret's own key
   * is listed as sensitive.
   */
  @Tag("integration")
  @Test
  void whoAsksForOtherSettingsToJoinIsToldNothing() throws Exception {
    NodeSettings settings =
        new NodeSettings(
            NodeAddress.LOOPBACK,
            NodeAddress.LOOPBACK,
            List.of(),
            0,
            Optional.of(SweepJournal.at("jdbc:postgresql://db/x?user=u", "secret")),
            "1.0",
            "s",
            ConfigFactory.parseString(
                "akka.remote.artery.ssl.config-ssl-engine.key-store-password = secret"));
    CompletableFuture<ActorSystem> stranger = new CompletableFuture<>();
    CompletableFuture<Boolean> joined = new CompletableFuture<>();
    try (SweepSystem node =
            SweepSystem.start(
                settings.config(),
                new JournalHealth("the journal", true),
                context -> {
                  Cluster cluster = Cluster.get(context.getSystem());
                  cluster.manager().tell(new Join(cluster.selfMember().address()));
                  akka.cluster.Cluster.get(Adapter.toClassic(context.getSystem()))
                      .registerOnMemberUp(() -> joined.complete(true));
                  return context.getSystem().<SweepMessage>deadLetters();
                });
        SweepSystem other =
            SweepSystem.start(
                settings(List.of(), "1.0").config(),
                new JournalHealth("the journal", true),
                context -> {
                  stranger.complete(Adapter.toClassic(context.getSystem()));
                  return context.getSystem().<SweepMessage>deadLetters();
                })) {
      joined.join();
      assertThat(other.hasJoined()).isFalse();

      assertThat(answer(stranger.get(), node, SameProgram.VERSION))
          .contains(",CompatibleConfig(", "1.0");
      for (String key :
          List.of(
              "akka.remote",
              "akka.remote.artery.ssl.config-ssl-engine.key-store-password",
              "akka-persistence-jdbc",
              "akka-persistence-jdbc.shared-databases.sweeps.db.password",
              "sun.java.command")) {
        assertThat(answer(stranger.get(), node, key))
            .as(key)
            .contains("IncompatibleConfig")
            .doesNotContain("secret");
      }
    }
  }

  /** What a node says to one that would join and names a key besides the usual. */
  private static String answer(ActorSystem stranger, SweepSystem node, String key)
      throws Exception {
    Config asked =
        ConfigFactory.parseMap(Map.of(SameProgram.MESSAGES, 10, key, "1.0"))
            .withFallback(program("1.0", "s"))
            .withFallback(
                stranger.settings().config().withOnlyPath("akka.cluster.downing-provider-class"))
            .withFallback(
                stranger
                    .settings()
                    .config()
                    .withOnlyPath("akka.cluster.split-brain-resolver.active-strategy"));
    return Patterns.ask(
            stranger.actorSelection(
                "akka://faultline@" + node.address() + "/system/cluster/core/daemon"),
            new InternalClusterAction.InitJoin(asked),
            Duration.ofSeconds(30))
        .toCompletableFuture()
        .get()
        .toString();
  }

  private static PointRunner neverRun() {
    return (plan, point) -> {
      throw new AssertionError("no worker was asked for");
    };
  }

  @Test
  void aProcessWithoutAnAnswerSaysWhatToCheck() {
    NodeAddress first = NodeAddress.parse("127.0.0.1:1");

    assertThat(settings(List.of(first), "1.0").unanswered())
        .hasLineCount(1)
        .contains("at 127.0.0.1:1;", "--listen", "TLS")
        .doesNotContain("most");
    assertThat(settings(List.of(first, NodeAddress.parse("127.0.0.1:2")), "1.0").unanswered())
        .contains("127.0.0.1:1, 127.0.0.1:2", "most of these nodes");
  }
}
