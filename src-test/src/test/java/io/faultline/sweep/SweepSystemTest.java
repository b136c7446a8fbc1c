package io.faultline.sweep;

import static io.faultline.sweep.TestNode.plan;
import static io.faultline.sweep.TestNode.row;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole system with the journal that it has in earnest. */
@Tag("integration")
class SweepSystemTest {

  private static final int POINTS = 800;

  private static final int ENOUGH = 600;

  @TempDir private Path directory;

  private final AtomicInteger runs = new AtomicInteger();
  private final CountDownLatch enough = new CountDownLatch(ENOUGH);

  private SweepSystem start() throws SQLException {
    SweepJournal journal = SweepJournal.inDirectory(directory);
    journal.prepare();
    return SweepSystem.local(
        journal,
        2,
        (plan, point) -> {
          runs.incrementAndGet();
          enough.countDown();
          return new PointRunner.Outcome(row(point), false);
        });
  }

  @Test
  void aStoppedSweepGoesOnAndADamagedSnapshotCostsOnlyTime() throws Exception {
    SweepPlan plan = plan("s", POINTS);
    try (SweepSystem system = start()) {
      system.submit(plan, false, true).toCompletableFuture().join();
      enough.await();
    }
    int damaged;
    try (Connection database =
        DriverManager.getConnection("jdbc:h2:file:" + directory.resolve("journal"), "sa", "")) {
      damaged =
          database
              .createStatement()
              .executeUpdate("UPDATE \"snapshot\" SET \"snapshot_payload\" = X'00'");
    }
    assertThat(damaged).isPositive();

    try (SweepSystem system = start()) {
      SubmitReply reply = system.submit(plan, false, true).toCompletableFuture().join();

      assertThat(reply).isInstanceOf(SubmitReply.Accepted.class);
      assertThat(((SubmitReply.Accepted) reply).done()).isGreaterThanOrEqualTo(ENOUGH - 10);
      assertThat(TestNode.awaitCompletion(system).failed()).isZero();
      assertThat(TestNode.rows(system, plan))
          .allSatisfy(row -> assertThat(row).usingRecursiveComparison().isEqualTo(row(row.point())))
          .extracting(PointRow::point)
          .containsExactlyInAnyOrderElementsOf(IntStream.range(0, POINTS).boxed().toList());
      assertThat(runs.get()).isBetween(POINTS, POINTS + 2);
    }
  }
}
