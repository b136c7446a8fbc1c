package example;

import io.faultline.actors.readahead.ReadaheadHeuristic;
import io.faultline.actors.readahead.ReadaheadState;

/** Doubles the window while a task moves forward, and otherwise reads one page. */
public final class Doubling implements ReadaheadHeuristic {
  @Override
  public int window(ReadaheadState state, long position, int pageCluster) {
    boolean onward = state.hits() > 0 || position == state.previousPosition() + 1;
    int doubled = Math.min(2 * Math.max(1, state.lastWindow()), 1 << pageCluster);
    int window = onward ? doubled : 1;
    state.set(0, position, window);
    return window;
  }
}
