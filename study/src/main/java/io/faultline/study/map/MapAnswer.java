package io.faultline.study.map;

import io.faultline.config.grid.Axis.Value;
import io.faultline.study.map.RatioMap.Cell;
import io.faultline.study.map.RatioMap.Panel;
import io.faultline.study.map.RatioMap.Verdict;
import io.faultline.study.measure.Difference;
import io.faultline.study.output.ChangeText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Says where each of two sides loses, in all their panels. */
final class MapAnswer {

  private final RatioMap map;
  private final String first;
  private final String second;

  /** By their index in each dimension. */
  private final Map<List<Integer>, Cell> cells = new LinkedHashMap<>();

  private MapAnswer(RatioMap map, List<Panel> panels) {
    this.map = map;
    first = panels.get(0).first().name();
    second = panels.get(0).second().name();
    for (Panel panel : panels) {
      for (Cell cell : panel.cells()) {
        List<Integer> place = new ArrayList<>(List.of(cell.x(), cell.y()));
        for (int i = 0; i < map.further().size(); i++) {
          place.add(map.further().get(i).values().indexOf(panel.further().get(i)));
        }
        cells.put(place, cell);
      }
    }
  }

  /** A sentence for each side that is compared with the first. */
  static List<String> of(RatioMap map) {
    Map<Value, List<Panel>> bySide =
        map.panels().stream()
            .collect(Collectors.groupingBy(Panel::second, LinkedHashMap::new, Collectors.toList()));
    return bySide.values().stream()
        .map(panels -> new MapAnswer(map, panels).sentence(bySide.size() > 1))
        .toList();
  }

  private String sentence(boolean several) {
    if (where(Verdict.NO_VALUE).size() == cells.size()) {
      return "%s and %s cannot be compared in any cell.".formatted(first, second);
    }
    int undecided = where(Verdict.UNDECIDED).size();
    if (undecided + where(Verdict.NO_VALUE).size() == cells.size()) {
      return (several ? "Against " + second + ", no" : "No")
          + " cell is decided"
          + (map.unfinished()
              ? " yet, because runs are still missing."
              : ", so the map needs more seeds.")
          + count(Verdict.NO_VALUE, "has no value", "have no value");
    }
    boolean open =
        undecided > 0
            || cells.values().stream()
                .anyMatch(cell -> Difference.NO_PAIR.note().equals(cell.note()));
    String losses =
        cells.values().stream().noneMatch(cell -> cell.verdict().isLoss())
            ? "Neither %s nor %s %s %s"
                .formatted(first, second, map.loses(), open ? "in a decided cell" : "anywhere")
            : (several ? "Against " + second + ", " : "")
                + losses(first, Verdict.FIRST_LOSES)
                + "; "
                + losses(second, Verdict.SECOND_LOSES);
    return losses
        + "."
        + count(Verdict.UNDECIDED, "is undecided", "are undecided")
        + count(Verdict.NO_VALUE, "has no value", "have no value");
  }

  private String count(Verdict verdict, String one, String many) {
    int count = where(verdict).size();
    return count == 0
        ? ""
        : " %s of %s cells %s.".formatted(count, cells.size(), count == 1 ? one : many);
  }

  private String losses(String side, Verdict verdict) {
    List<Map.Entry<List<Integer>, Cell>> lost = where(verdict);
    String loses = side + " " + map.loses();
    if (lost.isEmpty()) {
      return loses + " nowhere";
    }
    Map.Entry<List<Integer>, Cell> worst =
        Collections.max(lost, Comparator.comparingDouble(each -> factor(each.getValue())));
    double factor = factor(worst.getValue());
    String by =
        Double.isInfinite(factor)
            ? ""
            : (lost.size() == 1 ? " by " : " by up to ") + ChangeText.size(factor);
    MapRegion region =
        new MapRegion(map.dimensions(), lost.stream().map(Map.Entry::getKey).toList());
    return loses
        + by
        + " "
        + region
            .exactly()
            .orElseGet(
                () ->
                    "in %s of %s cells, %s"
                        .formatted(
                            lost.size(),
                            cells.size(),
                            region
                                .mostly()
                                .map(words -> "including all " + words)
                                .orElseGet(() -> "worst " + region.words(worst.getKey()))));
  }

  /** A loss without a ratio is the worst. */
  private static double factor(Cell cell) {
    Double ratio = cell.ratio();
    return ratio == null ? Double.POSITIVE_INFINITY : ChangeText.factor(ratio);
  }

  private List<Map.Entry<List<Integer>, Cell>> where(Verdict verdict) {
    return cells.entrySet().stream().filter(each -> each.getValue().verdict() == verdict).toList();
  }
}
