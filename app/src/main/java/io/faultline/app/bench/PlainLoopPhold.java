package io.faultline.app.bench;

import io.faultline.config.pattern.SplitMix64;
import java.util.PriorityQueue;

/** The events of {@link Phold} without actors, for comparison: a loop over a priority queue. */
final class PlainLoopPhold implements Workload {

  /** Events of one instant come in the order in which they were sent. */
  private record Event(long nanos, long sequence, int receiver) implements Comparable<Event> {

    @Override
    public int compareTo(Event other) {
      return nanos == other.nanos
          ? Long.compare(sequence, other.sequence)
          : Long.compare(nanos, other.nanos);
    }
  }

  private final long events;

  /**
   * The workload.
   *
   * @param events how many there are, at least 1
   */
  PlainLoopPhold(long events) {
    this.events = events;
  }

  @Override
  public Round round() {
    return run().round();
  }

  Phold.Outcome run() {
    SplitMix64[] randoms = new SplitMix64[Phold.ACTORS];
    for (int i = 0; i < Phold.ACTORS; i++) {
      randoms[i] = new SplitMix64(i);
    }
    PriorityQueue<Event> queue = new PriorityQueue<>(Phold.ACTORS);
    long sent = 0;
    Stopwatch stopwatch = new Stopwatch();
    stopwatch.start();
    for (int i = 0; i < Phold.ACTORS; i++) {
      queue.add(new Event(0, sent++, i));
    }
    Event event = queue.remove();
    for (long received = 1; received < events; received++) {
      SplitMix64 random = randoms[event.receiver()];
      long due = event.nanos() + Phold.delayNanos(random);
      queue.add(new Event(due, sent++, random.nextBelow(Phold.ACTORS)));
      event = queue.remove();
    }
    return new Phold.Outcome(stopwatch.stop(events), event.nanos());
  }
}
