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

  /** The loser must have this many times the winner's misses, or misses explain little. */
  private static final double MORE_MISSES = 1.05;

  /** A cause must account for this share of the loser's additional misses. */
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
   * The cause that accounts for most of the loser's additional misses. It is empty if the runs lack
   * the {@link #metricsFor metrics}, or if no cause accounts for a third.
   *
   * @param metric in which the loser is worse
   */
  public static Optional<LossCause> of(String metric, List<Reading> loser, List<Reading> winner) {
    if (metricsFor(metric).isEmpty()) {
      return Optional.empty();
    }
    ToDoubleFunction<CauseMetrics> lost = count -> mean(loser, count.in(scope(metric)));
    ToDoubleFunction<CauseMetrics> won = count -> mean(winner, count.in(scope(metric)));
    ToDoubleFunction<CauseMetrics> more =
        count -> lost.applyAsDouble(count) - won.applyAsDouble(count);
    // Each comparison is false for an unknown count, which is NaN.
    if (!(lost.applyAsDouble(CauseMetrics.MISSES)
        > MORE_MISSES * won.applyAsDouble(CauseMetrics.MISSES))) {
      return Optional.empty();
    }
    double hidden = more.applyAsDouble(CauseMetrics.HIDDEN_ADJACENT_MISSES);
    double spent = more.applyAsDouble(CauseMetrics.HITS_SPENT_BY_OTHERS);
    double fromSharing =
        Math.min(
            lost.applyAsDouble(CauseMetrics.MISSES_FROM_SHARING),
            more.applyAsDouble(CauseMetrics.MISSES_FROM_SHARING));
    LossCause found = null;
    double most = LEAST_SHARE * more.applyAsDouble(CauseMetrics.MISSES);
    for (LossCause cause : values()) {
      double misses =
          switch (cause) {
            case OVERWRITTEN_POSITION -> hidden > Math.max(0, spent) ? fromSharing : 0;
            case SPENT_HITS -> spent > 0 && spent >= hidden ? fromSharing : 0;
            case SCATTERED_PAGES -> more.applyAsDouble(CauseMetrics.SCATTERED_MISSES);
            case BORROWED_HITS -> -more.applyAsDouble(CauseMetrics.HITS_BORROWED);
          };
      if (misses > most) {
        found = cause;
        most = misses;
      }
    }
    return Optional.ofNullable(found);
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
