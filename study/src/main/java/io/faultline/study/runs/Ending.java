package io.faultline.study.runs;

import io.faultline.actors.memory.StepCount;
import io.faultline.protocol.OomMessage.Killer;
import io.faultline.study.output.Failures;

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
