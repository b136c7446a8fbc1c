package io.faultline.study.report;

import static io.faultline.actors.observe.Measured.Better.LOWER;
import static io.faultline.actors.observe.Measured.Quantity.COUNT;
import static io.faultline.actors.observe.Measured.Quantity.NANOS;
import static io.faultline.actors.observe.Measured.Quantity.SHARE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.faultline.actors.machine.MachineMetrics;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.Collapse;
import io.faultline.actors.observe.Measured;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Collapse} of a run, as {@code summary.json} has it. A number that is unknown is null
 * or NaN.
 *
 * @param tasks how many count as collapsed
 * @param nanos the longest time that one task spent in episodes
 * @param share the largest share of a task's time
 * @param hiddenAdjacentMisses of all tasks
 * @param timeline the longest episodes of each task; these are no metrics
 */
record CollapseSummary(
    @Measured(value = COUNT, better = LOWER) @Nullable Long tasks,
    @Measured(value = NANOS, better = LOWER) @Nullable Long nanos,
    @Measured(value = SHARE, better = LOWER) double share,
    @Measured(value = COUNT, better = LOWER) @Nullable Long hiddenAdjacentMisses,
    List<Episode> timeline) {

  private static final int MOST_EPISODES = 100;

  /**
   * The collapse of one task.
   *
   * @param firstNanos when the first episode began; null without one
   * @param cause null without an episode
   * @param hitsSpentByOthers in its episodes or just before them
   */
  record OfTask(
      @Measured(value = NANOS, better = LOWER) @Nullable Long nanos,
      @Measured(value = SHARE, better = LOWER) double share,
      @Measured(COUNT) @Nullable Integer episodes,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Measured(NANOS) @Nullable Long firstNanos,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String cause,
      @Measured(value = COUNT, better = LOWER) @Nullable Long misses,
      @Measured(COUNT) @Nullable Long missesAlone,
      @Measured(COUNT) @Nullable Long hitsSpentByOthers,
      @Measured(value = COUNT, better = LOWER) @Nullable Long hiddenAdjacentMisses) {

    static OfTask of(MachineReport.TaskReport task) {
      Collapse collapse = task.collapse();
      if (!collapse.isKnown()) {
        return new OfTask(null, Double.NaN, null, null, null, null, null, null, null);
      }
      boolean replayed = collapse.replay() == Collapse.Replay.MADE;
      List<Collapse.Episode> all = collapse.episodes();
      return new OfTask(
          collapse.nanos(),
          task.collapsedShare(),
          all.size(),
          all.isEmpty() ? null : all.get(0).fromNanos(),
          all.isEmpty() ? null : collapse.cause().word(),
          replayed ? collapse.misses() : null,
          replayed ? collapse.missesAlone() : null,
          collapse.sum(Collapse.Episode::hitsSpentByOthers),
          replayed ? collapse.hiddenAdjacentMisses() : null);
    }
  }

  record Episode(
      String task,
      @Measured(NANOS) long fromNanos,
      @Measured(NANOS) long toNanos,
      String cause,
      @Measured(COUNT) long misses,
      @Measured(COUNT) long missesAlone,
      @Measured(COUNT) long hitsSpentByOthers,
      @Measured(COUNT) long hiddenAdjacentMisses) {}

  static CollapseSummary of(MachineReport report) {
    return new CollapseSummary(
        whole("collapse.tasks", report),
        whole("collapse.nanos", report),
        MachineMetrics.value("collapse.share", report),
        whole("collapse.hiddenAdjacentMisses", report),
        report.tasks().stream()
            .flatMap(task -> longest(task).stream())
            .sorted(Comparator.comparingLong(Episode::fromNanos))
            .toList());
  }

  private static @Nullable Long whole(String metric, MachineReport report) {
    double value = MachineMetrics.value(metric, report);
    return Double.isNaN(value) ? null : (long) value;
  }

  private static List<Episode> longest(MachineReport.TaskReport task) {
    return task.collapse().episodes().stream()
        .sorted(Comparator.comparingLong(Collapse.Episode::nanos).reversed())
        .limit(MOST_EPISODES)
        .map(
            one ->
                new Episode(
                    task.process() + "." + task.spec().name(),
                    one.fromNanos(),
                    one.toNanos(),
                    one.cause().word(),
                    one.misses(),
                    one.missesAlone(),
                    one.hitsSpentByOthers(),
                    one.hiddenAdjacentMisses()))
        .toList();
  }
}
