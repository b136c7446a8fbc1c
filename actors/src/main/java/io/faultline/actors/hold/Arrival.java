package io.faultline.actors.hold;

import io.faultline.config.PointName;
import io.faultline.config.PreemptionPoint;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * A thread at a preemption point.
 *
 * @param thread a task's number, or one of {@link io.faultline.protocol.KernelThreads}
 * @param name the thread's name in a schedule
 * @param at the point, with a prefix only if this thread needs it
 * @param entries the swap entries that it works on
 * @param detail what it works on, in a few words
 * @param page null unless it works on one page of a VMA
 * @param hits the unspent hits that it sees
 * @param window the pages of its window
 * @param locksTooMuch whether it has locked several folios that Linux locks one after the other
 */
public record Arrival(
    int thread,
    String name,
    PointName at,
    List<Long> entries,
    String detail,
    @Nullable Page page,
    OptionalInt hits,
    OptionalInt window,
    boolean locksTooMuch) {

  /** A page, by the name of its VMA or tmpfs object and its index there. */
  public record Page(String vma, int index, boolean shmem) {}

  /** The point, in either kind of memory. */
  public PreemptionPoint point() {
    return at.point();
  }

  /** Whether the thread is in a fault or a system call on tmpfs. */
  public boolean isInShmem() {
    return page != null && page.shmem() && point().existsInShmem();
  }

  /** A copy that has hits. */
  public Arrival withHits(int seen) {
    return new Arrival(
        thread, name, at, entries, detail, page, OptionalInt.of(seen), window, locksTooMuch);
  }

  /** A copy that has a window. */
  public Arrival withWindow(int pages) {
    return new Arrival(
        thread, name, at, entries, detail, page, hits, OptionalInt.of(pages), locksTooMuch);
  }

  /** A copy with another value of {@link #locksTooMuch}. */
  public Arrival lockingTooMuch(boolean does) {
    return new Arrival(thread, name, at, entries, detail, page, hits, window, does);
  }
}
