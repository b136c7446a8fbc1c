package io.faultline.trace;

import java.util.BitSet;
import java.util.List;

/** The steps of a captured thread: a swap-in, the pause after it, the next swap-in, and so on. */
final class CaptureCursor implements TraceCursor {
  private final List<SwapIn> swapIns;
  private final CapturedPages numbers;
  private final List<Integer> indexes;
  private final BitSet laterStores;
  private int index = -1;
  private Step step = Step.SLEEPS;

  /** The indexes are those of the thread's swap-ins among all. */
  CaptureCursor(
      List<SwapIn> swapIns, List<Integer> indexes, CapturedPages numbers, BitSet laterStores) {
    this.indexes = indexes;
    this.laterStores = laterStores;
    this.swapIns = swapIns;
    this.numbers = numbers;
  }

  @Override
  public Step advance() {
    if (step == Step.SLEEPS) {
      index++;
      step = Step.ACCESSES;
    } else {
      step = index + 1 < swapIns.size() ? Step.SLEEPS : Step.ENDS;
    }
    return step;
  }

  @Override
  public int mapping() {
    return numbers.mapping(indexes.get(index));
  }

  @Override
  public int[] pages() {
    return new int[] {numbers.page(indexes.get(index))};
  }

  @Override
  public long[] costs() {
    return new long[] {swapIns.get(index).write() || laterStores.get(indexes.get(index)) ? 1 : 0};
  }

  /** The pauses already include what a fault on shared memory does around its swap-in. */
  @Override
  public boolean byCalls() {
    return swapIns.get(index).region().shmem();
  }

  @Override
  public long sleepNanos() {
    return Math.max(0, swapIns.get(index + 1).startNanos() - swapIns.get(index).endNanos());
  }

  @Override
  public int first() {
    throw new IllegalStateException("a captured thread gives no pages back");
  }

  @Override
  public int end() {
    return first();
  }

  @Override
  public int thread() {
    throw new IllegalStateException("a captured thread waits for no other");
  }

  @Override
  public long accesses() {
    return thread();
  }
}
