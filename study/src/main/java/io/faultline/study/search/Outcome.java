package io.faultline.study.search;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.faultline.actors.machine.MachineMetrics;
import io.faultline.study.runs.JsonReduction;
import io.faultline.study.runs.Reduction;
import io.faultline.study.runs.RunResult;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A {@link RunResult} as the log of a search stores it.
 *
 * @param value of the metric; null if the run has none or did not complete
 * @param kill who was killed first, and why
 * @param failure why the run failed
 * @param cause what tells this failure from others: the class of its root cause, or the name of the
 *     invariant
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Outcome(
    @Nullable Double value,
    @Nullable String kill,
    @Nullable String failure,
    @Nullable String cause) {

  static Reduction<Outcome> reduction(String metric) {
    return new JsonReduction<>("outcome of " + metric, Outcome.class, run -> of(run, metric));
  }

  private static Outcome of(RunResult result, String metric) {
    if (result instanceof RunResult.Failed failed) {
      return new Outcome(null, null, failed.problem(), causeOf(failed));
    }
    if (result instanceof RunResult.Killed) {
      return new Outcome(null, result.problem(), null, null);
    }
    double value = MachineMetrics.value(metric, result.reportOrThrow());
    return new Outcome(Double.isFinite(value) ? value : null, null, null, null);
  }

  private static String causeOf(RunResult.Failed failed) {
    if (!failed.violated().isEmpty()) {
      return failed.violated().get(0).name();
    }
    Throwable root = failed.cause();
    while (root.getCause() != null) {
      root = root.getCause();
    }
    if (root instanceof OutOfMemoryError host) {
      throw new IllegalStateException(host); // it may have struck either side
    }
    return root.getClass().getName();
  }

  /** Whether all tasks finished their work. */
  public boolean completed() {
    return kill == null && failure == null;
  }

  /** Why it did not complete; empty if it did. */
  String trouble() {
    return failure != null ? failure : Objects.requireNonNullElse(kill, "");
  }
}
