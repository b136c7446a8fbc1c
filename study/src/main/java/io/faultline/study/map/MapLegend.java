package io.faultline.study.map;

import static io.faultline.study.output.Canvas.BLACK;
import static io.faultline.study.output.Canvas.END;
import static io.faultline.study.output.Canvas.MIDDLE;
import static io.faultline.study.output.Canvas.START;

import io.faultline.study.chart.DivergingScale;
import io.faultline.study.chart.SvgChart;
import io.faultline.study.chart.TextStyle;
import io.faultline.study.grade.Grade;
import io.faultline.study.map.RatioMap.Verdict;
import io.faultline.study.output.Evidence;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;

/** Draws the color scale of a map, and explains the symbols that its panels use. */
final class MapLegend {

  private static final TextStyle TEXT = new TextStyle(11, false);
  private static final int BAR_WIDTH = 432;
  private static final int BAR_HEIGHT = 12;
  private static final int BAR_STEP = 6;
  private static final int SYMBOL = 22;
  private static final int GAP = 16;

  /** Draws a symbol around a point. */
  private interface Symbol {
    void at(int x, int y);
  }

  private final RatioMap map;
  private final MapWords words;
  private final MapCanvas canvas;
  private final int width;
  private int right;
  private int top;

  private MapLegend(RatioMap map, MapWords words, MapCanvas canvas, int width) {
    this.map = map;
    this.words = words;
    this.canvas = canvas;
    this.width = width;
  }

  /** Draws from the origin, and returns the height. */
  static int draw(RatioMap map, MapWords words, Evidence evidence, MapCanvas canvas, int width) {
    MapLegend legend = new MapLegend(map, words, canvas, width);
    legend.bar();
    legend.keys();
    legend.paragraph(SvgChart.EMULATED + " " + evidence.line());
    return legend.top;
  }

  private void bar() {
    MapScale scale = MapScale.of(map);
    int left = (width - BAR_WIDTH) / 2;
    Verdict low = scale.sign() > 0 ? Verdict.SECOND_LOSES : Verdict.FIRST_LOSES;
    Verdict high = scale.sign() > 0 ? Verdict.FIRST_LOSES : Verdict.SECOND_LOSES;
    List<String> lowName = TEXT.wrap(words.loser(low), BAR_WIDTH / 2 - SYMBOL);
    List<String> highName = TEXT.wrap(words.loser(high), BAR_WIDTH / 2 - SYMBOL);
    top = Math.max(lowName.size(), highName.size()) * TEXT.leading();
    canvas.loser(left + 4, top - TEXT.leading() / 2, low, BLACK);
    canvas.loser(left + BAR_WIDTH - 4, top - TEXT.leading() / 2, high, BLACK);
    canvas.lines(left + 12, top - lowName.size() * TEXT.leading(), lowName, TEXT, START);
    canvas.lines(
        left + BAR_WIDTH - 12, top - highName.size() * TEXT.leading(), highName, TEXT, END);
    top += 3;
    for (int x = 0;
        x < BAR_WIDTH;
        x += BAR_STEP) { // Each reaches to the end, so there are no seams.
      double position = scale.sign() * ((2.0 * x + BAR_STEP) / BAR_WIDTH - 1);
      canvas.rect(left + x, top, BAR_WIDTH - x, BAR_HEIGHT, DivergingScale.fill(position));
    }
    canvas.frame(left, top, BAR_WIDTH, BAR_HEIGHT);
    top += BAR_HEIGHT;
    List<Double> ticks = scale.ticks();
    for (int i = 0; i < ticks.size(); i++) {
      int x = left + i * BAR_WIDTH / (ticks.size() - 1);
      BigDecimal tick = BigDecimal.valueOf(ticks.get(i)).round(new MathContext(3));
      canvas.line("M%s %sv3".formatted(x, top), BLACK, 0.75);
      canvas.text(x, top + 11, tick.stripTrailingZeros().toPlainString(), TEXT, MIDDLE, BLACK);
    }
    top = canvas.lines(width / 2, top + 20, TEXT.wrap(words.quotient(), width), TEXT, MIDDLE) + 10;
  }

  private void keys() {
    if (map.panels().stream().anyMatch(panel -> !panel.boundary().isEmpty())) {
      key(
          "boundary: where a side begins to lose",
          (x, y) -> canvas.boundary("M%s %sh14".formatted(x - 7, y)));
    }
    if (map.panels().stream().anyMatch(panel -> !CauseRegion.borders(panel).isEmpty())) {
      key("the cause changes", (x, y) -> canvas.causeBorder("M%s %sh17".formatted(x - 8, y)));
    }
    if (map.cells().anyMatch(cell -> cell.verdict() == Verdict.UNDECIDED)) {
      key(
          "undecided: too few runs to tell whether a side loses",
          (x, y) -> {
            canvas.hatch(x - 8, y - 6, 16, 12, BLACK);
            canvas.frame(x - 8, y - 6, 16, 12);
          });
    }
    if (map.cells().anyMatch(cell -> cell.verdict() == Verdict.ALIKE)) {
      key(
          "no triangle: alike within the model's error",
          (x, y) -> {
            canvas.rect(x - 8, y - 6, 16, 12, DivergingScale.fill(0));
            canvas.frame(x - 8, y - 6, 16, 12);
          });
    }
    List<Grade.Level> levels = words.levels();
    if (levels.size() > 1) {
      levels.forEach(
          level -> key(level.toString(), (x, y) -> canvas.grade(x + 4, y, level, BLACK)));
    }
    endLine();
    for (int i = 0; i < map.marks().size(); i++) {
      int index = i;
      key(map.marks().get(i).label(), (x, y) -> canvas.mark(x, y, index));
    }
    endLine();
    map.causes()
        .forEach(
            cause -> paragraph(MapWords.capitalized(cause.label()) + ": " + cause.meaning() + "."));
    words.footnotes().forEach(this::paragraph);
    paragraph(words.reading());
  }

  /** Keys follow each other in a line while they fit. */
  private void key(String name, Symbol symbol) {
    if (right + SYMBOL + TEXT.width(name) > width) {
      endLine();
    }
    List<String> lines = TEXT.wrap(name, width - SYMBOL);
    symbol.at(right + 8, top + TEXT.leading() / 2);
    top = canvas.lines(right + SYMBOL, top, lines, TEXT, START) - TEXT.leading();
    right += SYMBOL + TEXT.width(name) + GAP;
  }

  private void endLine() {
    if (right > 0) {
      top += TEXT.leading() + 4;
      right = 0;
    }
  }

  private void paragraph(String text) {
    top = canvas.lines(0, top, TEXT.wrap(text, width), TEXT, START) + 2;
  }
}
