package io.faultline.study.compare;

import io.faultline.study.compare.WorkloadRuns.Side;
import io.faultline.study.grade.Grade;
import io.faultline.study.output.Failures;
import io.faultline.study.output.Figures;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The sentences with which a comparison of one workload's time opens. */
public final class ComparedHeadline {
  /** A smaller factor is easier to read as a percentage. */
  private static final double LEAST_FACTOR = 1.5;

  private ComparedHeadline() {}

  /**
   * The largest gain and the largest loss that count. Empty for a suite, or if another metric was
   * asked for.
   */
  public static List<String> of(ComparisonResult result) {
    WorkloadRuns workload = result.baseFirst().get(0);
    String time = workload.elapsedTime();
    if (result.workloads().size() > 1
        || !result.mainMetric(workload).equals(time)
        || !isComplete(workload.side(0), time)) {
      return List.of();
    }
    List<Effect> effects = Compared.effects(workload, side -> 0, time);
    List<Integer> changed =
        IntStream.range(1, effects.size())
            .filter(i -> isComplete(workload.side(i), time) && effects.get(i).counts())
            .boxed()
            .toList();
    Comparator<Integer> byChange = Comparator.comparingDouble(i -> effects.get(i).change());
    return Stream.concat(
            changed.stream().filter(i -> effects.get(i).change() < 0).min(byChange).stream(),
            changed.stream().filter(i -> effects.get(i).change() > 0).max(byChange).stream())
        .map(i -> sentence(workload, workload.side(i), effects.get(i)))
        .toList();
  }

  /** The mean of the surviving runs alone would be biased. */
  private static boolean isComplete(Side side, String time) {
    Sample sample = side.sample(time);
    return side.kills() == 0
        && side.failures().isEmpty()
        && sample.seeds() == side.seeds().size()
        && sample.average() > 0;
  }

  private static String sentence(WorkloadRuns workload, Side side, Effect effect) {
    double before = workload.side(0).sample(workload.elapsedTime()).average();
    double after = side.sample(workload.elapsedTime()).average();
    String settings =
        side.settings().entrySet().stream()
            .filter(each -> !workload.side(0).settings().entrySet().contains(each))
            .map(Object::toString)
            .collect(Collectors.joining(" and "));
    String change =
        before >= LEAST_FACTOR * after
            ? "is " + Figures.decimal(before / after, 1) + " times as fast"
            : after >= LEAST_FACTOR * before
                ? "takes " + Figures.decimal(after / before, 1) + " times as long"
                : "takes "
                    + Figures.percent(Math.abs(after / before - 1))
                    + (after < before ? " less time" : " more time");
    return "%s %s with %s: %s instead of %s%s."
        .formatted(
            subject(workload),
            change,
            Failures.oneLine(settings.isEmpty() ? "the patched settings" : settings),
            Figures.duration(after),
            Figures.duration(before),
            Grade.suffix(side.grade(workload.side(0), workload.elapsedTime(), effect)));
  }

  private static String subject(WorkloadRuns workload) {
    List<String> foreground =
        workload
            .experiments()
            .flatMap(experiment -> experiment.processes().stream())
            .flatMap(
                process ->
                    process.tasks().stream()
                        .filter(task -> !task.background())
                        .map(task -> process.name() + "." + task.name()))
            .distinct()
            .limit(2)
            .toList();
    return ElapsedTime.subject(
        workload.elapsedTime(), foreground.size() == 1 ? foreground.get(0) : "The slowest task");
  }
}
