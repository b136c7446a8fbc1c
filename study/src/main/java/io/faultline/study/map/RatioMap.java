package io.faultline.study.map;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonValue;
import io.faultline.config.grid.Axes;
import io.faultline.config.grid.Axis;
import io.faultline.config.grid.Axis.Value;
import io.faultline.study.grade.Grade;
import io.faultline.study.grade.GradeText;
import io.faultline.study.measure.Differences;
import io.faultline.study.measure.Measurements;
import io.faultline.study.measure.WorkloadRuns;
import io.faultline.study.metrics.LossCause;
import io.faultline.study.metrics.Metrics;
import io.faultline.study.stats.Unit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ratio of a metric between two sides, over two settings. Its components are keys of the JSON
 * output. The views only draw it.
 *
 * @param better which way the metric should move
 * @param further the settings besides the axes in which the panels differ
 * @param panels by the second side, then by the further settings
 * @param unfinished whether runs are still missing; omitted if none is
 */
@JsonPropertyOrder({ // Reflection lists the last two in no fixed order.
  "title",
  "experiment",
  "metric",
  "unit",
  "better",
  "xAxis",
  "yAxis",
  "further",
  "panels",
  "marks",
  "unfinished",
  "answer",
  "grades"
})
public record RatioMap(
    String title,
    String experiment,
    String metric,
    Unit unit,
    Better better,
    @JsonIncludeProperties({"name", "values"}) Axis xAxis,
    @JsonIncludeProperties({"name", "values"}) Axis yAxis,
    @JsonIncludeProperties({"name", "values"}) List<Axis> further,
    List<Panel> panels,
    List<Mark> marks,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean unfinished) {

  /** Which values of a metric are better. */
  public enum Better {
    LOWER,
    HIGHER,
    /** The side with the higher value takes the place of the one that loses. */
    NEITHER;

    @JsonValue
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** What a cell says. It prints as the word that JSON and CSV have. */
  public enum Verdict {
    FIRST_LOSES,
    SECOND_LOSES,
    /** Any difference is within the error of the model. */
    ALIKE,
    /** More seeds could still change the verdict. */
    UNDECIDED,
    NO_VALUE;

    public boolean isLoss() {
      return this == FIRST_LOSES || this == SECOND_LOSES;
    }

    @JsonValue
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /**
   * Two sides at one value of each further setting.
   *
   * @param title such as {@code global / task, think 10us}
   * @param cells row by row, from the first value of each axis
   * @param boundary separates the cells in which a side loses from their other neighbors
   */
  public record Panel(
      String title,
      Value first,
      Value second,
      List<Value> further,
      List<Cell> cells,
      List<Edge> boundary) {

    /** The cell at these indexes of the axes. */
    public Cell cell(int x, int y) {
      return cells.get(y * columns() + x);
    }

    int columns() {
      return cells.get(cells.size() - 1).x() + 1;
    }
  }

  /**
   * A cell. A side can lose without a ratio, if only it has kills or one mean is 0.
   *
   * @param x the index of its value on that axis
   * @param first the mean of the first side
   * @param ratio the first mean divided by the second; null unless both are above 0
   * @param low the ends of its confidence interval, corrected over the map; null if there is none
   * @param seeds of the side that has fewer
   * @param note why there is no ratio; null if there is one
   * @param typicalSeed the seed whose ratio is nearest to that of the cell, among those that show
   *     its cause; null without runs
   * @param cause why a side loses; null if the runs do not show it
   */
  public record Cell(
      int x,
      int y,
      @Nullable Double first,
      @Nullable Double second,
      @Nullable Double ratio,
      @Nullable Double low,
      @Nullable Double high,
      int seeds,
      Verdict verdict,
      @Nullable String note,
      @Nullable Grade grade,
      @Nullable Long typicalSeed,
      @Nullable LossCause cause) {}

  /** A side of a cell. The cell at x and y has the corners (x, y) and (x + 1, y + 1). */
  public record Edge(int x1, int y1, int x2, int y2) {

    /** The edges between those neighbors of a panel that differ. */
    static List<Edge> between(List<Cell> cells, int columns, BiPredicate<Cell, Cell> differ) {
      List<Edge> edges = new ArrayList<>();
      for (int i = 0; i < cells.size(); i++) {
        Cell cell = cells.get(i);
        if (cell.x > 0 && differ.test(cell, cells.get(i - 1))) {
          edges.add(new Edge(cell.x, cell.y, cell.x, cell.y + 1));
        }
        if (cell.y > 0 && differ.test(cell, cells.get(i - columns))) {
          edges.add(new Edge(cell.x, cell.y, cell.x + 1, cell.y));
        }
      }
      return edges;
    }
  }

  /**
   * A label in every panel.
   *
   * @param x an index of that axis, with a fraction between two values; null for the whole axis
   */
  public record Mark(String label, @Nullable Double x, @Nullable Double y) {}

  /** Judges each cell of a study whose axes are those of a map. The first line is the base. */
  static RatioMap of(Measurements measured, String title, String metric) {
    Axes axes = measured.axes();
    int ofLine = axes.variantsOfLine();
    List<Differences.Pair> cells =
        IntStream.range(ofLine, axes.size())
            .mapToObj(side -> new Differences.Pair(side % ofLine, side))
            .toList();
    int better = Metrics.better(metric);
    return new RatioMap(
        title,
        measured.first().experimentName(0),
        metric,
        Metrics.unit(metric),
        better == 0 ? Better.NEITHER : better < 0 ? Better.LOWER : Better.HIGHER,
        axes.x(),
        axes.y(),
        axes.further(),
        MapPanels.of(axes, Differences.of(measured, metric, cells).all()),
        List.of(),
        measured.first().sides().stream().anyMatch(WorkloadRuns.Side::isUnfinished));
  }

  /** The same map with these marks. */
  public RatioMap with(List<Mark> others) {
    return new RatioMap(
        title, experiment, metric, unit, better, xAxis, yAxis, further, panels, others, unfinished);
  }

  /** Says where each side loses. There is a line for each side that is compared with the first. */
  @JsonProperty(access = JsonProperty.Access.READ_ONLY)
  public List<String> answer() {
    return MapAnswer.of(this);
  }

  /** The lines that explain the grades. */
  @JsonProperty(access = JsonProperty.Access.READ_ONLY)
  public List<String> grades() {
    return GradeText.lines(Grade.of(cells(), Cell::grade));
  }

  /** The cells of all panels. */
  public Stream<Cell> cells() {
    return panels.stream().flatMap(panel -> panel.cells().stream());
  }

  /** The two axes, and then the further settings. */
  List<Axis> dimensions() {
    return Stream.concat(Stream.of(xAxis, yAxis), further.stream()).toList();
  }

  /** Those that occur, in their order. */
  List<LossCause> causes() {
    return cells().flatMap(cell -> Stream.ofNullable(cell.cause())).distinct().sorted().toList();
  }

  /** What is said of the side that a verdict names: "loses", or "is higher". */
  public String loses() {
    return better == Better.NEITHER ? "is higher" : "loses";
  }
}
