package io.faultline.actors.memory.lru;

import io.faultline.actors.memory.Frames;
import io.faultline.actors.memory.Frames.Mark;
import java.util.List;

/**
 * What it does to the marks of a page among generations that it is found young, since v6.14.
 *
 * <p>Source: mm/vmscan.c, 6.18.4, 7.2.12 and 7.3.4 [V].
 *
 * @param countsTwo whether eviction counts to two before a page is of the working set, since v7.2
 */
record Sightings(Frames frames, boolean countsTwo) {

  private static final List<Mark> COUNT = List.of(Mark.values());

  /** {@code folio_update_gen}: whether a walk promotes the page. */
  boolean byWalk(int frame) {
    boolean again = seenBefore(frame);
    forget(frame);
    frames.mark(frame, again ? Mark.WORKINGSET : Mark.SEEN, true);
    return again;
  }

  /** {@code lru_gen_set_refs}: whether eviction, or its look around, activates the page. */
  boolean byEviction(int frame) {
    if (countsTwo && seenBefore(frame) && !frames.marked(frame, Mark.SEEN_TWICE)) {
      frames.mark(frame, frames.marked(frame, Mark.SEEN) ? Mark.SEEN_TWICE : Mark.SEEN, true);
      return true;
    }
    return byWalk(frame);
  }

  private boolean seenBefore(int frame) {
    return frames.marked(frame, Mark.SEEN) || frames.marked(frame, Mark.WORKINGSET);
  }

  /** Clears the count; a page of the working set stays one. */
  void forget(int frame) {
    frames.mark(frame, Mark.SEEN, false);
    frames.mark(frame, Mark.SEEN_TWICE, false);
    frames.mark(frame, Mark.SEEN_THRICE, false);
    frames.mark(frame, Mark.SEEN_OFTEN, false);
  }

  /** {@code lru_gen_inc_refs}: a page of a file was read. */
  void byRead(int frame) {
    for (Mark mark : COUNT) {
      if (!frames.marked(frame, mark)) {
        frames.mark(frame, mark, true);
        return;
      }
    }
  }

  /** Whether it was read as often as can be counted. */
  boolean saturated(int frame) {
    return frames.marked(frame, Mark.SEEN_OFTEN) && frames.marked(frame, Mark.WORKINGSET);
  }

  /** {@code lru_tier_from_refs}. */
  int tier(int frame) {
    if (frames.marked(frame, Mark.WORKINGSET)) {
      return Tiers.WORKINGSET;
    } else if (frames.marked(frame, Mark.SEEN_THRICE)) {
      return 2;
    }
    return frames.marked(frame, Mark.SEEN_TWICE) ? 1 : 0;
  }
}
