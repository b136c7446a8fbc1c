package io.faultline.scenario.planted;

import io.faultline.actors.readahead.FaultAwareHeuristic;
import io.faultline.actors.readahead.FaultContext;
import io.faultline.actors.readahead.ReadaheadState;
import java.util.Arrays;

/**
 * A task that has had 12 misses in a row owns the list of offsets, until other tasks have had more
 * than four. The bug is that their misses overwrite the same array, so the owner continues with a
 * wrong list, and reads pages that nobody needs.
 *
 * <p>One hold makes the owner, and a second lets the other task in. That task has about 12 misses
 * left, which would end the ownership. So a third hold must stop it within four.
 */
public final class SharedList implements FaultAwareHeuristic {
  private static final int NOBODY = -1;

  private static final class Lists extends ReadaheadState {
    final long[] lastFault = new long[4];
    long[] offsets = {};
    int owner = NOBODY;
    int lastTask;
    int inARow;

    Lists(int hits, long position, int window) {
      super(hits, position, window);
    }
  }

  @Override
  public ReadaheadState newState(int hits, long position, int window) {
    return new Lists(hits, position, window);
  }

  @Override
  public void hit(ReadaheadState state, long position, boolean flagged, FaultContext fault) {
    ((Lists) state).lastFault[fault.task()] = position;
  }

  @Override
  public int window(ReadaheadState state, long position, int pageCluster, FaultContext fault) {
    Lists lists = (Lists) state;
    int task = fault.task();
    long step = lists.lastFault[task] == 0 ? 0 : position - lists.lastFault[task];
    lists.lastFault[task] = position;
    lists.inARow = task == lists.lastTask ? lists.inARow + 1 : 1;
    lists.lastTask = task;
    if (task != lists.owner) {
      lists.offsets = new long[1 << pageCluster];
      Arrays.setAll(lists.offsets, i -> i * step);
      if (lists.inARow > 4) {
        lists.owner = lists.inARow >= 12 ? task : NOBODY;
      }
    }
    return 1 << pageCluster;
  }

  @Override
  public long[] windowOffsets(ReadaheadState state) {
    return ((Lists) state).offsets;
  }
}
