package io.faultline.actors.memory;

import io.faultline.actors.memory.Memory.Surroundings;
import io.faultline.actors.observe.Vmstat;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.swap.FolioStat;
import io.faultline.actors.work.Work;
import io.faultline.config.KernelRule;
import io.faultline.protocol.Charged;
import io.faultline.protocol.MemoryMessage.Charge;
import io.faultline.protocol.MemoryMessage.ChargeFile;
import io.faultline.protocol.MemoryMessage.ChargeWriteback;
import io.faultline.protocol.VmaMessage;
import io.faultline.protocol.VmaMessage.Restored;
import io.faultline.protocol.Zapped;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Ends a charge. It puts the frames on their LRU lists ({@code commit_charge} and {@code
 * folio_add_lru}) and answers when the CPU time has passed, or gives them back if the charge fails.
 */
final class CommitCharge {

  private static final int KIB_A_PAGE = 4;

  private final MemoryState state;
  private final Frames frames;
  private final List<Group> groups;
  private final Vmstat vmstat;
  private final LruPolicy lru;
  private final ShadowShrinker shadows;
  private final LruAddBatch adds;
  private final CpuBatches batches;
  private final DirectReclaim direct;
  private final Surroundings outside;
  private final boolean storesDrain;
  private final boolean windowsDrain;
  private int stallsInVain;
  private long lastAnswerAt = -1;

  CommitCharge(
      MemoryState state,
      LruPolicy lru,
      ShadowShrinker shadows,
      LruAddBatch adds,
      CpuBatches batches,
      DirectReclaim direct,
      Surroundings outside) {
    this.state = state;
    this.frames = state.frames();
    this.groups = state.groups();
    this.vmstat = state.vmstat();
    this.lru = lru;
    this.shadows = shadows;
    this.adds = adds;
    this.batches = batches;
    this.direct = direct;
    this.outside = outside;
    this.storesDrain = KernelRule.WRITE_FAULT_DRAINS_BATCH.in(outside.kernel());
    this.windowsDrain = KernelRule.WINDOW_DRAINS_BATCH.in(outside.kernel());
  }

  /** A charge has all that it will get. */
  void commit(PendingCharge charge) {
    Charge request = charge.request;
    int[] charged = charge.charged();
    if (charge.wanted instanceof Wanted.Return end) {
      resume(end.call());
    } else if (charge.wanted instanceof Wanted.FilePages file) {
      addToPageCache(file.asked(), charged);
      answer(request, charged, Charged.NONE_RESTORED, 0, file.asked());
    } else if (charge.isFolio()) {
      answer(request, charged, addFolio(request, charged), charge.reads.nanos(), null);
    } else {
      pages(request, charged, charge.reads.nanos());
    }
  }

  /** Commits the frames of single anonymous pages. */
  void pages(Charge charge, int[] charged, long readNanos) {
    answer(charge, charged, addToLists(charge, charged), readNanos, null);
  }

  static void resume(VmaMessage.Zap call) {
    call.replyTo().tell(new Zapped(0, false, call.cpu(), 0));
  }

  /** Commits the frame of a page that zswap writes back. */
  void forWriteback(ChargeWriteback charge, Group group, int frame) {
    // __read_swap_cache_async treats the page as a refault, although no task has asked for it.
    if (lru.charged(group, frame, charge.evictionAge(), false)) {
      vmstat.count(VmstatItem.WORKINGSET_RESTORE_ANON);
    }
    frames.beginWriteback(frame);
    if (!KernelRule.ZSWAP_DROPS_BEHIND.in(outside.kernel())) {
      adds.add(frame);
    }
    charge.replyTo().tell(new Charged(charge.requestId(), new int[] {frame}));
  }

  /**
   * {@code mem_cgroup_commit_charge} of a page that the root group paid for: moves it to the list
   * of the paying group. An isolated page goes there when reclaim puts it back.
   */
  void pay(PendingCharge charge, int frame, Group payer) {
    direct.stalls(charge, null);
    Group before = state.group(frame);
    before.uncharge();
    payer.charge();
    payer.high().consume(charge.request.cpu(), 1);
    frames.group(frame, payer.index());
    batches.moved(frame);
    if (frames.onList(frame)) {
      lru.paid(before, payer, frame);
    }
    charge.add(frame);
    charge.request.replyTo().tell(new Charged(charge.request.requestId(), charge.frames));
  }

  /**
   * {@code lru_add_drain} after a window: later pages are nearer to the head.
   *
   * @return the positions of the pages that refaulted with the workingset mark
   */
  int[] addToLists(Charge charge, int[] charged) {
    stallsInVain = 0;
    int[] restored = Charged.NONE_RESTORED;
    int count = 0;
    for (int i = 0; i < charged.length; i++) {
      int age = charge.evictionAges()[i];
      if (addToList(charge, charged[i], age, !charge.mayFail())) {
        restored = count == 0 ? new int[charged.length - i] : restored;
        restored[count++] = i;
      }
    }
    vmstat.count(VmstatItem.WORKINGSET_RESTORE_ANON, count);
    lockForRestored(charge, count);
    batches.add(charge.cpu(), charged);
    if (drains(charge, charged.length)) {
      batches.drain(charge.cpu());
    }
    if (charged.length > 1 && windowsDrain) {
      adds.drain();
    } else {
      for (int frame : charged) {
        adds.takePlace(frame);
      }
    }
    return count == restored.length ? restored : Arrays.copyOf(restored, count);
  }

  private boolean addToList(Charge charge, int frame, int evictionAge, boolean inFault) {
    Group group = state.group(frame);
    return (inFault && charge.advised() != null)
        ? lru.chargedWithoutRecency(group, frame, evictionAge, !charge.pastCache())
        : lru.charged(group, frame, evictionAge, inFault);
  }

  /** Makes a large folio of new frames, and lists it. Returns the same as {@link #addToLists}. */
  private int[] addFolio(Charge charge, int[] charged) {
    stallsInVain = 0;
    int age = charge.evictionAges()[0];
    if (age < 0) {
      state.folioEvents().count(FolioStat.ANON_FAULT_ALLOC, charged.length);
    }
    frames.join(charged);
    batches.drain(charge.cpu());
    adds.addAll();
    if (!addToList(charge, charged[0], age, true)) {
      return Charged.NONE_RESTORED;
    }
    vmstat.count(VmstatItem.WORKINGSET_RESTORE_ANON, charged.length);
    lockForRestored(charge, 1);
    return IntStream.range(0, charged.length).toArray();
  }

  private void addToPageCache(ChargeFile asked, int[] charged) {
    stallsInVain = 0;
    for (int i = 0; i < charged.length; i++) {
      frames.holdsFile(charged[i], asked.file(), asked.pages()[i]);
      int shadow = shadows.add(charged[i], asked.charge().evictionAges()[i]);
      if (lru.fileRead(
          state.group(charged[i]),
          charged[i],
          shadow,
          asked.mapped() && asked.charge().advised() == null)) {
        vmstat.count(VmstatItem.WORKINGSET_RESTORE_FILE);
        lockForRestored(asked.charge(), 1);
        asked.cache().tell(new Restored(asked.pages()[i]));
      }
    }
    batches.add(asked.charge().cpu(), charged);
    state.dirtyFiles().reading(charged, asked.reads() ? 1 : 0);
  }

  private void answer(
      Charge charge, int[] charged, int[] restored, long readNanos, @Nullable ChargeFile file) {
    boolean ofFile = file != null;
    int folios = charged.length / frames.pages(charged[0]);
    // Only the page cache knows the folios of a write(), so it adds their time.
    int timed = file == null || file.reads() ? folios : 0;
    Work uncached = charge.swapIn() || ofFile ? Work.ALLOCATE_UNCACHED : Work.ALLOCATE_NEW;
    Work allocation = charge.pastCache() ? uncached : Work.ALLOCATE;
    outside.work().add(Work.MISS, charge.swapIn() && !charge.pastCache() ? 1 : 0);
    long now = outside.clock().now();
    long delay =
        outside.work().add(allocation, timed).addNanos(readNanos).settle(now)
            + lockLru(charge, folios, now);
    lastAnswerAt = Math.max(lastAnswerAt, now + delay);
    outside
        .clock()
        .tellAfter(delay, charge.replyTo(), new Charged(charge.requestId(), charged, restored));
  }

  /** Takes the LRU lock for new folios if it is due, and returns the time that the CPU has lost. */
  long lockLru(Charge charge, int folios, long now) {
    state.locks().counters().charged(charge.cpu(), now, groups.get(charge.groups()[0]), folios);
    return state.locks().add(charge.cpu(), now, charge.groups()[0], folios, drains(charge, folios));
  }

  private void lockForRestored(Charge charge, int folios) {
    if (folios > 0 && !outside.lru().looksAround()) {
      state
          .locks()
          .restored(charge.cpu(), outside.clock().now(), groups.get(charge.groups()[0]), folios);
    }
  }

  private boolean drains(Charge charge, int folios) {
    // do_swap_page drains the batch before it checks whether a store may reuse the folio.
    return (storesDrain && charge.forStore())
        || (windowsDrain && folios > 1 && !charge.pastCache());
  }

  /** Reads file pages that are in memory, which need no charge. */
  void readResidentFiles(PendingCharge charge) {
    while (charge.reads.hasNext()) {
      Group group = groups.get(charge.nextGroup());
      FileSet files = Objects.requireNonNull(group.files());
      int frame = files.frame(charge.reads.next());
      if (frame == Frames.NONE) {
        return;
      }
      lru.accessed(group, frame);
      charge.hasRead(0);
    }
  }

  /** Reads the next page of the file set into a frame that has just been charged. */
  void fileRead(PendingCharge charge, Group group, int frame) {
    FileSet files = Objects.requireNonNull(group.files());
    int page = charge.reads.next();
    frames.holdsFile(frame, Frames.NONE, page);
    lru.fileRead(group, frame, shadows.add(frame, files.holds(page, frame)), false);
    lru.accessedAfterMiss(group, frame);
    vmstat.count(VmstatItem.PGPGIN, KIB_A_PAGE);
    charge.hasRead(files.readNanos());
  }

  /** A large folio fails, so its fault will try a smaller one. */
  void fallBack(PendingCharge charge, boolean atLimit) {
    boolean isNew = charge.request.evictionAges()[0] < 0;
    int pages = charge.frames.length;
    state
        .folioEvents()
        .count(isNew ? FolioStat.ANON_FAULT_FALLBACK : FolioStat.SWPIN_FALLBACK, pages);
    if (atLimit) {
      state
          .folioEvents()
          .count(
              isNew ? FolioStat.ANON_FAULT_FALLBACK_CHARGE : FolioStat.SWPIN_FALLBACK_CHARGE,
              pages);
    }
    fail(charge);
  }

  void fail(PendingCharge charge) {
    direct.finishPlug(charge);
    direct.stalls(charge, null);
    release(charge);
    charge.request.replyTo().tell(new Charged(charge.request.requestId(), new int[0]));
  }

  void release(PendingCharge charge) {
    for (int i = 0; i < charge.allocated(); i++) {
      state.group(charge.frames[i]).uncharge();
      frames.release(charge.frames[i]);
    }
    charge.forgetFrames();
  }

  /** The stalls behind other reclaims since a charge was last committed. */
  int stallsInVain() {
    return stallsInVain;
  }

  int countStallInVain() {
    return ++stallsInVain;
  }

  /** The virtual time by which all charges that were committed have their answers. */
  long lastAnswerAt() {
    return lastAnswerAt;
  }
}
