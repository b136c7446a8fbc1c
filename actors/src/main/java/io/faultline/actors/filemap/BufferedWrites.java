package io.faultline.actors.filemap;

import io.faultline.actors.work.Work;
import io.faultline.actors.work.WorkAccount;
import io.faultline.config.KernelRule;
import io.faultline.protocol.VmaMessage.Touch;
import java.util.Map;
import java.util.TreeMap;

/**
 * The CPU time of {@code write()} on one file. It has a part for each call, folio and page.
 *
 * <p>Source: {@code generic_perform_write} and {@code ext4_buffered_write_iter}, 7.3 [V].
 */
final class BufferedWrites {

  /** A task writes up to 128 KiB of consecutive pages with one call. */
  private static final int PAGES_PER_CALL = 32;

  /** The progress of a task's call, in pages of the file. The ends are exclusive. */
  private static final class Call {
    int next;
    int end;
    int folioEnd;
  }

  private final FilePages pages;
  private final WorkAccount work;
  private final boolean largeFolios;
  private final Map<Integer, Call> calls = new TreeMap<>();
  private long inodeLockedUntil;

  BufferedWrites(FilePages pages, PageCache.Surroundings outside) {
    this.pages = pages;
    work = outside.work();
    largeFolios = KernelRule.WRITE_ALLOCATES_LARGE_FOLIOS.in(outside.kernel());
  }

  /**
   * Advances a task's call by one page, and returns the mean time in nanoseconds.
   *
   * @param isNew whether the page was not cached before
   */
  long write(Touch run, int index, boolean isNew) {
    int page = run.pages()[index];
    Call call = calls.computeIfAbsent(run.task(), task -> new Call());
    long nanos = work.estimate(Work.ACCESS) + work.estimate(Work.WRITE_PAGE);
    boolean begins = page != call.next || page == call.end;
    if (begins) {
      call.end = page + consecutive(run, index);
      call.folioEnd = page;
      nanos += work.estimate(Work.FAULT_ENTRY);
    }
    call.next = page + 1;
    if (isNew && page < call.folioEnd) {
      pages.set(page, FilePages.TAIL);
    } else if (isNew) {
      call.folioEnd = page + (largeFolios ? largestFolio(page, call.end) : 1);
      nanos += work.estimate(Work.ALLOCATE_UNCACHED);
    }
    boolean nextFolio = begins || !pages.has(page, FilePages.TAIL);
    return nanos + (nextFolio ? work.estimate(Work.WRITE_FOLIO) : 0);
  }

  private static int consecutive(Touch run, int index) {
    int most = Math.min(PAGES_PER_CALL, run.to() - index);
    int count = 1;
    while (count < most && run.pages()[index + count] == run.pages()[index] + count) {
      count++;
    }
    return count;
  }

  /** {@code __filemap_get_folio}: a new folio is aligned, and has only pages that are missing. */
  private int largestFolio(int page, int end) {
    int most = Math.min(end - page, Integer.lowestOneBit(page | PAGES_PER_CALL));
    int missing = 1;
    while (missing < most && pages.frame(page + missing) < 0) {
      missing++;
    }
    return Integer.highestOneBit(missing);
  }

  /** Whether several tasks have written. Each write must then {@link #lockInode} at its time. */
  boolean hasSeveralWriters() {
    return calls.size() > 1;
  }

  /** Holds {@code i_rwsem} for some time. Returns that time plus the time of spinning before it. */
  long lockInode(long now, long nanos) {
    inodeLockedUntil = Math.max(now, inodeLockedUntil) + nanos;
    return inodeLockedUntil - now;
  }
}
