package io.faultline.actors.machine;

import io.faultline.actors.machine.LeftInMemory.Cause;
import io.faultline.actors.memory.Frames;
import io.faultline.actors.memory.Group;
import io.faultline.actors.memory.lru.Lrus;
import io.faultline.actors.vma.PageTable;
import io.faultline.actors.vma.VmaState;
import io.faultline.config.TaskSpec;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the pages that are still in memory after the push-out. It leaves out the pages that the
 * experiment keeps from swap on purpose, by having no swap area or a {@code memory.swap.max} of 0.
 */
final class PushOutSurvey {

  private final MachineState state;
  private final List<BitSet> inMemory;

  private PushOutSurvey(MachineState state) {
    this.state = state;
    this.inMemory = state.vmas.stream().map(this::pagesInMemory).toList();
  }

  /** In the order of the names. */
  static List<LeftInMemory> of(MachineState state) {
    return state.experiment.pushOut() && !state.areas.isEmpty()
        ? new PushOutSurvey(state).byTask()
        : List.of();
  }

  private BitSet pagesInMemory(VmaState vma) {
    BitSet pages = new BitSet();
    PageTable table = vma.table();
    int end = group(vma).swapMax() == 0 ? 0 : table.pages();
    for (int page = 0; page < end; page++) {
      if (table.present(page) ? table.frame(page) != Frames.NONE : isCached(table, page)) {
        pages.set(page);
      }
    }
    return pages;
  }

  private boolean isCached(PageTable table, int page) {
    return table.swapped(page) && state.swapCache.slots().cached(table.entry(page));
  }

  private List<LeftInMemory> byTask() {
    List<LeftInMemory> all = new ArrayList<>();
    BitSet named = new BitSet();
    for (int task = 0; task < state.tasks.size(); task++) {
      SortedMap<Integer, BitSet> pages = pagesOf(state.tasks.get(task));
      if (!pages.isEmpty()) {
        all.add(left(state.taskName(task), pages));
        pages.forEach((vma, its) -> named.set(vma));
      }
    }
    for (int vma = 0; vma < inMemory.size(); vma++) {
      if (!named.get(vma) && !inMemory.get(vma).isEmpty()) {
        SortedMap<Integer, BitSet> whole = new TreeMap<>();
        whole.put(vma, inMemory.get(vma));
        all.add(left(state.vmas.get(vma).name(), whole));
      }
    }
    all.sort(Comparator.comparing(LeftInMemory::name));
    return all;
  }

  /** The pages in memory that a task works on, by VMA. */
  private SortedMap<Integer, BitSet> pagesOf(MachineState.TaskPlace task) {
    SortedMap<Integer, BitSet> byVma = new TreeMap<>();
    for (int phase = 0; phase < task.places().size(); phase++) {
      MachineState.Range place = task.places().get(phase);
      if (place.vma() < inMemory.size() && !inMemory.get(place.vma()).isEmpty()) {
        TaskSpec work = task.spec().phases().get(phase).work();
        int first = place.first() + work.firstPage();
        BitSet pages = new BitSet();
        pages.set(first, first + work.pages());
        pages.and(inMemory.get(place.vma()));
        if (!pages.isEmpty()) {
          byVma.computeIfAbsent(place.vma(), vma -> new BitSet()).or(pages);
        }
      }
    }
    return byVma;
  }

  private LeftInMemory left(String name, SortedMap<Integer, BitSet> byVma) {
    int first = byVma.firstKey();
    long pages = 0;
    for (BitSet each : byVma.values()) {
      pages += each.cardinality();
    }
    return new LeftInMemory(
        name, pages, cause(state.vmas.get(first), byVma.values().iterator().next().nextSetBit(0)));
  }

  private Cause cause(VmaState vma, int page) {
    if (isCached(vma.table(), page)) {
      return state.swapCache.slots().dirty(vma.table().entry(page)) ? Cause.REFUSED : Cause.UNKNOWN;
    }
    int least =
        Lrus.of(state.experiment, state.classes).traits(state.experiment.kernel()).leastSlots();
    if (state.memory.groups().get(0).slotsLeft() < least) {
      return Cause.SWAP_FULL;
    }
    return group(vma).slotsLeft() < least ? Cause.SWAP_MAX : Cause.UNKNOWN;
  }

  private Group group(VmaState vma) {
    return state.memory.groups().get(vma.group());
  }
}
