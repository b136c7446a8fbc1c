package io.faultline.actors.memory;

import java.util.BitSet;

/** What reclaim knows about the writes to swap that have failed. */
final class FailedWrites {

  private final BitSet withoutMapping = new BitSet();
  private long completions;

  /** A folio is being written. It has no anonymous mapping if it comes from tmpfs or zswap. */
  void writing(int frame, boolean anonymous) {
    if (withoutMapping.get(frame) == anonymous) {
      withoutMapping.flip(frame);
    }
  }

  boolean lacksMapping(int frame) {
    return withoutMapping.get(frame);
  }

  void add() {
    completions++;
  }

  /** How often the swap cache has reported failed writes. */
  long completions() {
    return completions;
  }
}
