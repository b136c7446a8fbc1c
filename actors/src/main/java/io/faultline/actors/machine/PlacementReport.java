package io.faultline.actors.machine;

import static io.faultline.actors.observe.Measured.Better.LOWER;
import static io.faultline.actors.observe.Measured.Quantity.NANOS;

import io.faultline.actors.observe.Measured;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How pages lay on swap in the course of a run.
 *
 * @param start when the measured phase began
 * @param end when it ended
 * @param vmas VMA by VMA, in the order of the experiment, tmpfs objects last
 * @param inTime samples of the measured phase, from its beginning to its end
 * @param interspersion null without the key {@code intersperse}
 */
public record PlacementReport(
    Placement start,
    Placement end,
    List<OfVma> vmas,
    List<Sample> inTime,
    @Nullable Interspersion interspersion) {

  /**
   * A VMA.
   *
   * @param name such as {@code p1.v}
   * @param start when the measured phase began; of pairs of slots of which it holds one or both
   * @param end when it ended
   */
  public record OfVma(String name, Placement start, Placement end) {}

  /**
   * A moment.
   *
   * @param nanos virtual time from the beginning of the measured phase
   */
  public record Sample(@Measured(value = NANOS, better = LOWER) long nanos, Placement placement) {}
}
