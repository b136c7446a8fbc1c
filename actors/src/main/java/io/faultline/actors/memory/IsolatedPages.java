package io.faultline.actors.memory;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The pages that reclaimers have taken off the classic LRU lists of the node, and the direct
 * reclaimers that sleep because those are too many.
 *
 * <p>Source: {@code too_many_isolated} and {@code reclaim_throttle} in mm/vmscan.c, 6.1, 6.12 and
 * 7.3 [V].
 */
public final class IsolatedPages {

  /** {@code HZ / 50}. The timer wheel adds the rest of the current tick. */
  private static final int SLEEP_TICKS = 5;

  private record Sleeper(ReclaimJob job, long until) {}

  private final NodeLists node;
  private final ArrayDeque<Sleeper> sleepers = new ArrayDeque<>();
  private long anon;
  private long file;
  private int statThreshold;
  private boolean throttles = true;

  /** How many of the first sleepers another reclaimer has woken. */
  private int woken;

  IsolatedPages(NodeLists node) {
    this.node = node;
  }

  /** A scaled-down machine does not throttle, because its lists shrink and its batches do not. */
  void throttles(boolean enabled) {
    throttles = enabled;
  }

  /**
   * A CPU keeps small changes of a node's counter to itself, so other reclaimers do not see a small
   * batch ({@code calculate_normal_threshold} in mm/vmstat.c).
   */
  public void countPerCpu(int cpus, long memoryPages) {
    statThreshold = Math.min(125, 2 * fls(cpus) * (1 + fls(memoryPages >> 15)));
  }

  private static int fls(long value) {
    return Long.SIZE - Long.numberOfLeadingZeros(value);
  }

  /** Counts the batch that a job has just taken, until {@link #release}. */
  public void hold(ReclaimJob job) {
    job.scan.isolated = job.batch.pages() > statThreshold ? job.batch.pages() : 0;
    add(job, job.scan.isolated);
  }

  /** The job is done with its last batch. */
  void release(ReclaimJob job) {
    add(job, -job.scan.isolated);
    job.scan.isolated = 0;
  }

  private void add(ReclaimJob job, int pages) {
    if (job.scan.ofFiles) {
      file += pages;
    } else {
      anon += pages;
    }
  }

  /**
   * Whether they exceed an eighth of the inactive pages, or all of them for an allocation without
   * {@code __GFP_FS}. If not, all sleepers are woken.
   */
  public boolean areTooMany(boolean ofFiles, boolean nofs) {
    long inactive = ofFiles ? node.inactiveFile() : node.inactiveAnon();
    boolean tooMany = throttles && (ofFiles ? file : anon) > (nofs ? inactive : inactive >> 3);
    if (!tooMany) {
      woken = sleepers.size();
    }
    return tooMany;
  }

  /** Adds a sleeper, and returns its timeout in nanoseconds. */
  long sleep(ReclaimJob job, long now) {
    long until = (now / Memory.TICK_NANOS + 1 + SLEEP_TICKS) * Memory.TICK_NANOS;
    sleepers.add(new Sleeper(job, until));
    return until - now;
  }

  /** Removes a sleeper that was woken or has timed out. Returns null if there is none. */
  @Nullable ReclaimJob nextAwake(long now) {
    if (sleepers.isEmpty() || (woken == 0 && sleepers.element().until() > now)) {
      return null;
    }
    woken = Math.max(0, woken - 1);
    return sleepers.remove().job();
  }
}
