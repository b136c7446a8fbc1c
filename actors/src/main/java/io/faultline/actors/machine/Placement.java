package io.faultline.actors.machine;

import static io.faultline.actors.observe.Measured.Better.HIGHER;
import static io.faultline.actors.observe.Measured.Quantity.COUNT;
import static io.faultline.actors.observe.Measured.Quantity.SHARE;

import io.faultline.actors.observe.Measured;

/**
 * How the pages on swap lie there: how sequential swap still is in virtual memory.
 *
 * @param pages pages on swap, those aside that are mapped too
 * @param meanRun mean length in pages of the longest stretches of pages that follow each other both
 *     in their VMA and on swap; NaN if there are none
 * @param adjacency of all pairs of slots in use that lie next to each other in one area, the share
 *     whose pages are neighbours in one VMA, in either order; slots of pages that are mapped too
 *     count. 0 to 1; NaN if there is no such pair
 */
public record Placement(
    @Measured(COUNT) long pages,
    @Measured(COUNT) double meanRun,
    @Measured(value = SHARE, better = HIGHER) double adjacency) {

  /** Nothing is on swap. */
  static final Placement NONE = new Placement(0, Double.NaN, Double.NaN);
}
