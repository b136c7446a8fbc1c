package io.faultline.study.compare;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.faultline.config.ProcessSpec;
import io.faultline.study.output.Block;
import io.faultline.study.output.Json;
import io.faultline.study.output.Terminal;
import io.faultline.trace.Traces;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A measured curve as text, as JSON and as files. */
public final class CurveResult {

  public static final String JSON = "curve.json";
  public static final String TABLE = "curve.txt";
  public static final String CSV = "curve.csv";
  public static final String CHART = "curve.svg";
  private static final String FAULTS_CHART = "major-faults.svg";

  /** The JSON output of a curve that was scaled. */
  record Scaled(@JsonUnwrapped Object curve, ScaledCurve.ScaleError scale) {}

  private final CurvePlan plan;
  private final ComparisonResult runs;
  private final Curve curve;
  private final Optional<ProcessSpec> program;
  private final @Nullable MemoryCurve memory;
  private final ScaledCurve.@Nullable ScaleError error;
  private final @Nullable Sizing sizing;

  /**
   * Evaluates the runs.
   *
   * @param program present if the curve shows how much memory this program needs
   * @param error null at full size
   * @param sizing null without a budget
   */
  CurveResult(
      CurvePlan plan,
      ComparisonResult runs,
      Optional<ProcessSpec> program,
      ScaledCurve.@Nullable ScaleError error,
      @Nullable Sizing sizing) {
    WorkloadRuns measured = runs.workloads().get(0);
    this.plan = plan;
    this.runs = runs;
    this.program = program;
    this.error = error;
    this.sizing = sizing;
    this.curve = Curve.of(plan, measured, Metrics.unit(plan.metric()));
    this.memory = program.map(process -> MemoryCurve.of(process, plan, measured)).orElse(null);
  }

  /** One workload, with a side for each point of each line. */
  public ComparisonResult runs() {
    return runs;
  }

  /** The divisor of the size at which the points were emulated. */
  public int scale() {
    return sizing != null ? sizing.scale() : error == null ? 1 : error.search();
  }

  /** The object that is written as JSON. */
  public Object json() {
    Object values = memory == null ? curve : memory;
    Object scaled = error == null ? values : new Scaled(values, error);
    return sizing == null ? scaled : new Sizing.Added(scaled, sizing);
  }

  public String text(Terminal terminal) {
    String sizes = sizing == null ? "" : new Block.Sentences(sizing.sentences()).in(terminal);
    boolean doubted = sizing != null && !sizing.decided();
    return new Block.Sentences(curve.evidence().warnings()).in(terminal)
        + (doubted ? sizes : "")
        + (memory == null
            ? new CurveTables(curve).render(terminal)
            : memory.render(terminal) + lacks(program.orElseThrow()))
        + runs.workloads().get(0).absences(List.of(plan.metric())).stream()
            .map(note -> note + "\n")
            .collect(Collectors.joining())
        + new Block.Sentences(curve.notes()).in(terminal)
        + (error == null ? "" : "\n" + error.text())
        + (doubted ? "" : sizes)
        + "\n"
        + (memory == null ? new Block.Sentences(curve.grades()).in(terminal) : "")
        + curve.evidence().block().in(terminal);
  }

  /** The contents by file name. The charts are missing if Java finds no fonts. */
  public Map<String, String> files() {
    Curve faults = memory == null ? null : MemoryCurve.faults(plan, runs.workloads().get(0));
    Map<String, String> files = new LinkedHashMap<>();
    files.put(JSON, Json.text(json()));
    files.put(TABLE, text(Terminal.UNBOUNDED));
    files.put(
        CSV,
        memory == null || faults == null
            ? CurveTables.csv(curve)
            : CurveTables.csv(memory.time(), faults));
    Optional<String> chart = CurveChart.svg(memory == null ? curve : memory.time(), plan.axis());
    if (faults != null) {
      CurveChart.svg(faults, plan.axis()).ifPresent(svg -> files.put(FAULTS_CHART, svg));
    }
    chart.ifPresent(svg -> files.put(CHART, svg));
    return files;
  }

  private static String lacks(ProcessSpec program) {
    return program.trace().orElseThrow().hasFormat1() ? "\n" + Traces.LACKS_OF_FORMAT_1 + "\n" : "";
  }
}
