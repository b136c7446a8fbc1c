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

/**
 * {@code machine.lru = classic}.
 *
 * @param refillsEmptyList whether the kernel has the last patch of the series lookahead, with which
 *     stale statistics cannot hide an empty inactive list
 */
record ClassicKind(boolean refillsEmptyList) implements LruKind {

  @Override
  public LruTraits traits(Kernel kernel) {
    return new LruTraits(
        /* directGoal= */ Memory.SWAP_CLUSTER_MAX,
        /* leastSlots= */ 1,
        /* addBatch= */ KernelRule.PAGEVEC_SIZE.in(kernel),
        /* batchesPerCpu= */ true,
        /* hearsOfAccesses= */ false,
        /* hearsOfMapping= */ KernelRule.FAULT_ACTIVATES.in(kernel),
        /* looksAround= */ false,
        /* writesAfterBatch= */ false,
        /* takesBios= */ KernelRule.SWAP_WRITE_TAKES_BIO.in(kernel),
        /* kswapdRests= */ KernelRule.KSWAPD_RESTS_IN_WRITEBACK.in(kernel),
        /* awaitsWrites= */ false,
        /* countsNodePressure= */ true,
        /* pushesOutInCalls= */ false,
        /* judgesEveryPage= */ false);
  }

  @Override
  public Lruvec newLruvec(Frames frames, NodeLists.Share share) {
    return new ClassicLruvec(frames, share);
  }

  @Override
  public LruPolicy.Scan newScan() {
    return new ClassicScan();
  }

  @Override
  public LruPolicy newPolicy(
      MemoryState state,
      Memory.Surroundings outside,
      Neighbours neighbours,
      Runnable minTtlExpired) {
    return new ClassicLru(state, outside.kernel(), outside.swappiness(), refillsEmptyList);
  }
}
