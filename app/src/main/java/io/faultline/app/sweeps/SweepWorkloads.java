package io.faultline.app.sweeps;

import io.faultline.config.sweep.SweepSpec;
import io.faultline.lab.compare.ComparisonResult;
import io.faultline.lab.compare.PatchTable;
import io.faultline.lab.compare.WorkloadRuns;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The rows of a sweep as base and patched: the first combination of the settings is the base. */
final class SweepWorkloads {

  private final Map<String, Integer> columns;
  private final Set<Map<String, String>> settings = new LinkedHashSet<>();
  private final Map<String, Map<Map<String, String>, List<StoredRun>>> workloads =
      new LinkedHashMap<>();
  private final String version;

  /**
   * Sorts the rows by workload and settings.
   *
   * @param name of the workload if the experiment is not an axis
   */
  SweepWorkloads(SweepReport report, String name) {
    this.columns = report.columns(report.metrics());
    this.version = report.version();
    report
        .combinations()
        .forEach(
            (values, rows) -> {
              Map<String, String> side = new LinkedHashMap<>(values);
              String workload = side.getOrDefault(SweepSpec.EXPERIMENT, name);
              side.remove(SweepSpec.EXPERIMENT);
              settings.add(side);
              workloads.computeIfAbsent(workload, first -> new LinkedHashMap<>()).put(side, rows);
            });
  }

  /** Whether there is a variant to compare with the base. */
  boolean hasVariant() {
    return settings.size() > 1;
  }

  /** The table of some metrics. */
  PatchTable table(List<String> chosen, List<String> command) {
    List<WorkloadRuns> runs = new ArrayList<>();
    workloads.forEach(
        (name, sides) ->
            runs.add(
                new WorkloadRuns(
                    name,
                    settings.stream()
                        .map(
                            side ->
                                SweepReport.side(
                                    side, sides.getOrDefault(side, List.of()), columns))
                        .toList())));
    return new ComparisonResult(runs, 0, chosen).table(false, command, version);
  }
}
