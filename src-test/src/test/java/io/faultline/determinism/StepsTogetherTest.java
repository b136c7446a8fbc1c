package io.faultline.determinism;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.observe.EventLog;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.SmallPresets;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where nobody can come between two steps they take one message, and nothing else changes. */
class StepsTogetherTest {

  private static Experiment experiment(String preset, String settings) {
    ExperimentReader reader = SmallPresets.of(preset);
    for (String setting : settings.split(" ", -1)) {
      reader = reader.set(setting);
    }
    return reader.read();
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({
    "mixed, seed=1",
    "mixed, jitter.distribution=none",
    "mixed, jitter.distribution=exponential jitter.share=0.3",
    "mixed, machine.cpus=1 machine.cpu.time-slice=50us",
    "mixed, machine.page-cluster=7",
    "mixed, kernel=7.3 machine.lru=mglru jitter.distribution=none",
    "mixed, readahead.algorithm=leap",
    "mixed-vma, jitter.distribution=none",
    "mixed-threads, jitter.distribution=none",
    "mixed, init=none push-out=false",
    "mixed, init=none push-out=false machine.cpus=1 jitter.period=100us",
    "mixed, init=none push-out=false machine.cpus=1 machine.cpu.time-slice=50us",
    "mixed, init=none push-out=false machine.cpus=1 kernel=7.3 machine.lru=mglru",
    "righi, seed=1"
  })
  void allFiguresStayAndMessagesAreFewer(String preset, String settings) {
    assertThat(StepByStep.savedWithEqualFigures(experiment(preset, settings))).isPositive();
  }

  @Test
  void aTaskAloneInNewMemoryTakesLessThanAMessageAPage() {
    String hocon =
        """
        init = none, push-out = false
        jitter { distribution = lognormal, share = 1, drift = 0.5, period = 1ms }
        devices.d.model = nvme
        swap.a { device = d, size = 1MiB }
        processes.p { vmas.v.pages = 4096, tasks.t { vma = v, pattern = sequential, write = true } }
        """;
    Experiment experiment = ExperimentReader.text("new", hocon).read();

    assertThat(StepByStep.savedWithEqualFigures(experiment)).isPositive();
    assertThat(new Machine(experiment).run().messages()).isLessThan(4096);
  }

  @Test
  void aPageThatZramHasRefusedIsWrittenInItsTurn() {
    String hocon =
        """
        kernel = "6.18", seed = 22, init = parallel, push-out = false
        machine { cpus = 2, memory = 64MiB, page-cluster = 4 }
        groups.g.memory-max = 2520KiB
        devices.d { model = zram, mem-limit = 1680KiB }
        swap.a { device = d, size = 33600KiB }
        processes.p0 { group = g, vmas.v.pages = 700 }
        processes.p0.tasks.t0 { vma = v, pattern = random, passes = 2 }
        processes.p0.tasks.t1 { vma = v, pattern = sequential, passes = 3, write = true, start = 1ms }
        processes.p1 { group = g, vmas.v.pages = 700 }
        processes.p1.tasks.t0 { vma = v, pattern = sequential, passes = 4 }
        processes.p1.tasks.t1 { vma = v, pattern = sequential, passes = 2 }
        processes.p2 { group = g, vmas.v.pages = 700 }
        processes.p2.tasks.t0 { vma = v, pattern = random, passes = 2 }
        processes.p2.tasks.t1 { vma = v, pattern = random, passes = 2 }
        processes.p2.tasks.t2 { vma = v, pattern = sequential, passes = 2 }
        """;

    assertThat(StepByStep.savedWithEqualFigures(ExperimentReader.text("zram", hocon).read()))
        .isNotNegative();
  }

  /** Each file once gave two results, and its first line says why. */
  @ParameterizedTest
  @ValueSource(strings = {"two-reclaims-in-one-turn", "lock-wait-after-a-row"})
  void anEarlierDifferenceStaysFixed(String name) {
    Experiment experiment =
        ExperimentReader.of("src/test/resources/cases/" + name + ".conf").read();

    assertThat(StepByStep.savedWithEqualFigures(experiment)).isPositive();
  }

  /** Its batches span several VMAs or drop unused readahead, so it may have no step to combine. */
  @Test
  void twoProgramsKeepTheirFigures() {
    assertThat(StepByStep.savedWithEqualFigures(experiment("two-programs", "seed=1")))
        .isNotNegative();
  }

  @Test
  void whereActorsAreMeantToRaceNoneIsSaved() {
    assertThat(StepByStep.savedWithEqualFigures(experiment("mixed", "interleaving=shuffled")))
        .isZero();
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({"mixed, seed=1", "mixed-vma, kernel=7.3 machine.lru=mglru"})
  void everyHitIsLoggedAtItsOwnTimeAndNoEventIsOlderThanTheOneBefore(
      String preset, String settings) {
    Experiment experiment = experiment(preset, settings);
    List<String> together = events(new Machine(experiment));
    List<String> apart = events(new Machine(experiment).stepByStep());

    assertThat(together).anyMatch(line -> line.contains("\"event\":\"FoundRun\""));
    assertThat(hits(together)).isNotEmpty().isEqualTo(hits(apart));
    assertThat(together.stream().map(StepsTogetherTest::nanos).toList()).isSorted();
  }

  private static List<String> events(Machine machine) {
    StringWriter lines = new StringWriter();
    machine.withEventLog(new EventLog(lines, "\"format\":1")).run();
    return lines.toString().lines().toList();
  }

  private static List<String> hits(List<String> events) {
    return events.stream()
        .filter(line -> line.contains("\"event\":\"hit\""))
        .map(line -> line.replaceFirst("\"seq\":\\d+", ""))
        .toList();
  }

  private static long nanos(String event) {
    return Long.parseLong(event.substring(event.indexOf(':') + 1, event.indexOf(',')));
  }
}
