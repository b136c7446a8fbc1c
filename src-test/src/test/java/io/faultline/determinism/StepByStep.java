package io.faultline.determinism;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.memory.OutOfMemory;
import io.faultline.actors.virtualtime.MachineFailure;
import io.faultline.config.Experiment;
import io.faultline.study.output.Json;
import io.faultline.study.report.Summary;
import java.util.List;
import java.util.function.Supplier;

/** Holds a run in which actors take steps together against one in which they never do. */
public final class StepByStep {

  private StepByStep() {}

  /** Asserts that all figures are equal, and returns how many messages were saved. */
  public static long savedWithEqualFigures(Experiment experiment) {
    MachineReport together = new Machine(experiment).run();
    MachineReport apart = new Machine(experiment).stepByStep().run();

    assertSame(results(() -> together), results(() -> apart));
    return apart.messages() - together.messages();
  }

  /**
   * The lines of a run's summary and figures, without the number of messages. A run that ends
   * because there is no process to kill has only that message.
   */
  public static List<String> results(Supplier<MachineReport> run) {
    try {
      MachineReport report = run.get();
      String all = Json.text(Summary.of(report, 0)) + Figures.of(report);
      return all.replaceFirst("\"messages\" ?: ?\\d+", "")
          .replaceFirst("\\d+ messages", "")
          .lines()
          .toList();
    } catch (MachineFailure e) {
      if (e.getCause() instanceof OutOfMemory full) {
        return List.of(full.toString());
      }
      throw e;
    }
  }

  /** Names only the first line that differs, because a summary has thousands. */
  public static void assertSame(List<String> results, List<String> others) {
    for (int i = 0; i < Math.min(results.size(), others.size()); i++) {
      assertThat(others.get(i)).as("line %d of the results", i + 1).isEqualTo(results.get(i));
    }
    assertThat(others.size()).isEqualTo(results.size());
  }
}
