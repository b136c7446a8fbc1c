package io.faultline.actors.swap;

import akka.actor.typed.ActorRef;
import io.faultline.actors.observe.Vmstat;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.swap.SwapCache.AtOnce;
import io.faultline.actors.swap.SwapCache.Readahead;
import io.faultline.actors.swap.SwapCache.Surroundings;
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
import io.faultline.protocol.SwapCacheMessage.Stored;
import io.faultline.protocol.SwapCacheMessage.WhoMaps;
import io.faultline.protocol.ZswapMessage;
import io.faultline.protocol.ZswapMessage.Invalidate;
import io.faultline.protocol.ZswapMessage.Store;
import java.util.Arrays;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * {@code pageout}: takes the pages that reclaim has chosen out of memory. Pages without an up to
 * date copy in swap are written, to zswap first if there is one.
 */
final class Pageout {

  private final SlotTable slots;
  private final PlugTable plugs;
  private final SwapCharges charges;
  private final StoresUnderWay stores;
  private final Vmstat vmstat;
  private final @Nullable IntPredicate zeroMap;
  private final SlotReferences references;
  private final PageLock lock;
  private final PageIo io;
  private final Readahead readahead;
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
    this.plugs = state.plugs();
    this.charges = state.charges();
    this.stores = state.stores();
    this.vmstat = state.vmstat();
    this.zeroMap = state.zeroMap();
    this.references = references;
    this.lock = lock;
    this.io = io;
    this.readahead = outside.readahead();
    this.memory = outside.memory();
    this.zswap = outside.zswap();
    this.self = self;
  }

  /** Writes unmapped pages to swap; frees those that swap has already. */
  void evict(Evict evict) {
    int count = evict.frames().length;
    Fate[] fates = new Fate[count];
    long unchanged = slots.asInSlot(evict.entries());
    writes = 0;
    for (int i = 0; i < count; i++) {
      long entry = evict.entries()[i];
      int shadow = shadow(evict.evictionAge(), evict.tiers()[i]);
      if ((unchanged >>> i & 1) != 0 && !evict.dirty()[i]) {
        fates[i] = Fate.FREED;
        slots.evict(entry, evict.ptes()[i], shadow);
        continue;
      }
      if (!slots.cached(entry)) {
        slots.add(entry, evict.frames()[i], evict.group());
        charges.charge(evict.group(), 1);
      }
      slots.unmap(entry, evict.ptes()[i], shadow);
      if (slots.writeback(entry)) {
        fates[i] = Fate.STILL_WRITEBACK;
      } else {
        fates[i] = Fate.WRITEBACK;
        slots.beginWriteback(entry, evict.contents()[i]);
        write(entry, evict.contents()[i]);
      }
    }
    evicted(evict.job(), evict.frames(), fates);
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

  /** Drops pages that nobody maps. */
  void drop(Drop drop) {
    int[] frames = drop.frames();
    int count = frames.length;
    Fate[] fates = new Fate[count];
    long unused = slots.unused(frames);
    writes = 0;
    for (int i = 0; i < count; i++) {
      long entry = slots.frames().entry(frames[i]);
      int shadow = shadow(drop.evictionAge(), drop.tiers()[i]);
      fates[i] = (unused >>> i & 1) == 0 ? Fate.BUSY : drop(entry, shadow);
      if (fates[i] == Fate.WRITEBACK) {
        write(entry, slots.content(entry));
      }
    }
    evicted(drop.job(), frames, fates);
  }

  /** What stays of a page when it is evicted. */
  private static int shadow(int evictionAge, int tier) {
    return evictionAge | tier << MemoryMessage.TIER_SHIFT;
  }

  private Fate drop(long entry, int evictionAge) {
    if (slots.writeback(entry)) {
      return Fate.STILL_WRITEBACK;
    }
    if (readahead.evictions() && slots.clearReadahead(entry)) {
      readahead.byVma().get(0).tell(new UnusedDropped(1));
    }
    slots.evictedAt(entry, evictionAge);
    if (slots.dirty(entry) && slots.count(entry) > 0) {
      slots.beginWriteback(entry, slots.content(entry));
      return Fate.WRITEBACK;
    }
    references.delete(entry, 0);
    return Fate.FREED;
  }

  /** Writes the dirty pages and answers memory, at once or when zswap has answered. */
  private void evicted(int job, int[] frames, Fate[] fates) {
    long cpuNanos = 0;
    vmstat.count(VmstatItem.NR_VMSCAN_WRITE, writes);
    if (zeroMap != null) {
      freeZeros(zeroMap, frames, fates);
    }
    if (writes > 0) {
      long[] written = Arrays.copyOf(toWrite, writes);
      int[] tags = Arrays.copyOf(contents, writes);

      if (zswap != null) {
        store(zswap, job, frames, fates, written, tags);
        return;
      }
      int index = 0; // written pages are in the order of their frames
      writes = 0;
      for (int i = 0; i < written.length; i++) {
        long entry = written[i];
        AtOnce atOnce = io.atOnce(entry);
        if (atOnce != null) {
          index = indexOf(slots.frame(entry), frames, index);
          cpuNanos += atOnce.writeNanos();
          if (!charges.write(entry, tags[i], true)) {
            fates[index] = refused(entry);
            continue;
          }
          fates[index] = Fate.WRITTEN;
          slots.endWriteback(entry);
          slots.delete(entry);
        }
        write(entry, tags[i]);
      }
      if (writes == written.length) {
        io.write(written, tags, true);
      } else {
        writeRest();
      }
    }
    spend(job, cpuNanos);
    memory.tell(new Evicted(job, frames, fates));
  }

  /** {@code swap_zeromap_folio_set}: the slot itself says that its page was zeros. */
  private void freeZeros(IntPredicate isZero, int[] frames, Fate[] fates) {
    int all = writes;
    writes = 0;
    for (int i = 0; i < all; i++) {
      long entry = toWrite[i];
      if (!isZero.test(contents[i])) {
        write(entry, contents[i]);
        continue;
      }
      vmstat.count(VmstatItem.SWPOUT_ZERO);
      fates[indexOf(slots.frame(entry), frames, 0)] = Fate.WRITTEN;
      slots.endWriteback(entry);
      slots.delete(entry);
      if (zswap != null) {
        zswap.tell(new Invalidate(entry));
      }
    }
  }

  private static int indexOf(int frame, int[] frames, int from) {
    int index = from;
    while (frames[index] != frame) {
      index++;
    }
    return index;
  }

  private void writeRest() {
    if (writes > 0) {
      io.write(Arrays.copyOf(toWrite, writes), Arrays.copyOf(contents, writes), true);
    }
  }

  /** A page could not be written, and is dirty again. */
  private Fate refused(long entry) {
    slots.endWriteback(entry);
    slots.setDirty(entry);
    vmstat.count(VmstatItem.NR_VMSCAN_WRITE, -1);
    return Fate.REFUSED;
  }

  /** Memory hears what an eviction took before it hears what it gave. */
  private void spend(int job, long cpuNanos) {
    charges.tell(memory);
    if (cpuNanos > 0) {
      memory.tell(new CpuSpent(job, cpuNanos));
    }
  }

  private void store(
      ActorRef<ZswapMessage> zswap,
      int job,
      int[] frames,
      Fate[] fates,
      long[] entries,
      int[] contents) {
    int[] groups = new int[entries.length];
    for (int i = 0; i < entries.length; i++) {
      slots.beginStore(entries[i]);
      groups[i] = slots.group(entries[i]);
    }
    int request = stores.add(new StoresUnderWay.Eviction(job, frames, fates, entries, contents));
    zswap.tell(new Store(request, entries, contents, groups, self));
  }

  /** Zswap has stored some pages of an eviction; the device gets the rest. */
  void stored(Stored stored) {
    StoresUnderWay.Eviction eviction = stores.take(stored.requestId());
    long[] entries = eviction.entries();
    int[] kept = new int[entries.length];
    boolean[] mapped = new boolean[entries.length];
    writes = 0;
    int keptCount = 0;
    long cpuNanos = stored.cpuNanos();
    for (int i = 0; i < entries.length; i++) {
      long entry = entries[i];
      slots.endStore(entry);
      if (stored.stay()[i]
          || !(stored.stored()[i] || charges.write(entry, eviction.contents()[i], true))) {
        eviction.fates()[indexOf(slots.frame(entry), eviction.frames(), 0)] = refused(entry);
        continue;
      } else if (!stored.stored()[i]) {
        write(entry, eviction.contents()[i]);
        AtOnce atOnce = io.atOnce(entry);
        if (atOnce == null) {
          continue;
        }
        cpuNanos += atOnce.writeNanos();
      }
      int frame = slots.frame(entry);
      boolean free = slots.endWriteback(entry);
      if (free || slots.mapped(entry) || slots.awaited(entry)) {
        mapped[keptCount] = slots.mapped(entry);
        kept[keptCount++] = frame;
        if (free) {
          references.delete(entry, 0);
        }
      } else {
        eviction.fates()[indexOf(frame, eviction.frames(), 0)] = Fate.FREED;
        references.delete(entry, 0);
      }
    }
    spend(eviction.job(), cpuNanos);
    memory.tell(new Evicted(eviction.job(), eviction.frames(), eviction.fates()));
    writeRest();
    if (keptCount > 0) {
      memory.tell(new WritebackEnded(Arrays.copyOf(kept, keptCount), mapped));
    }
    for (long entry : entries) {
      lock.wakeWaiters(entry);
    }
  }

  /** Pages have been written. */
  void writeCompleted(int request, int[] pages) {
    PlugInFlight plug = plugs.get(request);
    if (plug.stored()) {
      plugs.completed(request, pages.length);
      return;
    }
    int[] frames = new int[pages.length];
    boolean[] mapped = new boolean[pages.length];
    long offset = io.entryOffset(plug);
    for (int i = 0; i < pages.length; i++) {
      long entry = offset + pages[i];
      boolean free = slots.endWriteback(entry);
      frames[i] = slots.frame(entry);
      mapped[i] = slots.mapped(entry);
      if (free) {
        references.delete(entry, 0);
      } else {
        lock.wakeWaiters(entry);
      }
    }
    plugs.completed(request, pages.length);
    memory.tell(new WritebackEnded(frames, mapped));
  }
}
