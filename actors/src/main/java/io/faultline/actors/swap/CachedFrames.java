package io.faultline.actors.swap;

import io.faultline.protocol.SwapEntry;
import java.util.Arrays;

/**
 * What the swap cache knows of each frame: the slot that its page has, and where the page is mapped
 * since it came from swap, or when it was unmapped. The latter outlives the slot.
 */
public final class CachedFrames {

  private static final int BLOCK_SHIFT = 12;
  private static final int BLOCK_FRAMES = 1 << BLOCK_SHIFT;

  /** Stands for each block that has never been written. */
  private static final long[] UNUSED = new long[2 * BLOCK_FRAMES];

  /**
   * The slot of each frame; behind it one more than the VMA above the page, or 0 above the age of
   * the group's lists at which the page was unmapped. The rows are in blocks, because most frames
   * of a large machine never enter the swap cache.
   */
  private long[][] blocks = {};

  /** Slot of a page in the swap cache; {@link SwapEntry#NONE} if the frame holds none. */
  public long entry(int frame) {
    return block(frame)[row(frame)];
  }

  /** VMA that has mapped the page of a frame since it came from swap; -1 if none has. */
  public int vma(int frame) {
    return (int) (mapping(frame) >> Integer.SIZE) - 1;
  }

  /** The page of that VMA. */
  public int page(int frame) {
    return (int) mapping(frame);
  }

  /** A frame holds the page of a slot, which nobody maps yet. */
  void holds(int frame, long entry) {
    long[] block = blockToWrite(frame);
    block[row(frame)] = entry;
    block[row(frame) + 1] = 0;
  }

  void mapped(int frame, int vma, int page) {
    blockToWrite(frame)[row(frame) + 1] = (vma + 1L) << Integer.SIZE | page;
  }

  void unmapped(int frame, int evictionAge) {
    blockToWrite(frame)[row(frame) + 1] = evictionAge;
  }

  /** Age of the group's lists at which a page was unmapped; 0 for one that is mapped. */
  int evictionAge(int frame) {
    long mapping = mapping(frame);
    return mapping >>> Integer.SIZE == 0 ? (int) mapping : 0;
  }

  /** The page has its slot no more. */
  void slotGone(int frame) {
    blockToWrite(frame)[row(frame)] = SwapEntry.NONE;
  }

  private long mapping(int frame) {
    return block(frame)[row(frame) + 1];
  }

  private static int row(int frame) {
    return 2 * (frame & (BLOCK_FRAMES - 1));
  }

  private long[] block(int frame) {
    int number = frame >> BLOCK_SHIFT;
    return number < blocks.length ? blocks[number] : UNUSED;
  }

  private long[] blockToWrite(int frame) {
    long[] block = block(frame);
    return block == UNUSED ? addBlock(frame >> BLOCK_SHIFT) : block;
  }

  private long[] addBlock(int number) {
    int known = blocks.length;
    if (number >= known) {
      blocks = Arrays.copyOf(blocks, 2 * number + 1);
      Arrays.fill(blocks, known, blocks.length, UNUSED);
    }
    blocks[number] = new long[UNUSED.length];
    return blocks[number];
  }
}
