package io.faultline.actors.vma;

import akka.actor.typed.ActorRef;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.vma.FaultState.Signaling;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.SwapFault.Cause;
import io.faultline.protocol.TaskMessage.Served;
import io.faultline.protocol.VmaMessage.Touch;
import org.jspecify.annotations.Nullable;

/**
 * The fault of one access in a task's run. The methods that are not final are those of a page
 * fault, which a system call may do differently.
 */
abstract sealed class TaskFault extends FaultInProgress
    permits AccessFault, FileCallFault, PopulateFault {

  /** The parts of a VMA with which a fault completes itself. */
  record Parts(
      VmaState state,
      Accesses accesses,
      DoSwapPage swapPage,
      ShmemFault shmem,
      FinishFault finish,
      ActorRef<MemoryMessage> memory) {}

  /** What a fault has come across. That decides how it counts, whatever it finds later. */
  private enum Seen {
    NOTHING,
    /** A swap entry, whose page another thread may then have brought in. */
    SWAP_ENTRY,
    /** A miss that gave it a page, although another thread had taken the pte over. */
    MISS
  }

  final Parts parts;
  private final Touch run;
  private final long @Nullable [] costs;

  /** Index of the faulting access in the run's pages. */
  private int access;

  private Seen seen = Seen.NOTHING;
  private boolean contends;
  private boolean retried;

  /**
   * An access faults.
   *
   * @param costs what each access costs and whether it stores, as {@code VmaMessage.Replay} has it;
   *     null for a generated run
   */
  TaskFault(Parts parts, VmaThread thread, Touch run, long @Nullable [] costs, int access) {
    super(thread, run.pages()[access], FaultState.ENTERING);
    this.parts = parts;
    this.run = run;
    this.costs = costs;
    this.access = access;
  }

  /** Whether it needs the lock of its VMA or of its address space. */
  boolean locksMm() {
    return true;
  }

  /** Counts an event of page faults. */
  void count(VmstatItem item) {
    parts.state().vmstat().count(item);
  }

  /** Books the work that precedes the search for its page. */
  void addEntryWork() {
    if (parts.state().object()) {
      parts.shmem().addFaultWork(this);
    }
  }

  /** Accesses a page that was in memory. Returns false for a store to a read-only pte. */
  boolean accessPresent() {
    if (parts.state().object()) {
      parts.shmem().accessMapping(this);
      return true;
    }
    return parts.state().table().access(page(), write());
  }

  /** Accesses the page that it has brought in. Mapping an anonymous page has done that. */
  void accessNew(int frame) {
    if (parts.state().object()) {
      parts.shmem().accessMapping(this);
    }
  }

  /** How the task counts an access that was served so. */
  Served reported(Served served) {
    return served;
  }

  /** The run ends with this fault, and its task is about to be told. */
  void endsRun() {}

  @Override
  boolean isRead() {
    return false;
  }

  @Override
  final Cause cause() {
    return parts.state().object() ? Cause.OBJECT : write() ? Cause.STORE : Cause.LOAD;
  }

  @Override
  final boolean mayBeRefused() {
    return false;
  }

  @Override
  final boolean mapsFolios() {
    return true;
  }

  @Override
  final boolean poisons() {
    return parts.state().poisons();
  }

  /** A fault on anonymous memory has released its lock to sleep, and is retried. */
  @Override
  final void slept(long wakeUpNanos) {
    thread().defer(wakeUpNanos);
    retried |= !parts.state().object();
  }

  @Override
  final void countMajor() {
    if (seen != Seen.MISS) {
      count(VmstatItem.PGMAJFAULT);
    }
  }

  @Override
  final void map(SwappedIn page) {
    parts.swapPage().map(this, page, 1);
  }

  @Override
  final void refused(SwappedIn page) {
    throw unexpected("a refusal");
  }

  final boolean retried() {
    return retried;
  }

  /** Sets whether the task asks its {@link Mm} for the lock of each fault, which ends the run. */
  final void contends(boolean asks) {
    contends = asks;
  }

  final boolean contends() {
    return contends;
  }

  /** It remains a swap fault, even if another thread maps the page first. */
  final void sawSwapEntry() {
    if (seen == Seen.NOTHING) {
      seen = Seen.SWAP_ENTRY;
    }
  }

  /** It remains a major fault, although it maps nothing that it has read. */
  final void missedInVain() {
    seen = Seen.MISS;
  }

  final boolean foundSwapEntry() {
    return seen != Seen.NOTHING;
  }

  /** How it counts if it has finally got its page in this way. */
  final Served served(Served last) {
    return seen == Seen.MISS ? Served.MAJOR : last;
  }

  /** How it has got a page that it finds in memory. */
  final Served servedIfPresent() {
    return foundSwapEntry() ? Served.SWAP_CACHE : Served.MINOR;
  }

  /** The run that it belongs to. */
  final Touch run() {
    return run;
  }

  /** Accesses of the run so far, this one included. */
  final int accesses() {
    return access + 1 - run.from();
  }

  final boolean write() {
    return costs == null ? run.write() : (costs[access] & 1) != 0;
  }

  /** Neighbouring pages from the faulting one on that the run stores to next, at most so many. */
  final int together() {
    int most = Math.min(run.together(), run.to() - access);
    int count = 1;
    while (count < most && run.pages()[access + count] == page() + count) {
      count++;
    }
    return count;
  }

  /** Accesses after the faulting one have been made along with it. */
  final void madeMore(int more) {
    access += more;
  }

  /** Whether the run has accesses left and may go on past this fault. */
  final boolean mayGoOn() {
    return passesFaults() && access + 1 < run.to() && !(state() instanceof Signaling);
  }

  /** Whether the run goes on to the page so far behind this one, as many accesses later. */
  final boolean goesOnTo(int distance) {
    return access + distance < run.to()
        && run.pages()[access + distance] == page() + distance
        && passesFaults()
        && costs == null;
  }

  private boolean passesFaults() {
    return run.pastFaults() && !contends;
  }

  /** The same for a load. */
  final boolean loadsNext(int distance) {
    return goesOnTo(distance) && !run.write();
  }

  /** The access has been made, and so many nanoseconds after it that of the next page faults. */
  final void goOnToNext(Served served, long nanos) {
    thread().note(served, served == Served.MINOR ? 0 : nanos);
    thread().accessesAt(thread().accessedAt() + nanos);
    access++;
    nextPage();
  }

  /** Makes the accesses of the run that follow this one. */
  final void goOn(long owedNanos) {
    parts.accesses().goOn(thread(), run, costs, access + 1, owedNanos);
  }
}
