package io.faultline.invariants;

import io.faultline.actors.readahead.FaultAwareHeuristic;
import io.faultline.actors.readahead.FaultContext;
import io.faultline.actors.readahead.ReadaheadState;
import java.util.Map;
import java.util.TreeMap;

/** Cluster readahead in which each task has one part of the state to itself. */
public abstract class PartlyPrivateHeuristic implements FaultAwareHeuristic {

  /** No other task can overwrite a task's previous position. */
  public static final class Position extends PartlyPrivateHeuristic {
    private final Map<Integer, Long> previous = new TreeMap<>();

    @Override
    public int window(ReadaheadState state, long position, int pageCluster, FaultContext fault) {
      state.set(state.hits(), previous.getOrDefault(fault.task(), 0L), state.lastWindow());
      int window = state.window(position, pageCluster);
      previous.put(fault.task(), state.previousPosition());
      return window;
    }
  }

  /** No other task can spend a task's hits. Each begins with those of the counter. */
  public static final class Hits extends PartlyPrivateHeuristic {
    private final Map<Integer, Integer> hits = new TreeMap<>();

    @Override
    public void hit(ReadaheadState state, long position, boolean flagged, FaultContext fault) {
      hits.merge(fault.task(), flagged ? 1 : 0, Integer::sum);
    }

    @Override
    public int window(ReadaheadState state, long position, int pageCluster, FaultContext fault) {
      int initial = state.hits();
      state.set(
          hits.getOrDefault(fault.task(), initial), state.previousPosition(), state.lastWindow());
      int window = state.window(position, pageCluster);
      hits.put(fault.task(), 0);
      state.set(initial, state.previousPosition(), window);
      return window;
    }
  }
}
