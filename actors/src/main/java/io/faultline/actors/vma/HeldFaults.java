package io.faultline.actors.vma;

import static io.faultline.protocol.MachineActor.unhandled;

import akka.actor.typed.ActorRef;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.vma.FaultState.Overtakable;
import io.faultline.protocol.SwapCacheMessage;
import io.faultline.protocol.SwapFault;
import io.faultline.protocol.VmaMessage;

/**
 * Lets other threads overtake a fault whose task a test or a schedule holds before it has locked a
 * page, and continues that fault afterwards.
 */
final class HeldFaults {

  private final VmaState state;
  private final PageTable table;
  private final VmaFaults faults;
  private final HandleMmFault handler;
  private final ActorRef<SwapCacheMessage> swapCache;

  HeldFaults(VmaFaults faults, HandleMmFault handler, Vma.Surroundings outside) {
    this.state = faults.state();
    this.table = state.table();
    this.faults = faults;
    this.handler = handler;
    this.swapCache = outside.swapCache();
  }

  void handle(VmaMessage.HeldTasks message) {
    if (message instanceof VmaMessage.FaultPreempted preempted) {
      preempted(preempted.task());
    } else if (message instanceof VmaMessage.RetryFault retry) {
      retry(retry);
    } else if (message instanceof VmaMessage.CheckPte check) {
      checkPte(check);
    } else {
      throw unhandled(message);
    }
  }

  /** A task is held before it has locked a page. Faults that wait behind it go ahead. */
  private void preempted(int task) {
    TaskFault fault = state.taskFault(task);
    table.leaveFault(fault.page());
    letPageGo(fault);
    faults.wakeFollowers(fault);
  }

  private static void letPageGo(TaskFault fault) {
    fault.sawSwapEntry();
    fault.await(new Overtakable());
  }

  /** A task that was held before its lookup continues. */
  private void retry(VmaMessage.RetryFault retry) {
    TaskFault fault = state.taskFault(retry.task());
    if (!retry.counted()) {
      fault.contends(false); // It was held before it asked for a lock.
      fault.count(VmstatItem.PGFAULT);
      letPageGo(fault);
    }
    if (pteSame(fault.page(), retry.entry())) {
      handler.resolve(fault);
    } else {
      swapCache.tell(
          new SwapCacheMessage.Lookup(
              new SwapFault(
                  fault.task(),
                  fault.cpu(),
                  state.vma(),
                  fault.page(),
                  retry.entry(),
                  SwapFault.Cause.STALE,
                  faults.self())));
    }
  }

  /** {@code pte_same} for a task that was held after its miss. */
  private void checkPte(VmaMessage.CheckPte check) {
    SwapFault miss = check.fault();
    boolean same = pteSame(miss.page(), miss.entry());
    if (same) {
      TaskFault fault = state.taskFault(miss.task());
      table.enterFault(fault.page());
      fault.await(FaultState.SWAPPING_IN);
    }
    check.replyTo().tell(new VmaMessage.PteChecked(miss.task(), same));
  }

  private boolean pteSame(int page, long entry) {
    return table.swapped(page) && table.entry(page) == entry && !table.inFault(page);
  }
}
