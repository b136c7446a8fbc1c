package io.faultline.trace;

import io.faultline.trace.SwapIn.Slot;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** A set of slots that keeps the order of insertion, and needs no object for each slot. */
final class SlotSet {
  private static final int BLOCK = 512;

  private final Map<Slot, BitSet> blocks = new HashMap<>();
  private long[] order = new long[BLOCK];
  private int added;

  /** A slot that was removed must not be added again. */
  void add(Slot slot) {
    BitSet block = blocks.computeIfAbsent(slot.block(BLOCK), any -> new BitSet());
    if (!block.get(index(slot))) {
      block.set(index(slot));
      if (added == order.length) {
        order = Arrays.copyOf(order, added + added / 2);
      }
      order[added++] = slot.packed();
    }
  }

  boolean contains(Slot slot) {
    BitSet block = blocks.get(slot.block(BLOCK));
    return block != null && block.get(index(slot));
  }

  /** Returns whether the slot was in the set. */
  boolean remove(Slot slot) {
    BitSet block = blocks.get(slot.block(BLOCK));
    if (block == null || !block.get(index(slot))) {
      return false;
    }
    block.clear(index(slot));
    return true;
  }

  /** Slots may be removed while the stream is read. */
  Stream<Slot> stream() {
    return Arrays.stream(order, 0, added).mapToObj(Slot::unpacked).filter(this::contains);
  }

  private static int index(Slot slot) {
    return slot.offset() & (BLOCK - 1);
  }
}
