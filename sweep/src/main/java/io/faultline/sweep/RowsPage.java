package io.faultline.sweep;

import java.util.List;

/**
 * Some of what was recorded, in the order in which it was.
 *
 * @param columns lists of metrics that the rows have; each goes once, for all of its rows
 * @param entries rows and how they came about
 * @param next where the next page begins
 * @param last whether there is nothing more for now
 * @param submittedAtMillis when the sweep was submitted; 0 unless this is its first page
 * @param error why there are no rows; empty if nothing is wrong
 */
public record RowsPage(
    List<String[]> columns,
    List<Entry> entries,
    long next,
    boolean last,
    long submittedAtMillis,
    String error)
    implements RemoteMessage {

  /** Copies the lists. */
  public RowsPage {
    columns = List.copyOf(columns);
    entries = List.copyOf(entries);
  }

  /** A page without rows, after which there is none. */
  static RowsPage none(long from, String error) {
    return new RowsPage(List.of(), List.of(), from, true, 0, error);
  }

  /** This with the names of the metrics in each row. */
  RowsPage named() {
    return new RowsPage(
        List.of(),
        entries.stream().map(entry -> entry.named(columns)).toList(),
        next,
        last,
        submittedAtMillis,
        error);
  }

  /**
   * A row.
   *
   * @param columns number of the page's list that names its figures; -1 if it names them itself, or
   *     has none
   * @param dropped whether this came late, when the point had been recorded, and is no part of the
   *     result
   */
  public record Entry(PointRow row, int columns, PointRun run, boolean dropped)
      implements RemoteMessage {

    Entry numbered(int point) {
      return new Entry(row.numbered(point), columns, run, dropped);
    }

    private Entry named(List<String[]> lists) {
      return columns < 0 ? this : new Entry(row.named(lists.get(columns)), -1, run, dropped);
    }
  }
}
