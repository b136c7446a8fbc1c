package io.faultline.actors.vma;

import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.vma.FaultState.Copying;
import io.faultline.actors.vma.FaultState.Reusing;
import io.faultline.protocol.FaultStep.Hop;
import io.faultline.protocol.SwapCacheMessage.Reuse;
import io.faultline.protocol.SwapEntry;
import io.faultline.protocol.TaskMessage.Served;
import io.faultline.protocol.Tracepoints;

/** Serves the stores to pages that are mapped read-only ({@code do_wp_page}, mm/memory.c). */
final class DoWpPage {

  private final VmaState state;
  private final Tracepoints trace;
  private final PageTable table;
  private final VmaFaults faults;
  private final FinishFault finish;
  private final ZapPteRange zapping;
  private final Vma.Surroundings outside;

  DoWpPage(VmaFaults faults, FinishFault finish, ZapPteRange zapping, Vma.Surroundings outside) {
    this.state = faults.state();
    this.trace = state.trace();
    this.table = state.table();
    this.faults = faults;
    this.finish = finish;
    this.zapping = zapping;
    this.outside = outside;
  }

  /** Copies a shared page, and reuses any other. */
  void begin(TaskFault fault) {
    int page = fault.page();
    if (table.shared(page)) {
      table.enterFault(page);
      copy(fault, fault.servedIfPresent());
      return;
    }
    state.vmstat().count(VmstatItem.PGREUSE);
    if (outside.storeFreesSlot() && table.entry(page) != SwapEntry.NONE) {
      table.enterFault(page);
      fault.await(new Reusing());
      trace.step(fault.task(), Hop.REUSE);
      outside.swapCache().tell(new Reuse(faults.swapFault(fault)));
    } else {
      table.reuse(page);
      finish.answerPresent(fault);
    }
  }

  /** {@code reuse_swap_page} freed the slot of a page that is stored to, or could not. */
  void reused(TaskFault fault, boolean slotKept) {
    trace.step(fault.task(), Hop.REUSED, 0, slotKept);
    if (!slotKept) {
      table.forgetSlot(fault.page());
      finish.payForFreedSlot(fault);
    }
    table.reuse(fault.page());
    table.leaveFault(fault.page());
    finish.answerPresent(fault);
  }

  /** {@code wp_page_copy}: asks for the new frame. The fault holds its pte. */
  void copy(TaskFault fault, Served served) {
    fault.await(new Copying(served, outside.clock().now()));
    trace.step(fault.task(), Hop.CHARGE_COPY);
    outside.memory().tell(faults.charge(fault, 1));
  }

  void mapCopy(TaskFault fault, int frame, Copying copying) {
    trace.step(fault.task(), Hop.COPY_CHARGED);
    fault.thread().waitedForNewFrames(outside.clock().now() - copying.askedAt());
    int page = fault.page();
    int shared = table.frame(page);
    long entry = table.entry(page);
    table.mapCopy(page, frame);
    zapping.letGo(page, shared, entry, fault.cpu());
    finish.answerFilled(fault, frame, copying.served());
  }
}
