package io.faultline.actors.memory.lru;

import io.faultline.actors.memory.Frames;
import io.faultline.actors.memory.LruKind;
import io.faultline.actors.memory.LruPolicy;
import io.faultline.actors.memory.LruTraits;
import io.faultline.actors.memory.Lruvec;
import io.faultline.actors.memory.Memory;
import io.faultline.actors.memory.MemoryState;
import io.faultline.actors.memory.Neighbours;
import io.faultline.actors.memory.NodeLists;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;

/** {@code machine.lru = exact}. */
final class ExactKind implements LruKind {

  @Override
  public LruTraits traits(Kernel kernel) {
    return new LruTraits(
        /* directGoal= */ 1,
        /* leastSlots= */ 1,
        /* addBatch= */ 1,
        /* batchesPerCpu= */ false,
        /* hearsOfAccesses= */ true,
        /* hearsOfMapping= */ true,
        /* looksAround= */ false,
        /* writesAfterBatch= */ false,
        /* takesBios= */ false,
        /* kswapdRests= */ KernelRule.KSWAPD_RESTS_IN_WRITEBACK.in(kernel),
        /* awaitsWrites= */ true,
        /* countsNodePressure= */ true,
        /* pushesOutInCalls= */ false,
        /* judgesEveryPage= */ false);
  }

  @Override
  public Lruvec newLruvec(Frames frames, NodeLists.Share share) {
    return new ExactLruvec(frames, share);
  }

  @Override
  public LruPolicy.Scan newScan() {
    return new ExactLru.Progress();
  }

  @Override
  public LruPolicy newPolicy(
      MemoryState state,
      Memory.Surroundings outside,
      Neighbours neighbours,
      Runnable minTtlExpired) {
    return new ExactLru(state);
  }
}
