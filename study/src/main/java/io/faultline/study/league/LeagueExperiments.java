package io.faultline.study.league;

import io.faultline.config.Experiment;
import io.faultline.config.FormerDefaults;
import io.faultline.study.measure.Measurements;
import io.faultline.study.measure.WorkloadRuns;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The experiments of a league, from which any of its runs can be repeated: {@value #FILE}, key by
 * key. Each side has its complete text, because one setting can change the defaults of others.
 *
 * @param experiments by workload: that of the baseline, and then that of each variant, with the
 *     first seed. It is null where a variant does not apply.
 */
public record LeagueExperiments(Map<String, List<@Nullable String>> experiments) {

  public static final String FILE = "league-experiments.json";

  public static LeagueExperiments of(Measurements measured) {
    Map<String, List<@Nullable String>> experiments = new LinkedHashMap<>();
    for (WorkloadRuns workload : measured.baseFirst().workloads()) {
      List<@Nullable String> texts = new ArrayList<>();
      for (WorkloadRuns.Side side : workload.sides()) {
        Experiment experiment = side.experiment();
        texts.add(experiment == null ? null : FormerDefaults.toStore(experiment));
      }
      experiments.put(workload.name(), texts);
    }
    return new LeagueExperiments(experiments);
  }
}
