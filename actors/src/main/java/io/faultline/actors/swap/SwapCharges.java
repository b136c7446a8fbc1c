package io.faultline.actors.swap;

import akka.actor.typed.ActorRef;
import io.faultline.config.GroupTree;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.SwapUses;
import io.faultline.protocol.MemoryMessage.ZramUses;
import io.faultline.protocol.ShrinkZsmalloc;
import io.faultline.protocol.SwapEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What slots in use take beside their place: the memory of zram, and a group's {@code
 * memory.swap.max}.
 */
public final class SwapCharges {

  private final @Nullable ZramPool[] zramOfArea = new ZramPool[SwapEntry.MAX_AREAS];
  private final int[] firstPages = new int[SwapEntry.MAX_AREAS];
  private final List<ZramPool> pools = new ArrayList<>();
  private final BitSet untold = new BitSet();
  private int[] parents = {GroupTree.NONE};
  private long[] limits = {Long.MAX_VALUE};
  private long[] used = {0};
  private long zramPages;
  private long zramPagesTold;

  /** An area lies on zram, from a page of the device on. */
  public void onZram(int area, ZramPool pool, int firstPage) {
    zramOfArea[area] = pool;
    if (!pools.contains(pool)) {
      pools.add(pool);
    }
    firstPages[area] = firstPage;
  }

  /**
   * Describes a cgroup. Any other is a child of the root without a limit.
   *
   * @param limit the lower of {@code memory.swap.max} and {@code memory.swap.high} in pages, or
   *     {@link Long#MAX_VALUE}
   */
  public void addGroup(int group, int parent, long limit) {
    reach(group);
    parents[group] = parent;
    limits[group] = limit;
  }

  private void reach(int group) {
    int known = used.length;
    if (group >= known) {
      parents = Arrays.copyOf(parents, 2 * group);
      used = Arrays.copyOf(used, 2 * group);
      limits = Arrays.copyOf(limits, 2 * group);
      Arrays.fill(limits, known, limits.length, Long.MAX_VALUE);
    }
  }

  /** {@code memory.swap.current}: the slots of a cgroup and its descendants. */
  public long used(int group) {
    return used[group];
  }

  int parent(int group) {
    reach(group);
    return parents[group];
  }

  /** Whether the slots of a cgroup are charged to another one too, or it is that one. */
  boolean countsFor(int group, int ancestor) {
    return group == ancestor || (group != GroupTree.ROOT && countsFor(parents[group], ancestor));
  }

  /** Frames that all zram devices want. */
  public long zramPages() {
    return zramPages;
  }

  /** Writeback or recompression has changed a pool by so many frames. */
  void zramResized(long pages) {
    zramPages += pages;
  }

  void shrinkZram(ShrinkZsmalloc asked) {
    for (ZramPool pool : pools) {
      zramPages -= pool.pages();
      pool.shrink(asked);
      zramPages += pool.pages();
    }
  }

  /** Whether zram has something of a slot. */
  public boolean inZram(long entry) {
    ZramPool pool = zramOfArea[SwapEntry.area(entry)];
    return pool != null && pool.holds(onDevice(entry));
  }

  /** The first slot of a range that zram has, or else the range's end. */
  public long nextInZram(long from, long end) {
    ZramPool pool = zramOfArea[SwapEntry.area(from)];
    return pool == null
        ? end
        : from + pool.nextHeld(onDevice(from), onDevice(end)) - onDevice(from);
  }

  /** The size class of a slot's object in zram; -1 if it has none. */
  int sizeClass(long entry) {
    ZramPool pool = zramOfArea[SwapEntry.area(entry)];
    return pool == null ? -1 : pool.sizeClass(onDevice(entry));
  }

  /** The number of the zram pool of a slot that has a {@link #sizeClass}. */
  int pool(long entry) {
    return pools.indexOf(zramOfArea[SwapEntry.area(entry)]);
  }

  private int onDevice(long entry) {
    return firstPages[SwapEntry.area(entry)] + SwapEntry.slot(entry);
  }

  /** A cgroup and its ancestors have so many slots more. */
  public void charge(int group, int slots) {
    reach(group);
    for (int at = group; at != GroupTree.NONE; at = parents[at]) {
      used[at] += slots;
      if (limits[at] != Long.MAX_VALUE) {
        untold.set(at);
      }
    }
  }

  /** {@code mem_cgroup_swap_full}: whether the cgroup or an ancestor is half way to a limit. */
  boolean halfFull(int group) {
    reach(group);
    for (int at = group; at != GroupTree.ROOT; at = parents[at]) {
      if (2 * used[at] >= limits[at]) {
        return true;
      }
    }
    return false;
  }

  /** A page was written before the machine started. */
  public void layOut(long entry, int content) {
    write(entry, content, false);
  }

  /** A page is written; false if that may fail, and zram has no room. */
  boolean write(long entry, int content, boolean mayFail) {
    ZramPool pool = zramOfArea[SwapEntry.area(entry)];
    if (pool == null) {
      return true;
    }
    zramPages -= pool.pages();
    boolean written = pool.write(onDevice(entry), content, mayFail);
    zramPages += pool.pages();
    return written;
  }

  /** A group's slot is free. */
  void free(long entry, int group) {
    charge(group, -1);
    ZramPool pool = zramOfArea[SwapEntry.area(entry)];
    if (pool != null) {
      zramPages -= pool.pages();
      pool.free(onDevice(entry));
      zramPages += pool.pages();
    }
  }

  /** Tells memory what has changed. */
  void tell(ActorRef<MemoryMessage> memory) {
    if (zramPages != zramPagesTold) {
      zramPagesTold = zramPages;
      memory.tell(new ZramUses(zramPages));
    }
    if (!untold.isEmpty()) {
      untold.stream().forEach(group -> memory.tell(new SwapUses(group, used[group])));
      untold.clear();
    }
  }
}
