package io.faultline.actors.vma;

import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.work.Work;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.SwapEntry;
import io.faultline.protocol.TaskMessage;
import io.faultline.protocol.VmaMessage;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The page table walks of the {@code madvise} calls that keep their pages. Each books its work,
 * which the caller settles. Marking a resident page is assumed to take as long as in the aging of
 * MGLRU.
 *
 * <p>Source: mm/madvise.c and {@code faultin_page_range} in mm/gup.c, 6.12 and 7.3 [V].
 */
record AdviceWalks(VmaState state, Vma.Surroundings outside) {
  /** A block plug is flushed at 32 requests, or at a request of 32 pages. */
  private static final int BATCH = 32;

  /** The next swapped pages of a range that {@code MADV_WILLNEED} submits together. */
  int[] willNeed(int first, int end) {
    int[] pages = IntStream.range(first, end).filter(state.table()::swapped).limit(BATCH).toArray();
    outside
        .work()
        .add(Work.PTE_SCAN, (pages.length == 0 ? end : pages[pages.length - 1] + 1) - first)
        .add(Work.WINDOW_SLOT, pages.length);
    return pages;
  }

  /** Deactivates the pages that no other process maps, and returns how many were young. */
  int cold(int first, int end, int cpu) {
    PageTable table = state.table();
    int[] pages =
        IntStream.range(first, end)
            .filter(page -> table.present(page) && !table.mappedElsewhere(page, table.frame(page)))
            .toArray();
    boolean[] inSwapCache = new boolean[pages.length];
    int young = 0;
    for (int i = 0; i < pages.length; i++) {
      young += table.clearYoung(pages[i]) ? 1 : 0;
      inSwapCache[i] = table.entry(pages[i]) != SwapEntry.NONE;
    }
    outside
        .memory()
        .tell(new MemoryMessage.Deactivate(cpu, table.frames(pages, 0, pages.length), inSwapCache));
    outside.work().add(Work.PTE_SCAN, end - first).add(Work.AGE_PAGE, pages.length);
    return young;
  }

  /**
   * Walks for {@code MADV_POPULATE_READ}, and returns the index of the first page that needs a
   * frame. An untouched anonymous page needs none, because Linux maps the zero page there.
   */
  int populateRead(VmaMessage.Touch run) {
    PageTable table = state.table();
    int next = run.from();
    for (; next < run.to(); next++) {
      int page = run.pages()[next];
      if (!state.object() && table.none(page)) {
        state.vmstat().count(VmstatItem.PGFAULT);
        state.thread(run.task()).note(TaskMessage.Served.MINOR, 0);
        outside.work().add(Work.FAULT_ENTRY);
      } else if (!table.present(page) && !table.mapsZeroPage(page)) {
        break;
      }
    }
    int[] frames =
        Arrays.stream(run.pages(), run.from(), next)
            .filter(table::present)
            .map(table::frame)
            .toArray();
    if (frames.length > 0) {
      outside.memory().tell(new MemoryMessage.Followed(frames));
    }
    outside.work().add(Work.AGE_PAGE, next - run.from());
    return next;
  }
}
