package io.faultline.study.output;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.DoubleFunction;

/** The columns and rows of a table. A {@link Renderer} lays them out. */
public final class TextTable implements Block {

  enum Kind {
    WORDS,
    FIGURES,
    TIMES,
    BARS
  }

  record Column(String header, Kind kind, List<String> cells, Set<Integer> strongRows) {}

  /** A cell that is emphasized, in a format that has emphasis. */
  public record Strong(String text) {}

  private final List<Column> columns = new ArrayList<>();

  /** Adds a column of words, which are wrapped where there is no room for them. */
  public TextTable left(String header) {
    return column(header, Kind.WORDS);
  }

  /** Adds a column of figures, which are never broken. */
  public TextTable right(String header) {
    return column(header, Kind.FIGURES);
  }

  /**
   * Adds a column whose cells are numbers of nanoseconds; all are printed in one unit, and NaN as a
   * dash.
   */
  public TextTable times(String header) {
    return column(header, Kind.TIMES);
  }

  /** Adds a column whose cells are shares, 0 to 1, drawn as bars in the room that is left. */
  public TextTable bars() {
    return column("", Kind.BARS);
  }

  /** Adds a row of as many cells as there are columns. */
  public TextTable row(Object... cells) {
    for (int i = 0; i < columns.size(); i++) {
      Column column = columns.get(i);
      if (cells[i] instanceof Strong strong) {
        column.strongRows().add(column.cells().size());
        column.cells().add(strong.text());
      } else {
        column.cells().add(String.valueOf(cells[i]));
      }
    }
    return this;
  }

  @Override
  public boolean isEmpty() {
    return rows() == 0;
  }

  @Override
  public String in(Renderer renderer) {
    return renderer.table(this);
  }

  int rows() {
    return columns.isEmpty() ? 0 : columns.get(0).cells().size();
  }

  /** The table in a width; what goes into a file takes {@link Terminal#UNBOUNDED}. */
  public String render(Terminal terminal) {
    return in(terminal);
  }

  List<Column> withoutBars() {
    return printed().stream().filter(column -> column.kind() != Kind.BARS).toList();
  }

  List<Column> printed() {
    return columns.stream()
        .map(column -> column.kind() == Kind.TIMES ? inOneUnit(column) : column)
        .toList();
  }

  private static Column inOneUnit(Column times) {
    List<Double> nanos = times.cells().stream().map(Double::valueOf).toList();
    DoubleFunction<String> printed =
        Figures.durations(nanos.stream().filter(each -> !each.isNaN()).toList());
    return new Column(
        times.header(),
        Kind.FIGURES,
        nanos.stream().map(each -> each.isNaN() ? "-" : printed.apply(each)).toList(),
        times.strongRows());
  }

  private TextTable column(String header, Kind kind) {
    columns.add(new Column(header, kind, new ArrayList<>(), new HashSet<>()));
    return this;
  }
}
