package io.faultline.sweep.results;

import io.faultline.actors.machine.LockMetrics;
import io.faultline.config.ConfigError;
import io.faultline.config.sweep.SweepSpec;
import io.faultline.study.compare.Along;
import io.faultline.study.compare.Compared;
import io.faultline.study.compare.ComparedTables;
import io.faultline.study.compare.Metrics;
import io.faultline.study.compare.PressureMetrics;
import io.faultline.study.compare.Reading;
import io.faultline.study.compare.SideGrades;
import io.faultline.study.compare.Unit;
import io.faultline.study.compare.WorkloadRuns;
import io.faultline.study.output.Block;
import io.faultline.study.output.Block.Section;
import io.faultline.study.output.Block.Sentences;
import io.faultline.study.output.CsvFile;
import io.faultline.study.output.Document;
import io.faultline.study.output.Evidence;
import io.faultline.study.output.TextTable;
import io.faultline.study.report.StartText;
import io.faultline.sweep.ModelCounts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows of a sweep, gathered by the values that were swept. */
public final class SweepReport {

  private static final String KERNEL = "run.kernel";
  private static final String POINT = "run.point";
  static final String SEED = "run.seed";
  static final String INTERLEAVING = "run.interleaving";
  static final String ERROR = "run.error";

  /** Columns that the table must have. */
  public static final List<String> COLUMNS = List.of(POINT, SEED, INTERLEAVING, ERROR);

  /** With fewer, an interval is several times as wide as the spread. */
  private static final int FEW_SEEDS = 5;

  private final List<String> axes = new ArrayList<>();
  private final List<String> metrics = new ArrayList<>();
  private final List<String> ofStart = new ArrayList<>();
  private final List<List<String>> leftInMemory = new ArrayList<>();
  private final Map<List<String>, List<StoredRun>> combinations = new LinkedHashMap<>();
  private final Set<String> seeds = new LinkedHashSet<>();
  private final Set<String> interleavings = new LinkedHashSet<>();
  private final Map<String, Integer> errors = new TreeMap<>();

  /** The first cell of each metric that is not a number. It matters only if that metric is read. */
  private final Map<String, ConfigError> unreadable = new TreeMap<>();

  private final ModelCounts models = new ModelCounts();
  private final Set<String> versions = new TreeSet<>();
  private final SweepCoverage coverage;
  private int points;
  private int runsWithKill;

  public SweepReport(SweepCoverage coverage) {
    this.coverage = coverage;
  }

  /** Takes the next row. */
  public void add(CsvFile.Row row) {
    if (points++ == 0) {
      axes.addAll(axesOf(row));
      metrics.addAll(metricsOf(row));
      metrics.stream()
          .filter(Metrics.meantBy(List.of(Reading.LEFT_IN_MEMORY)))
          .forEach(ofStart::add);
      metrics.removeAll(ofStart);
    }
    leftInMemory.add(ofStart.isEmpty() ? List.of() : reading(row, ofStart).leftInMemory());
    combinations
        .computeIfAbsent(axes.stream().map(row::text).toList(), values -> new ArrayList<>())
        .add(stored(row));
    if (!row.text(ResultTable.VERSION).isEmpty()) {
      versions.add(row.text(ResultTable.VERSION));
    }
    models.add(model(row), 1);
    seeds.add(row.text(SEED));
    interleavings.add(row.text(INTERLEAVING));
    if (!row.text(ERROR).isEmpty()) {
      errors.merge(row.text(ERROR), 1, Integer::sum);
    } else if (metrics.contains(PressureMetrics.KILLS)
        && !row.text(PressureMetrics.KILLS).matches("0?")) {
      runsWithKill++;
    }
  }

  private StoredRun stored(CsvFile.Row row) {
    double[] figures = new double[metrics.size()];
    for (int i = 0; i < figures.length; i++) {
      String metric = metrics.get(i);
      try {
        figures[i] = row.text(metric).isEmpty() ? Double.NaN : figure(row, metric);
      } catch (ConfigError e) {
        unreadable.putIfAbsent(metric, e);
      }
    }
    String error = row.text(ERROR).intern();
    // A row has no kernel if its settings did not make an experiment.
    boolean refused =
        !error.isEmpty() && row.cells().isMapped(KERNEL) && row.text(KERNEL).isEmpty();
    return new StoredRun(
        seed(row), row.text(INTERLEAVING).intern(), error, refused, model(row), figures);
  }

  /** The number of the model that made a row; null if the row does not state it. */
  public static @Nullable Integer model(CsvFile.Row row) {
    return row.text(ResultTable.RESULTS).isEmpty() ? null : row.integer(ResultTable.RESULTS);
  }

  public List<ModelCounts.Model> models() {
    return models.models();
  }

  /** The versions that ran the sweep. */
  String version() {
    return versions.isEmpty() ? "of an unknown version" : String.join(" and ", versions);
  }

  static List<String> axesOf(CsvFile.Row row) {
    List<String> columns = row.cells().getParser().getHeaderNames();
    if (!columns.contains(POINT) || columns.indexOf(SEED) < columns.indexOf(POINT)) {
      throw new ConfigError(
          "the columns of results.csv were renamed or reordered; the axes must stand between %s and %s"
              .formatted(POINT, SEED));
    }
    return columns.subList(columns.indexOf(POINT) + 1, columns.indexOf(SEED));
  }

  static List<String> metricsOf(CsvFile.Row row) {
    List<String> columns = row.cells().getParser().getHeaderNames();
    return columns.stream()
        .skip(columns.indexOf(ERROR) + 1L)
        .filter(
            column ->
                !column.equals(ResultTable.FORMAT) && !column.equalsIgnoreCase(ResultTable.RESULTS))
        .toList();
  }

  /** Names of the metrics, in the order of their columns. */
  public List<String> metrics() {
    return List.copyOf(metrics);
  }

  /** Says in how many runs pages did not start on swap, and whose; empty if they all did. */
  public String startNote() {
    return StartText.ofRuns(leftInMemory);
  }

  /** Whether the experiment is an axis. */
  public boolean variesExperiment() {
    return axes.contains(SweepSpec.EXPERIMENT);
  }

  /** The rows by the value of each axis. */
  public Map<Map<String, String>, List<StoredRun>> combinations() {
    Map<Map<String, String>, List<StoredRun>> byValues = new LinkedHashMap<>();
    combinations.forEach(
        (swept, rows) -> {
          Map<String, String> byAxis = new LinkedHashMap<>();
          for (int axis = 0; axis < axes.size(); axis++) {
            byAxis.put(axes.get(axis), swept.get(axis));
          }
          byValues.put(byAxis, rows);
        });
    return byValues;
  }

  /** The tables of some metrics. Without an axis, the first combination is the only baseline. */
  public Document document(List<String> chosen, @Nullable Along along, Evidence stored) {
    List<WorkloadRuns.Side> sides = new ArrayList<>();
    List<String> read = new ArrayList<>(chosen);
    Stream.of(LockMetrics.WAIT_SHARE, SideGrades.LENGTH, PressureMetrics.KILLS)
        .filter(metrics::contains)
        .forEach(read::add);
    Map<String, Integer> columns = columns(read);
    combinations().forEach((settings, rows) -> sides.add(side(settings, settings, rows, columns)));
    if (sides.isEmpty()) {
      sides.add(side(Map.of(), Map.of(), List.of(), columns));
    }
    WorkloadRuns runs = new WorkloadRuns("", sides);
    List<Compared.Metric> compared =
        along == null
            ? Compared.of(runs, 0, chosen).metrics()
            : chosen.stream().map(metric -> along.metric(runs, metric)).toList();
    Map<String, String> baseline = along == null ? sides.get(0).settings() : along.baseline();
    StringBuilder text = new StringBuilder(size()).append(ComparedTables.legend(true));
    if (combinations.size() > 1) {
      boolean paired =
          sides.stream()
              .allMatch(side -> side.runs().isEmpty() || side.seeds().size() == seeds.size());
      long comparisons =
          sides.stream()
              .filter(side -> !side.settings().entrySet().containsAll(baseline.entrySet()))
              .count();
      text.append(baselines(along))
          .append(paired ? "" : "Welch's t-test is used if their seeds differ.\n")
          .append(ComparedTables.marker((int) comparisons));
    }
    if (combinations.size() > 1 && seeds.size() < FEW_SEEDS) {
      text.append(
          "With so few seeds, only large differences can be significant. Try seeds = 10.\n");
    }
    text.append(ComparedTables.lockError(compared));
    runs.absences(chosen).forEach(note -> text.append(note).append('\n'));
    text.append(PressureMetrics.notice(runsWithKill));
    text.append(startNote());
    List<Block> blocks =
        new ArrayList<>(List.of(new Sentences(stored.warnings()), Sentences.of(text.toString())));
    for (Compared.Metric metric : compared) {
      blocks.add(ComparedTables.table(metric, baseline, interleavings.size() > 1));
      if (along != null) {
        blocks.add(new Sentences(along.findings(runs, metric.name())));
      }
    }
    blocks.add(ComparedTables.outcomes(compared));
    blocks.add(failures());
    return new Document(blocks)
        .and(
            Section.of(
                new Sentences(Compared.gradeLines(compared.stream().limit(1).toList())),
                stored.withSeeds(runs.seeds()).block()));
  }

  /** The report on a mixture of models. Each model has its own means, and nothing is compared. */
  public Document mixture(List<String> chosen) {
    Map<String, Integer> columns = columns(chosen);
    List<Block> blocks = new ArrayList<>();
    blocks.add(Sentences.of(size() + String.join("\n", ModelCounts.mixture(models())) + "\n"));
    for (String metric : chosen) {
      Unit unit = Metrics.unit(metric);
      TextTable table = new TextTable();
      axes.forEach(table::left);
      table.left("model").right("runs").right(unit.average());
      for (ModelCounts.Model model : models()) {
        combinations.forEach(
            (values, all) -> {
              List<StoredRun> runs =
                  all.stream()
                      .filter(run -> Objects.equals(run.results(), model.results()))
                      .toList();
              if (!runs.isEmpty()) {
                double mean = side(Map.of(), Map.of(), runs, columns).sample(metric).average();
                List<Object> cells = new ArrayList<>(values);
                cells.add(ModelCounts.label(model.results()));
                cells.add(runs.size());
                cells.add(Double.isFinite(mean) ? unit.column(List.of(mean)).apply(mean) : "-");
                table.row(cells.toArray());
              }
            });
      }
      blocks.add(Section.of(metric, table));
    }
    blocks.add(failures());
    return new Document(blocks);
  }

  private String size() {
    return "%d runs: %d %s, %d %s, %d %s\n"
        .formatted(
            points,
            combinations.size(),
            combinations.size() == 1 ? "combination" : "combinations",
            seeds.size(),
            seeds.size() == 1 ? "seed" : "seeds",
            interleavings.size(),
            interleavings.size() == 1 ? "interleaving" : "interleavings");
  }

  private Block failures() {
    TextTable failures = new TextTable().right("runs").left("error");
    errors.forEach((error, count) -> failures.row(count, error));
    return Section.of(
        "Failed runs. A seed with a failed run is excluded from that combination's mean.",
        failures);
  }

  private String baselines(@Nullable Along along) {
    return along == null
        ? "Each combination is compared with the first one."
            + (axes.size() > 1 ? " To compare along one axis, add --along AXIS.\n" : "\n")
        : "Each combination is compared with the one that differs only in having %s=%s.\n"
            .formatted(along.axis(), along.base());
  }

  /** The position of each of these metrics among a run's figures. */
  Map<String, Integer> columns(List<String> read) {
    Map<String, Integer> columns = new LinkedHashMap<>();
    for (String metric : read) {
      ConfigError wrong = unreadable.get(metric);
      if (wrong != null) {
        throw wrong;
      }
      columns.put(metric, metrics.indexOf(metric));
    }
    return columns;
  }

  /** The runs of a combination, which has these {@code values} of all axes. */
  WorkloadRuns.Side side(
      Map<String, String> settings,
      Map<String, String> values,
      List<StoredRun> runs,
      Map<String, Integer> columns) {
    for (StoredRun run : runs) {
      if (run.refused()) {
        return new WorkloadRuns.Side(settings, null, List.of(), run.error());
      }
    }
    return new WorkloadRuns.Side(
        settings,
        null,
        runs.stream().map(run -> run.reading(columns)).toList(),
        null,
        coverage.at(values, models()));
  }

  static Reading reading(CsvFile.Row row, List<String> metrics) {
    Map<String, Double> figures = new LinkedHashMap<>();
    for (String metric : metrics) {
      if (!row.text(metric).isEmpty()) {
        figures.put(metric, figure(row, metric));
      }
    }
    String error = row.text(ERROR);
    return Reading.stored(
        seed(row), row.text(INTERLEAVING), figures, error.isEmpty() ? null : error);
  }

  private static long seed(CsvFile.Row row) {
    try {
      return Long.parseLong(row.text(SEED));
    } catch (NumberFormatException e) {
      return row.number(SEED); // reads 12.0, or says what is wrong
    }
  }

  /** The number in a cell that is not empty. */
  private static double figure(CsvFile.Row row, String metric) {
    try {
      return Double.parseDouble(row.text(metric));
    } catch (NumberFormatException e) {
      throw row.wrong(metric, "a number");
    }
  }
}
