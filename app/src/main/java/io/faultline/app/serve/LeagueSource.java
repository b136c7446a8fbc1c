package io.faultline.app.serve;

import io.faultline.study.league.League;
import io.faultline.study.output.Evidence;
import io.faultline.study.output.Failures;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Results that rank some variants, with the experiments behind each dot. */
interface LeagueSource extends StoredRuns {

  /**
   * A variant on one workload.
   *
   * @param sides the names of the baseline's run and of the variant's, as {@link #reader} takes
   *     them
   * @param seed the one whose change in time is the median
   */
  record Dot(List<List<String>> sides, long seed) {}

  static LeagueSource of(String source, Folders folders) {
    Path directory = folders.path(source);
    return switch (folders.workIn(directory).orElseThrow(() -> none(source))) {
      case SUITE -> new ComparedLeague(directory, folders);
      case SWEEP, UNFINISHED -> new SweptLeague(folders.sweep(source), folders);
      default -> throw none(source);
    };
  }

  static Refusal none(String source) {
    return new Refusal(Refusal.WRONG, Failures.oneLine(source) + " contains no league");
  }

  League league();

  Evidence evidence();

  /** The lines that say how far the changes can be trusted. */
  List<String> grades();

  /** Takes a workload and an index of a variant that the league has. */
  Dot dot(String workload, int variant);

  /** The index of the median. */
  static int typical(double[] changes) {
    return IntStream.range(0, changes.length)
        .boxed()
        .sorted(Comparator.comparingDouble(seed -> changes[seed]))
        .skip(changes.length / 2)
        .findFirst()
        .orElse(0);
  }
}
