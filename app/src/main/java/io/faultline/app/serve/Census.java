package io.faultline.app.serve;

import io.faultline.actors.machine.MachineView;
import io.faultline.protocol.SwapEntry;
import io.faultline.study.chart.Palette;
import io.faultline.study.report.Cast;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Looks where the pages are: in memory, in zswap, and in which part of each swap area. */
final class Census {

  /**
   * Where pages were at one moment.
   *
   * @param memory pages that each owner maps; then those of files, those that hold compressed ones,
   *     those of the swap cache, and page tables
   * @param zswap bytes of each owner
   * @param slots in use, in all swap areas
   * @param swapped pages that have a slot and that no process maps
   */
  record Count(long[] memory, long[] zswap, long slots, long swapped, List<AreaMap> areas) {}

  /**
   * A swap area, as far as it was ever used.
   *
   * @param cells a character each: a dot for no page; else '0' + 5 * owner + the quarters of the
   *     cell whose pages are on swap alone, where owner 8 is several
   */
  record AreaMap(long slotsPerCell, String cells) {}

  static final int CELLS = 1024;
  private static final int MOST_AREAS = 4;

  final Cast owners;
  private final MachineView view;
  private final int[] ownerOfVma;

  /** Of each area, the base-2 logarithm of the slots in a cell; it grows with the highest slot. */
  private final int[] shifts;

  private boolean widened;
  private long ptes;

  Census(MachineView view, int areas) {
    this.view = view;
    List<String> ofVma = view.vmas().stream().map(vma -> vma.replaceFirst("\\..*", "")).toList();
    List<String> all = ofVma.stream().distinct().toList();
    owners = Cast.inOrder(all);
    ownerOfVma = ofVma.stream().mapToInt(owner -> owners.part(all.indexOf(owner))).toArray();
    shifts = new int[Math.min(MOST_AREAS, areas)];
  }

  /** What a count costs. */
  long ptes() {
    return ptes;
  }

  Count count() {
    long[] memory = new long[owners.size() + 4];
    long[] zswap = new long[owners.size()];
    int[][] met = new int[shifts.length][CELLS];
    int[][] swapped = new int[shifts.length][CELLS];
    long[] unmapped = {0};
    widened = false;
    ptes =
        view.walk(
            (vma, mapped, entry, bytes) -> {
              int owner = ownerOfVma[vma];
              memory[owner] += mapped ? 1 : 0;
              unmapped[0] += mapped ? 0 : 1;
              zswap[owner] += bytes;
              if (entry != SwapEntry.NONE && SwapEntry.area(entry) < shifts.length) {
                int area = SwapEntry.area(entry);
                int cell = cell(area, SwapEntry.slot(entry));
                met[area][cell] |= 1 << owner;
                swapped[area][cell] += mapped ? 0 : 1;
              }
            });
    if (widened) {
      return count();
    }
    memory[owners.size()] = view.filePages();
    memory[owners.size() + 1] = view.compressedPages();
    memory[owners.size() + 2] = view.usedPages() - Arrays.stream(memory).sum();
    memory[owners.size() + 3] = view.tablePages();
    return new Count(
        memory,
        zswap,
        view.usedSlots(),
        unmapped[0],
        IntStream.range(0, shifts.length)
            .mapToObj(area -> map(1L << shifts[area], met[area], swapped[area]))
            .toList());
  }

  /** Slot 0 is the area's header. */
  private int cell(int area, int slot) {
    while ((slot - 1) >> shifts[area] >= CELLS) {
      shifts[area]++;
      widened = true;
    }
    return (slot - 1) >> shifts[area];
  }

  private static AreaMap map(long slots, int[] met, int[] swapped) {
    char[] cells = new char[CELLS];
    for (int cell = 0; cell < CELLS; cell++) {
      int owner =
          Integer.bitCount(met[cell]) == 1
              ? Integer.numberOfTrailingZeros(met[cell])
              : Palette.SERIES;
      long quarters = (4L * swapped[cell] + slots - 1) / slots;
      cells[cell] = met[cell] == 0 ? '.' : (char) ('0' + 5L * owner + quarters);
    }
    return new AreaMap(slots, new String(cells));
  }
}
