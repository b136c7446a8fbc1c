package io.faultline.lab.compare;

import io.faultline.lab.output.CsvText;
import io.faultline.lab.output.Terminal;
import io.faultline.lab.output.TextTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.DoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A curve as a reader wants to see it. */
final class CurveTables {

  private final Curve curve;
  private final DoubleFunction<String> printed;

  CurveTables(Curve curve) {
    this.curve = curve;
    this.printed = curve.unit().column(averages(curve));
  }

  /** The text. */
  String render(Terminal terminal) {
    boolean several = curve.lines().size() > 1;
    StringBuilder text = new StringBuilder();
    curve.lines().forEach(line -> text.append(knee(line, several)));
    text.append(several ? leaders() : "");
    curve
        .lines()
        .forEach(
            line ->
                text.append(
                    course(line, several ? "With \"" + line.name() + "\", it" : curve.metric())));
    curve.lines().forEach(line -> text.append(kills(line, several)));
    text.append('\n');
    text.append(curve.title())
        .append("\n")
        .append(curve.metric())
        .append(", ")
        .append(curve.average())
        .append(" of ")
        .append(curve.seeds())
        .append(
            curve.seeds() == 1
                ? " seed\n\n"
                : " seeds; +- is the 95 % confidence interval, relative to the mean\n\n");
    text.append(several ? CurvePlot.of(curve, terminal) : "")
        .append(points(several).render(terminal));
    text.append(several ? "\n" + crossovers(terminal) : "");
    if (curve.failedRuns() > 0) {
      text.append(curve.failedRuns()).append(" runs failed and are excluded from the results.\n");
    }
    return text.toString();
  }

  /** The name of a line as it is shown. */
  static String label(Curve.Line line) {
    return line.name().equals(Policy.UNCHANGED.name()) ? "unchanged" : line.name();
  }

  /** All values that a curve has. */
  static List<Double> averages(Curve curve) {
    return curve.lines().stream()
        .flatMap(line -> line.points().stream())
        .flatMap(point -> Stream.ofNullable(point.average()))
        .toList();
  }

  /** Which line is the lowest where, or of a rate or a share the highest. */
  private String leaders() {
    boolean highest = curve.unit() == Unit.RATE || curve.unit() == Unit.SHARE;
    List<Curve.Point> points = curve.lines().get(0).points();
    List<String> stretches = new ArrayList<>();
    int from = 0;
    for (int i = 0; i < points.size(); i++) {
      String leader = leader(i, highest);
      if (i + 1 == points.size() || !leader.equals(leader(i + 1, highest))) {
        if (!leader.isEmpty()) {
          stretches.add(
              curve.metric()
                  + (highest ? " is highest" : " is lowest")
                  + " with \""
                  + leader
                  + "\" at "
                  + curve.x()
                  + " "
                  + points.get(from).label()
                  + (from == i ? "" : " to " + points.get(i).label())
                  + ".\n");
        }
        from = i + 1;
      }
    }
    return stretches.isEmpty()
        ? "No line is significantly ahead in " + curve.metric() + ".\n"
        : String.join("", stretches)
            + (IntStream.range(0, points.size()).anyMatch(i -> leader(i, highest).isEmpty())
                ? "Elsewhere, no line is significantly ahead.\n"
                : "");
  }

  /** The first line at a point; empty if another ties with it. */
  private String leader(int at, boolean highest) {
    List<Curve.Line> lines =
        curve.lines().stream().filter(line -> line.points().get(at).average() != null).toList();
    List<String> names =
        lines.stream()
            .map(line -> line.points().get(at))
            .min(Comparator.comparingDouble(point -> highest ? -average(point) : average(point)))
            .map(
                first ->
                    lines.stream()
                        .filter(line -> ties(first, line.points().get(at)))
                        .map(Curve.Line::name)
                        .toList())
            .orElse(List.of());
    return names.size() == 1 ? names.get(0) : "";
  }

  /** Whether the bands overlap, or the lock model cannot tell the points apart. */
  private static boolean ties(Curve.Point first, Curve.Point other) {
    boolean limited = first.limit() != null || other.limit() != null;
    return (reaches(first, other) && reaches(other, first))
        || (limited
            && Math.abs(average(first) - average(other))
                < Rule.LOCK_ERROR * Math.abs(average(other)));
  }

  private static boolean reaches(Curve.Point one, Curve.Point other) {
    return Objects.requireNonNullElse(one.high(), average(one))
        >= Objects.requireNonNullElse(other.low(), average(other));
  }

  /** Where a line begins and ends, and where it turns by more than its band. */
  private String course(Curve.Line line, String subject) {
    List<Curve.Point> points =
        line.points().stream().filter(point -> point.average() != null).toList();
    if (points.isEmpty()) {
      return subject + " has no values.\n";
    }
    Curve.Point first = points.get(0);
    Curve.Point last = points.get(points.size() - 1);
    Curve.Point least = Collections.min(points, Comparator.comparingDouble(CurveTables::average));
    Curve.Point most = Collections.max(points, Comparator.comparingDouble(CurveTables::average));
    if (average(least) == average(most)) {
      return subject + " stays at " + printed.apply(average(first)) + ".\n";
    }
    return subject
        + " goes from "
        + told(first, curve.lines().size() > 1 ? "" : curve.x() + " ")
        + " to "
        + told(last, "")
        + (reaches(least, first) || reaches(least, last)
            ? ""
            : ". Its minimum is " + told(least, ""))
        + (reaches(first, most) || reaches(last, most) ? "" : ". Its maximum is " + told(most, ""))
        + (reaches(least, most) ? ". The change is not significant.\n" : ".\n");
  }

  /** The ranges of the axis in which a process was killed; empty if there are none. */
  private String kills(Curve.Line line, boolean several) {
    List<Curve.Point> points = line.points();
    List<String> ranges = new ArrayList<>();
    int from = 0;
    for (int i = 0; i < points.size(); i++) {
      if (points.get(i).runsWithKill() == 0) {
        from = i + 1;
      } else if (i + 1 == points.size() || points.get(i + 1).runsWithKill() == 0) {
        ranges.add(points.get(from).label() + (from == i ? "" : " to " + points.get(i).label()));
      }
    }
    return ranges.isEmpty()
        ? ""
        : "%s process was killed at %s %s.\n"
            .formatted(
                several ? "With \"" + line.name() + "\", a" : "A",
                curve.x(),
                String.join(", ", ranges));
  }

  /** Where locks begin to limit a line, and where another lock takes over; empty if none does. */
  private String knee(Curve.Line line, boolean several) {
    StringBuilder text = new StringBuilder();
    LockLimit before = null;
    for (Curve.Point point : line.points()) {
      LockLimit limit = point.limit();
      if (limit == null) {
        continue;
      }
      if (before == null) {
        text.append(several ? "With \"" + line.name() + "\", the" : "The")
            .append(" knee is at %s %s. ".formatted(curve.x(), point.label()))
            .append("The limit there is %s.\n".formatted(LockLimit.withShare(limit)));
      } else if (!Objects.equals(limit.lock(), before.lock())) {
        text.append(
            "  At %s, the limit becomes %s.\n".formatted(point.label(), LockLimit.named(limit)));
      }
      before = limit;
    }
    if (before != null) {
      return text.toString();
    }
    return hasKnee() && line.points().stream().anyMatch(point -> point.average() != null)
        ? "With \"" + line.name() + "\", no lock limits any point.\n"
        : "";
  }

  private boolean hasKnee() {
    return curve.lines().stream().anyMatch(line -> line.knee() != null);
  }

  private String told(Curve.Point point, String axis) {
    return printed.apply(average(point)) + " at " + axis + point.label();
  }

  private static double average(Curve.Point point) {
    return Objects.requireNonNullElse(point.average(), 0.0);
  }

  private TextTable points(boolean several) {
    TextTable table = new TextTable().right(curve.x());
    curve
        .lines()
        .forEach(
            line ->
                table.right(
                    line.name().equals(Policy.UNCHANGED.name()) && !several
                        ? "mean"
                        : label(line)));
    if (!several) {
      table.bars();
    }
    double most = averages(curve).stream().reduce(Double.MIN_VALUE, Math::max);
    List<Curve.Point> first = curve.lines().get(0).points();
    for (int i = 0; i < first.size(); i++) {
      List<Object> cells = new ArrayList<>();
      cells.add(first.get(i).label());
      for (Curve.Line line : curve.lines()) {
        Curve.Point point = line.points().get(i);
        cells.add((point.runsWithKill() > 0 ? "(killed) " : "") + cell(point));
      }
      if (!several) {
        cells.add(average(first.get(i)) / most);
      }
      table.row(cells.toArray());
    }
    return table;
  }

  private String cell(Curve.Point point) {
    Double average = point.average();
    Double low = point.low();
    Double high = point.high();
    if (average == null) {
      return "-";
    }
    if (low == null || high == null || average == 0) {
      return printed.apply(average);
    }
    double reach = Math.max(high - average, average - low) / Math.abs(average);
    return printed.apply(average) + String.format(Locale.ROOT, " +-%4.1f %%", 100 * reach);
  }

  private String crossovers(Terminal terminal) {
    TextTable table =
        new TextTable()
            .left("lower before")
            .left("lower after")
            .right("at")
            .right("intervals overlap");
    for (Curve.Crossover crossover : curve.crossovers()) {
      table.row(
          crossover.lowerBefore(),
          crossover.lowerAfter(),
          place(crossover.x()),
          place(crossover.from()) + " to " + place(crossover.to()));
    }
    String others =
        curve.passings() == 0
            ? ""
            : "Lines also cross "
                + curve.passings()
                + (curve.passings() == 1 ? " time" : " times")
                + " where the confidence intervals overlap. This may be noise.\n";
    return (table.isEmpty()
            ? "There is no significant crossover.\n"
            : "crossovers\n" + table.render(terminal))
        + others;
  }

  private String place(double x) {
    return String.format(Locale.ROOT, "%.3g", x)
        + (curve.xUnit().isEmpty() ? "" : " " + curve.xUnit());
  }

  /** The points of curves over the same quantity as CSV, a line for each. */
  static String csv(Curve... curves) {
    CsvText text =
        CsvText.stamped(
            List.of("x", "stated", "line", curves[0].average(), "low", "high", "seeds"));
    List<Curve.Line> lines = Arrays.stream(curves).flatMap(c -> c.lines().stream()).toList();
    for (Curve.Line line : lines) {
      for (Curve.Point point : line.points()) {
        text.row(
            Arrays.asList(
                point.x(),
                point.label(),
                line.name(),
                point.average(),
                point.low(),
                point.high(),
                point.seeds()));
      }
    }
    return text.render();
  }
}
