package io.faultline.study.compare;

import io.faultline.config.Experiment;
import io.faultline.study.compare.WorkloadRuns.Side;
import io.faultline.study.grade.Unrecorded;
import io.faultline.study.runs.Runner;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The sides of a study at one size. More seeds cost only the runs that are missing. */
final class ScaledSides {

  final int divisor;
  private final ScaledRuns<Reading> runs;
  private final List<Combination> full;
  private final List<Combination> scaled;

  ScaledSides(
      List<Combination> full, int divisor, Runner runner, MetricsReduction<Reading> reading) {
    this.divisor = divisor;
    this.runs = ScaledRuns.of(runner, divisor, reading);
    this.full = full;
    this.scaled =
        full.stream()
            .map(each -> new Combination(each.values(), runs.scaling().of(each.experiment())))
            .toList();
  }

  /** Lets idle threads start what {@link #measure} will need. */
  void expect(IntPredicate which, Sampling sampling) {
    runs.expect(runs(which, sampling).stream());
  }

  /** A side for each combination. Those that are not chosen have no runs. */
  List<Side> measure(IntPredicate which, Sampling sampling, double shareOfLevel)
      throws InterruptedException {
    Iterator<Reading> readings = runs.get(runs(which, sampling)).iterator();
    List<Side> sides = new ArrayList<>();
    for (Combination each : scaled) {
      int count = which.test(sides.size()) ? sampling.runs() : 0;
      sides.add(
          new Side(
              each.values(),
              each.experiment(),
              IntStream.range(0, count).mapToObj(run -> readings.next()).toList(),
              null,
              hidden(full.get(sides.size()).experiment()),
              shareOfLevel));
    }
    return sides;
  }

  /** The reasons for a lower grade that the scaled experiment does not show. */
  private Set<Unrecorded> hidden(Experiment experiment) {
    if (divisor == 1) {
      return Set.of();
    }
    return Unrecorded.divisorIntoMemory(experiment) > 1
        ? Set.of(Unrecorded.SCALED, Unrecorded.MEMORY)
        : Set.of(Unrecorded.SCALED);
  }

  private List<Experiment> runs(IntPredicate which, Sampling sampling) {
    return WorkloadRuns.runs(
        IntStream.range(0, scaled.size()).filter(which).mapToObj(scaled::get).toList(), sampling);
  }
}
