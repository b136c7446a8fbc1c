package io.faultline.actors.zswap;

import io.faultline.actors.observe.Vmstat;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.config.ZswapSpec;
import io.faultline.config.ZswapSpec.WritebackBatch;
import io.faultline.protocol.ShrinkZsmalloc;
import io.faultline.protocol.Tracepoints;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What zswap owns: entries, their LRU, the pool they lie in, its limit, and what each group has
 * there. Free of actors; {@link Zswap} passes messages on to it.
 */
public final class ZswapPool {

  /**
   * How a machine's zswap behaves.
   *
   * @param storesEvict whether a store that meets a full pool writes back a page of zbud itself
   * @param walkEntries entries that {@code shrink_memcg} looks at, at least 1
   * @param loadRenews whether an entry that a load leaves is the youngest from then on
   * @param keepsIncompressible whether a page that does not shrink is stored as it is
   */
  public record Rules(
      ZswapSpec spec,
      boolean shrinksToThreshold,
      boolean zsmallocWritesBack,
      boolean groupLimitWritesBack,
      boolean storesEvict,
      int walkEntries,
      int entryBytes,
      boolean loadRenews,
      boolean keepsIncompressible,
      boolean storesLargeFolios,
      boolean chargesGroups,
      boolean deferredByPriority,
      boolean shrinkerFlushes,
      boolean rechecks,
      WritebackBatch batch,
      PageCompression compression) {

    /** The rules of a kernel. */
    public static Rules of(Kernel kernel, ZswapSpec spec, PageCompression compression) {
      return new Rules(
          spec,
          KernelRule.ZSWAP_SHRINKS_TO_THRESHOLD.in(kernel),
          KernelRule.ZSMALLOC_WRITES_BACK.in(kernel),
          KernelRule.ZSWAP_LIMIT_WRITES_BACK.in(kernel),
          KernelRule.ZSWAP_STORES_EVICT.in(kernel),
          KernelRule.ZSWAP_WALK.in(kernel),
          KernelRule.ZSWAP_ENTRY_BYTES.in(kernel),
          KernelRule.ZSWAP_LOAD_RENEWS_ENTRY.in(kernel),
          KernelRule.ZSWAP_KEEPS_INCOMPRESSIBLE.in(kernel),
          KernelRule.ZSWAP_STORES_LARGE_FOLIOS.in(kernel),
          KernelRule.ZSWAP_IS_CHARGED.in(kernel),
          KernelRule.SHRINKER_DEFERS_BY_PRIORITY.in(kernel),
          KernelRule.ZSWAP_SHRINKER_FLUSHES.in(kernel),
          !KernelRule.ZSWAP_SKIP_RECHECK.in(kernel),
          KernelRule.ZSWAP_WRITEBACK_BATCH.in(kernel),
          compression);
    }

    /** Whether entries can be written back at all. */
    boolean writesBack() {
      return zsmallocWritesBack || spec.zpool() == ZswapSpec.ZpoolKind.ZBUD;
    }
  }

  /**
   * What a group may do.
   *
   * @param maxBytes {@code memory.zswap.max}
   * @param writeback whether it and all its ancestors have {@code memory.zswap.writeback}
   * @param parent the index of its parent; 0 for the root itself
   */
  public record GroupLimit(long maxBytes, boolean writeback, int parent) {

    /** The limits of a child of the root. */
    public GroupLimit(long maxBytes, boolean writeback) {
      this(maxBytes, writeback, 0);
    }

    /** A group that may use zswap as it likes. */
    public static final GroupLimit NONE = new GroupLimit(Long.MAX_VALUE, true);
  }

  private static final int PAGE = 4096;

  /** The zsmalloc handle of an entry, and its slot in the xarray. */
  private static final long HANDLE_AND_SLOT_BYTES = 16;

  private final Rules rules;
  private final ZswapEntries entries;
  private final WritebackTable writebacks;
  private final Zpool zpool;
  private final ZswapLru lru;
  private final ZbudPages zbudPages = new ZbudPages();
  private final boolean listsPages;
  private final PoolLimit limit;
  private final GroupLimit[] groupLimits;
  private final long[] groupBytes;
  private final long[] subtreeBytes;
  private final long[] groupStored;
  private final GroupShrinker[] shrinkers;
  private final long[] deferred;
  private final FlushedUsage[] flushed;
  private final ZswapCounters counters = new ZswapCounters();
  private final Vmstat vmstat = new Vmstat();
  private final Tracepoints trace = new Tracepoints();
  private long sameFilled;
  private boolean shortOfFrames;

  private long storeNanos;
  private ZswapLocks locks = ZswapLocks.none();

  /**
   * An empty pool.
   *
   * @param groups what each group may do, the root group first
   * @param protections makes the protection of each group
   */
  public ZswapPool(
      Rules rules,
      ZswapEntries entries,
      Zpool zpool,
      PoolLimit limit,
      GroupLimit[] groups,
      Supplier<ShrinkerProtection> protections) {
    this.rules = rules;
    this.entries = entries;
    this.writebacks = new WritebackTable(entries, rules.batch() != WritebackBatch.NONE);
    this.zpool = zpool;
    this.limit = limit;
    listsPages = rules.storesEvict() && rules.spec().zpool() == ZswapSpec.ZpoolKind.ZBUD;
    groupLimits = groups.clone();
    lru = new ZswapLru(groups.length);
    groupBytes = new long[groups.length];
    subtreeBytes = new long[groups.length];
    groupStored = new long[groups.length];
    deferred = new long[groups.length];
    flushed = new FlushedUsage[groups.length];
    Arrays.fill(flushed, FlushedUsage.NONE);
    shrinkers = new GroupShrinker[groups.length];
    Arrays.setAll(shrinkers, group -> new GroupShrinker(protections.get()));
  }

  public Rules rules() {
    return rules;
  }

  public ZswapLocks locks() {
    return locks;
  }

  /** Gives it the locks of a kernel, before the machine starts. */
  public void locks(ZswapLocks ofKernel) {
    locks = ofKernel;
  }

  /** Events counted here. */
  public Vmstat vmstat() {
    return vmstat;
  }

  /** The entries. */
  public ZswapEntries entries() {
    return entries;
  }

  /** The writebacks that are under way. */
  public WritebackTable writebacks() {
    return writebacks;
  }

  ZswapLru lru() {
    return lru;
  }

  PoolLimit limit() {
    return limit;
  }

  ZswapCounters counters() {
    return counters;
  }

  /** Number of groups. */
  public int groups() {
    return groupBytes.length;
  }

  /** Pages that the pool takes. */
  public long pages() {
    return zpool.pages();
  }

  /** The pages of the pool and of the entries' slabs. Only the former count towards its limit. */
  public long frames() {
    return zpool.pages() + entries.size() * (rules.entryBytes() + HANDLE_AND_SLOT_BYTES) / PAGE;
  }

  /** Compressed bytes of a group. */
  public long bytes(int group) {
    return groupBytes[group];
  }

  /** What a group is charged for its compressed pages, in pages. */
  public long chargedPages(int group) {
    return rules.chargesGroups() ? (groupBytes[group] + PAGE - 1) / PAGE : 0;
  }

  void shrink(ShrinkZsmalloc asked) {
    if (zpool instanceof Zsmalloc zsmalloc) {
      zsmalloc.shrink(asked);
    }
  }

  void shortOfFrames(boolean isShort) {
    shortOfFrames = isShort;
  }

  /**
   * Whether a cgroup or an ancestor has all that it may have in zswap ({@code
   * obj_cgroup_may_zswap}).
   */
  boolean groupIsFull(int group) {
    return subtreeBytes[group] >= groupLimits[group].maxBytes()
        || (group != 0 && groupIsFull(groupLimits[group].parent()));
  }

  /** The highest cgroup whose usage a store compares with {@code memory.zswap.max}; 0 for none. */
  int highestLimitChecked(int group) {
    int highest = 0;
    for (int at = group; at != 0 && groupLimits[at].maxBytes() > 0; at = groupLimits[at].parent()) {
      highest = groupLimits[at].maxBytes() == Long.MAX_VALUE ? highest : at;
      if (subtreeBytes[at] >= groupLimits[at].maxBytes()) {
        break;
      }
    }
    return highest;
  }

  private void charge(int group, long bytes) {
    groupBytes[group] += bytes;
    for (int at = group; at != 0; at = groupLimits[at].parent()) {
      subtreeBytes[at] += bytes;
    }
    subtreeBytes[0] += bytes;
  }

  /**
   * What has to be written back before a page of a group can be stored; null if nothing has. The
   * walk is empty where nothing may be.
   */
  @Nullable Walk makeRoom(int group) {
    if (groupIsFull(group)) {
      return rules.groupLimitWritesBack() && mayWriteBack(group)
          ? LruWalk.step(this, group)
          : new LruWalk(lru, group, 0, false, false);
    }
    return rules.storesEvict() && limit.refuses(zpool.pages()) ? new ZbudWalk(zbudPages) : null;
  }

  /** {@code memory.zswap.writeback} of a group. */
  boolean usesDevice(int group) {
    return groupLimits[group].writeback();
  }

  /** Whether a group's entries may be written back, and it has any. */
  boolean mayWriteBack(int group) {
    return groupLimits[group].writeback() && lru.size(group) > 0;
  }

  /** A group's slot has nothing to do with zswap any more. */
  void invalidate(long slot) {
    int entry = entries.find(slot);
    if (entry != ZswapEntries.NONE) {
      remove(entry);
    }
  }

  /** The same when the slot is freed, which locks the index of a pool that has any entries. */
  void slotFreed(long slot) {
    if (entries.size() > 0 && entries.find(slot) == ZswapEntries.NONE) {
      locks.missed(slot);
    }
    invalidate(slot);
  }

  /**
   * {@code zswap_store} of one page whose group may store it. A stale entry of its slot goes in any
   * case.
   *
   * @return whether it was stored
   */
  boolean store(long slot, int content, int group) {
    invalidate(slot);
    return !limit.refuses(zpool.pages()) && add(slot, content, group);
  }

  /** Stores a page before the machine starts, and returns whether the pool took it. */
  public boolean layOut(long slot, int content, int group) {
    return add(slot, content, group);
  }

  /** The same whatever the size of the pool is ({@code zswap_store_page}). */
  boolean add(long slot, int content, int group) {
    invalidate(slot);
    if (shortOfFrames) {
      counters.rejectAllocFail++;
      return false;
    }
    int bytes = Math.min(PAGE, rules.compression().bytes(content));
    int handle = 0;
    boolean isSameFilled = bytes == 0 && rules.spec().sameFilled();
    if (!isSameFilled) {
      handle = mayKeep(bytes, group) ? zpool.allocate(Math.max(1, bytes)) : Zpool.TOO_LARGE;
      if (handle == Zpool.TOO_LARGE) {
        counters.rejectCompressPoor++;
        storeNanos += rules.compression().rejectNanos(content);
        return false;
      }
    }
    storeNanos += rules.compression().storeNanos(content, rules.spec().sameFilled());
    int entry = entries.add(slot, content, group, isSameFilled ? 0 : Math.max(1, bytes), handle);
    locks.stored(slot, group, sizeClass(entry));
    groupStored[group]++;
    if (isSameFilled) {
      sameFilled++;
    } else {
      charge(group, Math.max(1, bytes));
      lru.add(entry, group, secondChance(group));
      shrinkers[group].stored(lru.size(group));
      if (listsPages) {
        zbudPages.add(handle, entry);
      }
    }
    vmstat.count(VmstatItem.ZSWPOUT);
    return true;
  }

  /** A page as it is only takes room, unless it can leave in its turn ({@code zswap_compress}). */
  private boolean mayKeep(int bytes, int group) {
    return bytes < PAGE || (rules.keepsIncompressible() && groupLimits[group].writeback());
  }

  /** CPU time to get an entry's page back; one that was stored as it is is only copied. */
  long decompressNanos(int entry) {
    int bytes = entries.bytes(entry);
    return rules.compression().loadNanos(entries.content(entry), bytes > 0 && bytes < PAGE);
  }

  /** The CPU time of all stores so far, including those that failed after compression. */
  long storeNanos() {
    return storeNanos;
  }

  /** Whether the refusal of the last store has the worker write back. */
  boolean wakesWorker() {
    return rules.shrinksToThreshold() ? limit.full() : limit.hit() && !rules.storesEvict();
  }

  /**
   * {@code zswap_load} of one page.
   *
   * @return its entry, which may be gone by now and whose content is still to be read; {@link
   *     ZswapEntries#NONE} if it is on the device
   */
  int load(long slot, int group) {
    int entry = entries.find(slot);
    if (entry == ZswapEntries.NONE) {
      shrinkers[group].readFromDevice();
      return entry;
    }
    locks.loaded(slot, entries.bytes(entry) > 0);
    vmstat.count(VmstatItem.ZSWPIN);
    if (rules.spec().exclusiveLoads()) {
      remove(entry);
    } else if (rules.loadRenews() && entries.bytes(entry) > 0) {
      lru.moveToTail(entry);
      int owner = entries.group(entry);
      shrinkers[owner].stored(lru.size(owner));
    }
    return entry;
  }

  /** A fault reads its page alone. */
  void swappedIn(int group) {
    shrinkers[group].swappedIn();
  }

  /** An entry is on its way to the device. */
  void writtenBack(int entry) {
    remove(entry);
    counters.writtenBackPages++;
    vmstat.count(VmstatItem.ZSWPWB);
  }

  /** The size class of an entry's object; -1 if it has none. zbud has one lock, as of class 0. */
  private int sizeClass(int entry) {
    int bytes = entries.bytes(entry);
    return bytes == 0 ? -1 : zpool instanceof Zsmalloc zsmalloc ? zsmalloc.sizeClass(bytes) : 0;
  }

  private void remove(int entry) {
    int group = entries.group(entry);
    locks.removed(entries.slot(entry), group, sizeClass(entry));
    int bytes = entries.bytes(entry);
    if (bytes == 0) {
      sameFilled--;
    } else {
      lru.remove(entry);
      zpool.free(entries.handle(entry));
      if (listsPages) {
        zbudPages.remove(entries.handle(entry));
      }
      charge(group, -bytes);
    }
    groupStored[group]--;
    entries.remove(entry);
  }

  /** {@code zswap_shrinker_count} for a group. */
  long freeable(int group) {
    FlushedUsage usage = rules.shrinkerFlushes() ? usage(group) : flushed[group];
    return mayWriteBack(group)
        ? shrinkers[group].count(lru.size(group), usage.pages(), usage.entries())
        : 0;
  }

  private FlushedUsage usage(int group) {
    return new FlushedUsage(groupBytes[group] / PAGE, groupStored[group]);
  }

  /** The statistics of a cgroup and its descendants have been flushed. */
  void statsFlushed(int top) {
    for (int group = 0; group < flushed.length; group++) {
      if (isWithin(group, top)) {
        flushed[group] = usage(group);
      }
    }
  }

  private boolean isWithin(int group, int top) {
    return group == top || (group != 0 && isWithin(groupLimits[group].parent(), top));
  }

  /** Whether a group's entries have a referenced bit. */
  boolean secondChance(int group) {
    return shrinkers[group].secondChance();
  }

  boolean allowsScan(int group, long toScan) {
    return groupLimits[group].writeback() && shrinkers[group].allowsScan(lru.size(group), toScan);
  }

  long deferred(int group) {
    return deferred[group];
  }

  void deferred(int group, long entriesPutOff) {
    deferred[group] = entriesPutOff;
  }

  /** Counters and levels at present. */
  public ZswapCounters.Reading reading() {
    return new ZswapCounters.Reading(
        limit.limitHits(),
        counters.rejectReclaimFail,
        counters.rejectAllocFail,
        counters.rejectCompressPoor,
        counters.writtenBackPages,
        zpool.pages() * PAGE,
        entries.size(),
        sameFilled,
        limit.timesFull());
  }

  public Tracepoints trace() {
    return trace;
  }
}
