package io.faultline.app.resident;

import java.util.function.LongSupplier;

/**
 * Returns the heap that commands have added. A collection would delay the next command, so a small
 * growth is left alone.
 */
final class HeapShrinker {

  private static final long TOLERATED_BYTES = 128L << 20;

  private final LongSupplier heapBytes;
  private final Runnable collector;
  private long bytesAtRest;

  HeapShrinker(LongSupplier heapBytes, Runnable collector) {
    this.heapBytes = heapBytes;
    this.collector = collector;
    this.bytesAtRest = heapBytes.getAsLong();
  }

  void shrinkIfGrown() {
    if (heapBytes.getAsLong() > bytesAtRest + TOLERATED_BYTES) {
      shrink();
    }
  }

  /** One collection is enough, because the launcher turns off {@code ShrinkHeapInSteps}. */
  void shrink() {
    collector.run();
    bytesAtRest = heapBytes.getAsLong();
  }
}
