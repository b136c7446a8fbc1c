package io.faultline.app.serve;

import io.faultline.config.ConfigError;
import io.faultline.config.ExperimentReader;
import io.faultline.config.grid.Axes;
import io.faultline.study.league.League;
import io.faultline.study.measure.Measurements;
import io.faultline.study.measure.WorkloadRuns;
import io.faultline.study.measure.WorkloadRuns.Side;
import io.faultline.study.metrics.ElapsedTime;
import io.faultline.study.output.Evidence;
import io.faultline.study.output.Failures;
import io.faultline.study.table.PatchTable;
import io.faultline.study.view.ByWorkload;
import io.faultline.sweep.results.SweepReport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The league of a sweep, as {@code report} ranks it. */
final class SweptLeague implements LeagueSource {

  private final SweepCells cells;
  private final Axes axes;
  private final Measurements measured;

  SweptLeague(ServedSweep sweep, Folders folders) {
    cells = new SweepCells(sweep, folders);
    SweepReport report = new SweepReport(sweep.table(), sweep.directory().toString());
    axes = report.axes();
    if (!ByWorkload.suits(axes) || !new ByWorkload(null).hasVariant(axes)) {
      throw LeagueSource.none(sweep.directory().toString());
    }
    report.requireOneModel(Failures.oneLine(sweep.directory().toString()));
    measured =
        new ByWorkload(null)
            .arranged(report.measurements(report.metrics()).asking(List.of(ElapsedTime.NAME)));
  }

  @Override
  public League league() {
    return League.of(measured)
        .orElseThrow(
            () ->
                new ConfigError(
                    "this sweep has no league, because it lacks the times of its baseline's tasks"));
  }

  @Override
  public Evidence evidence() {
    return measured.evidence();
  }

  @Override
  public List<String> grades() {
    return PatchTable.of(measured, false, List.of()).grades();
  }

  @Override
  public Dot dot(String workload, int variant) {
    WorkloadRuns runs =
        measured.workloads().stream()
            .filter(each -> each.name().equals(workload))
            .findFirst()
            .orElseThrow();
    Side base = runs.side(0);
    Side other = runs.side(variant + 1);
    Map<Long, Double> before = times(base, runs.elapsedTime());
    Map<Long, Double> after = times(other, runs.elapsedTime());
    List<Long> seeds = before.keySet().stream().filter(after::containsKey).toList();
    if (seeds.isEmpty()) {
      throw MapSource.noSuchCell();
    }
    double[] changes =
        seeds.stream()
            .mapToDouble(
                seed ->
                    after.getOrDefault(seed, Double.NaN) / before.getOrDefault(seed, Double.NaN))
            .toArray();
    return new Dot(
        List.of(names(runs, base), names(runs, other)), seeds.get(LeagueSource.typical(changes)));
  }

  private static Map<Long, Double> times(Side side, String metric) {
    Map<Long, Double> times = new TreeMap<>();
    side.runs()
        .forEach(
            run ->
                times.put(run.seed(), Objects.requireNonNullElse(run.value(metric), Double.NaN)));
    return times;
  }

  private List<String> names(WorkloadRuns workload, Side side) {
    Map<String, String> place = new HashMap<>(workload.place());
    place.putAll(side.settings());
    return cells.names(
        axes.all().stream()
            .flatMap(
                axis ->
                    axis.values().stream()
                        .filter(value -> value.name().equals(place.get(axis.name()))))
            .toList());
  }

  @Override
  public ExperimentReader reader(List<String> names, long seed) {
    return cells.reader(names, seed);
  }
}
