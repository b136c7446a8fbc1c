package io.faultline.app;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The lines that a page shows of a command's output. They must follow one another in the output,
 * except where a line {@code ...} marks an omission. Inside a line, {@code ...} matches any text.
 * Blank lines, and the output before the first line and after the last, are ignored.
 *
 * @param varies whether the numbers depend on the host or the wall clock, and are not compared
 */
record Excerpt(String text, boolean varies) {

  private static final String OMITTED = "...";
  private static final int NOWHERE = -1;

  // The weights of an alignment: find every line, then keep neighbours together, then keep numbers.
  private static final int FOUND = 10_000;
  private static final int ADJACENT = 100;
  private static final int IDENTICAL = 1;

  private static final Pattern NUMBER =
      Pattern.compile(
          "\\b[0-9a-f]{12,}\\b|[-+±<]?\\d+(\\.\\d+)?( ?(ns|us|µs|ms|s|min|h|[KMGT]iB|[kMG]?B|k|M)\\b)?");

  /** A verdict or a grade, as a cell of a table or in parentheses. */
  private static final Pattern VERDICT =
      Pattern.compile(
          "(?<=  |\\()(faster|slower|better|worse|higher|lower|REGRESSION|unchanged|inconclusive"
              + "|too small|within lock error|reproduced|direction only|undecided|contradicted"
              + "|firm|tentative|not validated)\\?{0,2}(?=  |[,)]|$)");

  /** What is wrong with this excerpt of the output; empty if nothing is. */
  List<String> mismatches(String output) {
    List<String> shown = text.lines().toList();
    List<String> printed = nonBlank(output);
    int[] places = align(shown, printed, varies ? Excerpt::shape : String::stripTrailing);
    List<String> mismatches = new ArrayList<>();
    for (int line = 0; line < shown.size(); line++) {
      if (isContent(shown.get(line)) && places[line] == NOWHERE) {
        mismatches.add("not printed: " + shown.get(line));
      } else if (followsGap(shown, places, line)) {
        mismatches.add("a line '...' is missing before: " + shown.get(line));
      }
    }
    return mismatches;
  }

  /**
   * The same lines with the numbers, verdicts and spacing of the output, and with every omission
   * marked. A line that has no counterpart in the output stays as it is.
   */
  Excerpt refreshed(String output) {
    if (mismatches(output).isEmpty()) {
      return this;
    }
    List<String> shown = text.lines().toList();
    List<String> printed = nonBlank(output);
    int[] places = align(shown, printed, line -> shape(VERDICT.matcher(line).replaceAll("")));
    StringBuilder fresh = new StringBuilder();
    for (int line = 0; line < shown.size(); line++) {
      if (followsGap(shown, places, line)) {
        fresh.append(OMITTED).append('\n');
      }
      boolean stays = places[line] == NOWHERE || shown.get(line).contains(OMITTED);
      fresh.append(stays ? shown.get(line) : printed.get(places[line])).append('\n');
    }
    return new Excerpt(fresh.toString(), varies);
  }

  private static List<String> nonBlank(String output) {
    return output.lines().filter(line -> !line.isBlank()).map(String::stripTrailing).toList();
  }

  private static boolean isContent(String line) {
    return !line.isBlank() && !line.strip().equals(OMITTED);
  }

  /** A line without what a change of the model moves: numbers, units, bars, markers, spacing. */
  private static String shape(String line) {
    return NUMBER
        .matcher(line)
        .replaceAll("0")
        .replaceAll("[\\s#*\\u2580-\\u259f]+", "")
        .replaceAll("([-=─])\\1+", "$1");
  }

  private static boolean followsGap(List<String> shown, int[] places, int line) {
    int before = line - 1;
    while (before >= 0 && shown.get(before).isBlank()) {
      before--;
    }
    return before >= 0
        && places[line] != NOWHERE
        && places[before] != NOWHERE
        && places[line] != places[before] + 1;
  }

  /** A choice of printed lines for the shown lines up to {@code line}, linked backwards. */
  private record Alignment(int score, int line, int place, @Nullable Alignment before) {

    Alignment orBetter(Alignment other) {
      return other.score > score ? other : this;
    }
  }

  /** For each shown line, the index of its printed line in the best alignment, or NOWHERE. */
  private static int[] align(List<String> shown, List<String> printed, UnaryOperator<String> form) {
    List<String> forms = printed.stream().map(form).toList();
    Alignment none = new Alignment(0, NOWHERE, NOWHERE, null);
    Alignment[] endingAt = new Alignment[printed.size()];
    Arrays.fill(endingAt, none);
    Alignment best = none;
    boolean mayOmit = true;
    for (int line = 0; line < shown.size(); line++) {
      String wanted = shown.get(line);
      if (!isContent(wanted)) {
        mayOmit |= !wanted.isBlank();
        continue;
      }
      Pattern pattern = pattern(form.apply(wanted));
      Alignment[] next = endingAt.clone();
      Alignment earlier = none;
      for (int place = 0; place < printed.size(); place++) {
        if (pattern.matcher(forms.get(place)).matches()) {
          Alignment from = earlier;
          int score = from.score();
          if (!mayOmit && place > 0 && endingAt[place - 1].score() + ADJACENT > score) {
            from = endingAt[place - 1];
            score = from.score() + (from.line() == NOWHERE ? 0 : ADJACENT);
          }
          score += FOUND + (printed.get(place).equals(wanted) ? IDENTICAL : 0);
          Alignment found = new Alignment(score, line, place, from);
          next[place] = next[place].orBetter(found);
          best = best.orBetter(found);
        }
        earlier = earlier.orBetter(endingAt[place]);
      }
      endingAt = next;
      mayOmit = false;
    }
    int[] places = new int[shown.size()];
    Arrays.fill(places, NOWHERE);
    for (Alignment step = best; step.before() != null; step = step.before()) {
      places[step.line()] = step.place();
    }
    return places;
  }

  private static Pattern pattern(String line) {
    return Pattern.compile(
        Arrays.stream(line.split(Pattern.quote(OMITTED), -1))
            .map(Pattern::quote)
            .collect(joining(".*")));
  }
}
