package io.faultline.invariants;

import io.faultline.actors.swap.SlotAllocator;
import io.faultline.actors.swap.SwapMap;
import io.faultline.protocol.Parameters;
import java.util.BitSet;
import java.util.SplittableRandom;

/**
 * An allocator that makes any allowed choice. It keeps its own bitmap, and fails if the calls that
 * it gets do not keep that bitmap right.
 */
public final class RandomSlots implements SlotAllocator {

  private final SplittableRandom random;
  private final boolean scans;
  private final BitSet used = new BitSet();

  public RandomSlots(Parameters p) {
    random = new SplittableRandom(p.integer("seed", 0));
    scans = p.flag("scans", false);
  }

  @Override
  public int choose(SwapMap area, int cpu) {
    if (used.cardinality() != area.size() - 1 - area.freeSlots() || cpu >= area.cpus()) {
      throw new IllegalStateException("the calls do not match the area");
    }
    int from = random.nextInt(area.size());
    int slot = scans ? area.scan(from, area.size()) : area.firstFree(from, area.size());
    return slot == SwapMap.NONE ? used.nextClearBit(1) : slot;
  }

  @Override
  public int chooseInBatch(SwapMap area, int cpu, int previous) {
    return area.isFree(previous + 1) && random.nextInt(20) > 0 ? previous + 1 : SwapMap.NONE;
  }

  @Override
  public void allocated(SwapMap area, int slot) {
    used.set(slot);
  }

  @Override
  public void freed(SwapMap area, int slot) {
    used.clear(slot);
  }

  @Override
  public boolean keepsCpu(SwapMap area, int cpu) {
    return random.nextBoolean();
  }
}
