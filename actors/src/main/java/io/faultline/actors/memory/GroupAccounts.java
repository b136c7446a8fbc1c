package io.faultline.actors.memory;

import io.faultline.protocol.MachineActor;
import io.faultline.protocol.MemoryMessage.Accounting;
import io.faultline.protocol.MemoryMessage.FlushGroup;
import io.faultline.protocol.MemoryMessage.FlushStats;
import io.faultline.protocol.MemoryMessage.LiftLimits;
import io.faultline.protocol.MemoryMessage.ReadGroup;
import io.faultline.protocol.MemoryMessage.SuspendLimits;
import io.faultline.protocol.MemoryMessage.SwapCounted;
import io.faultline.protocol.MemoryMessage.SwapLeft;
import io.faultline.protocol.MemoryMessage.SwapUses;
import io.faultline.protocol.MemoryMessage.ZramUses;
import io.faultline.protocol.MemoryMessage.ZswapUses;
import io.faultline.protocol.SwapCacheMessage.CountSwap;
import io.faultline.protocol.VirtualClock;
import io.faultline.protocol.WorkloadMessage.LimitsLifted;
import java.util.List;

/** Updates and reads the counters, statistics and limits of the cgroups. */
record GroupAccounts(
    MemoryState state,
    PoolFrames pool,
    Reclaim reclaim,
    PageWriteback writeback,
    PeriodicFlush flushTimer,
    Neighbours neighbours,
    VirtualClock clock) {

  void handle(Accounting message) {
    List<Group> groups = state.groups();
    if (message instanceof ZramUses uses) {
      pool.resizeZram(uses.pages());
    } else if (message instanceof ZswapUses uses) {
      groups.get(uses.group()).compressed(uses.groupPages());
      pool.resize(uses.poolPages());
    } else if (message instanceof SwapUses uses) {
      groups.get(uses.group()).swapUsed(uses.slots());
    } else if (message instanceof SwapLeft left) {
      groups.get(0).freeSlots(left.slots());
    } else if (message instanceof ReadGroup read) {
      neighbours.swapCache().tell(new CountSwap(read));
    } else if (message instanceof SwapCounted swap) {
      swap.read().replyTo().tell(GroupFiles.read(state, swap));
    } else if (message instanceof FlushStats flush) {
      flushStats(groups.get(0));
      flushTimer.restart(clock.now(), flush.phase(), flush.periodNanos());
    } else if (message instanceof FlushGroup flush) {
      flushStats(groups.get(flush.group()));
    } else if (message instanceof SuspendLimits limits) {
      groups.forEach(limits.suspended() ? Group::suspendLimits : Group::restoreLimits);
    } else if (message instanceof LiftLimits lift) {
      for (int group : lift.groups()) {
        groups.get(group).liftLimit();
      }
      lift.replyTo().tell(new LimitsLifted());
    } else {
      throw MachineActor.unhandled(message);
    }
  }

  void flushStats(Group group) {
    reclaim.flushStats(group);
    writeback.flushStats(group);
  }
}
