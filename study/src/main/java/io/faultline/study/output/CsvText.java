package io.faultline.study.output;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.jspecify.annotations.Nullable;

/** A table in CSV that is being written. */
public final class CsvText {

  private static final CSVFormat FORMAT = CSVFormat.RFC4180;

  /**
   * What a spreadsheet takes for one, and is no number with a sign. Apostrophes before it count
   * too, so that {@link #unescaped} can tell the user's from the one that was added.
   */
  private static final Pattern FORMULA =
      Pattern.compile("'*+([=@\t\r]|[+-](?![0-9.]+([eE][+-]?[0-9]+)?$))");

  private final StringBuilder text = new StringBuilder();
  private List<?> lastCells = List.of();

  /** Starts a table with these columns. The header and every row end with the {@link Stamp}. */
  public static CsvText stamped(List<String> columns) {
    return stamped(columns, List.of());
  }

  /** The same, with a last column for the warnings about the table if there are any. */
  public static CsvText stamped(List<String> columns, List<String> warnings) {
    return stamped(columns, List.of(), warnings);
  }

  /**
   * The same with columns that a later release has added. They follow the stamp, so that no column
   * moves.
   */
  public static CsvText stamped(List<String> columns, List<String> added, List<String> warnings) {
    List<String> header = new ArrayList<>(columns);
    header.addAll(Stamp.columns());
    List<Object> cells = new ArrayList<>(Stamp.cells());
    if (!warnings.isEmpty()) {
      header.add("warning");
      cells.add(String.join(" ", warnings));
    }
    header.addAll(added);
    CsvText table = new CsvText().row(header);
    table.lastCells = cells;
    return table;
  }

  /**
   * Adds a line; whole numbers have no fraction, and a text that a spreadsheet would compute has an
   * apostrophe before it, which makes it a text there.
   */
  public CsvText row(List<?> cells) {
    return row(cells, List.of());
  }

  /** The same with the cells of the added columns. */
  public CsvText row(List<?> cells, List<?> added) {
    Object[] line =
        Stream.of(cells, lastCells, added).flatMap(List::stream).map(CsvText::printed).toArray();
    text.append(FORMAT.format(line)).append('\n');
    return this;
  }

  private static @Nullable Object printed(@Nullable Object cell) {
    if (cell instanceof Double figure) {
      return number(figure);
    }
    return cell instanceof String words ? escaped(words) : cell;
  }

  /** A text as a cell: it has an apostrophe before it if a spreadsheet would compute it. */
  public static String escaped(String words) {
    return FORMULA.matcher(words).lookingAt() ? "'" + words : words;
  }

  /** The text of which {@link #escaped} made a cell. */
  static String unescaped(String cell) {
    return cell.startsWith("'") && FORMULA.matcher(cell).lookingAt() ? cell.substring(1) : cell;
  }

  /** A finished table with a last column for the divisor of the size, unless that is 1. */
  public static String withScale(String table, String column, int divisor) {
    if (divisor == 1) {
      return table;
    }
    StringBuilder text = new StringBuilder();
    try (CSVParser rows = CSVParser.parse(table, FORMAT)) {
      for (CSVRecord row : rows) {
        text.append(FORMAT.format(row.toList().toArray()));
        text.append(',')
            .append(row.getRecordNumber() == 1 ? column : String.valueOf(divisor))
            .append('\n');
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }

  /** The table, each line with its end. */
  public String render() {
    return text.toString();
  }

  private static String number(double figure) {
    return figure == Math.rint(figure) && Math.abs(figure) < 1e15
        ? String.valueOf((long) figure)
        : String.valueOf(figure);
  }
}
