package io.faultline.determinism;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.config.Experiment;

/** Holds a run in which actors take steps together against one in which they never do. */
public final class StepByStep {

  private StepByStep() {}

  /** Asserts that all figures are equal, and returns how many messages were saved. */
  public static long savedWithEqualFigures(Experiment experiment) {
    MachineReport together = new Machine(experiment).run();
    MachineReport apart = new Machine(experiment).stepByStep().run();

    assertThat(figures(together)).isEqualTo(figures(apart));
    return apart.messages() - together.messages();
  }

  private static String figures(MachineReport report) {
    return Figures.of(report).replaceFirst("\\d+ messages", "");
  }
}
