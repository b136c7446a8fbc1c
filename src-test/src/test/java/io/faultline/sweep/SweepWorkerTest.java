package io.faultline.sweep;

import static io.faultline.sweep.TestNode.plan;
import static io.faultline.sweep.TestNode.row;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A worker whose coordinator is a probe, in a time that the test moves. */
class SweepWorkerTest {

  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private final SweepPlan plan = plan("s", 3);
  private final Deque<Runnable> cores = new ArrayDeque<>();
  private ActorTestKit kit;
  private ManualTime time;
  private TestProbe<SweepMessage> coordinator;
  private Runnable whileRunning = () -> {};
  private ActorRef<WorkerMessage> worker;

  @BeforeEach
  void start() {
    kit = ActorTestKit.create("faultline", ManualTime.config().withFallback(TestNode.config()));
    time = ManualTime.get(kit.system());
    coordinator = kit.createTestProbe();
    worker =
        kit.spawn(
            SweepWorker.create(
                (known, point) -> {
                  whileRunning.run();
                  return new PointRunner.Outcome(row(point), false);
                },
                cores::add,
                coordinator.getRef(),
                "w"));
  }

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private SweepMessage.Report report(int number) {
    SweepMessage.Report report = coordinator.expectMessageClass(SweepMessage.Report.class);
    assertThat(report.number()).isEqualTo(number);
    return report;
  }

  private void give(int number, Integer... points) {
    worker.tell(new WorkerMessage.Work(number, plan, 2, List.of(points), Maker.UNKNOWN));
  }

  /** Lets the points run that it was given. */
  private void run() {
    coordinator.awaitAssert(
        () -> {
          assertThat(cores).hasSize(1);
          return null;
        });
    cores.remove().run();
  }

  @Test
  void aWorkerWithdrawsItsRefusalWhenItsNodeHasNewsAndRepeatsThatInARollCall() {
    report(1);
    CompletableFuture<String> arrival = new CompletableFuture<>();
    PointRunner fetching =
        new PointRunner() {
          @Override
          public Outcome run(SweepPlan known, int point) {
            throw new InputChanged("until it has fetched a file");
          }

          @Override
          public CompletionStage<?> news() {
            return arrival;
          }
        };
    worker = kit.spawn(SweepWorker.create(fetching, cores::add, coordinator.getRef(), "v"));
    report(1);
    give(1, 0);
    run();
    assertThat(report(2).declines(plan)).isTrue();

    arrival.complete("the file");
    assertThat(report(3).declines(plan)).isFalse();
    worker.tell(new WorkerMessage.Standing(true, true));
    report(3);
  }

  @Test
  void resultsAreReportedUntilTheyAreAnsweredAndThenTheNextPointsAreRun() {
    assertThat(report(1).sweep()).isEmpty();
    give(1, 1, 2);
    run();

    SweepMessage.Report report = report(2);
    assertThat(report.results()).extracting(result -> result.row().point()).containsExactly(1, 2);
    assertThat(report.results()).extracting(result -> result.run().attempt()).containsOnly(2);
    assertThat(report.sweep()).isEqualTo(plan.id());
    time.timePasses(PATIENCE);
    assertThat(report(2)).isEqualTo(report);

    worker.tell(new WorkerMessage.Work(2, plan.withoutText(), 1, List.of(0), Maker.UNKNOWN));
    run();
    assertThat(report(3).results()).hasSize(1);
  }

  /** The answer to an unknown standing, and then the result, must be its only messages. */
  private void assertSilentWhileRunning() {
    worker.tell(new WorkerMessage.Standing(false, false));
    assertThat(coordinator.expectMessageClass(SweepMessage.StillRunning.class).left()).isEmpty();
    run();
    assertThat(report(2).results()).hasSize(1);
  }

  @Test
  void aBusyWorkerIsSilentUntilACoordinatorDoesNotKnowIt() {
    report(1);
    give(1, 0);
    whileRunning =
        () -> {
          for (int i = 0; i < 30; i++) {
            time.timePasses(PATIENCE);
            worker.tell(new WorkerMessage.Standing(true, false));
          }
        };

    assertSilentWhileRunning();
  }

  @Test
  void anIdleWorkerIsSilentWhileTheCoordinatorKnowsThatItWaits() {
    report(1);
    for (int i = 0; i < 30; i++) {
      time.timePasses(PATIENCE);
      worker.tell(new WorkerMessage.Standing(true, true));
    }
    give(1, 0);

    assertSilentWhileRunning();
  }

  @Test
  void anIdleWorkerWhoseWorkWasLostAsksAgainAndForgetsWhatIsWritten() {
    report(1);
    give(1, 0);
    run();
    report(2);

    give(2);
    worker.tell(new WorkerMessage.Standing(true, false));

    assertThat(report(2).results()).isEmpty();
    give(2, 1);
    run();
    assertThat(report(3).results()).hasSize(1);
  }

  @Test
  void anAnswerThatComesTwiceStartsOneRun() {
    report(1);
    give(1, 0);
    run();
    give(1, 0);

    report(2);
    time.timePasses(PATIENCE);

    report(2);
    assertThat(cores).isEmpty();
  }

  @Test
  void whatWaitsBehindALongPointIsLeftToOthers() {
    report(1);
    give(1, 0, 1, 2);
    whileRunning =
        () -> {
          time.timePasses(PATIENCE);
          assertThat(coordinator.expectMessageClass(SweepMessage.StillRunning.class).left())
              .containsExactly(1, 2);
        };
    run();

    assertThat(report(2).results()).extracting(result -> result.row().point()).containsExactly(0);
  }

  @Test
  void aWorkerDeclinesTheWorkOfACoordinatorOfAnotherBuild() {
    report(1);
    worker.tell(new WorkerMessage.Work(1, plan, 1, List.of(0), new Maker(7, "1.0", "b")));
    run();

    SweepMessage.Report report = report(2);
    assertThat(report.results()).isEmpty();
    assertThat(report.unfit()).contains("another build");
  }
}
