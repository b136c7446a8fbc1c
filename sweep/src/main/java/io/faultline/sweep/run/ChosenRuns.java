package io.faultline.sweep.run;

import io.faultline.sweep.Maker;
import io.faultline.sweep.PointRunner;
import io.faultline.sweep.RunOrder;
import io.faultline.sweep.SweepPlan;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/**
 * Runs only the plan that this process submits. A coordinator resumes its journal's plan at once,
 * and those runs would be wasted if the plan then grows or is discarded.
 *
 * @param chosen the ID of that plan, or "" if there will be none
 */
record ChosenRuns(PointRunner runner, CompletableFuture<String> chosen) implements PointRunner {

  @Override
  public Optional<String> unfitFor(SweepPlan plan) {
    return plan.id().equals(chosen.join())
        ? runner.unfitFor(plan)
        : Optional.of("another plan was submitted");
  }

  @Override
  public Outcome run(SweepPlan plan, int point) {
    return runner.run(plan, point);
  }

  @Override
  public RunOrder order(SweepPlan plan) {
    return runner.order(plan);
  }

  @Override
  public IntFunction<List<String>> classes(SweepPlan plan) {
    return runner.classes(plan);
  }

  @Override
  public Maker maker() {
    return runner.maker();
  }
}
