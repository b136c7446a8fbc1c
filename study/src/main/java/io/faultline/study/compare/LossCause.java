package io.faultline.study.compare;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Why one readahead setting loses against another, as the counts of their runs show. */
public enum LossCause {
  OVERWRITTEN_POSITION("another thread's miss replaced the previous position"),
  SPENT_HITS("other threads used up the hits that the reader had earned"),
  SCATTERED_PAGES("the next page is not in the next slot, so a window of slots misses it"),
  /** The only cause that describes the winner. */
  BORROWED_HITS("threads that share a state open their windows with each other's hits");

  /** The loser's misses must exceed the winner's by this share, or they explain little. */
  private static final double MORE_MISSES = 0.05;

  /** The events behind a cause must number this share of the misses that it explains. */
  private static final double LEAST_SHARE = 1.0 / 3;

  private static final Pattern OF_TASK = Pattern.compile("tasks\\.[^.]+\\.[^.]+\\.");

  private final String meaning;

  LossCause(String meaning) {
    this.meaning = meaning;
  }

  /** Its name in JSON and CSV, such as {@code spent-hits}. */
  @JsonValue
  public String word() {
    return label().replace(' ', '-');
  }

  /** Its name in a figure, such as {@code spent hits}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /** A clause that explains the label. */
  public String meaning() {
    return meaning;
  }

  /**
   * The metrics that runs must keep, so that a difference in a metric can be explained. There are
   * none unless it measures speed or major faults.
   */
  public static List<String> metricsFor(String metric) {
    return MetricCatalog.metric(metric).speed() || metric.endsWith("pgmajfault")
        ? Arrays.stream(CauseMetrics.values()).map(count -> count.in(scope(metric))).toList()
        : List.of();
  }

  /**
   * The cause of the loser's additional misses. It is empty if the runs lack the {@link #metricsFor
   * metrics}, or if the sides differ too little in all of them.
   *
   * @param metric in which the loser is worse
   */
  public static Optional<LossCause> of(String metric, List<Reading> loser, List<Reading> winner) {
    if (metricsFor(metric).isEmpty()) {
      return Optional.empty();
    }
    ToDoubleFunction<CauseMetrics> won = count -> mean(winner, count.in(scope(metric)));
    ToDoubleFunction<CauseMetrics> more =
        count -> mean(loser, count.in(scope(metric))) - won.applyAsDouble(count);
    // An unknown count is NaN, with which every comparison is false.
    double misses = more.applyAsDouble(CauseMetrics.MISSES);
    if (!(misses > MORE_MISSES * won.applyAsDouble(CauseMetrics.MISSES))) {
      return Optional.empty();
    }
    double least = LEAST_SHARE * misses;
    double fromSharing = Math.max(0, more.applyAsDouble(CauseMetrics.MISSES_FROM_SHARING));
    double hidden = more.applyAsDouble(CauseMetrics.HIDDEN_ADJACENT_MISSES);
    double spent = more.applyAsDouble(CauseMetrics.HITS_SPENT_BY_OTHERS);
    double jumps = more.applyAsDouble(CauseMetrics.SLOT_JUMPS);
    // One early loss of hits can last forever, which only the replay shows.
    double events = Math.max(hidden, spent);
    boolean interfered = events >= least || (events > 0 && fromSharing >= least);
    double leftAlone = misses - fromSharing;
    boolean scattered = leftAlone >= least && jumps >= LEAST_SHARE * leftAlone;
    // If both apply, the layout comes first where its runs are shorter than the winner's windows.
    if (scattered && (!interfered || jumps > won.applyAsDouble(CauseMetrics.MISSES))) {
      return Optional.of(SCATTERED_PAGES);
    }
    if (interfered) {
      return Optional.of(hidden > spent ? OVERWRITTEN_POSITION : SPENT_HITS);
    }
    // Threads that share a state always exchange hits, so the replay must confirm the gain.
    double saved = -won.applyAsDouble(CauseMetrics.MISSES_FROM_SHARING);
    double borrowed = -more.applyAsDouble(CauseMetrics.HITS_BORROWED);
    return Math.min(saved, borrowed) >= least ? Optional.of(BORROWED_HITS) : Optional.empty();
  }

  /** A metric of one task is explained by that task's counts, and any other by the foreground's. */
  private static String scope(String metric) {
    Matcher task = OF_TASK.matcher(metric);
    return task.lookingAt() ? task.group() : "";
  }

  private static double mean(List<Reading> runs, String metric) {
    return runs.stream()
        .map(run -> run.value(metric))
        .filter(Objects::nonNull)
        .mapToDouble(Double::doubleValue)
        .average()
        .orElse(Double.NaN);
  }
}
