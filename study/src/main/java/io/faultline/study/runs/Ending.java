package io.faultline.study.runs;

import io.faultline.actors.memory.StepCount;
import io.faultline.actors.workload.OomKiller.Victim;
import io.faultline.protocol.OomMessage.Killer;
import io.faultline.study.output.Failures;
import org.jspecify.annotations.Nullable;

/** How a run ended. Of several kills, the first decides. */
public enum Ending {
  COMPLETED,
  OUT_OF_MEMORY,
  SIGBUS,
  /** A swapoff stopped early, in a study that therefore drops the run. */
  SWAPOFF_GAVE_UP,
  /** Its {@link Budget} stopped the run. */
  OVER_BUDGET,
  FAILED;

  /** A sweep stores the kind of a kill only as the start of the run's problem. */
  private static final String OF_MEMORY = "out of memory";

  private static final String OF_SIGBUS = "SIGBUS";

  /** The {@linkplain RunResult#problem problem} of a run with this first victim. */
  static String problem(Victim first) {
    return "%s: %s was killed because %s"
        .formatted(
            first.killer() == Killer.SIGBUS ? OF_SIGBUS : OF_MEMORY, first.process(), first.why());
  }

  /**
   * The ending of a stored run.
   *
   * @param problem null if the run is a result
   * @param killed whether its metrics count a kill
   */
  public static Ending stored(@Nullable String problem, boolean killed) {
    if (problem == null) {
      return killed ? OUT_OF_MEMORY : COMPLETED;
    }
    if (problem.startsWith(OF_SIGBUS)) {
      return SIGBUS;
    }
    return killed || problem.startsWith(OF_MEMORY) ? OUT_OF_MEMORY : FAILED;
  }

  public static Ending of(RunResult run) {
    if (run instanceof RunResult.Killed) {
      boolean sigbus =
          run.report()
              .filter(report -> report.killed().get(0).killer() == Killer.SIGBUS)
              .isPresent();
      return sigbus ? SIGBUS : OUT_OF_MEMORY;
    }
    if (run instanceof RunResult.Failed failed
        && Failures.root(failed.cause()) instanceof StepCount.Exceeded) {
      return OVER_BUDGET;
    }
    return run.isValid() ? COMPLETED : FAILED;
  }
}
