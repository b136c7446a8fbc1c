package io.faultline.readahead;

import io.faultline.actors.readahead.ReadaheadHeuristic;
import io.faultline.actors.readahead.ReadaheadState;
import io.faultline.protocol.Parameters;

/** A user's heuristic with a parameter: the kernel's, with windows of at most 2^order pages. */
public final class CappedHeuristic implements ReadaheadHeuristic {

  private final int order;

  public CappedHeuristic(Parameters p) {
    order = p.integer("order", 2, 0, 30);
  }

  @Override
  public int window(ReadaheadState state, long position, int pageCluster) {
    return Math.min(1 << order, state.window(position, pageCluster));
  }
}
