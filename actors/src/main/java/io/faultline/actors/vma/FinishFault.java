package io.faultline.actors.vma;

import akka.actor.typed.ActorRef;
import io.faultline.actors.vma.FaultState.Signaling;
import io.faultline.actors.work.Work;
import io.faultline.actors.work.WorkAccount;
import io.faultline.protocol.FaultStep.Hop;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.Mapped;
import io.faultline.protocol.MmMessage.Purpose;
import io.faultline.protocol.OomMessage;
import io.faultline.protocol.TaskMessage.Served;
import io.faultline.protocol.TaskMessage.Touched;
import io.faultline.protocol.Tracepoints;
import io.faultline.protocol.VirtualClock;

/**
 * Ends the fault of a task: settles its work, wakes the faults behind it, and then continues the
 * run or answers the task.
 */
final class FinishFault {

  private final VmaState state;
  private final Tracepoints trace;
  private final PageTable table;
  private final VmaFaults faults;
  private final WorkAccount work;
  private final long runQuantumNanos;
  private final int slotsPerReturn;
  private final MmLocks locks;
  private final VirtualClock clock;
  private final ActorRef<MemoryMessage> memory;

  FinishFault(VmaFaults faults, Vma.Surroundings outside) {
    this.state = faults.state();
    this.trace = state.trace();
    this.table = state.table();
    this.faults = faults;
    this.work = outside.work();
    this.runQuantumNanos = outside.runQuantumNanos();
    this.slotsPerReturn = outside.slotsPerReturn();
    this.locks = outside.mmLocks();
    this.clock = outside.clock();
    this.memory = outside.memory();
  }

  /** {@code free_swap_slot} collects slots, and returns them when one more does not fit. */
  void payForFreedSlot(TaskFault fault) {
    int returned = slotsPerReturn == 1 ? 1 : fault.thread().collectFreedSlot(slotsPerReturn);
    work.add(Work.FREE_SLOT).add(Work.RETURN_SLOT, returned);
  }

  void tellMapped(TaskFault fault, int frame, boolean slotGone) {
    trace.step(fault.task(), Hop.MAPPED, frame, false);
    memory.tell(new Mapped(frame, state.vma(), fault.page(), false, slotGone));
  }

  /** Ends a fault whose page was in memory. */
  void answerPresent(TaskFault fault) {
    work.add(Work.MAP);
    answer(fault, fault.servedIfPresent());
  }

  /** Ends a fault that has cleared or copied one page, and has mapped it. */
  void answerFilled(TaskFault fault, int frame, Served served) {
    tellMapped(fault, frame, false);
    work.add(Work.COPY).add(Work.MAP);
    answerMapped(fault, frame, served);
  }

  /** Ends a fault that has mapped its page. */
  void answerMapped(TaskFault fault, int frame, Served served) {
    table.leaveFault(fault.page());
    fault.accessNew(frame);
    answer(fault, served);
  }

  /** Ends the fault of a system call with an error. Its task continues. */
  void returnError(TaskFault fault, Served served, String error) {
    state.failed(fault, error);
    answer(fault, served);
  }

  /** Sends SIGBUS to the task. The fault is the last one of its run. */
  void raiseBusError(TaskFault fault, Served served) {
    state.failed(fault, "SIGBUS");
    fault.await(new Signaling(served));
    int index = table.firstPte(fault.page());
    String why = "page " + index + " of " + state.name() + " could not be read from swap";
    memory.tell(
        new MemoryMessage.ForceSignal(new OomMessage.BusError(fault.task(), why, faults.self())));
  }

  void signaled(TaskFault fault) {
    if (!(fault.state() instanceof Signaling signaling)) {
      throw fault.unexpected("a signal");
    }
    answer(fault, signaling.served());
  }

  private void answer(TaskFault fault, Served served) {
    answer(fault, 1, served, work.addNanos(fault.thread().takeDeferred()).settle(clock.now()));
  }

  /** Ends the faults on so many pages, whose work is settled and takes {@code owed} nanoseconds. */
  void answer(TaskFault fault, int pages, Served how, long owed) {
    VmaThread thread = fault.thread();
    Served served = fault.served(how);
    long latency = served == Served.MINOR ? 0 : clock.now() + owed - thread.accessedAt();
    Served told = fault.reported(served);
    state.served(fault, pages, told, clock.now() + owed);
    if (!fault.contends() && fault.retried()) {
      locks.count(Purpose.SWAP_FAULT, true, 1);
    }
    thread.endFault();
    if (fault.mayGoOn() && owed < Math.min(runQuantumNanos, thread.sliceEnd() - clock.now())) {
      thread.note(told, latency);
      thread.takeDeferred();
      faults.wakeFollowers(fault);
      fault.goOn(owed);
    } else {
      endRun(fault, told, latency, owed);
      faults.wakeFollowers(fault);
    }
  }

  private void endRun(TaskFault fault, Served told, long latency, long owed) {
    VmaThread thread = fault.thread();
    Touched touched =
        new Touched(
            fault.accesses(),
            owed,
            told,
            latency,
            thread.cpu(),
            thread.sliceEnd(),
            thread.takeEarlier());
    fault.endsRun();
    if (fault.contends()) {
      locks.endFault(fault.run(), Purpose.SWAP_FAULT, fault.retried(), touched);
    } else {
      trace.step(fault.task(), Hop.TOUCHED);
      fault.run().replyTo().tell(touched);
    }
  }
}
