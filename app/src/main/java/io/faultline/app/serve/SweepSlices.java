package io.faultline.app.serve;

import io.faultline.config.sweep.SweepSpec;
import io.faultline.config.sweep.Variants;
import io.faultline.study.metrics.Metrics;
import io.faultline.study.output.Evidence;
import io.faultline.study.stats.Unit;
import io.faultline.sweep.ModelCounts;
import io.faultline.sweep.results.SweepTable;
import io.faultline.sweep.results.SweepTable.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the page needs of a sweep's rows. Its size does not grow with the number of seeds. */
final class SweepSlices {

  /**
   * One metric on the slices through one combination.
   *
   * @param combinations those that have a run
   * @param at the selected value of each axis
   */
  record Shown(
      List<Axis> axes,
      List<String> metrics,
      List<Unit> units,
      boolean hasMap,
      boolean hasLeague,
      int combinations,
      int runs,
      int failed,
      String evidence,
      String metric,
      List<String> at,
      List<Cell> cells,
      Selected selected) {}

  record Axis(String name, List<String> values) {}

  /** The mean and the range of some runs; NaN if none has the figure. */
  record Spread(double value, double low, double high) {}

  /** A combination. Very many {@code runs} are given as quantiles, with both extremes. */
  record Cell(List<String> at, Spread spread, List<Double> runs) {}

  /** The selected combination, with a spread for each metric. */
  record Selected(int runs, int failed, List<Spread> spreads) {}

  /** As an axis, the model keeps its runs out of other means. */
  static final String MODEL = "model number";

  /** That of an unfinished sweep without rows. */
  static final Shown NOTHING =
      new Shown(
          List.of(),
          List.of(),
          List.of(),
          false,
          false,
          0,
          0,
          0,
          "",
          "",
          List.of(),
          List.of(),
          new Selected(0, 0, List.of()));

  private static final List<String> FIRST_METRICS = List.of("slowest", "throughput", "pgmajfault");

  /** A chart has a line for each value of a second axis only up to this many. */
  private static final int MOST_LINES = 6;

  private static final int MOST_DOTS = 200;

  private final SweepTable table;
  private final List<String> metrics;
  private final Map<String, Integer> positions;
  private final Map<List<String>, List<Row>> combinations = new LinkedHashMap<>();
  private final List<Axis> axes = new ArrayList<>();
  private final boolean hasMap;

  SweepSlices(SweepTable table) {
    this.table = table;
    metrics = table.metrics();
    positions = table.positions(metrics);
    boolean mixed = table.mixesModels();
    for (Row row : table.rows()) {
      List<String> values =
          mixed
              ? Stream.concat(row.values().stream(), Stream.of(ModelCounts.label(row.model())))
                  .toList()
              : row.values();
      combinations.computeIfAbsent(values, first -> new ArrayList<>()).add(row);
    }
    for (String name :
        Stream.concat(table.axes().stream(), Stream.of(MODEL).filter(any -> mixed)).toList()) {
      int index = axes.size();
      Stream<List<String>> known =
          Stream.concat(table.plannedCombinations().stream(), combinations.keySet().stream())
              .filter(each -> index < each.size());
      axes.add(new Axis(name, known.map(each -> each.get(index)).distinct().toList()));
    }
    // A map needs two axes besides the compared one. The runs of several models are never compared.
    hasMap = !mixed && axes.stream().filter(axis -> axis.values().size() > 1).count() >= 3;
  }

  /** A {@code metric} or an {@code axis0}, {@code axis1}... that the sweep lacks is ignored. */
  Shown at(Function<String, Optional<String>> parameters) {
    String metric = parameters.apply("metric").filter(metrics::contains).orElseGet(this::usual);
    List<Optional<String>> linked =
        IntStream.range(0, axes.size())
            .mapToObj(i -> parameters.apply("axis" + i).filter(axes.get(i).values()::contains))
            .toList();
    List<String> at =
        (linked.stream().anyMatch(Optional::isPresent)
                ? Optional.<List<String>>empty()
                : start(metric))
            .orElseGet(
                () ->
                    IntStream.range(0, axes.size())
                        .mapToObj(i -> linked.get(i).orElse(axes.get(i).values().get(0)))
                        .toList());
    List<Cell> cells = new ArrayList<>();
    combinations.forEach(
        (values, rows) -> {
          if (!metrics.isEmpty() && isOnSlice(values, at)) {
            cells.add(new Cell(values, spread(rows, metric), dots(figures(rows, metric))));
          }
        });
    List<Row> selected = combinations.getOrDefault(at, List.of());
    Evidence evidence = table.evidence();
    return new Shown(
        axes,
        metrics,
        metrics.stream().map(Metrics::unit).toList(),
        hasMap,
        hasLeague(),
        combinations.size(),
        table.rows().size(),
        failed(table),
        evidence.workload() == Evidence.Source.UNKNOWN ? "" : evidence.line(),
        metric,
        at,
        cells,
        new Selected(
            selected.size(),
            failed(selected, positions),
            metrics.stream().map(each -> spread(selected, each)).toList()));
  }

  private boolean hasLeague() {
    List<String> names = axes.stream().map(Axis::name).toList();
    return !names.contains(MODEL)
        && (names.contains(Variants.AXIS) || names.contains(SweepSpec.EXPERIMENT))
        && axes.stream()
            .anyMatch(axis -> !axis.name().equals(SweepSpec.EXPERIMENT) && axis.values().size() > 1)
        && !Metrics.selected(List.of("tasks.*.virtualNanos"), metrics).isEmpty();
  }

  private String usual() {
    return Stream.concat(FIRST_METRICS.stream().filter(metrics::contains), metrics.stream())
        .filter(this::varies)
        .findFirst()
        .orElse(metrics.isEmpty() ? "" : metrics.get(0));
  }

  private boolean varies(String metric) {
    return means(metric).map(Map.Entry::getValue).distinct().limit(2).count() > 1;
  }

  private Stream<Map.Entry<List<String>, Double>> means(String metric) {
    return combinations.entrySet().stream()
        .map(each -> Map.entry(each.getKey(), spread(each.getValue(), metric).value()))
        .filter(each -> !each.getValue().isNaN());
  }

  /** Slices start at the best combination, but those of a map start where it breaks down. */
  private Optional<List<String>> start(String metric) {
    if (metrics.isEmpty()) {
      return Optional.empty();
    }
    Comparator<Map.Entry<List<String>, Double>> order = Map.Entry.comparingByValue();
    boolean highest = (Metrics.unit(metric) == Unit.RATE) != hasMap;
    return means(metric).min(highest ? order.reversed() : order).map(Map.Entry::getKey);
  }

  private boolean isOnSlice(List<String> values, List<String> at) {
    int differing = 0;
    boolean hasLines = false;
    for (int i = 0; i < at.size(); i++) {
      if (!values.get(i).equals(at.get(i))) {
        differing++;
        hasLines |= axes.get(i).values().size() <= MOST_LINES;
      }
    }
    return differing <= (hasLines ? 2 : 1);
  }

  private double[] figures(List<Row> rows, String metric) {
    int position = Objects.requireNonNull(positions.get(metric));
    double[] figures = new double[rows.size()];
    int found = 0;
    for (Row row : rows) {
      figures[found] = row.figure(position);
      found += Double.isNaN(figures[found]) ? 0 : 1;
    }
    return found == figures.length ? figures : Arrays.copyOf(figures, found);
  }

  /** The mean of rates is harmonic, as everywhere. */
  private Spread spread(List<Row> rows, String metric) {
    double[] figures = figures(rows, metric);
    Unit unit = Metrics.unit(metric);
    return new Spread(
        unit.restored(Arrays.stream(figures).map(unit::transformed).average().orElse(Double.NaN)),
        Arrays.stream(figures).min().orElse(Double.NaN),
        Arrays.stream(figures).max().orElse(Double.NaN));
  }

  private static List<Double> dots(double[] figures) {
    Arrays.sort(figures);
    int dots = Math.min(MOST_DOTS, figures.length);
    double step = (figures.length - 1.0) / Math.max(1, dots - 1);
    return IntStream.range(0, dots).mapToObj(i -> figures[(int) Math.round(i * step)]).toList();
  }

  /** The runs that have no figure. */
  static int failed(SweepTable table) {
    return failed(table.rows(), table.positions(table.metrics()));
  }

  private static int failed(List<Row> rows, Map<String, Integer> positions) {
    int[] all = positions.values().stream().mapToInt(Integer::intValue).toArray();
    int failed = 0;
    for (Row row : rows) {
      int missing = 0;
      while (missing < all.length && Double.isNaN(row.figure(all[missing]))) {
        missing++;
      }
      failed += missing == all.length ? 1 : 0;
    }
    return failed;
  }
}
