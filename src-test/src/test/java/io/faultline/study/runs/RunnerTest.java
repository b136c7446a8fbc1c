package io.faultline.study.runs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.actors.machine.Invariant;
import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.SmallPresets;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RunnerTest {

  private static final ExperimentReader READER =
      ExperimentReader.text(
          "small",
          """
          machine { cpus = 1, memory = 8MiB }
          devices.ssd.model = sata-ssd
          swap.a { device = ssd, size = 2MiB }
          processes.p {
            vmas.heap.pages = 64
            tasks.t { vma = heap, pattern = sequential, accesses = 64 }
          }
          """);
  private static final Experiment SMALL = READER.read();
  private static final Experiment TOO_LARGE = READER.set("processes.p.vmas.heap.pages=4000").read();

  private final Runner runner = new Runner();

  @Test
  void aRunIsUnderWayOnlyUntilItEnds() {
    List<Double> seen = new ArrayList<>();

    var unused =
        runner.runHere(SMALL, machine -> machine.onMeasuring(() -> seen.add(runner.underWay())));

    assertThat(seen).singleElement().matches(share -> share > 0 && share < 1);
    assertThat(runner.underWay()).isZero();
    assertThat(runner.progress()).isEqualTo(1);
  }

  @Test
  void resultsKeepTheOrderOfThePlanAndEqualCasesRunOnce() throws InterruptedException {
    Plan<Integer> plan = Plan.of(Stream.of(7, 3, 7), first -> Plan.seeded(SMALL, first, 2));
    Results<Integer, Long> seeds = runner.run(plan, run -> run.reportOrThrow().experiment().seed());
    assertThat(seeds.cases().keySet()).containsExactly(7, 3);
    assertThat(seeds.of(3)).containsExactly(3L, 4L);
    assertThat(runner.runsDone()).isEqualTo(4);
  }

  @Test
  void aKillIsValidButLeavesNoTimeToCompare() {
    RunResult result = runner.runHere(TOO_LARGE, machine -> machine);
    assertThat(result).isInstanceOf(RunResult.Killed.class).matches(RunResult::isValid);
    assertThatThrownBy(result::reportOrThrow).hasMessageContaining("p was killed");
    Observation observed = Observation.of(result.report().orElseThrow());
    assertThat(observed.killed()).containsExactly("p");
    assertThat(observed.nanosOfSurvivors()).isEmpty();
  }

  @Test
  void aViolatedInvariantIsAFailureEvenAfterAKill() throws ReflectiveOperationException {
    MachineReport killed = new Machine(TOO_LARGE).run();
    List<Object> parts = new ArrayList<>();
    for (RecordComponent part : MachineReport.class.getRecordComponents()) {
      parts.add(
          part.getName().equals("invariants")
              ? List.of(new Invariant("frames", false, "one is lost"))
              : part.getAccessor().invoke(killed));
    }
    RunResult result =
        RunResult.of(
            (MachineReport) MachineReport.class.getConstructors()[0].newInstance(parts.toArray()));
    assertThat(result).isInstanceOf(RunResult.Failed.class);
    assertThat(result.problem()).isEqualTo("an invariant does not hold: frames: one is lost");
  }

  @Test
  void anExceptionIsAFailure() {
    RunResult result = runner.runHere(SMALL, machine -> machine.deliveringAtMost(1));
    assertThat(result).isInstanceOf(RunResult.Failed.class);
    assertThat(result.problem()).contains("no end after 1 messages");
  }

  @Test
  void aRefusalIsThrownUnlessItIsReported() {
    UnaryOperator<Machine> refusing =
        machine -> {
          throw new ConfigError("refused");
        };
    assertThatThrownBy(() -> runner.runHere(SMALL, refusing)).isInstanceOf(ConfigError.class);
    assertThat(Runner.reportingRefusals().runHere(SMALL, refusing))
        .isInstanceOf(RunResult.Refused.class);
  }

  @Test
  void anInterruptStopsTheRunningJobBeforeTheCallReturns() {
    Thread caller = Thread.currentThread();
    AtomicInteger stopped = new AtomicInteger();
    assertThatThrownBy(
            () ->
                runner.map(
                    List.of(1),
                    item -> {
                      caller.interrupt();
                      assertThatThrownBy(new CountDownLatch(1)::await)
                          .isInstanceOf(InterruptedException.class);
                      return stopped.incrementAndGet();
                    }))
        .isInstanceOf(InterruptedException.class);
    assertThat(stopped).hasValue(1);
  }

  @Test
  void aRunThatLacksStackOrAClassMayBeRepeatedInAnotherJvm() {
    var experiment = SmallPresets.of("mixed").read();
    for (Error error : List.of(new StackOverflowError(), new NoClassDefFoundError("Own"))) {
      assertThat(
              new Runner()
                  .runHere(
                      experiment,
                      machine -> {
                        throw error;
                      })
                  .dependsOnJvm())
          .isTrue();
    }
    assertThat(RunResult.of(experiment, new IllegalStateException()).dependsOnJvm()).isFalse();
  }
}
