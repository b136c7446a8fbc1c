package io.faultline.study.capture;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.faultline.study.grade.Grade;
import io.faultline.study.grade.Grading;
import io.faultline.study.grade.Rule;
import io.faultline.study.grade.Shift;
import io.faultline.study.grade.Unrecorded;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * What a change does to a capture's replays. Changes are relative, and compare the means of the
 * seeds.
 *
 * @param setting its keys for {@code --set}, separated by spaces
 * @param waitChange of the time that all threads spend in swap-ins
 * @param timeChange of the threads' elapsed times, added up
 * @param readChange of the pages read from swap
 * @param gainers the groups that wait less, starting with the largest gain
 * @param losers the groups that wait longer, starting with the largest loss
 * @param helps whether it is worth recommending
 * @param grade of the change of the wait
 */
public record Prediction(
    String setting,
    double waitChange,
    List<Double> waitChangeBySeed,
    double timeChange,
    double readChange,
    List<OfGroup> gainers,
    List<OfGroup> losers,
    boolean helps,
    Grade grade,
    @JsonIgnore Change change) {

  /** This gain of a trapped, scattered or capped group is enough, if the total wait falls too. */
  private static final Rule CURE = Rule.ofMeans(0.25);

  private static final Rule WITH_CURE = Rule.ofMeans(0.01);

  private static final double WASTE = 0.25;

  /** A group with less of the wait is left out. Its elapsed time is mostly that of the capture. */
  private static final double LEAST_SHARE = 0.01;

  /** The effect on some {@link NamedThreads}. */
  public record OfGroup(String name, double waitChange) {}

  /** Replays with the same seeds. */
  private record Sides(List<Replay> before, List<Replay> after) {
    double change(ToLongFunction<Replay> time) {
      return mean(after, time) / mean(before, time) - 1;
    }

    List<Double> bySeed() {
      return IntStream.range(0, before.size())
          .mapToObj(
              seed ->
                  new Sides(List.of(before.get(seed)), List.of(after.get(seed)))
                      .change(Replay::waitNanos))
          .toList();
    }

    Grade grade(ToLongFunction<Replay> time, Set<Unrecorded> unrecorded) {
      return Grading.of(
          Grade.Subject.TIME,
          Rule.REPLAY.exceedsError(change(time)) ? Grade.Claim.CHANGED : Grade.Claim.UNCHANGED,
          Shift.between(
              before.stream().mapToDouble(time::applyAsLong).toArray(),
              after.stream().mapToDouble(time::applyAsLong).toArray(),
              true),
          unrecorded);
    }

    OfGroup effectOn(NamedThreads group) {
      return new OfGroup(group.name(), change(replay -> replay.timesOf(group).waitNanos()));
    }

    /** A seed in which a thread was lucky before the change is judged by the mean. */
    boolean losesWithSomeSeed() {
      double usual = mean(before, Replay::waitNanos);
      return IntStream.range(0, before.size())
          .anyMatch(
              seed ->
                  after.get(seed).waitNanos()
                      > (1 + Rule.REPLAY.modelError())
                          * Math.max(usual, (double) before.get(seed).waitNanos()));
    }

    private static double mean(List<Replay> replays, ToLongFunction<Replay> time) {
      return Math.max(1, replays.stream().mapToLong(time).average().orElseThrow());
    }
  }

  /** Compares replays with the same seeds. */
  public static Prediction of(
      Change change,
      List<NamedThreads> groups,
      List<Replay> before,
      List<Replay> after,
      Set<Unrecorded> unrecorded) {
    Sides sides = new Sides(before, after);
    // Among very many groups, none need have that share.
    List<NamedThreads> waiting =
        NamedThreads.withShare(groups, Math.min(LEAST_SHARE, 0.5 / groups.size()));
    Comparator<OfGroup> byChange = Comparator.comparingDouble(OfGroup::waitChange);
    List<OfGroup> effects =
        waiting.stream()
            .map(sides::effectOn)
            .filter(each -> Rule.REPLAY.exceedsError(each.waitChange))
            .sorted(byChange)
            .toList();
    double waitChange = sides.change(Replay::waitNanos);
    boolean cures =
        groups.get(0).suffers() && gains(CURE, sides.effectOn(groups.get(0)).waitChange);
    return new Prediction(
        String.join(" ", change.keys()),
        waitChange,
        sides.bySeed(),
        sides.change(replay -> elapsed(waiting, replay).sum()),
        sides.change(Replay::pagesRead),
        effects.stream().filter(each -> each.waitChange < 0).toList(),
        effects.stream().filter(each -> each.waitChange > 0).sorted(byChange.reversed()).toList(),
        gains(cures ? WITH_CURE : Rule.REPLAY, waitChange)
            && !sides.losesWithSomeSeed()
            && sides.change(replay -> elapsed(waiting, replay).max().orElseThrow())
                <= Rule.REPLAY.modelError(),
        sides.grade(Replay::waitNanos, unrecorded),
        change);
  }

  /**
   * Whether a gain is bought with many further reads. During reclaim, those evict pages that are in
   * use, and a capture does not show these.
   */
  public boolean gainsByWaste() {
    return helps && readChange > WASTE;
  }

  static boolean gains(Rule rule, double change) {
    return change < 0 && rule.isLarge(change);
  }

  private static LongStream elapsed(List<NamedThreads> groups, Replay replay) {
    return groups.stream()
        .flatMap(each -> each.members().stream())
        .mapToLong(thread -> replay.times().get(thread).elapsedNanos());
  }
}
