package io.faultline.study.measure;

import io.faultline.config.sweep.SweepSpec;
import io.faultline.study.measure.WorkloadRuns.Side;
import io.faultline.study.metrics.Fingerprint;
import io.faultline.study.metrics.Metrics;
import io.faultline.study.metrics.Reading;
import io.faultline.study.output.Failures;
import io.faultline.study.report.HeuristicUse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The notes on settings that did not do what a user would assume: a heuristic that did not choose
 * the windows, and a varied setting whose runs are identical. Every view of a comparison, a curve
 * or a sweep prints these.
 */
public final class IdleSettings {

  /** The workload is one more axis, with the name that it has in a sweep. */
  private static final String WORKLOAD = SweepSpec.EXPERIMENT;

  private static final int MOST_NOTES = 3;
  private static final int MOST_NAMED = 6;

  /**
   * The runs of one side on one workload.
   *
   * @param place its value on each axis
   * @param result equal for identical runs; null if that cannot be told
   */
  private record Cell(
      Map<String, String> place, @Nullable Long result, @Nullable HeuristicUse heuristic) {}

  private final List<Cell> cells = new ArrayList<>();
  private final String identical;

  private IdleSettings(List<WorkloadRuns> workloads, List<String> metrics) {
    for (WorkloadRuns workload : workloads) {
      List<String> shown =
          metrics.isEmpty() ? metrics : Metrics.selected(metrics, workload.metrics());
      for (Side side : workload.sides()) {
        Map<String, String> place = new LinkedHashMap<>();
        if (workloads.size() > 1) {
          place.put(WORKLOAD, workload.name());
        }
        place.putAll(side.settings());
        cells.add(new Cell(place, result(side, shown), heuristic(side)));
      }
    }
    identical =
        workloads.stream().flatMap(WorkloadRuns::experiments).findAny().isPresent()
            ? "the runs have identical times and counters"
            : "the runs are identical in every stored metric";
  }

  /**
   * The notes, a line each.
   *
   * @param workloads the first side of each is the base
   * @param metrics patterns of further metrics in which identical runs must agree
   */
  static List<String> notes(List<WorkloadRuns> workloads, List<String> metrics) {
    IdleSettings idle = new IdleSettings(workloads, metrics);
    List<String> notes = new ArrayList<>(idle.heuristics());
    notes.addAll(idle.withoutEffect(workloads.get(0).sides().size()));
    return notes.stream().map(Failures::oneLine).toList();
  }

  /** Only the notes on identical runs. */
  public static List<String> withoutEffect(WorkloadRuns workload) {
    return new IdleSettings(List.of(workload), List.of()).withoutEffect(workload.sides().size());
  }

  private List<String> withoutEffect(int sides) {
    List<String> notes = new ArrayList<>();
    for (String axis : axes(cells)) {
      if (!axis.equals(WORKLOAD)) {
        notes.addAll(along(axis));
      }
    }
    notes.addAll(besideBase(sides));
    return notes;
  }

  private static @Nullable Long result(Side side, List<String> metrics) {
    if (side.runs().stream().allMatch(run -> run.figures().isEmpty())) {
      return null;
    }
    Fingerprint all = new Fingerprint();
    for (Reading run : side.runs()) {
      Long own = run.fingerprint();
      if (own == null && run.failure() == null) {
        return null;
      }
      all.add(own == null ? 0 : own).add(Objects.hashCode(run.failure()));
      if (side.isUnfinished()) { // Its sides may have other seeds, whose runs are no pairs.
        all.add(run.seed());
      }
      metrics.forEach(metric -> all.addFigure(run.figures().getOrDefault(metric, 0.0)));
    }
    return all.value();
  }

  private static @Nullable HeuristicUse heuristic(Side side) {
    List<@Nullable HeuristicUse> uses = new ArrayList<>();
    for (Reading run : side.runs()) {
      if (run.failure() == null && !run.figures().isEmpty()) {
        uses.add(run.heuristic());
      }
    }
    return HeuristicUse.among(uses);
  }

  private List<String> heuristics() {
    Map<HeuristicUse, List<Map<String, String>>> places = new LinkedHashMap<>();
    for (Cell cell : cells) {
      if (cell.heuristic != null) {
        places.computeIfAbsent(cell.heuristic, first -> new ArrayList<>()).add(cell.place);
      }
    }
    List<Map<String, String>> all = cells.stream().map(Cell::place).toList();
    List<String> notes = new ArrayList<>();
    places.forEach((use, some) -> notes.add(use.note("The selected algorithm" + aside(some, all))));
    return notes;
  }

  private static String aside(List<Map<String, String>> some, List<Map<String, String>> all) {
    String where = where(some, all);
    return where.isEmpty() ? "" : " (" + where.strip() + ")";
  }

  /** The sets of values that give identical runs while all other axes are fixed. */
  private List<String> along(String axis) {
    Map<Map<String, String>, Map<String, Long>> groups = new LinkedHashMap<>();
    for (Cell cell : cells) {
      Map<String, String> others = new LinkedHashMap<>(cell.place);
      String value = others.remove(axis);
      if (value != null && cell.result != null) {
        groups.computeIfAbsent(others, first -> new LinkedHashMap<>()).put(value, cell.result);
      }
    }
    groups.values().removeIf(results -> results.size() < 2);
    Map<List<String>, Integer> frequency = new LinkedHashMap<>();
    for (Map<String, Long> results : groups.values()) {
      grouped(results.keySet(), value -> Objects.requireNonNull(results.get(value))).stream()
          .filter(values -> values.size() > 1)
          .forEach(values -> frequency.merge(values, 1, Integer::sum));
    }
    List<Map<String, String>> all = List.copyOf(groups.keySet());
    List<String> notes = new ArrayList<>();
    frequency.entrySet().stream()
        .sorted(Comparator.comparingLong(each -> -(long) each.getValue() * each.getKey().size()))
        .limit(MOST_NOTES)
        .map(Map.Entry::getKey)
        .forEach(
            values -> {
              List<Map<String, String>> some = new ArrayList<>();
              groups.forEach(
                  (others, results) -> {
                    if (results.keySet().containsAll(values)
                        && values.stream().map(results::get).distinct().count() == 1) {
                      some.add(others);
                    }
                  });
              notes.add(
                  "Changing %s from %s to %s had no effect%s: %s."
                      .formatted(
                          axis,
                          values.get(0),
                          listed(values.subList(1, values.size())),
                          where(some, all),
                          identical));
            });
    if (frequency.size() > MOST_NOTES) {
      notes.add("Further values of %s also give identical runs.".formatted(axis));
    }
    return notes;
  }

  /** A patched side may set other keys than its base, or several, so that no axis joins them. */
  private List<String> besideBase(int sides) {
    Set<Map<String, String>> places = new HashSet<>();
    cells.forEach(cell -> places.add(cell.place));
    List<Map<String, String>> some = new ArrayList<>();
    List<Map<String, String>> all = new ArrayList<>();
    for (int i = 0; i < cells.size(); i++) {
      Cell base = cells.get(i - i % sides);
      Cell cell = cells.get(i);
      if (base.result != null && cell.result != null && !areJoined(base, cell, places)) {
        all.add(cell.place);
        if (base.result.equals(cell.result)) {
          some.add(cell.place);
        }
      }
    }
    return some.isEmpty()
        ? List.of()
        : List.of(
            "The patched settings had no effect%s: %s.".formatted(where(some, all), identical));
  }

  /** Whether each step from the base toward a cell, along one axis, is a cell too. */
  private static boolean areJoined(Cell base, Cell cell, Set<Map<String, String>> places) {
    return base.place.keySet().equals(cell.place.keySet())
        && cell.place.entrySet().stream()
            .allMatch(
                setting -> {
                  Map<String, String> step = new LinkedHashMap<>(base.place);
                  step.put(setting.getKey(), setting.getValue());
                  return places.contains(step);
                });
  }

  /** Describes some of all places, after a space; empty if they are all. */
  private static String where(List<Map<String, String>> some, List<Map<String, String>> all) {
    if (some.size() == all.size()) {
      return "";
    }
    Map<String, Set<String>> conditions = new LinkedHashMap<>();
    for (Map<String, String> place : some) {
      place.forEach(
          (axis, value) ->
              conditions.computeIfAbsent(axis, first -> new LinkedHashSet<>()).add(value));
    }
    if (matches(conditions, all) != some.size()) {
      Map<String, Set<String>> first = new LinkedHashMap<>();
      some.get(0).forEach((axis, value) -> first.put(axis, Set.of(value)));
      return " in %d of %d cases, for example%s".formatted(some.size(), all.size(), words(first));
    }
    for (String axis : List.copyOf(conditions.keySet())) {
      Map<String, Set<String>> fewer = new LinkedHashMap<>(conditions);
      fewer.remove(axis);
      if (matches(fewer, all) == some.size()) {
        conditions.remove(axis);
      }
    }
    return words(conditions);
  }

  private static long matches(Map<String, Set<String>> conditions, List<Map<String, String>> all) {
    return all.stream()
        .filter(
            place ->
                conditions.entrySet().stream()
                    .allMatch(
                        each ->
                            place.containsKey(each.getKey())
                                && each.getValue().contains(place.get(each.getKey()))))
        .count();
  }

  private static String words(Map<String, Set<String>> conditions) {
    Set<String> workloads = conditions.get(WORKLOAD);
    String settings =
        conditions.entrySet().stream()
            .filter(each -> !each.getKey().equals(WORKLOAD))
            .map(each -> each.getKey() + "=" + listed(List.copyOf(each.getValue())))
            .collect(Collectors.joining(" and "));
    return (workloads == null ? "" : " on " + listed(List.copyOf(workloads)))
        + (!settings.isEmpty() ? " with " + settings : workloads == null ? " in the base" : "");
  }

  private static String listed(List<String> values) {
    int named = values.size() > MOST_NAMED ? MOST_NAMED - 1 : values.size() - 1;
    return named == 0
        ? values.get(0)
        : String.join(", ", values.subList(0, named))
            + " or "
            + (values.size() > MOST_NAMED ? (values.size() - named) + " more" : values.get(named));
  }

  private static Set<String> axes(List<Cell> cells) {
    Set<String> axes = new LinkedHashSet<>();
    cells.forEach(cell -> axes.addAll(cell.place.keySet()));
    return axes;
  }

  private static <T> Collection<List<T>> grouped(Collection<T> all, Function<T, Long> key) {
    return all.stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
        .values();
  }
}
