package io.faultline.study.curve;

import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.FormerDefaults;
import io.faultline.config.Printable;
import io.faultline.config.ProcessSpec;
import io.faultline.config.grid.Axis;
import io.faultline.config.grid.Grid;
import io.faultline.config.grid.Sampling;
import io.faultline.config.grid.Workload;
import io.faultline.study.capture.CaptureSummary;
import io.faultline.study.grid.Cells;
import io.faultline.study.map.MapMarks;
import io.faultline.study.map.MapView;
import io.faultline.study.measure.Measurements;
import io.faultline.study.measure.Sizing;
import io.faultline.study.measure.WorkloadRuns;
import io.faultline.study.metrics.ElapsedTime;
import io.faultline.study.metrics.LossCause;
import io.faultline.study.metrics.MetricAxis;
import io.faultline.study.metrics.MetricNames;
import io.faultline.study.metrics.Metrics;
import io.faultline.study.metrics.PressureMetrics;
import io.faultline.study.runs.Runner;
import io.faultline.study.sizing.GridStudy;
import io.faultline.study.sizing.Question;
import io.faultline.study.sizing.ScaleChoice;
import io.faultline.study.sizing.TimeBudget;
import io.faultline.study.stats.Unit;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The runs of a curve, checked and ready to be made. */
public final class CurveStudy {

  /** A request whose files have been read. */
  private record Asked(
      CurvePlan plan,
      Grid grid,
      Optional<ProcessSpec> program,
      boolean namesMetric,
      boolean namesLines) {

    static Asked of(CurveRequest request) {
      Optional<CurvePlan> written = request.written();
      Optional<ProcessSpec> program =
          written.isEmpty() && request.x() == null ? request.program() : Optional.empty();
      CurvePlan plan = request.plan(written, program);
      return new Asked(
          plan, request.grid(plan), program, request.metric() != null, !request.lines().isEmpty());
    }

    static Asked of(CurvePlan plan, ExperimentReader experiment) {
      Grid grid =
          new Grid(
              List.of(new Workload(plan.experiment(), experiment)),
              plan.axes(),
              0,
              new Sampling(plan.seeds(), 1),
              false,
              (variant, key) -> "the setting");
      return new Asked(plan, grid, Optional.empty(), false, false);
    }
  }

  private final Optional<ProcessSpec> program;
  private final CurvePlan plan;
  private final String metric;
  private final String definition;
  private final List<MapMarks.Program> marked;
  private final boolean overMemory;
  private final GridStudy runs;

  /**
   * Plans the runs.
   *
   * @param budget null for a fixed number of seeds
   * @param tell gets what the user should know before they start
   * @throws ConfigError if the request is invalid
   */
  public CurveStudy(
      CurveRequest request,
      ScaleChoice scale,
      @Nullable TimeBudget budget,
      Runner runner,
      Consumer<String> tell)
      throws InterruptedException {
    this(Asked.of(request), scale, budget, runner, tell);
  }

  /** Plans the runs as the command does without options, for a caller that has read the files. */
  public CurveStudy(CurvePlan plan, ExperimentReader experiment, Runner runner)
      throws InterruptedException {
    this(Asked.of(plan, experiment), ScaleChoice.AUTOMATIC, null, runner, note -> {});
  }

  private CurveStudy(
      Asked asked,
      ScaleChoice scale,
      @Nullable TimeBudget budget,
      Runner runner,
      Consumer<String> tell)
      throws InterruptedException {
    program = asked.program;
    plan = asked.plan;
    marked = plan.programs();
    Cells cells = new Cells(asked.grid);
    cells.notes().forEach(tell);
    definition = plan.isMap() ? FormerDefaults.toStore(cells.base(0)).flat() : "";
    boolean byRate =
        !asked.namesMetric
            && plan.metric().equals(CurveRequest.USUAL_METRIC)
            && cells.experiments().stream().anyMatch(Experiment::hasTimedTask);
    metric = byRate ? ElapsedTime.THROUGHPUT : plan.metric();
    overMemory = program.isPresent() && !asked.namesLines && !asked.namesMetric;
    if (metric.contains("*")) {
      throw new ConfigError(
          "metric %s: a curve shows one metric; write its name without *"
              .formatted(Printable.of(metric)));
    }
    MetricNames.checkSpelling(metric, cells.experiment(0));
    runs = new GridStudy(cells, question(), scale, budget, runner, tell);
  }

  /** A recorded program that does not fit leaves a gap in the curve, which is no failure. */
  private Question question() {

    List<String> shown =
        overMemory
            ? MemoryCurve.METRICS
            : PressureMetrics.withKills(List.of(metric, CaptureSummary.FAITHFUL));
    Set<String> kept = new HashSet<>(shown);
    if (plan.isMap()) {
      kept.addAll(LossCause.metricsFor(metric));
    }
    if (Metrics.unit(metric) == Unit.RATE) {
      kept.add(ElapsedTime.SLOWEST);
    }
    return new Question(shown, List.of(metric), kept::contains, program.isPresent());
  }

  private String title() {
    if (!plan.title().isEmpty()) {
      return plan.title();
    }
    return Printable.of(
        "%s%s by %s"
            .formatted(
                program.map(process -> process.name() + ": ").orElse(""),
                overMemory ? "time and major faults" : MetricAxis.words(metric),
                plan.over().stream()
                    .limit(2)
                    .map(Axis::words)
                    .collect(Collectors.joining(" and "))));
  }

  /** The runs, which know their progress. */
  public GridStudy runs() {
    return runs;
  }

  /** Shows a map now and then while its runs are being made. A curve of lines shows nothing. */
  public void showGrowing(Consumer<MapView> audience) {
    if (plan.isMap()) {
      runs.showGrowing(
          sofar -> audience.accept(MapView.of(sofar, title(), metric, marked, definition)));
    }
  }

  /** Makes the runs. */
  public CurveResult run() throws InterruptedException {
    Measurements result = runs.run();
    Sizing sizing = result.sizing();
    WorkloadRuns named = new WorkloadRuns(result.first().experimentName(0), result.first().sides());
    Measurements measured =
        result
            .with(List.of(named))
            .sized(sizing == null || sizing.budget() == null ? null : sizing);
    return new CurveResult(drawing(measured), metric, measured, ScaleError.of(result, metric));
  }

  private Drawing drawing(Measurements measured) {
    if (measured.axes().isMap()) {
      return Drawing.ofMap(MapView.of(measured, title(), metric, marked, definition));
    }
    return overMemory
        ? Drawing.ofMemory(measured, title(), program.orElseThrow())
        : Drawing.ofLines(measured, title(), metric);
  }
}
