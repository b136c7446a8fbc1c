package io.faultline.study.report;

import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.machine.SlotOwners;
import io.faultline.study.chart.Palette;
import io.faultline.study.chart.SlotMap;
import io.faultline.study.output.CsvText;
import io.faultline.study.output.Figure;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Whose pages lay where on swap. */
final class SlotsFigure {

  private static final String COLUMNS =
      "the ranges of adjacent slots that contain pages of one VMA, at the start and"
          + " the end of the measured phase. Slots outside these ranges contain no page.";

  private static final int MOST_AREAS = 4;
  private static final int WIDE_COLUMNS = 128;
  private static final int NARROW_COLUMNS = 48;
  private static final int ROWS = 24;

  private static final Figure.Key SEVERAL =
      new Figure.Key("several VMAs within a cell", Palette.SEVERAL_VARIABLE);

  private SlotsFigure() {}

  static Figure of(MachineReport report) {
    List<SlotOwners> moments = report.slotOwners();
    Cast cast = cast(moments);
    boolean nothing = cast.size() == 0;
    List<Figure.Drawing> drawings = new ArrayList<>();
    if (!nothing) {
      int areas = moments.get(0).areas().size();
      for (int area = 0; area < Math.min(areas, MOST_AREAS); area++) {
        int end = end(moments, area);
        SlotOwners.Area before = moments.get(0).areas().get(area);
        SlotOwners.Area after = moments.get(1).areas().get(area);
        if (before.equals(after)) {
          drawings.add(drawing("the start and the end", before, end, "slots-" + area, cast));
        } else {
          drawings.add(drawing("the start", before, end, "slots-" + area + "-start", cast));
          drawings.add(drawing("the end", after, end, "slots-" + area + "-end", cast));
        }
      }
    }
    List<Figure.Key> keys = new ArrayList<>(cast.keys());
    keys.add(SEVERAL);
    return new Figure(
        "slots",
        "Swap area map",
        nothing
            ? "No page was in swap at the start or at the end."
            : "A solid band of one colour is a range of slots that belongs to one VMA, which"
                + " suits cluster readahead. In speckled ranges, pages of several VMAs are mixed,"
                + " so cluster readahead reads unrelated pages.",
        nothing ? List.of() : keys,
        drawings,
        new Figure.Source("slots.csv", COLUMNS, csv(moments)));
  }

  private static Cast cast(List<SlotOwners> moments) {
    if (moments.isEmpty()) {
      return new Cast(List.of(), new long[0]);
    }
    List<String> vmas = moments.get(0).vmas();
    long[] slots = new long[vmas.size()];
    for (SlotOwners moment : moments) {
      for (SlotOwners.Area area : moment.areas()) {
        area.extents().forEach(extent -> slots[extent.vma()] += extent.slots());
      }
    }
    return new Cast(vmas, slots);
  }

  private static Figure.Drawing drawing(
      String moment, SlotOwners.Area area, int end, String id, Cast cast) {
    SlotMap wide = new SlotMap(end, WIDE_COLUMNS, ROWS);
    SlotMap narrow = new SlotMap(end, NARROW_COLUMNS, ROWS);
    for (SlotOwners.Extent extent : area.extents()) {
      wide.add(extent.firstSlot(), extent.slots(), cast.part(extent.vma()));
      narrow.add(extent.firstSlot(), extent.slots(), cast.part(extent.vma()));
    }
    String caption =
        String.format(
            Locale.ROOT,
            "Area %s at %s of the measured phase: %d of its %d slots contain a page%s",
            area.name(),
            moment,
            area.extents().stream().mapToInt(SlotOwners.Extent::slots).sum(),
            area.slots() - 1,
            end < area.slots() ? " (all below slot " + end + ")" : "");
    return Sheet.drawn(id, caption, 240, phone -> (phone ? narrow : wide).chart());
  }

  /** Behind the last slot of an area that holds a page at any of the moments. */
  private static int end(List<SlotOwners> moments, int area) {
    int end = 1;
    for (SlotOwners moment : moments) {
      for (SlotOwners.Extent extent : moment.areas().get(area).extents()) {
        end = Math.max(end, extent.firstSlot() + extent.slots());
      }
    }
    return end;
  }

  private static String csv(List<SlotOwners> moments) {
    CsvText csv = CsvText.stamped(List.of("moment", "area", "first_slot", "slots", "vma"));
    for (SlotOwners moment : moments) {
      for (SlotOwners.Area area : moment.areas()) {
        for (SlotOwners.Extent extent : area.extents()) {
          csv.row(
              List.of(
                  moment.moment(),
                  area.name(),
                  extent.firstSlot(),
                  extent.slots(),
                  moment.vmas().get(extent.vma())));
        }
      }
    }
    return csv.render();
  }
}
