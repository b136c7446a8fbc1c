package io.faultline.study.sizing;

import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.grid.Axes;
import io.faultline.config.grid.Workload;
import io.faultline.config.scaling.Scaling;
import io.faultline.study.grid.Cells;
import io.faultline.study.measure.Measurements;
import io.faultline.study.measure.Sizing;
import io.faultline.study.measure.WorkloadRuns;
import io.faultline.study.measure.WorkloadRuns.Side;
import io.faultline.study.metrics.MetricNames;
import io.faultline.study.metrics.Metrics;
import io.faultline.study.runs.Runner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the cells of a grid into measurements, for a table, a curve and a map alike. It chooses the
 * size, makes the runs, and checks a smaller size at a second one. With a budget, {@link
 * BudgetedStudy} chooses the sizes and the seeds.
 */
public final class GridStudy {

  /** Without a budget, a table has as many seeds at the second size as it takes to see a spread. */
  private static final int CHECK_SEEDS_OF_TABLE = 2;

  /** The sides of all cells for the full size, and how they were found. */
  record Answer(List<Side> sides, @Nullable Sizing sizing) {}

  final Cells cells;
  final SizeCheck check;
  private final Axes axes;
  private final Question question;
  private final Runner runner;
  private final Scales scales;
  private final @Nullable BudgetedStudy budgeted;
  private final long stepsOfRepeats;
  private final long work;
  private final AtomicLong workDone = new AtomicLong();
  private @Nullable Consumer<Measurements> audience;

  /**
   * Plans the runs. If a machine refuses one workload, the others go on only with a runner that
   * reports refusals.
   *
   * @param budget null for a fixed number of seeds
   * @param tell gets what the user should know before the runs start
   * @throws ConfigError if the study cannot be scaled as was asked
   */
  public GridStudy(
      Cells cells,
      Question question,
      ScaleChoice scale,
      @Nullable TimeBudget budget,
      Runner runner,
      Consumer<String> tell)
      throws InterruptedException {
    this.cells = cells;
    this.check = new SizeCheck(cells);
    this.axes = cells.grid().axes();
    this.question = question;
    this.runner = runner;
    this.scales = scales(scale, tell);
    if (budget != null || !scales.isFull()) {
      omitRefused(); // A refused cell must not take a share of the budget.
    }
    this.budgeted =
        budget == null ? null : new BudgetedStudy(this, runner, budget, scale.divisor() == null);
    this.stepsOfRepeats =
        budget == null ? MachineRepeats.STEPS : Math.min(MachineRepeats.STEPS, budget.steps() / 10);
    long checks = scales.isFull() ? 0 : check.cells().size() * (long) checkSeeds();
    this.work =
        ((long) cells.accepted().size() * cells.sampling().seeds() + scales.weight() * checks)
            * cells.sampling().interleavings();
  }

  /** The work of all runs, counted in runs at the smaller size. A budget counts as 1. */
  public long work() {
    return budgeted == null ? work : 1;
  }

  /** The part of {@link #work} that is done. Any thread may ask. */
  public double workDone() {
    if (budgeted != null) {
      return budgeted.shareSpent();
    }
    return Math.min((double) work, scales.isFull() ? runner.progress() : workDone.get());
  }

  /** Explains how {@link #work} is counted, if that is needed. */
  public String progressNote() {
    return budgeted == null ? scales.progressNote() : "";
  }

  /** Without a budget, {@link #run} will show the runs that have ended now and then. */
  public void showGrowing(Consumer<Measurements> shown) {
    audience = shown;
  }

  /**
   * Makes the runs.
   *
   * @throws ConfigError if no workload can run a variant, no run has a metric that was named, or
   *     the budget gives no answer
   */
  public Measurements run() throws InterruptedException {
    return runner.reusingRuntimes(
        () -> {
          Answer answer = budgeted == null ? withFixedSeeds() : budgeted.measure(scales.search());
          Sizing sizing = answer.sizing();
          Measurements result = measurements(answer.sides());
          // The repeats are scaled too, so they would share the doubts.
          if (axes.isTable() && (sizing == null || sizing.decided())) {
            result = new MachineRepeats(runner, stepsOfRepeats).addedTo(result);
          }
          return result.sized(sizing);
        });
  }

  /** The first seed starts first, because it shows a refused setting or a misspelled metric. */
  private Answer withFixedSeeds() throws InterruptedException {
    IntUnaryOperator all = cell -> cells.sampling().seeds();
    IntUnaryOperator ofCheck = check.seeds(scales.isFull() ? 0 : checkSeeds());
    GridRuns small = at(scales.search());
    GridRuns large = at(scales.confirmation());
    small.start(runner, cell -> 1);
    large.start(runner, ofCheck);
    small.start(runner, all);
    follow(small, 1);
    List<Contrast> contrasts = contrasts(small.measure(runner, cell -> 1));
    follow(small, cells.sampling().seeds());
    List<Side> sides = small.measure(runner, all);
    if (scales.isFull()) {
      return new Answer(sides, null);
    }
    List<Side> checked = large.measure(runner, ofCheck);
    return new Answer(sides, check.of(scales, contrasts, sides, checked));
  }

  private void follow(GridRuns runs, int seeds) throws InterruptedException {
    Consumer<Measurements> shown = audience;
    if (shown != null) {
      runs.follow(runner, seeds, sides -> shown.accept(measurements(sides)));
    }
  }

  GridRuns at(int divisor) {
    int weight = divisor == scales.search() ? 1 : scales.weight();
    return new GridRuns(cells, question, divisor, () -> workDone.addAndGet(weight));
  }

  /**
   * The differences that make the answer, once each cell has its first seed.
   *
   * @throws ConfigError if those runs show that a name means no metric
   */
  List<Contrast> contrasts(List<Side> sides) throws InterruptedException {
    Measurements first = measurements(sides);
    checkNames(first.workloads());
    return axes.isTable()
        ? Contrast.ofTable(cells, first)
        : Contrast.ofLines(axes, question.named().get(0));
  }

  /** Only a run with all its metrics can suggest the right name, so one is made again. */
  private void checkNames(List<WorkloadRuns> first) throws InterruptedException {
    List<String> seen = new ArrayList<>();
    first.forEach(workload -> seen.addAll(workload.metrics()));
    if (!axes.isTable()) {
      seen.add(Metrics.HIT_RATIO); // A line may be empty because nothing was read ahead.
    }
    MetricNames.check(
        question.named().stream()
            .filter(name -> Metrics.selected(List.of(name), seen).isEmpty())
            .toList(),
        first.stream().flatMap(workload -> completed(workload).limit(1)),
        runner);
  }

  private static Stream<Experiment> completed(WorkloadRuns workload) {
    return workload.sides().stream()
        .filter(side -> side.kills() == 0 && side.failures().isEmpty())
        .flatMap(side -> Stream.ofNullable(side.experiment()));
  }

  private Measurements measurements(List<Side> sides) {
    List<WorkloadRuns> workloads = new ArrayList<>();
    for (Workload workload : cells.grid().workloads()) {
      workloads.add(
          new WorkloadRuns(
              workload.name(),
              IntStream.range(0, axes.size())
                  .mapToObj(variant -> sides.get(cells.cell(variant, workloads.size())))
                  .toList(),
              Map.of(),
              workload.heldOut()));
    }
    return new Measurements(workloads, axes, cells.grid().baseline(), question.metrics(), null);
  }

  /** The full size is kept for a metric whose values at a smaller one would mean nothing. */
  private Scales scales(ScaleChoice choice, Consumer<String> tell) throws InterruptedException {
    Scales wanted;
    try {
      wanted = choice.scales(cells.experiments(), tell);
    } catch (ConfigError e) {
      checkMetricOfLines();
      throw e;
    }
    Optional<String> unscalable = question.named().stream().filter(this::needsFullSize).findFirst();
    if (!wanted.isFull() && unscalable.isPresent()) {
      checkMetricOfLines();
      return choice.fullFor(unscalable.get(), tell);
    }
    if (!axes.isTable()) {
      new Scaling(1.0 / wanted.search()).shrinkerWarning(cells.experiments()).ifPresent(tell);
    }
    return wanted;
  }

  /** A curve is read for its values, so it is not scaled for a total of a single part. */
  private boolean needsFullSize(String metric) {
    return !Extrapolation.covers(metric) || (!axes.isTable() && Extrapolation.isOfPart(metric));
  }

  /** A misspelled metric is reported before a problem with the size. */
  private void checkMetricOfLines() throws InterruptedException {
    if (!axes.isTable()) {
      MetricNames.check(question.named(), cells.experiment(0));
    }
  }

  private void omitRefused() {
    Scaling scaling = new Scaling(1.0 / scales.search());
    for (int cell : cells.accepted()) {
      try {
        Runner.check(scaling.of(cells.experiment(cell)));
      } catch (ConfigError e) {
        cells.refuse(cell, e);
      }
    }
  }

  private int checkSeeds() {
    return axes.isTable() ? CHECK_SEEDS_OF_TABLE : 1;
  }
}
