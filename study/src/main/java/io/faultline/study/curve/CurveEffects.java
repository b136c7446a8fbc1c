package io.faultline.study.curve;

import io.faultline.study.grade.Grade;
import io.faultline.study.measure.Difference;
import io.faultline.study.measure.Differences;
import io.faultline.study.measure.Differences.Pair;
import io.faultline.study.measure.Measurements;
import io.faultline.study.metrics.Metrics;
import io.faultline.study.stats.Effect;
import io.faultline.study.stats.Unit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the lines of a curve with each other, and the points of each line. */
final class CurveEffects {

  /** A line that wins this many paired runs and loses none is named even without significance. */
  private static final int NOTABLE_WINS = 10;

  private final Measurements measured;
  private final String metric;
  private final int seeds;
  private final int points;
  private final int lines;
  private final int sign;
  private final Map<Pair, Differences.Row> rows = new HashMap<>();

  /** The line that is ahead at a point. */
  private record Leader(
      int line, boolean large, boolean significant, boolean unanimous, List<Grade> grades) {}

  CurveEffects(Measurements measured, String metric) {
    this.measured = measured;
    this.metric = metric;
    this.seeds = measured.seeds();
    this.points = measured.axes().x().size();
    this.lines = measured.axes().lines().size();
    int better = Metrics.better(metric);
    Unit unit = Metrics.unit(metric);
    this.sign = better != 0 ? better : unit == Unit.RATE || unit == Unit.SHARE ? 1 : -1;
    List<Pair> pairs = new ArrayList<>();
    for (int base = 0; base < lines; base++) {
      for (int line = base; line < lines; line++) {
        for (int point = 0; point < points; point++) {
          pairs.add(new Pair(side(base, point), side(line, point)));
        }
      }
    }
    Differences.of(measured, metric, pairs).rows().forEach(row -> rows.put(row.pair(), row));
  }

  /** How a line differs from an earlier one, point by point. */
  List<Difference> between(int base, int line) {
    return IntStream.range(0, points)
        .mapToObj(point -> at(base, line, point).difference())
        .toList();
  }

  /** The ranges in which one line is ahead. Those with a lead that is too small come last. */
  List<Curve.Lead> leads() {
    List<Curve.Lead> leads = new ArrayList<>();
    List<Optional<Leader>> leaders = IntStream.range(0, points).mapToObj(this::leader).toList();
    addLeads(leaders, 0, points, leads);
    leads.sort(Comparator.comparing(Curve.Lead::small));
    return leads;
  }

  private void addLeads(
      List<Optional<Leader>> leaders, int start, int end, List<Curve.Lead> leads) {
    int from = start;
    while (from < end) {
      Leader first = leaders.get(from).orElse(null);
      List<Leader> range =
          leaders.subList(from, end).stream()
              .takeWhile(Optional::isPresent)
              .flatMap(Optional::stream)
              .takeWhile(
                  each ->
                      first != null && each.line() == first.line() && each.large() == first.large())
              .toList();
      if (!range.isEmpty()) {
        int wins = range.stream().allMatch(Leader::unanimous) ? range.size() * seeds : 0;
        if (wins >= NOTABLE_WINS || range.stream().allMatch(Leader::significant)) {
          leads.add(lead(range, from, wins));
        } else {
          addLeads(
              leaders.stream().map(each -> each.filter(Leader::significant)).toList(),
              from,
              from + range.size(),
              leads);
        }
      }
      from += Math.max(1, range.size());
    }
  }

  private Curve.Lead lead(List<Leader> range, int from, int wins) {
    return new Curve.Lead(
        measured.axes().lines().get(range.get(0).line()).name(),
        sign > 0,
        label(from),
        label(from + range.size() - 1),
        range.size(),
        !range.get(0).large(),
        wins,
        IntStream.range(0, range.size())
            .filter(i -> !range.get(i).significant())
            .mapToObj(i -> label(from + i))
            .toList(),
        Grade.weakest(range.stream().flatMap(each -> each.grades().stream()).toList())
            .orElse(null));
  }

  private Optional<Leader> leader(int point) {
    List<Integer> ranked =
        IntStream.range(0, lines)
            .filter(line -> Double.isFinite(average(line, point)))
            .boxed()
            .sorted(Comparator.comparingDouble(line -> -sign * average(line, point)))
            .toList();
    if (ranked.size() < 2) {
      return Optional.empty();
    }
    int best = ranked.get(0);
    boolean large = true;
    boolean significant = true;
    boolean unanimous = true;
    List<Grade> grades = new ArrayList<>();
    for (int rival : ranked.subList(1, ranked.size())) {
      Difference difference = at(Math.min(best, rival), Math.max(best, rival), point).difference();
      int ahead = best > rival ? sign : -sign;
      if (difference.obstacle() != null || difference.effect().isWithinLockError()) {
        return Optional.empty();
      }
      Stream.ofNullable(difference.grade()).forEach(grades::add);
      large &= difference.effect().isLarge() && !difference.effect().isWithinModelError();
      significant &= direction(difference) == ahead;
      unanimous &=
          Arrays.stream(difference.changes()).filter(change -> ahead * change > 0).count() == seeds;
    }
    return significant || unanimous
        ? Optional.of(new Leader(best, large, significant, unanimous, grades))
        : Optional.empty();
  }

  /** Which changes along a line are significant. */
  Curve.Course course(int line) {
    List<Integer> known =
        IntStream.range(0, points)
            .filter(point -> Double.isFinite(average(line, point)))
            .boxed()
            .toList();
    if (known.size() < 2) {
      return new Curve.Course(false, false, false, null);
    }
    int first = side(line, known.get(0));
    int last = side(line, known.get(known.size() - 1));
    List<Difference> fromEnds =
        family(
            known.stream()
                .sorted(Comparator.comparingDouble(point -> average(line, point)))
                .flatMap(
                    point -> Stream.of(first, last).map(end -> new Pair(end, side(line, point))))
                .toList());
    Difference whole = family(List.of(new Pair(first, last))).get(0);
    return new Curve.Course(
        direction(whole) != 0,
        fromEnds.stream().limit(2).allMatch(each -> direction(each) < 0),
        fromEnds.stream().skip(fromEnds.size() - 2L).allMatch(each -> direction(each) > 0),
        whole.obstacle() == null ? whole.grade() : null);
  }

  /** The sign of a change, or 0 if it may be chance. A file sets one seed if nothing varies. */
  private int direction(Difference difference) {
    Effect effect = difference.effect();
    return effect.isBeyondChance() || seeds == 1 ? (int) Math.signum(effect.change()) : 0;
  }

  private List<Difference> family(List<Pair> pairs) {
    return Differences.of(measured, metric, pairs).rows().stream()
        .map(Differences.Row::difference)
        .toList();
  }

  /** A line at one point, against itself or an earlier line. */
  Differences.Row at(int base, int line, int point) {
    return Objects.requireNonNull(rows.get(new Pair(side(base, point), side(line, point))));
  }

  private int side(int line, int point) {
    return line * points + point;
  }

  private double average(int line, int point) {
    return at(line, line, point).sample().average();
  }

  private String label(int point) {
    return measured.axes().x().value(point).name();
  }
}
