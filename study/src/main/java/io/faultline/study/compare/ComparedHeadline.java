package io.faultline.study.compare;

import io.faultline.study.grade.Grade;
import io.faultline.study.output.ChangeText;
import io.faultline.study.output.Failures;
import io.faultline.study.output.Figures;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The sentences with which a comparison of one workload's time opens. */
public final class ComparedHeadline {
  private ComparedHeadline() {}

  /**
   * The largest gain and the largest loss that count. Empty for a suite, or if another metric was
   * asked for.
   *
   * @param graded whether each sentence ends with its grade
   */
  public static List<String> of(ComparisonResult result, boolean graded) {
    WorkloadRuns workload = result.baseFirst().get(0);
    String time = workload.elapsedTime();
    if (result.workloads().size() > 1
        || !result.mainMetric(workload).equals(time)
        || workload.side(0).kills() > 0) {
      return List.of();
    }
    List<Difference> changed =
        Difference.among(workload, side -> 0, time).stream()
            .filter(each -> each.counts() && each.other().kills() == 0)
            .filter(each -> each.before().average() > 0 && each.after().average() > 0)
            .toList();
    Comparator<Difference> byChange = Comparator.comparingDouble(each -> each.effect().change());
    return Stream.concat(
            changed.stream().filter(each -> each.effect().change() < 0).min(byChange).stream(),
            changed.stream().filter(each -> each.effect().change() > 0).max(byChange).stream())
        .map(each -> sentence(workload, each, graded))
        .toList();
  }

  private static String sentence(WorkloadRuns workload, Difference difference, boolean graded) {
    double before = difference.before().average();
    double after = difference.after().average();
    String settings =
        ComparedFindings.named(difference.other().settings(), difference.base().settings());
    return "%s %s with %s: %s instead of %s%s."
        .formatted(
            subject(workload),
            ChangeText.predicate(after / before),
            Failures.oneLine(settings.isEmpty() ? "the patched settings" : settings),
            Figures.duration(after),
            Figures.duration(before),
            graded ? Grade.suffix(difference.grade()) : "");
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
