package io.faultline.testkit;

import io.faultline.actors.swap.AreaSlots;
import io.faultline.actors.swap.SlotAllocator;
import io.faultline.actors.swap.SwapMap;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * One swap area for unit tests of a {@link SlotAllocator}. It checks the allocator as a run does,
 * and throws the same exception.
 */
public final class TestSwapArea {

  private final AreaSlots slots;

  private TestSwapArea(AreaSlots slots) {
    this.slots = slots;
  }

  /**
   * An empty area on a device that does not rotate.
   *
   * @param size the size in pages, including the header
   */
  public static TestSwapArea of(SlotAllocator allocator, int size, int cpus) {
    return new TestSwapArea(new AreaSlots(size, cpus, false, allocator));
  }

  /** The same on a rotational device. */
  public static TestSwapArea rotational(SlotAllocator allocator, int size, int cpus) {
    return new TestSwapArea(new AreaSlots(size, cpus, true, allocator));
  }

  /** Allocates slots one at a time and returns them in order; fewer if the area becomes full. */
  public int[] allocate(int cpu, int count) {
    int[] all = new int[Math.min(count, slots.freeSlots())];
    Arrays.setAll(all, i -> batch(cpu, 1)[0]);
    return all;
  }

  /** Allocates one batch of up to 64 slots, as the refill of a slot cache does. */
  public int[] refill(int cpu) {
    return batch(cpu, AreaSlots.BATCH);
  }

  /**
   * Allocates the {@code 1 << order} slots of a large folio.
   *
   * @return the first of them, or {@link SwapMap#NONE} if the folio would be split
   */
  public int allocateFolio(int cpu, int order) {
    return slots.allocateFolio(cpu, order);
  }

  private int[] batch(int cpu, int count) {
    int[] out = new int[count];
    return Arrays.copyOf(out, slots.allocate(cpu, count, out));
  }

  /** Frees slots that are in use. */
  public void free(int... used) {
    Arrays.stream(used).forEach(slots::free);
  }

  /** Marks free slots as used without asking the allocator, as a recorded layout does. */
  public void take(int... free) {
    Arrays.stream(free).forEach(slots::take);
  }

  /** What the allocator sees. */
  public SwapMap map() {
    return slots;
  }

  /**
   * Uses the area at random, and leaves it empty. It takes slots as a recorded layout does. Then it
   * fills the area and frees a part of it, four times, with single slots, batches and large folios
   * on all CPUs.
   */
  public void exercise(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    for (int slot = 1; slot < slots.size(); slot++) {
      if (slots.isFree(slot) && random.nextInt(16) == 0) {
        slots.take(slot);
      }
    }
    for (int percentFreed : new int[] {1, 50, 90, 100}) {
      while (slots.freeSlots() > 0) {
        int cpu = random.nextInt(slots.cpus());
        if (random.nextInt(16) == 0) {
          int order = 1 + random.nextInt(SwapMap.MAX_ORDER);
          slots.keepsCpuForFolio(cpu, order);
          slots.allocateFolio(cpu, order);
          continue;
        }
        slots.keepsCpu(cpu);
        int[] chosen = batch(cpu, random.nextInt(16) == 0 ? AreaSlots.BATCH : 1);
        if (random.nextInt(4) == 0) {
          slots.free(chosen[0]);
        }
      }
      for (int slot = 1; slot < slots.size(); slot++) {
        if (random.nextInt(100) < percentFreed) {
          slots.free(slot);
        }
      }
    }
  }
}
