package io.faultline.study.curve;

import io.faultline.config.CaptureExperiment;
import io.faultline.config.ConfigError;
import io.faultline.config.ExperimentReader;
import io.faultline.config.ProcessSpec;
import io.faultline.config.Suites;
import io.faultline.config.TraceExperiment;
import io.faultline.config.grid.Axes;
import io.faultline.config.grid.Axes.Variant;
import io.faultline.config.grid.Axis;
import io.faultline.config.grid.Axis.Value;
import io.faultline.config.grid.Grid;
import io.faultline.config.grid.Sampling;
import io.faultline.config.grid.Workload;
import io.faultline.study.grid.AxisReader;
import io.faultline.study.output.Failures;
import io.faultline.study.output.ResultDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a curve is to show. A null or empty value leaves the choice to the curve file or the
 * default.
 *
 * @param inputs a curve, a trace or an experiment
 * @param x the axis, as {@code KEY=VALUES}
 * @param y the second axis, which makes it a map
 * @param logarithmic whether to draw the axis logarithmically, wherever its points come from
 * @param lines each as {@code NAME:KEY=VALUE,...}
 */
public record CurveRequest(
    Argument inputs,
    @Nullable String x,
    @Nullable String y,
    boolean logarithmic,
    List<String> lines,
    @Nullable String metric,
    @Nullable Integer seeds) {

  public static final String X = "--x";
  public static final String Y = "--y";
  public static final String LINE = "--line";
  public static final String USUAL_METRIC = "slowest";
  public static final int USUAL_SEEDS = 10;

  /** What the user has named. The caller resolves it, because it may include pasted files. */
  public interface Argument {
    /** The name of the curve, trace or experiment. */
    String typed();

    /** Whether that name is a pasted file, such as /proc/meminfo. */
    boolean isPasted();

    /** Opens an experiment with the user's settings. */
    ExperimentReader reader(String experiment);

    /** An experiment that a curve file contains, with the user's settings. */
    ExperimentReader overridden(ExperimentReader stated);

    /** Throws a {@link ConfigError} if the user has given a trace a memory limit. */
    void refuseMemory();

    /** Throws a {@link ConfigError} if a bundled name was typed that could also mean a file. */
    void refuseHiddenFile(String bundled);
  }

  /** The recorded program of an experiment that has nothing else; empty if it is another. */
  Optional<ProcessSpec> program() {
    String typed = inputs.typed();
    if (!namesTraceOrFile()) {
      return Optional.empty();
    }
    return TraceExperiment.program(inputs.reader(typed).read())
        .filter(process -> process.group().isPresent());
  }

  CurvePlan plan(Optional<CurvePlan> written, Optional<ProcessSpec> program) {
    List<Value> drawn = lines.stream().map(line -> AxisReader.line(LINE, line)).toList();
    if (program.isPresent()) {
      inputs.refuseMemory();
    } else if (written.isEmpty() && x == null) {
      if (namesCapture()) {
        throw new ConfigError(
            CaptureExperiment.NO_MEMORY
                + ", or choose another axis, such as "
                + X
                + " vm.page-cluster=0,3,5");
      }
      throw new ConfigError(
          Failures.oneLine(inputs.typed())
              + " is not a curve; use "
              + X
              + " KEY=VALUES to choose the x axis, or name a bundled curve: "
              + String.join(", ", CurvePlan.BUNDLED.names()));
    }
    // A program's table over memory calls no difference significant, so one seed is enough.
    int usual = program.isPresent() && lines.isEmpty() && metric == null ? 1 : USUAL_SEEDS;
    return new CurvePlan(
        written.map(CurvePlan::title).orElse(""),
        written.map(CurvePlan::experiment).orElse(inputs.typed()),
        written.map(CurvePlan::inline).orElse(null),
        drawn.isEmpty() ? written.map(CurvePlan::lines).orElse(drawn) : drawn,
        over(written.map(CurvePlan::over).orElse(program.map(MemoryCurve::axis).stream().toList())),
        metric == null ? written.map(CurvePlan::metric).orElse(USUAL_METRIC) : metric,
        seeds == null ? written.map(CurvePlan::seeds).orElse(usual) : seeds,
        // The marks of a file belong to its axes.
        x == null && y == null ? written.map(CurvePlan::marks).orElse(null) : null);
  }

  /** The stated axes, with those of the options in their place. */
  private List<Axis> over(List<Axis> stated) {
    Axis across = x == null ? stated.get(0) : AxisReader.drawn(X, x);
    List<Axis> over = new ArrayList<>(stated.stream().skip(y == null ? 1 : 2).toList());
    if (y != null) {
      over.add(0, AxisReader.drawn(Y, y).inWords());
    }
    if (x != null && !over.isEmpty()) {
      across = across.inWords(); // The ends of two keys may be alike.
    }
    over.add(0, logarithmic ? AxisReader.withLogarithmic(across, true) : across);
    return over;
  }

  /** The runs of a plan that this request has made. */
  Grid grid(CurvePlan plan) {
    ExperimentReader inline = plan.inline();
    Axes axes = plan.axes();
    return new Grid(
        List.of(
            new Workload(
                plan.experiment(),
                inline == null ? inputs.reader(plan.experiment()) : inputs.overridden(inline))),
        axes,
        0,
        new Sampling(plan.seeds(), 1),
        seeds != null,
        (variant, key) -> origin(axes, variant, key));
  }

  private String origin(Axes axes, Variant variant, String key) {
    if (variant.values().stream().skip(1).noneMatch(at -> at.settings().containsKey(key))) {
      return lines.isEmpty() ? "line" : LINE;
    } else if (axes.x().sets(key)) {
      return x == null ? "x axis" : X;
    }
    return !axes.y().sets(key) ? "panels" : y == null ? "y axis" : Y;
  }

  private boolean namesCapture() {
    String typed = inputs.typed();
    return (namesTraceOrFile() || Suites.namesCaptures(typed))
        && CaptureExperiment.isIn(inputs.reader(typed));
  }

  private boolean namesTraceOrFile() {
    return TraceExperiment.isTrace(inputs.typed())
        || Files.isRegularFile(ResultDirectory.path(inputs.typed()));
  }

  Optional<CurvePlan> written() {
    String name = inputs.typed();
    if (CurvePlan.BUNDLED.has(name)) {
      inputs.refuseHiddenFile(name);
      return Optional.of(CurvePlan.read("curve " + name, CurvePlan.BUNDLED.text(name)));
    }
    Path file = ResultDirectory.path(name);
    if (!Files.isRegularFile(file) || inputs.isPasted() || TraceExperiment.isTrace(name)) {
      return Optional.empty();
    }
    String text = ExperimentReader.textOf(file);
    if (!CurvePlan.isCurve(text)) {
      return Optional.empty();
    }
    return Optional.of(CurvePlan.read(Path.of(name)));
  }
}
