package io.faultline.study.compare;

import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.ProcessSpec;
import io.faultline.config.scaling.Scaling;
import io.faultline.study.capture.CaptureSummary;
import io.faultline.study.runs.Runner;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** The runs of a curve, checked and ready to be made. */
public final class CurveStudy {

  private final Optional<ProcessSpec> program;
  private final CurvePlan plan;
  private final Sampling sampling;
  private final boolean overMemory;
  private final List<String> metrics;
  private final ScaledCurve runs;
  private final AtomicLong workDone = new AtomicLong();

  /**
   * Plans the runs.
   *
   * @param tell gets what the user should know before they start
   * @throws ConfigError if the request is invalid
   */
  public CurveStudy(CurveRequest request, ScaleChoice scale, Runner runner, Consumer<String> tell)
      throws InterruptedException {
    Optional<CurvePlan> written = request.written();
    program = written.isEmpty() && request.x() == null ? request.program() : Optional.empty();
    plan = request.plan(written, program);
    ExperimentReader base = request.inputs().reader(plan.experiment());
    List<Combination> combinations =
        plan.combinations(
            base,
            request.x() == null ? "x axis" : CurveRequest.X,
            request.lines().isEmpty() ? "line" : CurveRequest.LINE);
    combinations.stream()
        .flatMap(each -> base.kernelNotes(each.values()).stream())
        .distinct()
        .forEach(tell);
    base.notesOnVariants(combinations.stream().map(Combination::values).toList()).forEach(tell);
    // A trace has no randomness, and a curve file may say the same of its experiment.
    sampling =
        request.seeds() == null && plan.seeds() == 1
            ? new Sampling(1, 1)
            : Sampling.of(plan.seeds(), 1, combinations.size());
    overMemory = program.isPresent() && request.lines().isEmpty() && request.metric() == null;
    metrics =
        overMemory
            ? MemoryCurve.METRICS
            : PressureMetrics.withKills(List.of(plan.metric(), CaptureSummary.FAITHFUL));
    MetricNames.checkSpelling(plan.metric(), combinations.get(0).experiment());
    runs =
        new ScaledCurve(
            plan,
            combinations,
            scales(plan, combinations, scale, tell),
            runner,
            new MetricsReduction<>(this::keeps, this::reading));
  }

  private boolean keeps(String metric) {
    return metrics.contains(metric)
        || (metric.equals(SideGrades.LENGTH) && Metrics.unit(plan.metric()) == Unit.RATE);
  }

  /** The work of all runs, counted in runs at the smaller scale. */
  public long work() {
    return smallRuns() + (long) runs.scales().weight() * runs.confirmations();
  }

  /** The part of {@link #work} that is done. Any thread may ask. */
  public long workDone() {
    return workDone.get();
  }

  public String progressNote() {
    return runs.scales().progressNote();
  }

  /** Makes the runs. */
  public CurveResult run() throws InterruptedException {
    ScaledCurve.Measurement measured =
        runs.runner().reusingRuntimes(() -> runs.measure(sampling, workDone));
    return new CurveResult(
        plan,
        new ComparisonResult(List.of(measured.runs()), 0, metrics),
        overMemory ? program : Optional.empty(),
        measured.error());
  }

  private long smallRuns() {
    return (long) runs.combinations().size() * sampling.runs();
  }

  /** A recorded program that does not fit leaves a gap in the curve, which is no failure. */
  private Reading reading(MeasuredRun run) {
    Reading reading = run.reading(PressureMetrics.areAmong(metrics));
    return program.isPresent() && reading.killed() && reading.failure() != null
        ? new Reading(reading.seed(), reading.interleaving(), Map.of(), null, false)
        : reading;
  }

  private static Scales scales(
      CurvePlan plan, List<Combination> combinations, ScaleChoice scale, Consumer<String> tell)
      throws InterruptedException {
    List<Experiment> experiments = combinations.stream().map(Combination::experiment).toList();
    Scales scales;
    try {
      scales = scale.scales(experiments, tell);
    } catch (ConfigError e) {
      MetricNames.check(List.of(plan.metric()), experiments.get(0)); // Its error comes first.
      throw e;
    }
    if (scales.isFull() || ScaledCurve.accepts(plan.metric())) {
      new Scaling(1.0 / scales.search()).shrinkerWarning(experiments).ifPresent(tell);
      return scales;
    }
    MetricNames.check(List.of(plan.metric()), experiments.get(0));
    String reason = "Faultline does not know how " + plan.metric() + " changes with the size";
    if (scale.isRequested()) {
      throw new ConfigError("--scale must be 1, because " + reason);
    }
    tell.accept("running at full size, which is slow, because " + reason);
    return Scales.FULL;
  }
}
