package io.faultline.actors.hold;

import io.faultline.protocol.SwapEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Shows an interleaving with a column for each thread. Time runs downwards. */
public final class StepTable {

  /** A longer interleaving is cut down to about this many steps. */
  private static final int MOST_ROWS = 30;

  private static final String GAP = " | ";

  private StepTable() {}

  /** The table of all steps, or of the holds and the last steps if there are many. */
  public static String of(List<Step> steps) {
    BitSet shown = holds(steps);
    shown.set(Math.max(0, steps.size() - MOST_ROWS), steps.size());
    return format(steps, shown, "the holds and the last events");
  }

  /** The table up to a time. If it is long, it has only the holds and the last steps on a slot. */
  public static String ofSlot(List<Step> all, long entry, long untilNanos) {
    List<Step> steps = all.stream().filter(step -> step.nanos() <= untilNanos).toList();
    if (steps.size() <= MOST_ROWS) {
      return of(steps);
    }
    BitSet shown = holds(steps);
    Arrival later = null;
    for (int i = steps.size() - 1, rows = 0; i >= 0 && rows < MOST_ROWS; i--) {
      Arrival arrival = steps.get(i).arrival();
      // A writeback that fails is tried again and again.
      if (arrival.entries().contains(entry) && (!arrival.equals(later) || shown.get(i))) {
        later = arrival;
        shown.set(i);
        rows++;
      }
    }
    return format(
        steps, shown, "the holds and the last events on slot " + SwapEntry.toString(entry));
  }

  /** Each hold, and the step with which its thread continued. */
  private static BitSet holds(List<Step> steps) {
    BitSet rows = new BitSet();
    for (int i = 0; i < steps.size(); i++) {
      if (steps.get(i).held()) {
        int thread = steps.get(i).arrival().thread();
        rows.set(i);
        IntStream.range(i + 1, steps.size())
            .filter(later -> steps.get(later).arrival().thread() == thread)
            .findFirst()
            .ifPresent(rows::set);
      }
    }
    return rows;
  }

  private static String format(List<Step> steps, BitSet shown, String selection) {
    if (shown.isEmpty()) {
      return "No thread has reached a point.\n";
    }
    List<String> head = new ArrayList<>(List.of("time (us)"));
    shown.stream()
        .mapToObj(i -> steps.get(i).arrival().name())
        .distinct()
        .sorted()
        .forEach(head::add);
    List<String[]> rows = new ArrayList<>();
    rows.add(head.toArray(String[]::new));
    for (Step step : shown.stream().mapToObj(steps::get).toList()) {
      String[] row = new String[head.size()];
      Arrays.fill(row, "");
      row[0] = String.format(Locale.ROOT, "%.3f", step.nanos() / 1e3);
      String function = step.arrival().at().toString();
      row[head.indexOf(step.arrival().name())] =
          (step.held() ? "HELD before " : "") + function + ": " + step.arrival().detail();
      rows.add(row);
    }
    return shown.cardinality() == steps.size()
        ? aligned(rows)
        : "Of " + steps.size() + " events, these are " + selection + ":\n" + aligned(rows);
  }

  private static String aligned(List<String[]> rows) {
    int[] widths = new int[rows.get(0).length];
    for (String[] row : rows) {
      for (int column = 0; column < widths.length; column++) {
        widths[column] = Math.max(widths[column], row[column].length());
      }
    }
    StringBuilder table = new StringBuilder();
    for (String[] row : rows) {
      StringBuilder line = new StringBuilder(" ".repeat(widths[0] - row[0].length()) + row[0]);
      for (int column = 1; column < widths.length; column++) {
        line.append(GAP).append(row[column]);
        line.append(" ".repeat(widths[column] - row[column].length()));
      }
      table.append(line.toString().stripTrailing()).append('\n');
    }
    return table.toString();
  }
}
