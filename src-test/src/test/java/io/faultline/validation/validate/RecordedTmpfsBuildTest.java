package io.faultline.validation.validate;

import static io.faultline.validation.validate.HeuristicChanges.RECORDINGS;

import io.faultline.config.ExperimentReader;
import io.faultline.study.output.CsvFile;
import io.faultline.study.runs.Plan;
import io.faultline.validation.validate.HeuristicChanges.Outcome;
import io.faultline.validation.validate.HeuristicChanges.Side;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A real build on tmpfs under the readahead heuristics of 2012, against the replay of its trace.
 */
@Tag("readahead-2012")
class RecordedTmpfsBuildTest {

  private static final int SEEDS = 10;

  @Test
  void theEmulationHasTheRecordedChangesBetweenTheHeuristics()
      throws IOException, InterruptedException {
    try (KnownErrors errors = KnownErrors.of("build-2012")) {
      HeuristicChanges.check(
          errors, "build", sides("build", 14, "fixed", "none", "dickins-2012-10", "li-2012"));
    }
  }

  @Test
  void theTableOfTheThrashingBuildShowsTheErrorOfLisGain()
      throws IOException, InterruptedException {
    try (KnownErrors errors = KnownErrors.of("thrashing-2012")) {
      HeuristicChanges.check(
          errors, "build-thrashing", sides("build-thrashing", 8, "fixed", "li-2012"));
    }
  }

  private static List<Side> sides(String machine, int mib, String... heuristics) {
    List<Side> sides = new ArrayList<>();
    for (String heuristic : heuristics) {
      ExperimentReader build =
          ExperimentReader.file(RECORDINGS.resolve(machine + ".conf"))
              .set("readahead.algorithm=" + heuristic);
      sides.add(new Side(heuristic, recorded(mib, heuristic), Plan.seeded(build.read(), 1, SEEDS)));
    }
    return sides;
  }

  /** Leaves out seed 0, which includes the faults of the script that samples the memory. */
  private static List<Outcome> recorded(int mib, String heuristic) {
    List<Outcome> runs = new ArrayList<>();
    new CsvFile(RECORDINGS.resolve("build.csv"))
        .forEach(
            List.of("memory_mib", "heuristic", "seed", "elapsed_ns", "pgmajfault", "pswpin"),
            row -> {
              if (row.number("memory_mib") == mib
                  && row.text("heuristic").equals(heuristic)
                  && row.number("seed") > 0) {
                runs.add(
                    new Outcome(
                        row.number("elapsed_ns"), row.number("pgmajfault"), row.number("pswpin")));
              }
            });
    return runs;
  }
}
