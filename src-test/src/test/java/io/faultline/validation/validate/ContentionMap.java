package io.faultline.validation.validate;

import java.util.List;
import java.util.Locale;

/** Draws the map of contention as a table of colored cells. */
final class ContentionMap {

  record Point(TrapCell cell, ScanOutcome outcome) {}

  private static final double[] BOUNDS = {1.1, 1.5, 2, 3, 5};
  private static final String[] COLORS = {
    "#f4f4f4", "#fee8c8", "#fdd49e", "#fdbb84", "#fc8d59", "#ef6548"
  };
  private static final int WIDTH = 44;
  private static final int HEIGHT = 28;
  private static final int PANEL_WIDTH = 300;
  private static final int PANEL_HEIGHT = 210;
  private static final int PANELS_IN_A_ROW = 3;
  private static final int CELLS = TrapCell.LOOKUPS.size() * TrapCell.THINK_MICROS.size();

  private final StringBuilder svg = new StringBuilder();

  private ContentionMap() {}

  static String svg(List<Point> points) {
    return new ContentionMap().draw(points);
  }

  private String draw(List<Point> points) {
    int width = PANELS_IN_A_ROW * PANEL_WIDTH + 10;
    int height = points.size() / CELLS / PANELS_IN_A_ROW * PANEL_HEIGHT + 80;
    add(
        "<svg xmlns='http://www.w3.org/2000/svg' width='%d' height='%d' font-family='sans-serif' font-size='12'>",
        width, height);
    add("<rect width='%d' height='%d' fill='white'/>", width, height);
    title(
        12,
        24,
        "Time of a scan with shared readahead state, as a multiple of its time with its own");
    text(
        12,
        44,
        "Columns are the number of lookups, and rows their think time. Each cell is a mean of ten emulated seeds on NVMe.");
    text(12, 62, "In a framed cell, the lookups miss three or more times during one read.");
    for (int i = 0; i < points.size(); i++) {
      TrapCell cell = points.get(i).cell();
      int column = TrapCell.LOOKUPS.indexOf(cell.lookups());
      int row = TrapCell.THINK_MICROS.indexOf(cell.thinkMicros());
      int x = 66 + i / CELLS % PANELS_IN_A_ROW * PANEL_WIDTH + column * WIDTH;
      int y = 130 + i / CELLS / PANELS_IN_A_ROW * PANEL_HEIGHT + row * HEIGHT;
      if (row == 0) {
        text(x + 17, y - 8, String.valueOf(cell.lookups()));
      }
      if (column == 0) {
        text(x - 54, y + 18, cell.thinkMicros() + " us");
      }
      if (i % CELLS == 0) {
        String drive = cell.spread() == 0 ? "Constant drive" : "Spread " + cell.spread();
        title(x - 54, y - 30, drive + ", scan thinks " + cell.workMicros() + " us");
      }
      cell(points.get(i).outcome(), x, y);
    }
    return svg + "</svg>\n";
  }

  private void cell(ScanOutcome outcome, int x, int y) {
    int shade = 0;
    while (shade < BOUNDS.length && Math.round(10 * outcome.slowdown()) / 10.0 >= BOUNDS[shade]) {
      shade++;
    }
    add(
        "<rect x='%d' y='%d' width='%d' height='%d' fill='%s' stroke='%s'/>",
        x, y, WIDTH - 3, HEIGHT - 3, COLORS[shade], outcome.isPastBoundary() ? "black" : "none");
    text(x + 11, y + 17, factor(outcome.slowdown()));
  }

  static String factor(double value) {
    return String.format(Locale.ROOT, "%.1f", value);
  }

  private void title(int x, int y, String words) {
    add("<text x='%d' y='%d' font-weight='bold'>%s</text>", x, y, words);
  }

  private void text(int x, int y, String words) {
    add("<text x='%d' y='%d'>%s</text>", x, y, words);
  }

  @SuppressWarnings("AnnotateFormatMethod") // Error Prone's annotations are not a dependency.
  private void add(String element, Object... values) {
    svg.append(String.format(Locale.ROOT, element, values)).append('\n');
  }
}
