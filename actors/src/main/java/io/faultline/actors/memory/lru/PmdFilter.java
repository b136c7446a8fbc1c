package io.faultline.actors.memory.lru;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * Parts of page tables in which young pages lie dense, one bit for 512 pages: the bloom filter of a
 * walk, without its false positives.
 */
final class PmdFilter {

  private final Map<Integer, BitSet> byVma = new HashMap<>();

  /** Those of a VMA. */
  BitSet of(int vma) {
    return byVma.computeIfAbsent(vma, any -> new BitSet());
  }
}
