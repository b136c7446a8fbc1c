package example;

import io.faultline.actors.readahead.ReadaheadHeuristic;
import io.faultline.actors.readahead.ReadaheadState;

/** This release needs a package in the name of a heuristic. */
public final class One implements ReadaheadHeuristic {
  @Override
  public int window(ReadaheadState state, long position, int pageCluster) {
    return 1;
  }
}
