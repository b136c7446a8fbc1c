package io.faultline.actors.observe;

import io.faultline.protocol.Tracepoints;
import io.faultline.protocol.Tracepoints.Topic;
import io.faultline.protocol.observation.Observation;
import java.util.Arrays;
import java.util.BitSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The ledger of the hits that go through one or several counters of one owner: the counter of
 * shared readahead statistics, or the words of a VMA.
 *
 * <p>A hit is <em>earned</em> by the task whose access found the readahead flag, <em>provided</em>
 * by the task whose miss read that page, and <em>spent</em> by the task whose window decision takes
 * it from the counter. A decision that takes fewer hits than there are takes the oldest. Hits that
 * no flag gave (those of a machine that has just booted, those that swapoff's variants make up)
 * have the earner {@link LedgerRows#BOOT}. A hit that is neither spent nor in the counter any more
 * is <em>forgotten</em>.
 *
 * <p>What that means for each heuristic: {@code hits} and all of Dickins's spend every hit of the
 * counter with every decision, and so do {@code leap} and {@code khlebnikov-2012}, though the
 * latter looks at its balance and not at them. {@code none}, {@code fixed} and {@code li-2012} have
 * no counter of hits: all that are earned are forgotten at once. VMA readahead spends the hits of
 * the word and forgets what is beyond its 63; with the address space of a build's process goes its
 * word or its statistics, and their hits are forgotten. With {@code page-cluster = 0} nothing is
 * decided and nothing is spent but by the heuristics of October 2012 and {@code khlebnikov-2012}. A
 * user's class is followed the same way: by what it does to {@code hits()}.
 *
 * <p>A window is <em>stolen</em> if it has more than a page and its task earned none of the hits
 * that opened it, while others did. Those are the hits that its decision took; one that took none
 * and is smaller than the last is what is left of that one ("don't shrink readahead too fast"), and
 * was opened by the same hits. A window that no hits opened is stolen from nobody.
 */
public final class HitLedger {

  /** What a ledger counts in time, for each row. */
  public enum Lane {
    /** Window decisions. */
    CALLS,
    /** Pages of the windows that were decided. */
    WINDOW_PAGES,
    /** Hits earned. */
    EARNED,
    /** Hits spent, of whomever. */
    SPENT,
    /** Hits spent that another task earned. */
    SPENT_OF_OTHERS
  }

  private static final int LANES = Lane.values().length;

  private final LedgerRows rows;
  private final HitQueue[] counters;
  private final SparseMatrix earnedBySpentBy = new SparseMatrix();
  private final SparseMatrix providedBySpentBy = new SparseMatrix();
  private final SparseCounts earned = new SparseCounts();
  private final SparseCounts provided = new SparseCounts();
  private final SparseCounts forgottenByEarner = new SparseCounts();
  private final SparseCounts forgottenByProvider = new SparseCounts();
  private final SparseCounts spentByOthers = new SparseCounts();
  private final TimeBuckets inTime = new TimeBuckets();

  /** For each row, one more than the other row that last spent its hits. */
  private final SparseCounts lastSpender = new SparseCounts();

  /** The last window of each counter, 0 before the first. */
  private final int[] lastWindow;

  /** For each counter the number of the opening that its window goes back to. */
  private final int[] opening;

  /** For each counter and row the last opening that the row earned hits of. */
  private final @Nullable SparseCounts[] openingOf;

  /** Whether the opening took hits that tasks had earned. */
  private final boolean[] earnedByTasks;

  /** For each counter, one more than the task that last used it; 0 if none has. */
  private final int[] lastUser;

  private final BitSet sharingRows = new BitSet();

  /** Hits that did not raise a counter. */
  private long uncounted;

  private LongSupplier now = () -> 0;

  private final Tracepoints trace = new Tracepoints();

  /**
   * A ledger of empty counters.
   *
   * @param rows who earns and spends
   * @param counters number of counters, at least 1
   */
  public HitLedger(LedgerRows rows, int counters) {
    this.rows = rows;
    this.counters = new HitQueue[counters];
    for (int i = 0; i < counters; i++) {
      this.counters[i] = new HitQueue();
    }
    lastWindow = new int[counters];
    opening = new int[counters];
    lastUser = new int[counters];
    openingOf = new SparseCounts[counters];
    earnedByTasks = new boolean[counters];
  }

  /** Has events counted in time from now on. */
  public void clock(LongSupplier virtualNanos) {
    now = virtualNanos;
  }

  /** The tracepoints of the actor that owns the counters. */
  public Tracepoints trace() {
    return trace;
  }

  /** Tells a new observer what the counters hold. */
  public void describeTo(Consumer<Observation> observer) {
    for (int counter = 0; counter < counters.length; counter++) {
      observer.accept(
          new LedgerEntry.Changed(trace.now(), trace.actor(), counter, pending(counter)));
    }
  }

  /**
   * A fault found its page in the swap cache.
   *
   * @param counter index of the counter that was told
   * @param task who found it
   * @param provider whose miss read the page; {@link LedgerRows#NOBODY} if none did
   * @param flagged whether the page carried the readahead flag: a hit
   * @param left what the counter holds now
   * @param at the virtual time, which may lie ahead, with nothing else before it
   */
  public void found(int counter, int task, int provider, boolean flagged, int left, long at) {
    HitQueue queue = counters[counter];
    int more = left - queue.hits();
    if (flagged) {
      usedBy(counter, task);
      int earner = rows.of(task);
      int from = rows.of(provider);
      earned.add(earner, 1);
      provided.add(from, 1);
      inTime.add(earner * LANES + Lane.EARNED.ordinal(), inTime.bucket(at), 1);
      if (trace.isOn(Topic.LEDGER)) {
        trace.emit(
            Topic.LEDGER,
            new LedgerEntry.Earned(
                trace.time(at), trace.actor(), counter, task, provider, more > 0, left));
      }
      if (more > 0) {
        queue.add(HitQueue.kind(earner, from), 1);
        more--;
      } else {
        uncounted++;
        forgottenByEarner.add(earner, 1);
        forgottenByProvider.add(from, 1);
      }
    }
    settle(counter, more);
  }

  /**
   * A window was decided.
   *
   * @param counter index of the counter that decided
   * @param task whose fault it is for
   * @param window pages; 0 if hits were taken and no window was there to decide
   * @param left what the counter holds now
   * @return whether the window is stolen
   */
  public boolean decided(int counter, int task, int window, int left) {
    HitQueue queue = counters[counter];
    usedBy(counter, task);
    int spender = rows.of(task);
    int take = queue.hits() - left;
    SortedMap<Integer, Integer> taken = trace.isOn(Topic.LEDGER) ? new TreeMap<>() : null;
    int own = 0;
    int others = 0;
    if (window > 0 && (take > 0 || window >= lastWindow[counter])) {
      opens(counter);
    }
    while (take > 0) {
      int kind = queue.firstKind();
      int hits = queue.take(take);
      take -= hits;
      int earner = HitQueue.earner(kind);
      earnedBySpentBy.add(earner, spender, hits);
      providedBySpentBy.add(HitQueue.provider(kind), spender, hits);
      if (earner == spender) {
        own += hits;
      } else if (earner != rows.boot()) {
        others += hits;
        spentByOthers.add(earner, hits);
        lastSpender.set(earner, spender + 1L);
      }
      if (window > 0 && earner != rows.boot()) {
        openedBy(counter, earner);
      }
      if (taken != null) {
        taken.merge(earner, hits, Integer::sum);
      }
    }
    settle(counter, -take);
    countInTime(spender, window, own, others);
    boolean stolen = window > 1 && stolenFromOthers(counter, spender);
    if (window > 0) {
      lastWindow[counter] = window;
    }

    if (taken != null) {
      trace.emit(
          Topic.LEDGER,
          new LedgerEntry.Spent(
              trace.now(), trace.actor(), counter, task, window, taken, left, stolen));
    }
    return stolen;
  }

  private void usedBy(int counter, int task) {
    int last = lastUser[counter] - 1;
    if (last != task && last >= 0) {
      sharingRows.set(rows.of(last));
      sharingRows.set(rows.of(task));
    }
    lastUser[counter] = task + 1;
  }

  /** Forgets who has used the counters, so that the setup phase does not count as sharing. */
  public void forgetUsers() {
    Arrays.fill(lastUser, 0);
    sharingRows.clear();
  }

  BitSet sharingRows() {
    return sharingRows;
  }

  /** A window opens that is not what is left of the last. */
  private void opens(int counter) {
    opening[counter]++;
    earnedByTasks[counter] = false;
  }

  private void openedBy(int counter, int earner) {
    SparseCounts openings = openingOf[counter];
    if (openings == null) {
      openings = new SparseCounts();
      openingOf[counter] = openings;
    }
    openings.set(earner, opening[counter]);
    earnedByTasks[counter] = true;
  }

  private boolean stolenFromOthers(int counter, int spender) {
    SparseCounts openings = openingOf[counter];
    return earnedByTasks[counter] && openings != null && openings.get(spender) != opening[counter];
  }

  private void countInTime(int spender, int window, int own, int others) {
    int bucket = inTime.bucket(now.getAsLong());
    int lane = spender * LANES;
    if (window > 0) {
      inTime.add(lane + Lane.CALLS.ordinal(), bucket, 1);
      inTime.add(lane + Lane.WINDOW_PAGES.ordinal(), bucket, window);
    }
    if (own + others > 0) {
      inTime.add(lane + Lane.SPENT.ordinal(), bucket, own + others);
    }
    if (others > 0) {
      inTime.add(lane + Lane.SPENT_OF_OTHERS.ordinal(), bucket, others);
    }
  }

  /**
   * The counter was changed by something that is neither a hit nor a decision: more are nobody's,
   * fewer are forgotten.
   *
   * @param left what the counter holds now
   */
  public void changed(int counter, int left) {
    settle(counter, left - counters[counter].hits());
  }

  /**
   * All that a counter held is forgotten, and it begins anew.
   *
   * @param left what it holds now
   */
  public void restarted(int counter, int left) {
    settle(counter, -pending(counter));
    settle(counter, left);
    opens(counter);
    lastWindow[counter] = 0;
    lastUser[counter] = 0;
  }

  private void settle(int counter, int more) {
    if (more == 0) {
      return;
    }
    HitQueue queue = counters[counter];
    if (trace.isOn(Topic.LEDGER)) {
      trace.emit(Topic.LEDGER, new LedgerEntry.Changed(trace.now(), trace.actor(), counter, more));
    }
    if (more > 0) {
      int boot = rows.boot();
      queue.add(HitQueue.kind(boot, boot), more);
      earned.add(boot, more);
      provided.add(boot, more);
    } else {
      forget(queue, -more);
    }
  }

  private void forget(HitQueue queue, int hits) {
    int left = hits;
    while (left > 0) {
      int kind = queue.firstKind();
      int taken = queue.take(left);
      left -= taken;
      forgottenByEarner.add(HitQueue.earner(kind), taken);
      forgottenByProvider.add(HitQueue.provider(kind), taken);
    }
  }

  /** Hits that a counter holds. */
  public int pending(int counter) {
    return counters[counter].hits();
  }

  /** How many of the hits that a task earned were spent by other tasks. */
  public long spentByOthers(int task) {
    return spentByOthers.get(rows.of(task));
  }

  /** The row of the other task that last spent a task's hits, or {@link LedgerRows#NOBODY}. */
  public int lastSpender(int task) {
    return (int) lastSpender.get(rows.of(task)) - 1;
  }

  /** The tasks that earn and spend. */
  public LedgerRows rows() {
    return rows;
  }

  /** The virtual time. */
  public long now() {
    return now.getAsLong();
  }

  /** Number of counters. */
  public int counters() {
    return counters.length;
  }

  /** Base-2 logarithm of the width in nanoseconds of what is counted in time. */
  int shift() {
    return inTime.shift();
  }

  /** Adds all that was counted to sums. */
  void addTo(LedgerSums sums) {
    earnedBySpentBy.addTo(sums.earnedBySpentBy);
    providedBySpentBy.addTo(sums.providedBySpentBy);
    earned.addTo(sums.earned);
    sums.uncounted += uncounted;
    provided.addTo(sums.provided);
    forgottenByEarner.addTo(sums.forgottenByEarner);
    forgottenByProvider.addTo(sums.forgottenByProvider);
    for (HitQueue counter : counters) {
      counter.addTo(sums.pendingByEarner, sums.pendingByProvider);
    }
  }

  /** Adds what was counted in time. */
  void addTo(TimeBuckets sum, int lanesPerRow) {
    for (int from = inTime.used(0); from >= 0; from = inTime.used(from + 1)) {
      int row = from / LANES;
      if (row < rows.names().size()) {
        inTime.addTo(sum, from, row * lanesPerRow + from % LANES);
      }
    }
  }
}
