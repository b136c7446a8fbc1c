package io.faultline.actors.readahead;

import io.faultline.actors.observe.Collapse;
import io.faultline.actors.observe.Collapse.Cause;
import io.faultline.actors.observe.Collapse.Episode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Finds a task's episodes of collapse, by comparing its hits with those that it would get alone.
 */
final class CollapseEpisodes {

  /** Faults are judged in blocks of this many, which is the largest window of VMA readahead. */
  private static final int BLOCK = 32;

  private final LongSupplier spentByOthers;
  private final List<Episode> episodes = new ArrayList<>();
  private long allFaults;
  private long allMisses;
  private long allMissesAlone;
  private long allHidden;

  /** The value of {@link #spentByOthers} at the end of the last block. */
  private long spentSoFar;

  /** What others spent in the last block, unless an episode has counted it. */
  private long spentJustBefore;

  private boolean hasLostHits;
  private boolean inEpisode;

  // These describe the current block.
  private int faults;
  private int hits;
  private int hitsAlone;
  private int hidden;
  private long firstLossNanos = -1;
  private long lastLossNanos;

  /**
   * Starts at a task's first fault.
   *
   * @param spentByOthers how many of the task's hits other tasks have spent so far
   * @param lostInitialHits whether others have spent the hits that the state began with
   */
  CollapseEpisodes(LongSupplier spentByOthers, boolean lostInitialHits) {
    this.spentByOthers = spentByOthers;
    spentSoFar = spentByOthers.getAsLong();
    hasLostHits = lostInitialHits;
  }

  /** Counts a fault. {@code isHidden} says that another task hid an adjacent miss. */
  void fault(long nanos, boolean hit, boolean hitAlone, boolean isHidden) {
    if (allFaults + faults == 1 && !hitAlone) {
      hasLostHits = false; // The window that the initial hits open would not have helped it.
    }
    hits += hit ? 1 : 0;
    hitsAlone += hitAlone ? 1 : 0;
    hidden += isHidden ? 1 : 0;
    if (hitAlone && !hit) {
      firstLossNanos = firstLossNanos < 0 ? nanos : firstLossNanos;
      lastLossNanos = nanos;
    }
    if (++faults == BLOCK) {
      endBlock();
    }
  }

  private void endBlock() {
    long spent = spentByOthers.getAsLong() - spentSoFar;
    spentSoFar += spent;
    hasLostHits |= spent > 0;
    // A task that would hit in less than a third of its faults has little readahead to lose.
    boolean collapsed =
        2 * hits < hitsAlone && 3 * hitsAlone >= faults && (inEpisode || faults == BLOCK);
    if (collapsed) {
      addBlock(spent + spentJustBefore);
    }
    inEpisode = collapsed;
    spentJustBefore = collapsed ? 0 : spent;
    allFaults += faults;
    allMisses += faults - hits;
    allMissesAlone += faults - hitsAlone;
    allHidden += hidden;
    faults = 0;
    hits = 0;
    hitsAlone = 0;
    hidden = 0;
    firstLossNanos = -1;
  }

  private void addBlock(long spent) {
    Episode episode =
        new Episode(
            firstLossNanos,
            lastLossNanos,
            cause(hitsAlone - hits, hidden, spent),
            faults - hits,
            faults - hitsAlone,
            spent,
            hidden);
    if (inEpisode) {
      Episode begun = episodes.remove(episodes.size() - 1);
      episode =
          begun.plus(
              episode,
              cause(
                  begun.misses() - begun.missesAlone() + hitsAlone - hits,
                  begun.hiddenAdjacentMisses() + hidden,
                  begun.hitsSpentByOthers() + spent));
    }
    episodes.add(episode);
  }

  /** A strided task has no adjacent misses, so one early loss of its hits can last forever. */
  private Cause cause(long addedMisses, long hiddenMisses, long spentHits) {
    Cause cause = Cause.behind((double) addedMisses, (double) hiddenMisses, (double) spentHits);
    return cause == Cause.HITS_SPENT && !hasLostHits ? Cause.STATE_CHANGED : cause;
  }

  /** Ends the last block, and returns the result. */
  Collapse finish(List<Collapse.Rival> rivals) {
    endBlock();
    if (10 * (allFaults - allMissesAlone) < allFaults) {
      episodes.clear(); // Alone, it would get no more than a lucky streak of hits.
    }
    return new Collapse(allMisses, allMissesAlone, allHidden, List.copyOf(episodes), rivals);
  }
}
