package io.faultline.protocol.table;

import java.util.Arrays;

/** Like a {@link java.util.BitSet}, but only blocks in which a bit has been set take memory. */
public final class SparseBits {

  private static final int WORD_SHIFT = 6;
  private static final int BLOCK_SHIFT = 12;
  private static final int WORDS = 1 << (BLOCK_SHIFT - WORD_SHIFT);

  /** Stands for every unused block. */
  private static final long[] UNUSED = new long[WORDS];

  private long[][] blocks = {UNUSED};

  public boolean get(int bit) {
    return (word(bit >>> WORD_SHIFT) & (1L << bit)) != 0;
  }

  /** The 64 bits from {@code 64 * number} on. The first is the least significant. */
  public long word(int number) {
    return block(number >>> (BLOCK_SHIFT - WORD_SHIFT))[number & (WORDS - 1)];
  }

  public void set(int bit) {
    long[] block = block(bit >>> BLOCK_SHIFT);
    if (block == UNUSED) {
      block = allocate(bit >>> BLOCK_SHIFT);
    }
    block[(bit >>> WORD_SHIFT) & (WORDS - 1)] |= 1L << bit;
  }

  public void clear(int bit) {
    long[] block = block(bit >>> BLOCK_SHIFT);
    if (block != UNUSED) {
      block[(bit >>> WORD_SHIFT) & (WORDS - 1)] &= ~(1L << bit);
    }
  }

  /** The first bit from a given one on that is set; -1 if there is none. */
  public int nextSetBit(int from) {
    int number = from >>> WORD_SHIFT;
    long word = word(number) & (-1L << from);
    while (word == 0) {
      number = block(number / WORDS) == UNUSED ? (number / WORDS + 1) * WORDS : number + 1;
      if (number / WORDS >= blocks.length) {
        return -1;
      }
      word = word(number);
    }
    return (number << WORD_SHIFT) + Long.numberOfTrailingZeros(word);
  }

  /** One more than the highest bit that is set; 0 if there is none. */
  public int length() {
    for (int block = blocks.length - 1; block >= 0; block--) {
      for (int i = WORDS - 1; blocks[block] != UNUSED && i >= 0; i--) {
        if (blocks[block][i] != 0) {
          int inWord = Long.SIZE - Long.numberOfLeadingZeros(blocks[block][i]);
          return (block << BLOCK_SHIFT) + (i << WORD_SHIFT) + inWord;
        }
      }
    }
    return 0;
  }

  private long[] block(int number) {
    return number < blocks.length ? blocks[number] : UNUSED;
  }

  private long[] allocate(int number) {
    if (number >= blocks.length) {
      long[][] more = Arrays.copyOf(blocks, 2 * Integer.highestOneBit(number));
      Arrays.fill(more, blocks.length, more.length, UNUSED);
      blocks = more;
    }
    blocks[number] = new long[WORDS];
    return blocks[number];
  }
}
