package io.faultline.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.cluster.Member;
import akka.cluster.Member$;
import akka.cluster.MemberStatus;
import akka.cluster.UniqueAddress;
import akka.cluster.sbr.KeepMajority;
import akka.util.Version;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;

/** The resolver's timing, on views of a cluster whose first three nodes are coordinators. */
class StableAfterTest {

  private static final int COORDINATORS = 3;

  static Config config(String more) {
    NodeAddress here = NodeAddress.LOOPBACK;
    return new NodeSettings(
            here, here, List.of(), 1, Optional.empty(), "1", "1", ConfigFactory.parseString(more))
        .effective();
  }

  private static Member member(int number, String... more) {
    Set<String> roles = new HashSet<>(List.of(more));
    roles.add("dc-default");
    return Member$.MODULE$
        .apply(
            new UniqueAddress(new Address("akka", "faultline", "127.0.0.1", 1000 + number), 1L),
            CollectionConverters.asScala(roles).toSet(),
            Version.Zero())
        .copy(MemberStatus.up());
  }

  static List<Member> nodes(int count) {
    List<Member> nodes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      nodes.add(
          member(
              i,
              NodeSettings.MEMBER,
              i < COORDINATORS ? NodeSettings.COORDINATOR : NodeSettings.WORKER));
    }
    return nodes;
  }

  /** How long the first node waits after it has lost those nodes. */
  private static long seconds(String more, int count, int... lost) {
    List<Member> nodes = nodes(count);
    UniqueAddress self = nodes.get(0).uniqueAddress();
    KeepMajority view = new KeepMajority("default", Option.apply(NodeSettings.COORDINATOR), self);
    nodes.forEach(view::add);
    for (int number : lost) {
      view.addUnreachable(nodes.get(number));
    }
    return SizedDowning.waiting(config(more), view, self).toSeconds();
  }

  @ParameterizedTest
  @CsvSource({
    "0, 7000",
    "5, 7000",
    "6, 7600",
    "10, 10000",
    "20, 13000",
    "35, 15000",
    "50, 17000",
    "100, 20000",
    "1000, 30000",
    "5000, 30000"
  })
  void theTimeFollowsAkkasTable(int nodes, long millis) {
    assertThat(StableAfter.of(config(""), nodes(nodes))).isEqualTo(Duration.ofMillis(millis));
  }

  @Test
  void submittersDoNotSlowDownASmallCluster() {
    List<Member> members = nodes(5);
    members.addAll(List.of(member(5), member(6)));

    assertThat(StableAfter.of(config(""), members))
        .isEqualTo(config("").getDuration("akka.cluster.split-brain-resolver.stable-after"));
  }

  @ParameterizedTest
  @CsvSource({
    "stable-after = 7s, 7",
    "stable-after = 45s, 45",
    "down-all-when-unstable = on, 7",
    "active-strategy = keep-oldest, 7"
  })
  void theUsersOwnTimingWins(String setting, int seconds) {
    Config config = config("akka.cluster.split-brain-resolver." + setting);

    assertThat(StableAfter.of(config, nodes(100))).isEqualTo(Duration.ofSeconds(seconds));
  }

  @Test
  void onlyTheSideThatReplacesACoordinatorAlsoWaitsForTheLargerMargin() {
    assertThat(seconds("", 100, 50)).isEqualTo(20);
    assertThat(seconds("", 100, 1, 2)).isEqualTo(20);
    assertThat(seconds("", 100, 1)).isEqualTo(20 + 20 - 7);
    assertThat(seconds("", 5, 1)).isEqualTo(7);
    assertThat(seconds("akka.cluster.down-removal-margin = 9s", 100, 1)).isEqualTo(20);
    assertThat(seconds("akka.cluster.split-brain-resolver.stable-after = 45s", 100, 1))
        .isEqualTo(45);
  }
}
