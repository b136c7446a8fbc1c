package io.faultline.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Journals that an earlier program wrote. One was stopped at 520 of 600 points, one of them failed,
 * with two lists of metrics, an event a point, and a snapshot after 500 events.
 */
@Tag("integration")
class FormerJournalTest {

  private static final int POINTS = 600;
  private static final int DONE = 520;
  private static final int FAILED = 7;

  @TempDir private Path directory;

  private static PointRow row(int point) {
    return point == FAILED
        ? PointRow.failed(point, "6.1", "hash-" + point, "out of swap")
        : new PointRow(
            point,
            "6.1",
            "hash-" + point,
            "events",
            "",
            new String[] {"a", point % 2 == 0 ? "b" : "c"},
            new double[] {point, 1.5});
  }

  @ParameterizedTest
  @ValueSource(strings = {"journal-of-the-former-package", "journal-of-points"})
  void itIsReadWholeAndGoneOnWith(String name) throws Exception {
    Path stored = Path.of("src/test/resources/io/faultline/sweep", name + ".sql.gz");
    try (Connection database =
            DriverManager.getConnection(
                "jdbc:h2:file:" + directory.toAbsolutePath().resolve("journal"), "sa", "");
        Statement statement = database.createStatement()) {
      statement.execute(
          "RUNSCRIPT FROM '" + Files.copy(stored, directory.resolve("s")) + "' COMPRESSION GZIP");
    }
    SweepJournal journal = SweepJournal.inDirectory(directory);
    journal.prepare();
    SweepPlan plan = new SweepPlan("sha256-of-s-which-is-long", "s", "1.0", POINTS, "{ name = s }");
    Set<Integer> run = new ConcurrentSkipListSet<>();
    try (SweepSystem system =
        SweepSystem.local(
            journal,
            2,
            (known, point) -> {
              run.add(point);
              return new PointRunner.Outcome(row(point), false);
            })) {
      SubmitReply reply = system.submit(plan, false, true).toCompletableFuture().join();

      assertThat(reply).isEqualTo(new SubmitReply.Accepted(DONE, "", 0));
      assertThat(TestNode.awaitCompletion(system).failed()).isEqualTo(1);
      assertThat(run).hasSize(POINTS - DONE);
      Set<Integer> points = new TreeSet<>();
      for (PointRow row : TestNode.rows(system, plan)) {
        assertThat(row).usingRecursiveComparison().isEqualTo(row(row.point()));
        assertThat(points.add(row.point())).isTrue();
      }
      assertThat(points).hasSize(POINTS);
    }
  }

  /** Of a sweep of two points, as commit 92b1ed8 left it. */
  @Test
  void theFileOfItsDatabaseIsOpened() throws Exception {
    try (InputStream stored =
        new GZIPInputStream(
            Files.newInputStream(
                Path.of("src/test/resources/io/faultline/sweep/journal.mv.db.gz")))) {
      Files.copy(stored, directory.resolve("journal.mv.db"));
    }
    SweepJournal journal = SweepJournal.inDirectory(directory);
    journal.prepare();
    SweepPlan plan =
        new SweepPlan(
            "5168513d45c69453cd325b3801689d459cfe199dcf150395f4e5309d1bb38414",
            "sweep",
            "0.1.0-SNAPSHOT",
            2,
            "");
    PointRunner none =
        (known, point) -> {
          throw new AssertionError("point " + point + " is done");
        };
    try (SweepSystem system = SweepSystem.local(journal, 1, none)) {
      SubmitReply reply = system.submit(plan, false, true).toCompletableFuture().join();

      assertThat(reply).isEqualTo(new SubmitReply.Accepted(2, "", 0));
      assertThat(TestNode.rows(system, plan))
          .allSatisfy(row -> assertThat(row.metrics()).contains("pgmajfault"))
          .hasSize(2);
    }
  }
}
