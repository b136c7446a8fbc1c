package io.faultline.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rows, plans and pages of more than a frame of Akka's, between two nodes on loopback. */
@Tag("integration")
class LargeRowsTest {

  private static final int FIGURES = 20_000;
  private static final int POINTS = 6;
  private static final int TOO_LARGE = 4;

  /** Names that take 1.3 MB, as those of a ledger between many tasks do. */
  private static final String[] NAMES =
      IntStream.range(0, FIGURES)
          .mapToObj(
              i ->
                  "ledger.earned-by.p%1$d.task-%1$d.spent-by.p%2$d.task-%2$d.hits"
                      .formatted(i / 150, i % 150))
          .toArray(String[]::new);

  @TempDir private Path directory;

  private static NodeSettings settings(
      List<NodeAddress> join, int cores, Optional<SweepJournal> journal) {
    return new NodeSettings(
        NodeAddress.LOOPBACK,
        NodeAddress.LOOPBACK,
        join,
        cores,
        journal,
        "1.0",
        "s",
        ConfigFactory.empty());
  }

  private static PointRunner.Outcome outcome(int point) {
    String[] names = NAMES;
    if (point == TOO_LARGE) {
      Random random = new Random(point);
      names =
          IntStream.range(0, 10 * FIGURES)
              .mapToObj(i -> Long.toHexString(random.nextLong()))
              .toArray(String[]::new);
    }
    double[] figures =
        IntStream.range(0, names.length).mapToDouble(i -> i % 1000 + point).toArray();
    return new PointRunner.Outcome(
        new PointRow(point, "6.1", "hash", "events", "", names, figures), false);
  }

  private static void check(SweepSystem system, SweepPlan plan, boolean fits) {
    List<PointRow> rows = TestNode.rows(system, plan);
    assertThat(rows)
        .extracting(PointRow::point)
        .containsExactlyInAnyOrderElementsOf(IntStream.range(0, POINTS).boxed().toList());
    for (PointRow row : rows) {
      if (row.point() == TOO_LARGE && !fits) {
        assertThat(row.error())
            .contains("its result of 200000 figures takes more than the 1016 KiB");
      } else {
        PointRow sent = outcome(row.point()).row();
        assertThat(row.error()).isEmpty();
        assertThat(Arrays.equals(row.metrics(), sent.metrics())).isTrue();
        assertThat(Arrays.equals(row.figures(), sent.figures())).isTrue();
      }
    }
  }

  @Test
  void theyArriveAndWhatDoesNotFitIsAFailedRowWithItsReason() throws Exception {
    String values =
        String.join(",", IntStream.range(0, 130_000).mapToObj(i -> "shuffled:" + i).toList());
    SweepPlan plan = new SweepPlan("large", "s", "1.0", POINTS, values);
    PointRunner runner =
        (known, point) -> {
          assertThat(known.text()).isEqualTo(values);
          return outcome(point);
        };
    try (SweepSystem first = SweepSystem.node(settings(List.of(), 0, journal()), runner)) {
      List<NodeAddress> join = List.of(NodeAddress.parse(first.address()));
      try (SweepSystem second = SweepSystem.node(settings(join, 2, Optional.empty()), runner)) {
        TestNode.awaitJoined(second);
        assertThat(second.canSubmit(plan)).isTrue();
        second.submit(plan, false, false).toCompletableFuture().join();

        assertThat(TestNode.awaitCompletion(second).failed()).isEqualTo(1);
        check(second, plan, false);
      }
    }
  }

  @Test
  void whatWasRecordedWithoutACrossingIsWholeThereAndSentAsFarAsItFits() throws Exception {
    SweepPlan plan = new SweepPlan("large", "s", "1.0", POINTS, "{}");
    try (SweepSystem alone =
        SweepSystem.local(journal().orElseThrow(), 1, (known, point) -> outcome(point))) {
      alone.submit(plan, false, true).toCompletableFuture().join();
      assertThat(TestNode.awaitCompletion(alone).failed()).isZero();
      check(alone, plan, true);
    }
    PointRunner never =
        (known, point) -> {
          throw new AssertionError("every point is done");
        };
    try (SweepSystem first = SweepSystem.node(settings(List.of(), 0, journal()), never)) {
      List<NodeAddress> join = List.of(NodeAddress.parse(first.address()));
      try (SweepSystem second = SweepSystem.node(settings(join, 0, Optional.empty()), never)) {
        TestNode.awaitJoined(second);
        check(second, plan, false);
      }
    }
  }

  private Optional<SweepJournal> journal() throws SQLException {
    SweepJournal journal = SweepJournal.inDirectory(directory);
    journal.prepare();
    return Optional.of(journal);
  }
}
