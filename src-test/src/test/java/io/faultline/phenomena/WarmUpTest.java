package io.faultline.phenomena;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.actors.machine.Invariant;
import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.workload.TaskRecord;
import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.scaling.Scaling;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The accesses of a warm-up change the machine, and are not measured. */
class WarmUpTest {

  /** Everything starts on swap, and fits in memory. */
  private static final ExperimentReader WARM =
      ExperimentReader.text(
          "warm",
          """
          readahead.algorithm = none
          devices.d.model = nvme
          swap.a { device = d, size = 16MiB }
          objects.o.pages = 8
          processes.p {
            vmas.v.pages = 256
            tasks.t { vma = v, pattern = sequential, think = 1us, warm-up = 100, accesses = 200 }
            tasks.u { object = o, pattern = sequential }
          }
          """);

  @Test
  void thePatternContinuesAndOnlyTheRestIsCounted() {
    MachineReport report = new Machine(WARM.read()).run();
    TaskRecord task = report.tasks().get(0).record();

    assertThat(report.invariants()).allMatch(Invariant::holds);
    assertThat(task.accesses()).isEqualTo(200);
    assertThat(task.thinkNanos()).isEqualTo(200_000);
    assertThat(task.majorFaults()).isEqualTo(256 - 100);
    assertThat(report.vmstat().get(VmstatItem.PSWPIN)).isEqualTo(256 - 100 + 8);
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "1000000, 2"})
  void aBackgroundTaskWarmsUpNoLongerThanTheOthers(int warmUp, int pagesRead) {
    // Each access takes about as long as 60 of the 100 faults with which the other task warms up.
    long faultNanos = new Machine(WARM.read()).run().tasks().get(0).record().virtualNanos() / 156;
    ExperimentReader reader =
        WARM.set("processes.q.vmas.v.pages = 4")
            .set("processes.p.tasks.t.accesses = 100000")
            .set(
                "processes.q.tasks.b = { vma = v, pattern = sequential, background = true, think = %dns, warm-up = %d }"
                    .formatted(60 * faultNanos, warmUp));

    MachineReport report = new Machine(reader.read()).run();

    assertThat(report.invariants()).allMatch(Invariant::holds);
    assertThat(report.tasks().get(2).record().majorFaults()).isEqualTo(4 - pagesRead);
  }

  @Test
  void aWarmUpIsPrintedAndScaled() {
    Experiment experiment = WARM.read();
    Experiment doubled = new Scaling(2).of(experiment.reseeded(5));

    assertThat(ExperimentReader.text("warm", experiment.render()).read()).isEqualTo(experiment);
    assertThat(doubled.process("p").tasks().get(0).life().warmUp()).isEqualTo(200);
  }

  @Test
  void aTaskWithSeveralStepsCannotWarmUp() {
    assertThatThrownBy(() -> WARM.set("processes.p.tasks.t.repeat=2").read())
        .isInstanceOf(ConfigError.class)
        .hasMessageContaining("warm-up applies only to a task without phases");
  }
}
