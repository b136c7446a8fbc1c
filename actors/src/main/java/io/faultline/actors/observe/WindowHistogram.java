package io.faultline.actors.observe;

import java.util.Arrays;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The windows that tasks were granted and the hits that their decisions took, the figures that a
 * probe on the return value of {@code swapin_nr_pages} gives.
 */
public final class WindowHistogram {

  /**
   * Windows that occurred, in the order in which they first did: a handful, so a search is short.
   */
  private int[] windows = new int[8];

  private int distinct;

  /** By task, in blocks of them that are there where a task decided, and by place of the window. */
  private final Blocks<long[] @Nullable []> calls = new Blocks<>();

  private final int tasks;
  private final SparseCounts hitsSpent = new SparseCounts();
  private @Nullable DecisionLog log;

  /**
   * Nothing counted yet.
   *
   * @param tasks number of tasks of the machine
   */
  public WindowHistogram(int tasks) {
    this.tasks = tasks;
  }

  /** Has every decision noted from now on. */
  public void logTo(DecisionLog decisions) {
    log = decisions;
  }

  /**
   * Counts a decision, and notes it where that is wanted.
   *
   * @param entry swap entry that was missed; the other parameters as below
   */
  public void count(int task, long entry, int window, int hits) {
    if (log != null) {
      log.add(task, entry, window, hits);
    }
    count(task, window, hits);
  }

  /**
   * Counts a decision.
   *
   * @param task task whose fault opened the window
   * @param window pages, at least 1
   * @param hits hits that the decision took
   */
  public void count(int task, int window, int hits) {
    int place = place(window); // which may replace the arrays
    calls(task, place)[place]++;
    spent(task, hits);
  }

  /**
   * Counts hits that were taken where there is no window to decide.
   *
   * @param hits at least 0
   */
  public void spent(int task, int hits) {
    if (hits != 0) {
      hitsSpent.add(task, hits);
    }
  }

  /** Number of tasks of the machine. */
  public int tasks() {
    return tasks;
  }

  private int place(int window) {
    for (int i = 0; i < distinct; i++) {
      if (windows[i] == window) {
        return i;
      }
    }
    if (distinct == windows.length) {
      windows = Arrays.copyOf(windows, 2 * distinct);
    }
    windows[distinct] = window;
    return distinct++;
  }

  /** A task's counts, with room for the window at a place. */
  private long[] calls(int task, int place) {
    long[] @Nullable [] block = calls.of(task);
    if (block == null) {
      block = new long[Blocks.SIZE][];
      calls.put(task, block);
    }
    long[] counts = block[task & (Blocks.SIZE - 1)];
    if (counts == null || counts.length <= place) {
      counts = counts == null ? new long[windows.length] : Arrays.copyOf(counts, windows.length);
      block[task & (Blocks.SIZE - 1)] = counts;
    }
    return counts;
  }

  private long @Nullable [] calledBy(int task) {
    long[] @Nullable [] block = calls.of(task);
    return block == null ? null : block[task & (Blocks.SIZE - 1)];
  }

  /** The first task from a given one on that decided anything; {@link #tasks} if there is none. */
  private int deciding(int from) {
    int task = calls.next(from);
    while (task >= 0 && calledBy(task) == null) {
      task = calls.next(task + 1);
    }
    return task < 0 ? tasks : task;
  }

  /** Adds the counts of another of the same number of tasks. */
  public void add(WindowHistogram other) {
    add(other, 1);
  }

  private void add(WindowHistogram other, int times) {
    for (int task = other.deciding(0); task < tasks; task = other.deciding(task + 1)) {
      long[] counts = Objects.requireNonNull(other.calledBy(task));
      for (int i = 0; i < Math.min(other.distinct, counts.length); i++) {
        if (counts[i] != 0) {
          int place = place(other.windows[i]);
          calls(task, place)[place] += times * counts[i];
        }
      }
    }
    other.hitsSpent.addTo(hitsSpent, times);
  }

  /** What has been counted since an earlier reading, which has no window that is not here. */
  public WindowHistogram since(WindowHistogram before) {
    WindowHistogram since = new WindowHistogram(tasks);
    since.add(this);
    since.add(before, -1);
    return since;
  }

  /** Hits that a task's decisions took. */
  public long hitsSpent(int task) {
    return hitsSpent.get(task);
  }

  /** Hits that all decisions took. */
  public long hitsSpent() {
    return hitsSpent.sum();
  }

  /** The number of calls of all tasks. */
  public long decisions() {
    return calls().values().stream().mapToLong(Long::longValue).sum();
  }

  /** Calls by window, without windows that never occurred, for one task. */
  public SortedMap<Integer, Long> calls(int task) {
    SortedMap<Integer, Long> byWindow = new TreeMap<>();
    long[] counts = calledBy(task);
    for (int i = 0; counts != null && i < Math.min(distinct, counts.length); i++) {
      if (counts[i] > 0) {
        byWindow.put(windows[i], counts[i]);
      }
    }
    return byWindow;
  }

  /** Calls by window, without windows that never occurred, for all tasks. */
  public SortedMap<Integer, Long> calls() {
    SortedMap<Integer, Long> all = new TreeMap<>();
    for (int task = deciding(0); task < tasks; task = deciding(task + 1)) {
      calls(task).forEach((window, count) -> all.merge(window, count, Long::sum));
    }
    return all;
  }
}
