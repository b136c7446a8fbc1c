package io.faultline.actors.zswap;

import io.faultline.protocol.ZswapMessage.Shrink;
import org.jspecify.annotations.Nullable;

/** A shrinking of a group's entries that reclaim waits for. */
final class Shrinking {

  final Shrink asked;
  final ShrinkerDriver driver;
  @Nullable LruWalk walk;
  long toScan;

  /** The number of its last writeback. */
  int writeback;

  /** The CPU time of that writeback. */
  long cpuNanos;

  /** Whether that time has begun to pass. */
  boolean paid;

  Shrinking(Shrink asked, ShrinkerDriver driver) {
    this.asked = asked;
    this.driver = driver;
  }

  void submits(int number, long nanos) {
    writeback = number;
    cpuNanos = nanos;
    paid = false;
  }
}
