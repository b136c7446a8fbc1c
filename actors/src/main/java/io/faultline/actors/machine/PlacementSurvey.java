package io.faultline.actors.machine;

import io.faultline.actors.vma.PageTable;
import io.faultline.actors.vma.VmaState;
import io.faultline.protocol.SwapEntry;
import io.faultline.protocol.table.SparseInts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Looks at every page on swap, as often as it is asked. It keeps its tables from one look to the
 * next: a look takes place in the midst of a run, which it is not to slow down.
 */
final class PlacementSurvey {

  private static final int NO_PAGE = 0;
  private static final long END = Integer.MAX_VALUE;

  private final List<VmaState> vmas;
  private final int ofWorkload;

  /**
   * Number of each VMA's first page; a page's follow it, and between two VMAs one is left out. So
   * two pages are neighbours in one VMA if, and only if, their numbers differ by 1.
   */
  private final int[] firstNumber;

  private final SparseInts[] numberOnSlot;
  private final long[] pages;
  private final long[] runs;

  /** A survey of a machine, which has not looked yet. */
  PlacementSurvey(MachineState machine) {
    vmas = machine.vmas;
    ofWorkload = machine.vmasOfWorkload();
    firstNumber = new int[vmas.size()];
    pages = new long[vmas.size()];
    runs = new long[vmas.size()];
    int next = NO_PAGE + 1;
    for (int vma = 0; vma < vmas.size(); vma++) {
      firstNumber[vma] = next;
      next = Math.addExact(next, vmas.get(vma).table().rowPages() + 1);
    }
    numberOnSlot = SparseInts.tables(machine.areas.size());
  }

  private void look() {
    for (SparseInts numbers : numberOnSlot) {
      numbers.clear();
    }
    for (int vma = 0; vma < firstNumber.length; vma++) {
      PageTable table = vmas.get(vma).table();
      pages[vma] = 0;
      runs[vma] = 0;
      long previous = SwapEntry.NONE;
      for (int row = 0; row < table.pages(); row += table.rowPages()) {
        previous = walk(vma, table, row, previous);
      }
    }
  }

  /** Walks a row of a page table, and returns the entry of its last page if that is swapped. */
  private long walk(int vma, PageTable table, int row, long previous) {
    int number = firstNumber[vma];
    int end = row + table.rowPages();
    long before = previous;
    long swapped = 0;
    long begun = 0;
    for (int page = row; page < end; page++, number++) {
      long entry = table.entry(page);
      if (entry == SwapEntry.NONE) {
        before = SwapEntry.NONE;
        continue;
      }
      numberOnSlot[SwapEntry.area(entry)].set(SwapEntry.slot(entry), number);
      if (table.swapped(page)) {
        swapped++;
        if (before == SwapEntry.NONE || entry != before + 1) {
          begun++;
        }
        before = entry;
      } else {
        before = SwapEntry.NONE;
      }
    }
    pages[vma] += swapped;
    runs[vma] += begun;
    return before;
  }

  /** Of all VMAs, as they are now. A page of {@code used-swap} counts only as their neighbor. */
  Placement whole() {
    int firstEarlier = ofWorkload < vmas.size() ? firstNumber[ofWorkload] : Integer.MAX_VALUE;
    look();
    long pairs = 0;
    long adjacent = 0;
    for (SparseInts numbers : numberOnSlot) {
      long slot = numbers.next(0, END);
      while (slot < END) {
        int before = numbers.get(slot++);
        for (int here = numbers.get(slot); here != NO_PAGE; here = numbers.get(++slot)) {
          if (Math.min(before, here) < firstEarlier) {
            pairs++;
            adjacent += Math.abs(here - before) == 1 ? 1 : 0;
          }
          before = here;
        }
        slot = numbers.next(slot, END);
      }
    }
    return placement(
        Arrays.stream(pages, 0, ofWorkload).sum(),
        Arrays.stream(runs, 0, ofWorkload).sum(),
        adjacent,
        pairs);
  }

  /** Of each VMA, as it was at the last call of {@link #whole}. */
  List<Placement> byVma() {
    long[] pairs = new long[firstNumber.length];
    long[] adjacent = new long[firstNumber.length];
    for (SparseInts numbers : numberOnSlot) {
      int vma = 0;
      for (long slot = numbers.next(0, END); slot < END; slot = numbers.next(slot + 1, END)) {
        int before = numbers.get(slot);
        int here = numbers.get(slot + 1);
        if (here != NO_PAGE) {
          int vmaBefore = vmaOf(before, vma);
          vma = vmaOf(here, vmaBefore);
          pairs[vmaBefore]++;
          if (vmaBefore != vma) {
            pairs[vma]++;
          } else if (Math.abs(here - before) == 1) {
            adjacent[vma]++;
          }
        }
      }
    }
    List<Placement> all = new ArrayList<>();
    for (int vma = 0; vma < firstNumber.length; vma++) {
      all.add(placement(pages[vma], runs[vma], adjacent[vma], pairs[vma]));
    }
    return all;
  }

  private int vmaOf(int number, int likely) {
    if (number >= firstNumber[likely]
        && (likely + 1 == firstNumber.length || number < firstNumber[likely + 1])) {
      return likely;
    }
    int found = Arrays.binarySearch(firstNumber, number);
    return found >= 0 ? found : -found - 2;
  }

  private static Placement placement(long pages, long runs, long adjacent, long pairs) {
    return new Placement(pages, share(pages, runs), share(adjacent, pairs));
  }

  private static double share(long part, long whole) {
    return whole == 0 ? Double.NaN : (double) part / whole;
  }
}
