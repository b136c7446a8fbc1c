package io.faultline.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Program;
import io.faultline.app.Typed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Nodes in processes of their own, some of which do not live to see the end. */
@Isolated
class ClusterCampaignTest {

  private static final int FROZEN_SECONDS = 30;

  @TempDir private Path directory;

  @Tag("system")
  @Test
  void aKilledWorkerChangesNoByteAndCostsOnePoint() throws Exception {
    SmallSweep small = SmallSweep.BRIEF;
    Path file = small.file(directory);
    Path out = directory.resolve("out");
    try (Nodes nodes = Nodes.onFreePorts(directory, 3)) {
      nodes.begin(0, "--dir", directory.resolve("journal").toString());
      Program killed = nodes.node(1);
      nodes.node(2);
      Program sweep = nodes.submit(file, out);
      sweep.until(() -> SmallSweep.done(out) > 20);

      killed.kill();

      assertThat(sweep.exitCode()).as(sweep.said()).isZero();
      assertThat(sweep.said()).containsPattern("\\d+ on node 127.0.0.1:\\d+");
      assertThat(times(sweep, " was lost; it")).as(sweep.said()).isEqualTo(1);
      assertThat(nodes.begun()).isBetween(small.points(), small.points() + 1);
      small.assertUndisturbedResults(out);
    }
  }

  @Tag("clusters")
  @Test
  void aLeagueFromTwoNodesHasTheBytesOfCompare() throws Exception {
    Path file = Path.of("src/test/resources/league/small.conf").toAbsolutePath();
    String own = Path.of("src/test/resources/policies/Greedy.java").toAbsolutePath().toString();
    Path runs = directory.resolve("runs");
    Path reported = directory.resolve("reported");
    Path compared = directory.resolve("compared");
    try (Nodes nodes = Nodes.onFreePorts(directory, 2)) {
      nodes.begin(0, "--dir", directory.resolve("journal").toString(), "-cp", own);
      nodes.node(1, "-cp", own);
      Program sweep = nodes.submit(file, runs, "-cp", own);
      assertThat(sweep.exitCode()).as(sweep.said()).isZero();
    }

    Typed report = Typed.typed("report", runs.toString(), "--out", reported.toString());
    Typed compare =
        Typed.typed("compare", file.toString(), "-cp", own, "--out", compared.toString());

    assertThat(report.out()).as(report.err()).contains("\n Greedy ").isEqualTo(compare.out());
    for (String name : List.of("league.csv", "league.svg")) {
      assertThat(reported.resolve(name)).hasSameBinaryContentAs(compared.resolve(name));
    }
  }

  private static int times(Program program, String text) {
    return (int) program.said().lines().filter(line -> line.contains(text)).count();
  }

  @Tag("clusters")
  @Test
  void aClusterThatLosesAllItsWorkersTwiceWaitsAndChangesNoByte() throws Exception {
    SmallSweep small = SmallSweep.BRIEF;
    Path file = small.file(directory);
    Path out = directory.resolve("out");
    String waiting = "faultline: waiting for a worker, with ";
    try (Nodes nodes = Nodes.onFreePorts(directory, 3)) {
      String journal = directory.resolve("journal").toString();
      Program coordinator = nodes.node(0, "--roles", "coordinator", "--dir", journal);
      List<Program> workers = List.of(nodes.begin(1), nodes.begin(2));
      for (Program worker : workers) {
        worker.until(() -> times(worker, "joined the cluster") == 1);
      }
      Program sweep = nodes.submit(file, out);
      for (int loss = 1; loss <= 2; loss++) {
        int before = SmallSweep.done(out);
        sweep.until(() -> SmallSweep.done(out) > before + 10);
        int waits = times(sweep, waiting);
        for (Program worker : workers) {
          worker.kill();
        }
        sweep.until(() -> times(sweep, waiting) > waits);
        workers = List.of(nodes.begin(loss));
      }

      assertThat(sweep.exitCode()).as(sweep.said()).isZero();
      assertThat(times(sweep, " was lost; it")).as(sweep.said()).isEqualTo(3);
      assertThat(sweep.said()).contains(" is back, and takes runs again");
      assertThat(coordinator.said()).doesNotContain("rejoining");
      small.assertUndisturbedResults(out);
    }
  }

  @Tag("clusters")
  @Test
  void aRestartedNodeIsNotTakenForLostWhileItJoins() throws Exception {
    SmallSweep small = SmallSweep.BRIEF;
    Path out = directory.resolve("out");
    Path slowJoins =
        Files.writeString(
            directory.resolve("akka.conf"), "akka.cluster.leader-actions-interval = 5s");
    try (Nodes nodes = Nodes.onFreePorts(directory, 2)) {
      String journal = directory.resolve("journal").toString();
      nodes.node(
          0, "--roles", "coordinator", "--dir", journal, "--akka-config", slowJoins.toString());
      Program worker = nodes.node(1);
      Program sweep = nodes.submit(small.file(directory), out);
      sweep.until(() -> SmallSweep.done(out) > 10);

      worker.kill();
      sweep.until(() -> times(sweep, " was lost; it") == 1);
      nodes.begin(1);

      assertThat(sweep.exitCode()).as(sweep.said()).isZero();
      assertThat(sweep.said()).containsOnlyOnce(" was lost").containsOnlyOnce(" is back");
      small.assertUndisturbedResults(out);
    }
  }

  @Tag("clusters")
  @Test
  void aNodeWithoutTheUsersClassIsNamedAndTheOtherFinishes() throws Exception {
    String source =
        Files.writeString(
                directory.resolve("Two.java"),
                """
                import io.faultline.actors.readahead.*;
                public class Two implements ReadaheadHeuristic {
                  public int window(ReadaheadState state, long at, int order) { return Math.min(2, 1 << order); }
                }
                """)
            .toString();
    Path file = new SmallSweep(256, 6).file(directory);
    Files.writeString(
        file,
        Files.readString(file)
            .replace("readahead = [cluster, vma]", "readahead.algorithm = [Two]"));
    Path out = directory.resolve("out");
    try (Nodes nodes = Nodes.onFreePorts(directory, 2)) {
      Program lacking = nodes.node(0, "--dir", directory.resolve("journal").toString());
      Program sweep = nodes.submit(file, out, "-cp", source);
      sweep.until(() -> sweep.said().contains("waiting for a worker"));
      nodes.begin(1, "-cp", source);

      assertThat(sweep.exitCode()).as(sweep.said()).isZero();
      assertThat(sweep.said())
          .containsPattern("node 127.0.0.1:\\d+ gets no work: class Two is not on the class path")
          .contains("12 runs, 0 failed");
      assertThat(lacking.begun()).isZero();
    }
  }

  @Tag("clusters")
  @Test
  void aNodeThatIsFrozenForHalfAMinuteChangesNoByte() throws Exception {
    SmallSweep small = SmallSweep.LASTING;
    Path file = small.file(directory);
    Path out = directory.resolve("out");
    try (Nodes nodes = Nodes.onFreePorts(directory, 3)) {
      nodes.begin(0, "--dir", directory.resolve("journal").toString());
      nodes.node(1);
      Program frozen = nodes.node(2);
      Program sweep = nodes.submit(file, out);
      sweep.until(() -> SmallSweep.done(out) > 20);

      frozen.signal("STOP");
      long thawAt = System.nanoTime() + TimeUnit.SECONDS.toNanos(FROZEN_SECONDS);
      frozen.until(() -> System.nanoTime() > thawAt);
      frozen.signal("CONT");
      frozen.until(() -> frozen.said().contains("; rejoining"));

      assertThat(sweep.exitCode()).as(sweep.said()).isZero();
      small.assertUndisturbedResults(out);
    }
  }

  @Tag("clusters")
  @Test
  void ofFiveNodesAWorkerAndThenTheCoordinatorAreKilled() throws Exception {
    SmallSweep small = new SmallSweep(1024, 200);
    Path file = small.file(directory);
    Path out = directory.resolve("out");
    String journal = Nodes.emptySharedJournal("killed");
    try (Nodes nodes = Nodes.onFreePorts(directory, 5)) {
      Program coordinator = nodes.begin(0, "--journal", journal);
      for (int number = 1; number <= 3; number++) {
        nodes.begin(number, "--journal", journal);
      }
      Program worker = nodes.node(4, "--journal", journal);
      Program sweep = nodes.submit(file, out);
      sweep.until(() -> SmallSweep.done(out) > 20);

      worker.kill();
      coordinator.kill();
      int before = SmallSweep.done(out);
      sweep.until(() -> SmallSweep.done(out) > before + 20);
      nodes.node(0, "--journal", journal);

      assertThat(sweep.exitCode()).as(sweep.said()).isZero();
      assertThat(times(sweep, "the coordinator moved from ")).as(sweep.said()).isEqualTo(1);
      int begun = nodes.begun();
      assertThat(begun - small.points()).as(nodes::said).isBetween(0, 2 * 5);
      small.assertUndisturbedResults(out);
    }
  }

  @Tag("clusters")
  @Test
  void aSweepGrowsWhileItRunsAndChangesNoByte() throws Exception {
    SmallSweep grown = new SmallSweep(256, 30);
    Path out = directory.resolve("out");
    try (Nodes nodes = Nodes.onFreePorts(directory, 1)) {
      nodes.node(0, "--dir", directory.resolve("journal").toString());
      Program first = nodes.submit(new SmallSweep(256, 25).file(directory), out);
      first.until(() -> SmallSweep.done(out) > 0);
      first.signal("INT");
      assertThat(first.exitCode()).as(first.said()).isIn(130, 0);

      Program second = nodes.submit(grown.file(directory), out);

      assertThat(second.exitCode()).as(second.said()).isZero();
      assertThat(second.said()).contains("the sweep has changed: keeping ");
      assertThat(nodes.begun()).isBetween(grown.points(), grown.points() + 1);
      grown.assertUndisturbedResults(out);

      Program changed = nodes.submit(new SmallSweep(128, 30).file(directory), out);

      assertThat(changed.exitCode()).as(changed.said()).isEqualTo(2);
      assertThat(changed.said()).contains("already has a different sweep", "--fresh");
      grown.assertUndisturbedResults(out);
    }
  }
}
