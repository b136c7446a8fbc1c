package io.faultline.actors.swap;

import akka.actor.typed.ActorRef;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.SwapUses;
import io.faultline.protocol.MemoryMessage.ZramUses;
import io.faultline.protocol.SwapEntry;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * What slots in use take beside their place: the memory of zram, and a group's {@code
 * memory.swap.max}.
 */
public final class SwapCharges {

  private final @Nullable ZramPool[] zramOfArea = new ZramPool[SwapEntry.MAX_AREAS];
  private final int[] firstPages = new int[SwapEntry.MAX_AREAS];
  private final BitSet limited = new BitSet();
  private final BitSet untold = new BitSet();
  private long[] limits = {};
  private long[] used = {};
  private long zramPages;
  private long zramPagesTold;

  /** An area lies on zram, from a page of the device on. */
  public void onZram(int area, ZramPool pool, int firstPage) {
    zramOfArea[area] = pool;
    firstPages[area] = firstPage;
  }

  /** Sets {@code memory.swap.max} of a group, in pages; groups ascend. */
  public void limit(int group, long pages) {
    if (group >= limits.length) {
      limits = Arrays.copyOf(limits, 2 * group + 1);
      used = Arrays.copyOf(used, limits.length);
    }
    limits[group] = pages;
    limited.set(group);
  }

  /** Frames that all zram devices want. */
  public long zramPages() {
    return zramPages;
  }

  /** Whether zram has something of a slot. */
  public boolean inZram(long entry) {
    ZramPool pool = zramOfArea[SwapEntry.area(entry)];
    return pool != null && pool.holds(onDevice(entry));
  }

  private int onDevice(long entry) {
    return firstPages[SwapEntry.area(entry)] + SwapEntry.slot(entry);
  }

  /** A group has so many slots more. */
  void charge(int group, int slots) {
    if (limited.get(group)) {
      used[group] += slots;
      untold.set(group);
    }
  }

  /** {@code mem_cgroup_swap_full}. */
  boolean halfFull(int group) {
    return limited.get(group) && 2 * used[group] >= limits[group];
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
