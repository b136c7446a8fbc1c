package io.faultline.study.map;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.grid.Axes;
import io.faultline.config.grid.Axes.Variant;
import io.faultline.config.grid.Axis;
import io.faultline.config.grid.Axis.Value;
import io.faultline.study.chart.DivergingScale;
import io.faultline.study.chart.TextStyle;
import io.faultline.study.grade.Unrecorded;
import io.faultline.study.map.RatioMap.Cell;
import io.faultline.study.map.RatioMap.Mark;
import io.faultline.study.map.RatioMap.Panel;
import io.faultline.study.measure.WorkloadRuns.Side;
import io.faultline.study.metrics.LossCause;
import io.faultline.study.metrics.Reading;
import io.faultline.study.output.Evidence;
import java.awt.geom.AffineTransform;
import java.awt.geom.Rectangle2D;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

class MapFigureTest {

  private static final String ODD = " <b>&\"x\", größe=日本語.processes.svc.tasks.WWW";
  private static final Evidence EVIDENCE = Evidence.UNKNOWN.withSeeds(3);

  /** By column: the first side loses, the second loses, alike, undecided, and refused. */
  private static Side side(Variant place, boolean first) {
    int column = Integer.parseInt(place.values().get(1).settings().getOrDefault("x", "")) % 5;
    if (column == 4) {
      return new Side(place.settings(), null, List.of(), "a setting is refused");
    }
    List<Reading> runs =
        LongStream.rangeClosed(1, 3)
            .mapToObj(
                seed -> {
                  double[] factors = {4, 0.5, 1, seed * seed / 3.0};
                  double value = 1e8 * (first ? factors[column] : 1);
                  return Reading.stored(
                      seed, "fifo", Map.of("slowest", value, "throughput", value), null);
                })
            .toList();
    return new Side(
        place.settings(), null, runs, null, column == 1 ? Set.of(Unrecorded.UNKNOWN) : Set.of());
  }

  private static Axis dimension(String key, int count, String suffix) {
    return new Axis(
        key + suffix,
        IntStream.range(0, count)
            .mapToObj(i -> new Value(key + i + suffix, null, Map.of(key, String.valueOf(i))))
            .toList());
  }

  private static RatioMap map(
      String metric, int columns, int rows, int sides, int settings, String suffix) {
    Axes axes =
        Axes.map(
            dimension("side", sides, suffix).values(),
            dimension("x", columns, suffix),
            dimension("y", rows, suffix),
            settings == 1 ? List.of() : List.of(dimension("z", settings, suffix)));
    List<Side> all =
        axes.variants().stream()
            .map(at -> side(at, at.values().get(0).equals(axes.lines().get(0))))
            .toList();
    return RatioMap.of(RatioMapTest.measured(axes, all), "Title" + suffix.repeat(3), metric);
  }

  /** Each loss gets a cause, which changes after two rows. Eight marks share a cell. */
  private static RatioMap annotated(RatioMap map, String suffix) {
    List<Panel> panels = new ArrayList<>();
    for (Panel panel : map.panels()) {
      List<Cell> cells = new ArrayList<>();
      for (Cell c : panel.cells()) {
        LossCause cause = c.y() < 2 ? LossCause.OVERWRITTEN_POSITION : LossCause.SPENT_HITS;
        cells.add(
            new Cell(
                c.x(),
                c.y(),
                c.first(),
                c.second(),
                c.ratio(),
                c.low(),
                c.high(),
                c.seeds(),
                c.verdict(),
                c.note(),
                c.grade(),
                c.typicalSeed(),
                c.verdict().isLoss() ? cause : null));
      }
      panels.add(
          new Panel(
              panel.title(),
              panel.first(),
              panel.second(),
              panel.further(),
              cells,
              panel.boundary()));
    }
    List<Mark> marks = new ArrayList<>();
    IntStream.range(0, 8).forEach(i -> marks.add(new Mark("program " + i + suffix, i / 20.0, 0.9)));
    marks.addAll(
        List.of(
            new Mark("row", null, 0.0),
            new Mark("same row", null, 0.2),
            new Mark("column", 99.0, null)));
    return new RatioMap(
        map.title(),
        map.experiment(),
        map.metric(),
        map.unit(),
        map.better(),
        map.xAxis(),
        map.yAxis(),
        map.further(),
        panels,
        marks,
        false);
  }

  private static Element parsed(RatioMap map) throws Exception {
    return DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(new InputSource(new StringReader(MapFigure.svg(map, EVIDENCE))))
        .getDocumentElement();
  }

  private static List<Element> all(Element root, String tag) {
    NodeList found = root.getElementsByTagName(tag);
    return IntStream.range(0, found.getLength()).mapToObj(i -> (Element) found.item(i)).toList();
  }

  private static List<Element> ofClass(Element root, String name) {
    return all(root, "*").stream().filter(each -> each.getAttribute("class").equals(name)).toList();
  }

  private static List<String> texts(Element root) {
    return all(root, "text").stream().map(Element::getTextContent).toList();
  }

  private static String fill(Element cell) {
    return all(cell, "rect").get(0).getAttribute("fill");
  }

  @Test
  void aCellShowsItsFiguresAndCanBeFoundByItsIndexes() throws Exception {
    Element svg = parsed(map("slowest", 5, 2, 3, 1, ""));
    List<Element> cells = ofClass(svg, "cell");
    Element last = cells.get(19);

    assertThat(cells).hasSize(20);
    assertThat(List.of("data-panel", "data-x", "data-y").stream().map(last::getAttribute))
        .containsExactly("1", "4", "1");
    assertThat(texts(cells.get(0))).containsExactly("4.00", "4.00–4.00");
    assertThat(all(cells.get(0), "title").get(0).getTextContent())
        .isEqualTo(
            "side0 / side1, x x0, y y0: side0 loses (firm); ratio 4.00, interval 4.00–4.00; 3 seeds.");
    assertThat(cells.stream().limit(5).map(cell -> ofClass(cell, "hatch").size()))
        .containsExactly(0, 0, 0, 1, 0);
    assertThat(texts(last)).containsExactly("no value", "note 1");
    assertThat(ofClass(all(svg, "g").get(1), "boundary")).hasSize(1);
    assertThat(texts(ofClass(svg, "legend").get(0)))
        .contains(
            "side0 loses",
            "side1 or side2 loses",
            "undecided: too few runs to tell whether a side loses",
            "firm",
            "not validated",
            "Note 1: a setting is refused.")
        .anyMatch(line -> line.contains("Evidence: "));
    assertThat(all(svg, "desc").get(0).getTextContent()).contains("side0 loses by");
  }

  @Test
  void theColorFollowsTheLoserAndTheLogarithmOfTheRatio() throws Exception {
    assertThat(
            ofClass(parsed(map("slowest", 3, 1, 2, 1, "")), "cell").stream()
                .map(MapFigureTest::fill))
        .containsExactly(DivergingScale.fill(1), DivergingScale.fill(-0.5), DivergingScale.fill(0));
    assertThat(
            ofClass(parsed(map("throughput", 3, 1, 2, 1, "")), "cell").stream()
                .map(MapFigureTest::fill))
        .containsExactly(DivergingScale.fill(-1), DivergingScale.fill(0.5), DivergingScale.fill(0));
  }

  @Test
  void eachRegionIsLabelledOnceAndEachMarkIsExplained() throws Exception {
    Element svg = parsed(annotated(map("slowest", 2, 4, 2, 1, ""), ODD));

    assertThat(ofClass(svg, "cause").stream().map(label -> String.join(" ", texts(label))))
        .containsExactly(
            "overwritten position", "overwritten position", "spent hits", "spent hits");
    assertThat(ofClass(svg, "mark")).hasSize(11);
    assertThat(texts(ofClass(svg, "legend").get(0))).contains("H", "program 7" + ODD);
  }

  @ParameterizedTest
  @CsvSource({
    "1,1,2,1,true",
    "2,2,17,1,true",
    "5,3,3,3,true",
    "5,4,2,1,false",
    "20,20,2,1,false",
    "2,20,2,2,true",
    "4,2,5,4,false"
  })
  void noTextCoversAnotherOrLeavesThePicture(
      int columns, int rows, int sides, int settings, boolean odd) throws Exception {
    String suffix = odd ? ODD : "";
    RatioMap map = annotated(map("slowest", columns, rows, sides, settings, suffix), suffix);
    Element svg = parsed(map);
    Rectangle2D picture = new Rectangle2D.Double(0, 0, number(svg, "width"), number(svg, "height"));
    List<Rectangle2D> boxes = all(svg, "text").stream().map(MapFigureTest::box).toList();

    assertThat(boxes).allMatch(picture::contains);
    assertThat(
            IntStream.range(0, boxes.size())
                .filter(i -> boxes.subList(0, i).stream().anyMatch(boxes.get(i)::intersects))
                .mapToObj(texts(svg)::get))
        .isEmpty();
  }

  private static Rectangle2D box(Element text) {
    int size = number(text, "font-size");
    int width = new TextStyle(size, text.hasAttribute("font-weight")).width(text.getTextContent());
    int halves = List.of("start", "middle", "end").indexOf(text.getAttribute("text-anchor"));
    AffineTransform place = new AffineTransform();
    for (Element outer = text; outer.getParentNode() instanceof Element parent; outer = parent) {
      String[] words = parent.getAttribute("transform").split("[() ]+", -1);
      if (words.length > 3) {
        if (words[3].equals("rotate")) {
          place.preConcatenate(AffineTransform.getQuadrantRotateInstance(-1));
        }
        place.preConcatenate(
            AffineTransform.getTranslateInstance(
                Integer.parseInt(words[1]), Integer.parseInt(words[2])));
      }
    }
    return place
        .createTransformedShape(
            new Rectangle2D.Double(
                number(text, "x") - halves * width / 2.0,
                number(text, "y") - 0.8 * size,
                width,
                size))
        .getBounds2D();
  }

  private static int number(Element element, String attribute) {
    return Integer.parseInt(element.getAttribute(attribute));
  }
}
