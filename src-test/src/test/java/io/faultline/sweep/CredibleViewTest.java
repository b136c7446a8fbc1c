package io.faultline.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import akka.cluster.Member;
import akka.cluster.Reachability;
import akka.cluster.UniqueAddress;
import akka.cluster.sbr.DowningStrategy;
import akka.cluster.sbr.KeepMajority;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;

/** Whom node 0 removes from a cluster of 100, whose first three nodes are coordinators. */
class CredibleViewTest {

  private static final List<Member> NODES = StableAfterTest.nodes(100);
  private static final UniqueAddress SELF = address(0);

  private static UniqueAddress address(int number) {
    return NODES.get(number).uniqueAddress();
  }

  /**
   * The view after some reports.
   *
   * @param reports such as {@code 0>3 3>4}, in which node 0 misses node 3, and node 3 misses node 4
   * @param silent the nodes that have not seen the latest gossip
   */
  private static DowningStrategy view(String reports, String silent) {
    KeepMajority view = new KeepMajority("default", Option.apply(NodeSettings.COORDINATOR), SELF);
    NODES.forEach(view::add);
    Reachability reachability = Reachability.empty();
    for (String report : reports.split(" ", -1)) {
      String[] pair = report.split(">", -1);
      int subject = Integer.parseInt(pair[1]);
      reachability = reachability.unreachable(address(Integer.parseInt(pair[0])), address(subject));
      if (subject != 0) {
        view.addUnreachable(NODES.get(subject));
      }
    }
    view.setReachability(reachability);
    Set<String> unseen = Set.of(silent.split(" ", -1));
    view.setSeenBy(
        CollectionConverters.asScala(
                IntStream.range(0, NODES.size())
                    .filter(number -> !unseen.contains(String.valueOf(number)))
                    .mapToObj(number -> address(number).address())
                    .toList())
            .toSet());
    return view;
  }

  private static String removed(DowningStrategy view) {
    return IntStream.range(0, NODES.size())
        .filter(number -> view.nodesToDown(view.decide()).contains(address(number)))
        .mapToObj(String::valueOf)
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource({
    "0>3 0>4 4>3, 3 4",
    "0>3 0>4 0>5 0>6 4>3 5>3 5>4 6>3 6>4 6>5, 3 4 5 6",
    "0>2 0>3 2>3, 2 3",
    "0>4 4>3, 3 4"
  })
  void nodesThatReportALossAndThenDieAreTheOnlyOnesRemoved(String reports, String dead) {
    DowningStrategy view = view(reports, dead);

    assertThatIllegalStateException().as("Akka's own view").isThrownBy(() -> removed(view));
    assertThat(removed(CredibleView.of(view, SELF))).isEqualTo(dead);
  }

  @Test
  void aLiveNodeStaysIfOnlyALostOneHasMissedIt() {
    assertThat(removed(CredibleView.of(view("0>4 4>0 4>1 4>5", "4"), SELF))).isEqualTo("4");
  }

  @Test
  void bothEndsOfABrokenLinkAreStillRemoved() {
    assertThat(removed(CredibleView.of(view("3>4 4>3", ""), SELF))).isEqualTo("3 4");
  }

  @Test
  void theSideWithFewerCoordinatorsStillRemovesItself() {
    assertThat(removed(CredibleView.of(view("0>1 0>2 1>2", "1 2"), SELF))).startsWith("0 3 4 ");
  }

  @Test
  void aCoordinatorThatReportsALossAndThenDiesIsReplacedAfterTheMargin() {
    assertThat(SizedDowning.waiting(StableAfterTest.config(""), view("0>2 0>3 2>3", "2 3"), SELF))
        .isEqualTo(Duration.ofSeconds(20 + 20 - 7));
  }

  @Test
  void aViewOnWhichAkkaCannotDecideGetsThePlainWait() {
    DowningStrategy view = view("3>0 0>2", "0 2"); // The news of who has seen the gossip is late.
    DowningStrategy credible = CredibleView.of(view, SELF);

    assertThatIllegalStateException().isThrownBy(() -> removed(credible));
    assertThat(SizedDowning.waiting(StableAfterTest.config(""), view, SELF))
        .isEqualTo(Duration.ofSeconds(20));
  }
}
