package io.faultline.study.report;

import static io.faultline.actors.observe.Measured.Quantity.COUNT;
import static io.faultline.actors.observe.Measured.Quantity.NANOS;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonValue;
import io.faultline.actors.observe.Measured;
import io.faultline.study.output.ChangeText;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * What sharing readahead state costs or saves: the key {@code sharing} of {@code summary.json}.
 *
 * @param scope the value of {@code readahead.scope} in the run
 * @param seeds the pairs of a run and its control
 * @param effects the most important first; empty without a control
 * @param obstacle why there is no verdict; null if nothing prevented one
 * @param userClass whether the heuristic is a user's, which may keep further state
 */
public record SharingSummary(
    String scope,
    @Measured(COUNT) int seeds,
    List<Effect> effects,
    @Nullable Obstacle obstacle,
    @JsonIgnore boolean userClass,
    @JsonIgnore Commands commands) {

  /** The seeds that the report rests on. An obstacle leaves only that of the run itself. */
  int judgedSeeds() {
    return obstacle == null ? seeds : 1;
  }

  /** What prevents a verdict. */
  public enum Obstacle {
    LARGE("the run is too large for an automatic control run"),
    HEAP("the Java heap has no room for a control run"),
    ALGORITHM("this heuristic has no equivalent with a state for each task"),
    SCHEDULE("the schedule would hold the threads of a control run at other faults"),
    CONTROL_KILLED("a process is killed if each task has its own state"),
    SEED_KILLED("a process is killed with another seed"),
    UNFINISHED("some work did not finish in one of the compared runs");

    final String reason;

    Obstacle(String reason) {
      this.reason = reason;
    }

    @JsonValue
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** The shell commands that select the experiment, to which options can be appended. */
  public record Commands(String run, String compare) {
    /** For an experiment that no command line has named. */
    public static final Commands UNKNOWN = of("faultline run EXPERIMENT");

    /** From a command {@code run} whose options {@code compare} has too. */
    public static Commands of(String run) {
      return new Commands(run, run.replaceFirst(" run ", " compare "));
    }
  }

  /**
   * The effect on some {@link Sharers}. The lists have a time for each seed, starting with that of
   * the run.
   *
   * @param perAccess whether they are background tasks or have a duration, so that their times are
   *     per access
   * @param unequalRuns whether their difference may be due to the different lengths of the runs
   */
  public record Effect(
      String name,
      List<String> members,
      String metric,
      boolean perAccess,
      SharingVerdict verdict,
      boolean unequalRuns,
      @Measured(NANOS) List<Double> sharedNanos,
      @Measured(NANOS) List<Double> ownNanos) {

    /**
     * Foreground work comes first. Within it, a direction comes first, and then the larger effect.
     */
    public static final Comparator<Effect> BY_IMPORTANCE =
        Comparator.comparing(Effect::perAccess)
            .thenComparing(each -> !each.verdict.hasDirection())
            .thenComparing(each -> each.verdict == SharingVerdict.SAME)
            .thenComparingDouble(each -> -ChangeText.factor(each.meanRatio()));

    /** Judges the times of all seeds, unless the sample is incomplete. */
    public static Effect of(
        Sharers who, List<Sharers.Time> shared, List<Sharers.Time> own, boolean complete) {
      SharingVerdict verdict =
          SharingVerdict.of(
              shared.stream().mapToDouble(Sharers.Time::nanos).toArray(),
              own.stream().mapToDouble(Sharers.Time::nanos).toArray());
      // The longer a background task runs, the more of its pages it finds in memory.
      double longer = ratio(shared, own, Sharers.Time::elapsedNanos);
      boolean unequal =
          who.openEnded()
              && verdict != SharingVerdict.SAME
              && SharingVerdict.isLarge(longer)
              && (longer > 1) == (ratio(shared, own, Sharers.Time::nanos) < 1);
      return new Effect(
          who.name(),
          who.members(),
          who.metric(),
          who.openEnded(),
          complete && !unequal ? verdict : SharingVerdict.UNDECIDED,
          unequal,
          shared.stream().map(Sharers.Time::nanos).toList(),
          own.stream().map(Sharers.Time::nanos).toList());
    }

    private static double ratio(
        List<Sharers.Time> shared, List<Sharers.Time> own, ToDoubleFunction<Sharers.Time> time) {
      return shared.stream().mapToDouble(time).sum() / own.stream().mapToDouble(time).sum();
    }

    /** The mean time with sharing, divided by that without. */
    public double meanRatio() {
      return sharedNanos.stream().reduce(0.0, Double::sum)
          / ownNanos.stream().reduce(0.0, Double::sum);
    }

    double ratio(int seed) {
      return sharedNanos.get(seed) / ownNanos.get(seed);
    }

    /** Whether more seeds might give a verdict. */
    public boolean needsSeeds() {
      return verdict == SharingVerdict.UNDECIDED && !unequalRuns;
    }
  }
}
