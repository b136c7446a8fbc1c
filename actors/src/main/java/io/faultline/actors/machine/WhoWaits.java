package io.faultline.actors.machine;

import io.faultline.actors.memory.Group;
import io.faultline.actors.vma.PageTable;
import io.faultline.actors.vma.VmaState;
import io.faultline.protocol.KernelThreads;
import io.faultline.protocol.SwapEntry;
import java.util.ArrayList;
import java.util.List;

/** What the threads of a machine wait for, when nothing is left to do. */
record WhoWaits(MachineState state) {

  private static final int MOST_CLAUSES = 24;

  /** Who waits for what, for the report of a deadlock. Faults wait for memory, so it is first. */
  @Override
  public String toString() {
    List<String> clauses = new ArrayList<>(state.memory.whoWaits(this::name));
    for (VmaState vma : state.vmas) {
      for (int task = 0; task < state.runnables(); task++) {
        int page = vma.pageInFault(task);
        if (page >= 0) {
          clauses.add(
              "the fault of %s on page %d of %s%s waits for %s"
                  .formatted(
                      name(task), page, vma.name(), slot(vma.table(), page), vma.awaitedBy(task)));
        }
      }
      for (int page : vma.pagesAwaitedByZap()) {
        clauses.add("the unmapping of " + vma.name() + " waits for the fault on page " + page);
      }
    }
    for (Group group : state.memory.groups()) {
      if (group.full()) {
        clauses.add("cgroup " + group.name() + " is at its limit");
      }
    }
    if (clauses.size() > MOST_CLAUSES) {
      int more = clauses.size() - MOST_CLAUSES;
      clauses.subList(MOST_CLAUSES, clauses.size()).clear();
      clauses.add("and " + more + " more");
    }
    return clauses.isEmpty() ? "no thread waits for memory" : String.join("; ", clauses);
  }

  private String name(int thread) {
    return switch (thread) {
      case KernelThreads.PUSH_OUT -> "the setup phase";
      case KernelThreads.ZSWAP_WORKER -> "zswap's worker";
      default -> thread >= 0 ? state.taskName(thread) : "a kernel thread or daemon";
    };
  }

  private String slot(PageTable table, int page) {
    long entry = table.entry(page);
    if (entry == SwapEntry.NONE) {
      return "";
    }
    String cached = state.swapCache.slots().cached(entry) ? "in" : "not in";
    return " (slot " + SwapEntry.toString(entry) + ", " + cached + " the swap cache)";
  }
}
