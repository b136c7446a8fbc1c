package io.faultline.actors.swap;

import io.faultline.protocol.PolicyFailure;
import io.faultline.protocol.table.SparseBits;
import java.lang.reflect.Method;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The slots of one swap area, one bit each. A {@link SlotAllocator} chooses the order in which they
 * are handed out. An allocator that misbehaves fails the run here.
 *
 * <p>Slot 0 is the area's header and is never handed out. Not safe for use by several threads: an
 * area has one owner.
 */
public final class AreaSlots implements SwapMap {

  /** Most slots that one call of {@link #allocate} hands out, {@code SWAP_BATCH}. */
  public static final int BATCH = 64;

  /** The number of orders, {@code SWAP_NR_ORDERS}. */
  static final int ORDERS = MAX_ORDER + 1;

  private final SlotAllocator allocator;
  private final SparseBits bits = new SparseBits();
  private final int max;
  private final int cpus;
  private final boolean rotational;
  private int inUse;
  private int lowest;
  private int highest;

  private BooleanSupplier swapFull = () -> false;
  private IntConsumer passed = slot -> {};

  /** How many more slots the search for one large folio may report as passed. */
  private int passesLeft;

  /** Null until a large folio has got slots. */
  private @Nullable FolioRuns runs;

  /**
   * An area without allocated slots, as after {@code swapon}.
   *
   * @param max size in pages, header included, at least 2
   * @param cpus number of CPUs, at least 1
   * @param allocator one that no other area has
   */
  public AreaSlots(int max, int cpus, boolean rotational, SlotAllocator allocator) {
    if (max < 2) {
      throw new IllegalArgumentException(
          "a swap area has a header and at least one slot, so at least 2 pages, got " + max);
    }
    if (cpus < 1) {
      throw new IllegalArgumentException("a machine has at least one CPU, got " + cpus);
    }
    this.max = max;
    this.cpus = cpus;
    this.rotational = rotational;
    this.lowest = 1;
    this.highest = max - 1;
    this.allocator = allocator;
    try {
      allocator.swapon(this);
    } catch (Exception | Error thrown) {
      throw PolicyFailure.thrown(allocator, "swapon", thrown);
    }
  }

  /**
   * Hands out up to {@code n} slots.
   *
   * @param cpu the CPU that asks, at least 0
   * @param n slots wanted, 1 to {@link #BATCH}
   * @param out where they are written, in the order they were found
   * @return how many were found; fewer than {@code n} is no sign that the area is full, 0 is
   */
  public int allocate(int cpu, int n, int[] out) {
    if (freeSlots() == 0) {
      return 0;
    }
    int found = 0;
    int slot = NONE;
    while (found < n) {
      slot = choose(cpu, slot);
      if (slot == NONE) {
        break;
      }
      markUsed(slot);
      tellAllocated(slot);
      out[found++] = slot;
    }
    return found;
  }

  /**
   * Hands out the aligned slots of a large folio.
   *
   * @param order 1 to {@link #MAX_ORDER}
   * @return the first of {@code 1 << order} slots, or {@link #NONE}
   */
  public int allocateFolio(int cpu, int order) {
    if (order < 1 || order > MAX_ORDER) {
      throw new IllegalArgumentException(
          "a large folio has an order of 1 to " + MAX_ORDER + ", got " + order);
    }
    passesLeft = ClusterLists.CLUSTER;
    int first;
    try {
      first = allocator.chooseForFolio(this, cpu, order);
    } catch (Exception | Error thrown) {
      throw PolicyFailure.thrown(allocator, "chooseForFolio", thrown);
    }
    if (first == NONE) {
      return NONE;
    }
    checkRun(first, 1 << order);
    if (runs == null) {
      runs = new FolioRuns(this);
    }
    runs.add(first, order);
    for (int slot = first; slot < first + (1 << order); slot++) {
      markUsed(slot);
      tellAllocated(slot);
    }
    return first;
  }

  private void checkRun(int first, int length) {
    String fault;
    if (first < 0 || first > max - length) {
      fault = "the area has only the slots 1 to " + pages();
    } else if (first % length != 0) {
      fault = "that is not a multiple of " + length;
    } else if (lastUsed(first, first + length - 1) != NONE) {
      fault = "slot " + lastUsed(first, first + length - 1) + " is already in use";
    } else {
      return;
    }
    throw new PolicyFailure(
        allocator,
        "chooseForFolio",
        "returned slot " + first + " for " + length + " pages, but " + fault);
  }

  /** The slot after {@code previous} in a batch, or its first one after {@link #NONE}. */
  private int choose(int cpu, int previous) {
    boolean first = previous == NONE;
    String method = first ? "choose" : "chooseInBatch";
    int slot;
    try {
      slot = first ? allocator.choose(this, cpu) : allocator.chooseInBatch(this, cpu, previous);
    } catch (Exception | Error thrown) {
      throw PolicyFailure.thrown(allocator, culprit(method), thrown);
    }
    if (!isFree(slot) && (first || slot != NONE)) {
      throw new PolicyFailure(allocator, culprit(method), "returned " + whyNot(slot));
    }
    return slot;
  }

  /** The default of {@code chooseInBatch} only passes on what {@code choose} does. */
  private String culprit(String method) {
    for (Method declared : allocator.getClass().getMethods()) {
      if (declared.getName().equals(method)
          && declared.getDeclaringClass() != SlotAllocator.class) {
        return method;
      }
    }
    return "choose";
  }

  private String whyNot(int slot) {
    if (slot == NONE) {
      return "0 (NONE, or the header), although the area has " + freeSlots() + " free slots";
    }
    return isAllocated(slot)
        ? "slot " + slot + ", which is already in use"
        : "slot " + slot + ", but the area has only the slots 1 to " + pages();
  }

  private void tellAllocated(int slot) {
    try {
      allocator.allocated(this, slot);
    } catch (Exception | Error thrown) {
      throw PolicyFailure.thrown(allocator, "allocated", thrown);
    }
  }

  /**
   * Frees a slot.
   *
   * @throws IllegalStateException if it is not allocated
   */
  public void free(int slot) {
    checkSlot(slot);
    if (!isUsed(slot)) {
      throw new IllegalStateException("slot " + slot + " is freed but was not allocated");
    }
    bits.clear(slot);
    inUse--;
    lowest = Math.min(lowest, slot);
    highest = Math.max(highest, slot);
    if (runs != null) {
      runs.remove(slot);
    }
    try {
      allocator.freed(this, slot);
    } catch (Exception | Error thrown) {
      throw PolicyFailure.thrown(allocator, "freed", thrown);
    }
  }

  /**
   * Marks a given slot as allocated, as when a recorded layout is loaded. The bounds of the search
   * are moved to the nearest free slots, so the order in which slots are taken makes no difference.
   *
   * @throws IllegalStateException if it is allocated already
   */
  public void take(int slot) {
    checkSlot(slot);
    if (isUsed(slot)) {
      throw new IllegalStateException("slot " + slot + " is taken twice");
    }
    boolean first = slot == lowest;
    boolean last = slot == highest;
    markUsed(slot);
    if (highest != 0) {
      if (first) {
        lowest = firstFree(slot, highest);
      }
      if (last) {
        highest = previousFree(slot, lowest);
      }
    }
    tellAllocated(slot);
  }

  /**
   * Has the search name every allocated slot that it passes while swap is full.
   *
   * @param swapFull whether swap is more than half full, {@code vm_swap_full}
   * @param passed must not call the allocator
   */
  public void reclaimInPassing(BooleanSupplier swapFull, IntConsumer passed) {
    this.swapFull = swapFull;
    this.passed = passed;
  }

  /** Whether a slot is allocated; false for the header and for what lies outside of the area. */
  public boolean isAllocated(int slot) {
    return slot > 0 && slot < max && isUsed(slot);
  }

  /** One past the highest slot that is allocated. */
  public int bound() {
    return Math.max(1, bits.length());
  }

  /** The first allocated slot from a given one on; -1 if there is none. */
  public int nextAllocated(int slot) {
    return bits.nextSetBit(slot);
  }

  /** See {@link SlotAllocator#keepsCpu}. */
  public boolean keepsCpu(int cpu) {
    try {
      return freeSlots() > 0 && allocator.keepsCpu(this, cpu);
    } catch (Exception | Error thrown) {
      throw PolicyFailure.thrown(allocator, "keepsCpu", thrown);
    }
  }

  /** See {@link SlotAllocator#keepsCpuForFolio}. */
  public boolean keepsCpuForFolio(int cpu, int order) {
    try {
      return freeSlots() > 0 && allocator.keepsCpuForFolio(this, cpu, order);
    } catch (Exception | Error thrown) {
      throw PolicyFailure.thrown(allocator, "keepsCpuForFolio", thrown);
    }
  }

  /** The order of the folio for which a slot was allocated; 0 for a single page or a free slot. */
  public int orderOfSlot(int slot) {
    return runs == null ? 0 : runs.orderOfSlot(slot);
  }

  /**
   * The order of the first allocation in a cluster of {@link ClusterLists#CLUSTER} slots since it
   * was empty; 0 for an empty one.
   */
  public int orderOfCluster(int cluster) {
    return runs == null ? 0 : runs.orderOfCluster(cluster);
  }

  /** What chooses the slots. */
  public SlotAllocator allocator() {
    return allocator;
  }

  /** Slots that can be allocated at all: the size without the header. */
  public int pages() {
    return max - 1;
  }

  /** Slots allocated now. */
  public long inUse() {
    return inUse;
  }

  @Override
  public int size() {
    return max;
  }

  @Override
  public int cpus() {
    return cpus;
  }

  @Override
  public boolean rotational() {
    return rotational;
  }

  @Override
  public int freeSlots() {
    return pages() - inUse;
  }

  @Override
  public boolean isFree(int slot) {
    return slot > 0 && slot < max && !isUsed(slot);
  }

  @Override
  public int lowest() {
    return lowest;
  }

  @Override
  public int highest() {
    return highest;
  }

  private boolean isUsed(int slot) {
    return bits.get(slot);
  }

  /** The kernel's {@code swap_range_alloc}: bounds move by one slot only, they are hints. */
  private void markUsed(int slot) {
    bits.set(slot);
    if (slot == lowest) {
      lowest++;
    }
    if (slot == highest) {
      highest--;
    }
    inUse++;
    if (inUse == pages()) {
      lowest = max;
      highest = 0;
    }
  }

  @Override
  public int scan(int first, int last) {
    int free = firstFree(first, last);
    if (swapFull.getAsBoolean()) {
      int end = free == NONE ? Math.min(last, pages()) : free - 1;
      for (int slot = Math.max(first, 1); slot <= end; slot++) {
        passed.accept(slot);
      }
    }
    return free;
  }

  @Override
  public int firstFree(int first, int last) {
    int from = Math.max(first, 1);
    int to = Math.min(last, pages());
    if (from > to) {
      return NONE;
    }
    int word = from >>> 6;
    int lastWord = to >>> 6;
    long free = ~bits.word(word) & (-1L << from);
    while (free == 0) {
      if (++word > lastWord) {
        return NONE;
      }
      free = ~bits.word(word);
    }
    int slot = (word << 6) + Long.numberOfTrailingZeros(free);
    return slot <= to ? slot : NONE;
  }

  @Override
  public int scanForRun(int first, int last, int order) {
    if (order == 0) {
      return scan(first, last);
    }
    int run = firstFreeRun(first, last, order);
    if (swapFull.getAsBoolean()) {
      int end = run == NONE ? Math.min(last, pages()) : run - 1;
      for (int slot = Math.max(first, 1); slot <= end && passesLeft > 0; slot++) {
        if (isUsed(slot)) {
          passesLeft--;
          passed.accept(slot);
        }
      }
    }
    return run;
  }

  @Override
  public int firstFreeRun(int first, int last, int order) {
    int length = 1 << order;
    int to = Math.min(last, pages());
    int free = firstFree(first, to);
    while (free != NONE && order > 0) {
      long start = ((long) free + length - 1) & -length;
      if (start + length - 1 > to) {
        return NONE;
      }
      int used = lastUsed((int) start, (int) start + length - 1);
      if (used == NONE) {
        return (int) start;
      }
      free = firstFree(used, to);
    }
    return free;
  }

  private int previousFree(int from, int downTo) {
    int slot = from;
    while (slot >= downTo && isUsed(slot)) {
      // a whole word of allocated slots is passed at once
      slot = bits.word(slot >>> 6) == -1L ? (slot & -64) - 1 : slot - 1;
    }
    return slot;
  }

  @Override
  public int lastUsed(int first, int last) {
    int from = Math.max(first, 1);
    int to = Math.min(last, pages());
    if (from > to) {
      return NONE;
    }
    int word = to >>> 6;
    int firstWord = from >>> 6;
    long used = bits.word(word) & (-1L >>> (63 - (to & 63)));
    while (used == 0) {
      if (--word < firstWord) {
        return NONE;
      }
      used = bits.word(word);
    }
    int slot = (word << 6) + 63 - Long.numberOfLeadingZeros(used);
    return slot >= from ? slot : NONE;
  }

  private void checkSlot(int slot) {
    if (slot < 1 || slot >= max) {
      throw new IllegalArgumentException(
          "slot " + slot + " is not on this area of 1 to " + (max - 1));
    }
  }
}
