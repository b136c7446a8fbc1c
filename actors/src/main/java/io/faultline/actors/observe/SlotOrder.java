package io.faultline.actors.observe;

import java.util.stream.Stream;

/**
 * Counts for each task whether consecutive pages come from consecutive slots. The swap cache owns
 * it.
 */
public final class SlotOrder {
  /**
   * The swap-ins of a task where readahead goes by slots.
   *
   * @param sequential those whose page is next to that of the previous one
   * @param adjacent the sequential ones whose slot is next to the previous slot too
   * @param misses the sequential ones that had to ask for a readahead window
   */
  public record Counts(long swapIns, long sequential, long adjacent, long misses) {
    /** NaN without a sequential swap-in. */
    public double adjacentShare() {
      return (double) adjacent / (double) sequential;
    }

    /** NaN without a sequential swap-in. */
    public double missShare() {
      return (double) misses / (double) sequential;
    }
  }

  private static final class OfTask {
    int vma = -1;
    int page;
    long entry;
    boolean mayMiss;
    long swapIns;
    long sequential;
    long adjacent;
    long misses;
  }

  private OfTask[] tasks = {};
  private int firstVma;

  /** Starts to count for so many tasks, in the VMAs and tmpfs objects from an index on. */
  public void begin(int count, int fromVma) {
    tasks = Stream.generate(OfTask::new).limit(count).toArray(OfTask[]::new);
    firstVma = fromVma;
  }

  /** A task looks a page up in the swap cache. A repeated lookup counts once. */
  public void lookedUp(int task, int vma, int page, long entry) {
    if (vma < firstVma || task >= tasks.length) {
      return;
    }
    OfTask own = tasks[task];
    if (vma == own.vma && page == own.page) {
      return;
    }
    boolean sequential = vma == own.vma && Math.abs(page - own.page) == 1;
    own.swapIns++;
    own.sequential += sequential ? 1 : 0;
    own.adjacent += sequential && Math.abs(entry - own.entry) == 1 ? 1 : 0;
    own.mayMiss = sequential;
    own.vma = vma;
    own.page = page;
    own.entry = entry;
  }

  /** The last lookup of a task has missed, and asks for a window. */
  public void missed(int task, long entry) {
    if (task < tasks.length && tasks[task].mayMiss && tasks[task].entry == entry) {
      tasks[task].mayMiss = false;
      tasks[task].misses++;
    }
  }

  /** What was counted since {@link #begin}. */
  public Counts of(int task) {
    OfTask own = task < tasks.length ? tasks[task] : new OfTask();
    return new Counts(own.swapIns, own.sequential, own.adjacent, own.misses);
  }
}
