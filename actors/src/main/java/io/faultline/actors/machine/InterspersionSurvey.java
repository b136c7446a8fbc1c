package io.faultline.actors.machine;

import io.faultline.actors.machine.Interspersion.Deviation;
import io.faultline.actors.vma.PageTable;
import io.faultline.actors.vma.VmaState;
import io.faultline.protocol.SwapEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Measures the runs that the key {@code intersperse} has given, and finds why they deviate. */
final class InterspersionSurvey {

  private final MachineState state;
  private final int stated;
  private final List<VmaState> vmas;

  /** Of each VMA before any task runs. */
  private final List<RunLengths> first;

  /** The most pages that two VMAs have both swapped out in turns. */
  private final long mostInCompany;

  private final boolean fillSwapped;

  /** Takes a first look, when everything has been swapped out. */
  InterspersionSurvey(MachineState state, int stated) {
    this.state = state;
    this.stated = stated;
    vmas = state.vmas.subList(0, state.vmasOfWorkload());
    first = vmas.stream().map(vma -> new RunLengths().add(entries(vma))).toList();
    long[] inTurns = vmas.stream().mapToLong(VmaState::interspersedPages).sorted().toArray();
    mostInCompany = inTurns.length < 2 ? 0 : inTurns[inTurns.length - 2];
    fillSwapped =
        IntStream.range(0, vmas.size())
            .anyMatch(vma -> first.get(vma).pages() > vmas.get(vma).interspersedPages());
  }

  /** The layout as it is now. */
  Interspersion result() {
    RunLengths all = new RunLengths();
    List<Interspersion.OfVma> each = new ArrayList<>();
    for (int vma : ReportOrder.vmas(state)) {
      if (vma >= vmas.size()) {
        continue; // the owner of used-swap
      }
      long[] entries = entries(vmas.get(vma));
      RunLengths own = new RunLengths().add(entries);
      all.add(entries);
      if (own.pages() > 0) {
        each.add(
            new Interspersion.OfVma(
                vmas.get(vma).name(),
                own.pages(),
                (long) own.typical(),
                deviates(own) ? deviation(vma) : Deviation.NONE));
      }
    }
    return new Interspersion(stated, all.typical(), List.copyOf(each));
  }

  private boolean deviates(RunLengths runs) {
    return runs.typical() >= 2.0 * stated || 2 * runs.typical() <= stated;
  }

  private Deviation deviation(int vma) {
    RunLengths runs = first.get(vma);
    if (!deviates(runs)) {
      return Deviation.WARM_UP;
    } else if (2 * runs.pages() <= stated) {
      return Deviation.SMALL;
    } else if (runs.typical() < stated) {
      return Deviation.GAPS;
    } else if (fillSwapped) {
      return Deviation.MEMORY;
    }
    return runs.pages() > mostInCompany + stated ? Deviation.ALONE : Deviation.GAPS;
  }

  /** Forks share the slots of their parent, so only its pages count. */
  private static long[] entries(VmaState vma) {
    PageTable table = vma.table();
    long[] entries = new long[table.rowPages()];
    Arrays.setAll(entries, page -> table.swapped(page) ? table.entry(page) : SwapEntry.NONE);
    return entries;
  }
}
