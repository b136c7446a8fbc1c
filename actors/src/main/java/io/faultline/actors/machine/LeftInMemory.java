package io.faultline.actors.machine;

import static io.faultline.actors.observe.Measured.Better.LOWER;
import static io.faultline.actors.observe.Measured.Quantity.COUNT;

import io.faultline.actors.observe.Measured;
import java.util.Locale;

/**
 * Pages that the push-out should have swapped out, and did not.
 *
 * @param name the task that works on them; their VMA or tmpfs object if no task does
 */
public record LeftInMemory(
    String name, @Measured(value = COUNT, better = LOWER) long pages, Cause cause) {

  /** What kept the pages from swap. */
  public enum Cause {
    SWAP_FULL,
    SWAP_MAX,
    /** They have slots, but zram or zswap did not take them. */
    REFUSED,
    UNKNOWN;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }
}
