package io.faultline.actors.observe;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Blocks of what there is for each task of the machine, where an owner has to do with few of them:
 * a VMA with those of its process. Only blocks in use take room, so that what many owners keep does
 * not grow with the number of tasks.
 *
 * @param <B> a block, an array of {@link #SIZE} elements
 */
public final class Blocks<B> {

  /** Elements of a block. */
  public static final int SIZE = 1 << 6;

  /** Numbers of the blocks, ascending. */
  private int[] numbers = {};

  private B[] blocks = room(0);

  /** Block 0 once more: most machines have no other. */
  private @Nullable B first;

  @SuppressWarnings("unchecked") // it never leaves this class
  private static <B> B[] room(int length) {
    return (B[]) new Object[length];
  }

  /** The block that has an element; null if there is none yet. */
  public @Nullable B of(int element) {
    return element < SIZE ? first : later(element);
  }

  private @Nullable B later(int element) {
    int place = place(element / SIZE);
    return place < 0 ? null : blocks[place];
  }

  /** Place of a block, or as {@link Arrays#binarySearch} says where it would be. */
  private int place(int number) {
    int ifNoneIsMissing = numbers.length == 0 ? 0 : number - numbers[0];
    return ifNoneIsMissing >= 0
            && ifNoneIsMissing < numbers.length
            && numbers[ifNoneIsMissing] == number
        ? ifNoneIsMissing
        : Arrays.binarySearch(numbers, number);
  }

  /** Keeps the block that has an element and was not there. */
  public void put(int element, B block) {
    int place = -place(element / SIZE) - 1;
    int[] moreNumbers = Arrays.copyOf(numbers, numbers.length + 1);
    B[] moreBlocks = Arrays.copyOf(blocks, blocks.length + 1);
    System.arraycopy(numbers, place, moreNumbers, place + 1, numbers.length - place);
    System.arraycopy(blocks, place, moreBlocks, place + 1, blocks.length - place);
    moreNumbers[place] = element / SIZE;
    moreBlocks[place] = block;
    numbers = moreNumbers;
    blocks = moreBlocks;
    first = later(0);
  }

  /** The first element from a given one on whose block is there; -1 if there is none. */
  int next(int element) {
    int place = place(element / SIZE);
    if (place >= 0) {
      return element;
    }
    return -place - 1 < numbers.length ? numbers[-place - 1] * SIZE : -1;
  }
}
