package io.faultline.actors.machine;

import static io.faultline.actors.observe.Measured.Quantity.COUNT;

import io.faultline.actors.observe.Measured;
import java.util.List;
import java.util.Locale;

/**
 * The swap layout that the key {@code intersperse} has given when the measured phase starts.
 *
 * @param stated the value of the key
 * @param typicalRun see {@link RunLengths#typical}; of all VMAs and objects together
 * @param byVma those that have pages on swap
 */
public record Interspersion(
    @Measured(COUNT) int stated, @Measured(COUNT) double typicalRun, List<OfVma> byVma) {

  /**
   * A VMA or a tmpfs object.
   *
   * @param pages its pages on swap
   */
  public record OfVma(
      String name,
      @Measured(COUNT) long pages,
      @Measured(COUNT) long typicalRun,
      Deviation deviation) {}

  /** Why the typical run differs from the stated length by a factor of 2 or more. */
  public enum Deviation {
    NONE,
    /** Most of its pages had their turn when no other VMA had any left. */
    ALONE,
    /** The machine ran short of memory, and swapped pages out while it was filled. */
    MEMORY,
    /** It has fewer pages on swap than a turn takes. */
    SMALL,
    /** The slots were not handed out in one sequence, or the VMA has untouched pages. */
    GAPS,
    /** Pages were swapped in afterwards. */
    WARM_UP;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }
}
