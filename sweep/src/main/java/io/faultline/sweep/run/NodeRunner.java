package io.faultline.sweep.run;

import io.faultline.config.StuckCalls;
import io.faultline.config.sweep.SweepSpec;
import io.faultline.sweep.Maker;
import io.faultline.sweep.PointRow;
import io.faultline.sweep.PointRunner;
import io.faultline.sweep.RunOrder;
import io.faultline.sweep.SweepPlan;
import io.faultline.sweep.plan.SweepClasses;
import io.faultline.sweep.plan.SweepTraces;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;

/** Runs points on a node of a cluster, which may lack the classes or the traces of a sweep. */
public final class NodeRunner implements PointRunner {

  private static final String OPTION =
      "; with --accept-files, a node fetches it from the submitter";

  private static final String RESTART =
      ". The node needs a restart, because the stuck thread keeps running there";

  private final PointRunner emulation;
  private final Map<String, Integer> finished = new LinkedHashMap<>();
  private long finishedAt;
  private String fitFor = "";

  public NodeRunner(PointRunner emulation) {
    this.emulation = emulation;
  }

  @Override
  public Outcome run(SweepPlan plan, int point) {
    Outcome outcome = emulation.run(plan, point);
    synchronized (finished) {
      finished.merge(plan.name(), 1, Integer::sum);
      finishedAt = System.nanoTime();
    }
    return withAdvice(outcome);
  }

  /** A node outlives the sweep, so the submitter must learn of a thread that is left behind. */
  private static Outcome withAdvice(Outcome outcome) {
    PointRow row = outcome.row();
    if (!StuckCalls.explain(row.error())) {
      return outcome;
    }
    return new Outcome(
        PointRow.failed(row.point(), row.kernel(), row.experiment(), row.error() + RESTART),
        outcome.mayRetry());
  }

  /**
   * The number of runs of each sweep since the last answer that was not empty.
   *
   * @param quiet the answer is empty unless the last run ended at least this long ago
   */
  public Map<String, Integer> takeFinished(Duration quiet) {
    synchronized (finished) {
      if (System.nanoTime() - finishedAt < quiet.toNanos()) {
        return Map.of();
      }
      Map<String, Integer> taken = new LinkedHashMap<>(finished);
      finished.clear();
      return taken;
    }
  }

  @Override
  public RunOrder order(SweepPlan plan) {
    return emulation.order(plan);
  }

  @Override
  public IntFunction<List<String>> classes(SweepPlan plan) {
    return emulation.classes(plan);
  }

  @Override
  public Maker maker() {
    return emulation.maker();
  }

  /** A node that passes is checked once for each sweep, because a trace can be large. */
  @Override
  public synchronized Optional<String> unfitFor(SweepPlan plan) {
    if (emulation instanceof FetchingRunner) {
      return emulation.unfitFor(plan);
    }
    if (plan.id().equals(fitFor)) {
      return Optional.empty();
    }
    Optional<String> reason = lackOf(plan);
    fitFor = reason.isEmpty() ? plan.id() : "";
    return reason.map(lack -> FetchingRunner.hasFiles(plan) ? lack + OPTION : lack);
  }

  @Override
  public CompletionStage<?> news() {
    return emulation.news();
  }

  /** What this process's class path and file system lack for a sweep. */
  static Optional<String> lackOf(SweepPlan plan) {
    return SweepClasses.storedIn(plan.text())
        .difference()
        .or(() -> SweepTraces.storedIn(plan.text()).difference(SweepSpec.parse(plan.text())))
        .or(() -> absentClass(plan));
  }

  static Optional<String> absentClass(SweepPlan plan) {
    return SweepClasses.missing(SweepSpec.parse(plan.text())).stream()
        .findFirst()
        .map(SweepClasses::absent);
  }
}
