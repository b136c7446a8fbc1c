package io.faultline.actors.swap;

import static io.faultline.protocol.MachineActor.unhandled;

import akka.actor.typed.ActorRef;
import io.faultline.actors.observe.Vmstat;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.swap.SwapCache.AtOnce;
import io.faultline.actors.swap.SwapCache.Readahead;
import io.faultline.actors.swap.SwapCache.Surroundings;
import io.faultline.config.KernelRule;
import io.faultline.protocol.Heads;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.CpuSpent;
import io.faultline.protocol.MemoryMessage.Evicted;
import io.faultline.protocol.MemoryMessage.Fate;
import io.faultline.protocol.MemoryMessage.MappedBy;
import io.faultline.protocol.MemoryMessage.WritebackEnded;
import io.faultline.protocol.ReadaheadMessage.UnusedDropped;
import io.faultline.protocol.SwapCacheMessage;
import io.faultline.protocol.SwapCacheMessage.Drop;
import io.faultline.protocol.SwapCacheMessage.Evict;
import io.faultline.protocol.SwapCacheMessage.Evictions;
import io.faultline.protocol.SwapCacheMessage.LacksMapping;
import io.faultline.protocol.SwapCacheMessage.Stored;
import io.faultline.protocol.SwapCacheMessage.WhoMaps;
import io.faultline.protocol.Tracepoints;
import io.faultline.protocol.VirtualClock;
import io.faultline.protocol.ZswapMessage;
import io.faultline.protocol.ZswapMessage.Invalidate;
import io.faultline.protocol.ZswapMessage.Store;
import io.faultline.protocol.observation.SwapCacheEvent;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * {@code pageout}: takes the pages that reclaim has chosen out of memory. Pages without an up to
 * date copy in swap are written, to zswap first if there is one.
 */
final class Pageout {

  private final Tracepoints trace;
  private final SlotTable slots;
  private final PlugTable plugs;
  private final SwapCharges charges;
  private final SwapLocks locks;
  private final VirtualClock clock;
  private final StoresUnderWay stores;
  private final Vmstat vmstat;
  private final @Nullable IntPredicate zeroMap;
  private final SlotReferences references;
  private final PageLock lock;
  private final PageIo io;
  private final FolioCounters folios;
  private final FoliosInFlight writing = new FoliosInFlight();
  private final Readahead readahead;
  private final boolean writesUnmapped;
  private final ActorRef<MemoryMessage> memory;
  private final @Nullable ActorRef<ZswapMessage> zswap;
  private final ActorRef<SwapCacheMessage> self;

  /** Scratch: the slots of an eviction that must be written, and their contents. */
  private long[] toWrite = new long[64];

  private int[] contents = new int[64];
  private int writes;

  Pageout(
      SwapCacheState state,
      SlotReferences references,
      PageLock lock,
      PageIo io,
      Surroundings outside,
      ActorRef<SwapCacheMessage> self) {
    this.slots = state.slots();
    this.trace = slots.trace();
    this.plugs = state.plugs();
    this.charges = state.charges();
    this.locks = state.locks();
    this.clock = outside.clock();
    this.stores = state.stores();
    this.vmstat = state.vmstat();
    this.zeroMap = state.zeroMap();
    this.references = references;
    this.lock = lock;
    this.io = io;
    this.folios = state.folios();
    this.readahead = outside.readahead();
    this.writesUnmapped = KernelRule.WRITES_UNMAPPED_SWAP_CACHE.in(outside.kernel());
    this.memory = outside.memory();
    this.zswap = outside.zswap();
    this.self = self;
  }

  /** Handles the messages of the group that {@link SwapCache} does not test for first. */
  void handle(Evictions message) {
    if (message instanceof LacksMapping page) {
      slots.lacksMapping(page.frame());
    } else {
      throw unhandled(message);
    }
  }

  /** Writes unmapped folios to swap; frees those that swap has already. */
  void evict(Evict evict) {
    if (trace.isOn()) {
      trace.emit(
          new SwapCacheEvent.SwapOut(trace.now(), trace.actor(), trace.pages(evict.entries())));
    }
    locks.runsOn(evict.cpu(), clock.now());
    int[] heads = Heads.distinct(evict.heads());
    Fate[] fates = new Fate[heads.length];
    boolean[] unchanged = slots.asInSlot(evict.entries());
    writes = 0;
    for (int folio = 0, from = 0, to; folio < heads.length; folio++, from = to) {
      to = Heads.end(evict.heads(), from);
      fates[folio] = evict(evict, from, to, unchanged);
    }
    evicted(evict.job(), heads, fates);
  }

  private Fate evict(Evict evict, int from, int to, boolean[] unchanged) {
    long[] entries = evict.entries();
    int shadow = shadow(evict.evictionAge(), evict.tiers()[from]);
    boolean clean = true;
    for (int i = from; i < to; i++) {
      clean &= unchanged[i] && !evict.dirty()[i];
    }
    boolean pinned = isPinned(evict, evict.heads()[from]);
    if (clean && !pinned) {
      locks.unmapped(entries[from], evict.ptes()[from]);
      locks.deleted(entries[from]);
      for (int i = from; i < to; i++) {
        slots.evict(entries[i], evict.ptes()[i], shadow);
      }
      return Fate.FREED;
    }
    for (int i = from; i < to; i++) {
      if (!slots.cached(entries[i])) {
        slots.add(entries[i], evict.frames()[i], evict.group());
        charges.charge(evict.group(), 1);
        if (i == from) {
          locks.added(entries[from]);
          locks.charged(evict.group());
        }
      }
      slots.unmap(entries[i], evict.ptes()[i], shadow);
    }
    locks.unmapped(entries[from], evict.ptes()[from]);
    if (slots.writeback(entries[from])) {
      return Fate.STILL_WRITEBACK;
    } else if (pinned) {
      for (int i = from; i < to && !clean; i++) {
        slots.setDirty(entries[i], evict.contents()[i]);
      }
      return Fate.PINNED;
    }
    for (int i = from; i < to; i++) {
      slots.beginWriteback(entries[i], evict.contents()[i]);
      write(entries[i], evict.contents()[i]);
    }
    slots.join(entries[from], to - from);
    locks.writes(entries[from]);
    return Fate.WRITEBACK;
  }

  private static boolean isPinned(Evict evict, int head) {
    for (int pinned : evict.pinned()) {
      if (pinned == head) {
        return true;
      }
    }
    return false;
  }

  private void write(long entry, int content) {
    if (writes == toWrite.length) {
      toWrite = Arrays.copyOf(toWrite, 2 * writes);
      contents = Arrays.copyOf(contents, 2 * writes);
    }
    toWrite[writes] = entry;
    contents[writes++] = content;
  }

  /** Tells memory where pages are mapped that have come from swap. */
  void whoMaps(WhoMaps asked) {
    CachedFrames known = slots.frames();
    int[] vmas = new int[asked.frames().length];
    int[] pages = new int[vmas.length];
    for (int i = 0; i < vmas.length; i++) {
      int frame = asked.frames()[i];
      vmas[i] = known.vma(frame);
      pages[i] = vmas[i] < 0 ? vmas[i] : known.page(frame);
    }
    memory.tell(new MappedBy(asked.job(), asked.frames(), vmas, pages));
  }

  /** Drops folios that nobody maps. */
  void drop(Drop drop) {
    locks.runsOn(drop.cpu(), clock.now());
    int[] heads = Heads.distinct(drop.heads());
    Fate[] fates = new Fate[heads.length];
    boolean[] unused = slots.unused(drop.frames());
    writes = 0;
    for (int folio = 0, from = 0, to; folio < heads.length; folio++, from = to) {
      to = Heads.end(drop.heads(), from);
      boolean all = true;
      for (int i = from; i < to; i++) {
        all &= unused[i];
      }
      long first = slots.frames().entry(heads[folio]);
      int shadow = shadow(drop.evictionAge(), drop.tiers()[from]);
      fates[folio] = all ? drop(first, first + to - from, shadow) : Fate.BUSY;
    }
    evicted(drop.job(), heads, fates);
  }

  /** What stays of a page when it is evicted. */
  private static int shadow(int evictionAge, int tier) {
    return evictionAge | tier << MemoryMessage.TIER_SHIFT;
  }

  private Fate drop(long first, long end, int evictionAge) {
    if (slots.writeback(first)) {
      return Fate.STILL_WRITEBACK;
    } else if (!writesUnmapped && slots.isDirtyWithoutMapping(first)) {
      return Fate.UNWRITABLE;
    }
    boolean dirty = false;
    for (long entry = first; entry < end; entry++) {
      if (readahead.evictions() && slots.clearReadahead(entry)) {
        readahead.statistics().tellOfEviction(new UnusedDropped(1));
      }
      slots.evictedAt(entry, evictionAge);
      dirty |= slots.dirty(entry) && slots.count(entry) > 0;
    }
    if (!dirty) {
      for (long entry = first; entry < end; entry++) {
        references.deleteWritten(entry);
      }
      return Fate.FREED;
    }
    for (long entry = first; entry < end; entry++) {
      slots.beginWriteback(entry, slots.content(entry));
      write(entry, slots.content(entry));
    }
    slots.join(first, (int) (end - first));
    locks.writes(first);
    return Fate.WRITEBACK;
  }

  /** Writes the dirty folios and answers memory, at once or when zswap has answered. */
  private void evicted(int job, int[] heads, Fate[] fates) {
    vmstat.count(VmstatItem.NR_VMSCAN_WRITE, writes);
    if (zeroMap != null) {
      freeZeros(zeroMap, heads, fates);
    }
    if (writes > 0 && zswap != null) {
      store(zswap, job, heads, fates);
      return;
    }
    spend(job, writes == 0 ? 0 : writeToDevices(job, heads, fates));
    memory.tell(new Evicted(job, heads, fates));
  }

  /** Returns the CPU time that the devices which answer at once have taken. */
  private long writeToDevices(int job, int[] heads, Fate[] fates) {
    long[] entries = Arrays.copyOf(toWrite, writes);
    int[] tags = Arrays.copyOf(contents, writes);
    long cpuNanos = 0;
    int index = 0; // written folios are in the order of their heads
    writes = 0;
    for (int from = 0, to; from < entries.length; from = to) {
      to = from + slots.folioPages(entries[from]);
      index = indexOf(slots.frame(entries[from]), heads, index);
      AtOnce atOnce = io.atOnce(entries[from]);
      cpuNanos += atOnce == null ? 0 : io.writeNanos(atOnce, tags, from, to);
      if (!submit(entries, tags, from, to)) {
        fates[index] = refused(entries, from, to);
      } else if (atOnce != null) {
        fates[index] = Fate.WRITTEN;
        locks.writtenAtOnce(entries[from]);
      }
    }
    if (writes == entries.length) {
      io.write(entries, tags, job);
    } else {
      writeRest(job);
    }
    for (int i = 0; i < writes; i++) {
      if (io.atOnce(toWrite[i]) != null) {
        slots.endWriteback(toWrite[i]);
        references.leaveCache(toWrite[i]);
      }
    }
    return cpuNanos;
  }

  /** Adds a folio to the writes; false if zram has no room for one of its pages. */
  private boolean submit(long[] entries, int[] tags, int from, int to) {
    for (int i = from; i < to; i++) {
      if (!charges.write(entries[i], tags[i], true)) {
        return false;
      }
    }
    AtOnce atOnce = io.atOnce(entries[from]);
    for (int i = from; i < to; i++) {
      if (atOnce != null) {
        locks.stored(entries[i], io.writeNanos(atOnce, tags, i, i + 1));
      }
      write(entries[i], tags[i]);
    }
    folios.count(FolioStat.SWPOUT, to - from);
    return true;
  }

  /** {@code swap_zeromap_folio_set}: the slots themselves say that their folio was zeros. */
  private void freeZeros(IntPredicate isZero, int[] heads, Fate[] fates) {
    int all = writes;
    writes = 0;
    for (int from = 0, to; from < all; from = to) {
      to = from + slots.folioPages(toWrite[from]);
      boolean zeros = true;
      for (int i = from; i < to; i++) {
        zeros &= isZero.test(contents[i]);
      }
      if (zeros) {
        fates[indexOf(slots.frame(toWrite[from]), heads, 0)] = Fate.WRITTEN;
        locks.writtenAtOnce(toWrite[from]);
      }
      for (int i = from; i < to; i++) {
        slots.setInZeroMap(toWrite[i], zeros);
        if (zeros) {
          freeZero(toWrite[i]);
        } else {
          write(toWrite[i], contents[i]);
        }
      }
    }
  }

  private void freeZero(long entry) {
    vmstat.count(VmstatItem.SWPOUT_ZERO);
    slots.endWriteback(entry);
    references.leaveCache(entry);
    if (zswap != null) {
      slots.setInZswap(entry, false);
      zswap.tell(new Invalidate(locks.account().cpu(), entry));
    }
  }

  private static int indexOf(int head, int[] heads, int from) {
    int index = from;
    while (heads[index] != head) {
      index++;
    }
    return index;
  }

  private void writeRest(int job) {
    if (writes > 0) {
      io.write(Arrays.copyOf(toWrite, writes), Arrays.copyOf(contents, writes), job);
    }
  }

  /** A folio could not be written, and is dirty again. */
  private Fate refused(long[] entries, int from, int to) {
    for (int i = from; i < to; i++) {
      slots.endWriteback(entries[i]);
      slots.setDirty(entries[i]);
    }
    vmstat.count(VmstatItem.NR_VMSCAN_WRITE, from - to);
    return Fate.REFUSED;
  }

  /** Memory hears what an eviction took before it hears what it gave. */
  private void spend(int job, long cpuNanos) {
    charges.tell(memory);
    long nanos = cpuNanos + locks.settle();
    if (nanos > 0) {
      memory.tell(new CpuSpent(job, nanos));
    }
  }

  private void store(ActorRef<ZswapMessage> zswap, int job, int[] heads, Fate[] fates) {
    long[] entries = Arrays.copyOf(toWrite, writes);
    int[] tags = Arrays.copyOf(contents, writes);
    int[] groups = new int[entries.length];
    int[] headOfPage = new int[entries.length];
    for (int i = 0; i < entries.length; i++) {
      slots.beginStore(entries[i]);
      groups[i] = slots.group(entries[i]);
      headOfPage[i] = slots.frame(entries[i] & -slots.folioPages(entries[i]));
    }
    int cpu = locks.account().cpu();
    int request = stores.add(new StoresUnderWay.Eviction(job, cpu, heads, fates, entries, tags));
    zswap.tell(new Store(request, job, cpu, entries, headOfPage, tags, groups, self));
  }

  /** Zswap has stored some folios of an eviction; the device gets the rest. */
  void stored(Stored stored) {
    StoresUnderWay.Eviction eviction = stores.take(stored.requestId());
    locks.runsOn(eviction.cpu(), clock.now());
    long[] entries = eviction.entries();
    Written kept = new Written(entries.length);
    writes = 0;
    long cpuNanos = stored.cpuNanos();
    for (int from = 0, to; from < entries.length; from = to) {
      long first = entries[from];
      to = from + slots.folioPages(first);
      int index = indexOf(slots.frame(first), eviction.frames(), 0);
      for (int i = from; i < to; i++) {
        slots.endStore(entries[i]);
        slots.setInZswap(entries[i], stored.stored()[from]);
      }
      AtOnce atOnce = io.atOnce(first);
      if (stored.stored()[from]) {
        folios.count(FolioStat.ZSWPOUT, to - from);
        eviction.fates()[index] = writtenAtOnce(first, to - from, kept);
      } else if (stored.stay()[from] || !submit(entries, eviction.contents(), from, to)) {
        eviction.fates()[index] = refused(entries, from, to);
      } else if (atOnce != null) {
        cpuNanos += io.writeNanos(atOnce, eviction.contents(), from, to);
        eviction.fates()[index] = writtenAtOnce(first, to - from, kept);
      }
    }
    spend(eviction.job(), cpuNanos);
    memory.tell(new Evicted(eviction.job(), eviction.frames(), eviction.fates()));
    writeRest(eviction.job());
    kept.tell(memory);
    for (long entry : entries) {
      lock.wakeWaiters(entry);
    }
  }

  /** Frees a folio that zswap or zram has taken, unless somebody has come to want it meanwhile. */
  private Fate writtenAtOnce(long first, int pages, Written kept) {
    locks.writtenAtOnce(first);
    boolean wanted = false;
    for (long entry = first; entry < first + pages; entry++) {
      wanted |= slots.endWriteback(entry) || slots.mapped(entry) || slots.awaited(entry);
    }
    if (wanted) {
      kept.add(slots.frame(first), slots.mapped(first));
    }
    for (long entry = first; entry < first + pages; entry++) {
      if (!wanted || slots.endWriteback(entry)) {
        references.deleteWritten(entry);
      }
    }
    return wanted ? Fate.WRITEBACK : Fate.WRITTEN;
  }

  /** {@code end_swap_bio_write} with an error: each folio is dirty again, and keeps its slots. */
  void writeFailed(int request, int[] pages) {
    long offset = io.entryOffset(plugs.get(request));
    for (int page : pages) {
      if (!slots.dirty(offset + page)) {
        int size = slots.folioPages(offset + page);
        long first = (offset + page) & -size;
        LongStream.range(first, first + size).forEach(slots::setDirty);
      }
    }
    writeCompleted(request, pages);
  }

  /** Pages have been written. */
  void writeCompleted(int request, int[] pages) {
    PlugInFlight plug = plugs.get(request);
    if (plug.stored()) {
      plugs.completed(request, pages.length);
      return;
    }
    Written written = new Written(pages.length);
    long offset = io.entryOffset(plug);
    for (int page : pages) {
      int size = slots.folioPages(offset + page);
      if (writing.completes(offset + page, size)) {
        endWriteback((offset + page) & -size, size, written);
      }
    }
    plugs.completed(request, pages.length);
    written.tell(memory);
  }

  private void endWriteback(long first, int pages, Written written) {
    if (slots.dirty(first)) {
      written.addFailed(slots.frame(first));
    } else {
      written.add(slots.frame(first), slots.mapped(first));
    }
    for (long entry = first; entry < first + pages; entry++) {
      if (slots.endWriteback(entry)) {
        references.deleteWritten(entry);
      } else {
        lock.wakeWaiters(entry);
      }
    }
  }

  /** Gathers the folios of a {@link WritebackEnded}. */
  private static final class Written {
    private final int[] heads;
    private final boolean[] mapped;
    private IntStream.@Nullable Builder failed;
    private int count;

    Written(int most) {
      heads = new int[most];
      mapped = new boolean[most];
    }

    void add(int head, boolean isMapped) {
      heads[count] = head;
      mapped[count++] = isMapped;
    }

    void addFailed(int head) {
      failed = (failed == null ? IntStream.builder() : failed).add(head);
    }

    void tell(ActorRef<MemoryMessage> memory) {
      if (failed != null) {
        memory.tell(new MemoryMessage.WritebackFailed(failed.build().toArray()));
      }
      if (count > 0) {
        memory.tell(
            new WritebackEnded(
                count == heads.length ? heads : Arrays.copyOf(heads, count), mapped));
      }
    }
  }
}
