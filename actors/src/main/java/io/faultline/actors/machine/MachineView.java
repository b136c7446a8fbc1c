package io.faultline.actors.machine;

import io.faultline.actors.cpu.Activity;
import io.faultline.actors.cpu.Shootdowns;
import io.faultline.actors.observe.LedgerRows;
import io.faultline.actors.observe.ReadaheadUse;
import io.faultline.actors.readahead.ProposedReadahead;
import io.faultline.actors.readahead.VirtualPages;
import io.faultline.actors.vma.PageTable;
import io.faultline.actors.vma.VmaState;
import io.faultline.actors.workload.OomKiller;
import io.faultline.actors.workload.TaskRecord;
import io.faultline.actors.zswap.ZswapEntries;
import io.faultline.config.DeviceSpec;
import io.faultline.config.LockClass;
import io.faultline.protocol.KernelThreads;
import io.faultline.protocol.SwapEntry;
import io.faultline.protocol.observation.ReadaheadEvent;
import io.faultline.protocol.observation.SwapPage;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * What a {@link MachineObserver} can see of a machine. Times count from the start of the measured
 * phase.
 */
public final class MachineView {

  /** Is told of pages. */
  public interface PageVisitor {
    /**
     * A page that is in memory, has a slot, or both.
     *
     * @param entry its slot, or {@link SwapEntry#NONE}
     * @param zswapBytes what it takes in zswap; 0 if it is not there
     */
    void page(int vma, boolean mapped, long entry, int zswapBytes);
  }

  /**
   * What a thread is called.
   *
   * @param process its process, build or swapoff; empty for a thread of the kernel or a daemon
   */
  public record ThreadName(String process, String name) {}

  /**
   * A readahead state.
   *
   * @param actor the actor that has it
   * @param index which of the actor's states it is; a VMA has a further one for each fork
   * @param own the state that the proposed patch adds for the thread
   */
  public record Counter(
      String actor,
      int index,
      boolean byAddresses,
      Supplier<Optional<ReadaheadEvent.State>> state,
      Supplier<Optional<ProposedReadahead.Own>> own) {
    public boolean isSameAs(Counter other) {
      return actor.equals(other.actor) && index == other.index;
    }
  }

  private final MachineState state;
  private final Shootdowns shootdownsBefore;
  private final List<VmaState> vmas;
  private final Indexes vmaIndexes;
  private final long since;
  private final long busyBefore;

  /** A view for the measured phase, which begins now. */
  MachineView(MachineState state, long now) {
    this.state = state;
    this.since = now;
    vmas = MachineWiring.those(ReportOrder.vmas(state), state.vmas);
    vmaIndexes = new Indexes(state.vmas, VmaState::name);
    shootdownsBefore = state.tlb.shootdowns();
    busyBefore = state.cpuTime.busyNanos(now);
  }

  /** Names of the rows of the ledger: tasks, swapoffs and builds. */
  public List<String> tasks() {
    return state.ledgerRows.names();
  }

  /** The number of tasks, swapoffs and workers of builds, which are numbered in this order. */
  public int threads() {
    return state.ledgerRows.tasks();
  }

  /** The index in {@link #tasks} of a thread. */
  public int row(int thread) {
    return state.ledgerRows.of(thread);
  }

  public LedgerRows rows() {
    return state.ledgerRows;
  }

  /** The name that observations have for a task, a swapoff or a worker. */
  public String taskName(int thread) {
    return state.taskName(thread);
  }

  /** All threads, by the numbers that stalls have. */
  public List<ThreadName> threadNames() {
    List<ThreadName> threads = new ArrayList<>();
    state.tasks.forEach(task -> threads.add(new ThreadName(task.process(), task.spec().name())));
    state.swapoffs.forEach(
        swapoff -> threads.add(new ThreadName("swapoff", swapoff.spec().name())));
    for (MachineState.WorkerPlace worker : state.workers) {
      String build = state.experiment.builds().get(worker.build()).name();
      String job = state.vmas.get(worker.vma()).name().substring(build.length() + 1);
      threads.add(new ThreadName(build, job));
    }
    for (String name :
        List.of(KernelThreads.kswapdName(0), "zswap shrink worker", "setup reclaim")) {
      threads.add(new ThreadName("", name));
    }
    for (int i = 0; i < state.swapDevices.zramThreads(); i++) {
      threads.add(new ThreadName("", "zram worker " + i));
    }
    for (int i = 0; i < state.memory.reclaimWriters().size(); i++) {
      threads.add(new ThreadName("", "memory.reclaim writer " + i));
    }
    for (int i = 1; i < state.memory.kswapdThreads().size(); i++) {
      threads.add(new ThreadName("", KernelThreads.kswapdName(i)));
    }
    return threads;
  }

  /** The names of the devices, by their numbers. */
  public List<String> devices() {
    return state.devices.stream().map(device -> device.spec().name()).toList();
  }

  /** The device of a swap area. */
  public DeviceSpec deviceOf(int area) {
    return state.devices.get(state.areas.get(area).device()).spec();
  }

  /** Whether a name is that of a tmpfs object. */
  public boolean isObject(String vma) {
    return state.vmas.get(vmaIndexes.of(vma)).object();
  }

  /** The readahead state for the fault that a thread is taking in a VMA or a tmpfs object. */
  public Counter counter(int thread, String name) {
    VmaState vma = state.vmas.get(vmaIndexes.of(name));
    if (state.vmasDecide() && !vma.object()) {
      int word = vma.word(vma.pageInFault(thread), thread);
      return new Counter(
          "vma-" + name, word, true, () -> Optional.of(vma.readahead(word)), Optional::empty);
    }
    int scope = state.scopes.of(thread, vma.vma(), vma.pageInFault(thread));
    var shared = state.scopes.all.get(scope);
    return new Counter(
        state.scopes.name(scope),
        0,
        state.scopes.byAddresses(scope),
        () -> shared.observed().shown(shared.readahead(0)),
        () -> state.scopes.own(scope, thread));
  }

  /** The position of a readahead state in words, such as {@code slot 5} or {@code page 5}. */
  public String position(Counter counter, long position, String ownVma) {
    int vma = VirtualPages.vma(position);
    if (position == 0) {
      return "none";
    } else if (!counter.byAddresses()) {
      return "slot " + position;
    } else if (vma < 0 || vma >= state.vmas.size()) {
      return String.valueOf(position);
    }
    VmaState owner = state.vmas.get(vma);
    return "page "
        + (int) position % owner.table().rowPages()
        + (owner.name().equals(ownVma) ? "" : " of " + owner.name());
  }

  /** Whether a page that a thread has read ahead is still cached and unused. */
  public boolean awaitsUse(SwapPage page, int reader) {
    long entry = SwapEntry.of(page.area(), page.slot());
    return state.swapCache.slots().cached(entry)
        && state.swapCache.slots().readAheadInVain(entry) == reader;
  }

  /** The pages that a thread has read ahead since boot. */
  public long readAhead(int thread) {
    return state.swapCache.use().pages(thread, ReadaheadUse.Lane.READ_AHEAD);
  }

  /** Those of them that are being read or are cached, and that nobody has used yet. */
  public long awaitingUse(int thread) {
    return state.swapCache.use().untouched(thread);
  }

  public int kswapdThreads() {
    return state.memory.kswapdThreads().size();
  }

  /** What a thread is doing. The threads of kswapd have the numbers from {@link #threads} on. */
  public Activity activity(int thread) {
    int number = thread < threads() ? thread : state.memory.kswapdThreads().get(thread - threads());
    return state.psi.activity(KernelThreads.index(number, threads()));
  }

  /** Whether a thread is a task that has not ended, even if it sleeps now. */
  public boolean isLiveTask(int thread) {
    return thread < state.tasks.size() && !state.tasks.get(thread).record().done();
  }

  /** What a thread has experienced so far; empty for a swapoff. */
  public Optional<TaskRecord> record(int thread) {
    if (thread < state.tasks.size()) {
      return Optional.of(state.tasks.get(thread).record());
    }
    int worker = thread - state.tasks.size() - state.swapoffs.size();
    return worker < 0 ? Optional.empty() : Optional.of(state.workers.get(worker).record());
  }

  /** The time so far in which some thread was stalled on memory. */
  public long someNanos(long now) {
    return state.psi.totalNanos(false, since + now);
  }

  /** The time so far in which all threads with work were stalled on memory. */
  public long fullNanos(long now) {
    return state.psi.totalNanos(true, since + now);
  }

  /** The time that all CPUs have spun on a class of locks, since the measured phase began. */
  public long lockWaitNanos(LockClass lock) {
    return state.locks.stream().mapToLong(account -> account.waitNanos(lock)).sum();
  }

  /** The TLB shootdowns since the measured phase began. */
  public Shootdowns shootdowns() {
    return state.tlb.shootdowns().since(shootdownsBefore);
  }

  /** The locks and TLB shootdowns of the measured phase so far. This visits every lock. */
  public LockReport locks(long now) {
    return LockReport.of(
        state, shootdowns(), state.cpuTime.busyNanos(since + now) - busyBefore, now);
  }

  /** The processes that have been killed so far, also in the setup phase. */
  public List<OomKiller.Victim> victims() {
    return state.victims.stream().map(victim -> victim.since(since)).toList();
  }

  /** Slots in use, in all swap areas. */
  public long usedSlots() {
    return IntStream.range(0, state.areas.size())
        .mapToLong(area -> state.slots.areas().slots(area).inUse())
        .sum();
  }

  /** Names of the VMAs, each after its process or build and a dot, and of the tmpfs objects. */
  public List<String> vmas() {
    return vmas.stream().map(VmaState::name).toList();
  }

  /** Requests that a device holds, waiting or in service. */
  public int requests(int device) {
    return state.devices.get(device).queue().unfinished();
  }

  /** Frames that hold page tables. */
  public long tablePages() {
    return state.memory.frames().inTables();
  }

  /** Frames in use, apart from page tables. */
  public long usedPages() {
    return state.memory.frames().used();
  }

  /** Frames that hold pages of files. */
  public long filePages() {
    return state.memory.groups().stream()
        .mapToLong(group -> (long) group.activeFilePages() + group.inactiveFilePages())
        .sum();
  }

  /** Frames of zswap and zram. */
  public long compressedPages() {
    return state.swapCache.charges().zramPages() + (state.zswap == null ? 0 : state.zswap.pages());
  }

  /**
   * Walks all page tables; a page that forks share is met once.
   *
   * @return how many ptes that were
   */
  public long walk(PageVisitor visitor) {
    long ptes = 0;
    BitSet met = new BitSet();
    for (int vma = 0; vma < vmas.size(); vma++) {
      PageTable table = vmas.get(vma).table();
      boolean forked = table.rowPages() < table.pages();
      ptes += table.pages();
      for (int page = 0; page < table.pages(); page++) {
        long entry = table.entry(page);
        if (table.present(page) && !(forked && met.get(table.frame(page)))) {
          if (forked) {
            met.set(table.frame(page));
          }
          visitor.page(vma, true, entry, zswapBytes(entry));
        } else if (table.swapped(page) && !(forked && hasEarlier(table, page, entry))) {
          visitor.page(vma, false, entry, zswapBytes(entry));
        }
      }
    }
    return ptes;
  }

  private static boolean hasEarlier(PageTable table, int page, long entry) {
    for (int pte = page % table.rowPages(); pte < page; pte += table.rowPages()) {
      if (table.entry(pte) == entry) {
        return true;
      }
    }
    return false;
  }

  private int zswapBytes(long entry) {
    if (state.zswap == null || entry == SwapEntry.NONE) {
      return 0;
    }
    int stored = state.zswap.entries().find(entry);
    return stored == ZswapEntries.NONE ? 0 : state.zswap.entries().bytes(stored);
  }
}
