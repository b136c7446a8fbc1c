package io.faultline.sweep;

import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;

/** Points that a core runs one after the other, until somebody else takes the rest. */
final class Batch {

  private final List<Integer> points;
  private final AtomicInteger begun = new AtomicInteger();

  Batch(List<Integer> points) {
    this.points = points;
  }

  /** The next point, which whoever asks has to run; empty if there is none. */
  OptionalInt next() {
    int index = begun.getAndIncrement();
    return index < points.size() ? OptionalInt.of(points.get(index)) : OptionalInt.empty();
  }

  /** Takes the points that are not begun, which nobody gets from {@link #next} any more. */
  List<Integer> takeRest() {
    int index = begun.getAndSet(points.size());
    return points.subList(Math.min(index, points.size()), points.size());
  }
}
