package io.faultline.sweep;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;

/** Runs the points of sweeps; called by several threads at once. */
@FunctionalInterface
public interface PointRunner {

  /** How often a point is begun at most; what fails more often fails wherever it is run. */
  int MOST_ATTEMPTS = 3;

  /** How a reason of {@link #unfitFor} begins if it names what the node is waiting for. */
  String UNTIL = "until ";

  /**
   * Runs a point, which takes as long as it takes.
   *
   * @param point its number
   * @throws InputChanged if it would not use what the plan names
   */
  Outcome run(SweepPlan plan, int point);

  /** The program that is recorded with each of its runs. */
  default Maker maker() {
    return Maker.UNKNOWN;
  }

  /** The order in which to begin the points of a sweep. It needs none of the sweep's files. */
  default RunOrder order(SweepPlan plan) {
    return RunOrder.ascending(plan.points());
  }

  /**
   * Gives the names of the user classes of each point, to one thread. Points with equal lists run
   * the same code. It needs none of the sweep's files.
   */
  default IntFunction<List<String>> classes(SweepPlan plan) {
    return point -> List.of();
  }

  /** Why this process must not run the points of a sweep; empty if it may. */
  default Optional<String> unfitFor(SweepPlan plan) {
    return Optional.empty();
  }

  /** Completes when {@link #unfitFor} may answer differently than it would now. */
  default CompletionStage<?> news() {
    return new CompletableFuture<>();
  }

  /**
   * What came of it.
   *
   * @param row the same at every attempt, unless it may be retried
   * @param mayRetry whether another attempt, perhaps on another node, can end otherwise
   */
  record Outcome(PointRow row, boolean mayRetry) {}
}
