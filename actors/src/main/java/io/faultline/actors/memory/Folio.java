package io.faultline.actors.memory;

import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * What a large folio has beyond a single page. Its flags and its place on a list are those of its
 * first frame, the head. Each frame knows by itself where it is mapped.
 */
final class Folio {

  /** The frames of its pages, in the order of their addresses. Their numbers are arbitrary. */
  final int[] frames;

  /** The pages that nobody owns any more. They take memory until the folio is split or freed. */
  int gone;

  private @Nullable SortedMap<Long, Folio> queue;
  private long place;

  Folio(int[] frames) {
    this.frames = frames;
  }

  int head() {
    return frames[0];
  }

  /** Whether it waits to be split ({@code _deferred_list}). */
  boolean isQueued() {
    return queue != null;
  }

  void enqueue(SortedMap<Long, Folio> deferred) {
    place = deferred.isEmpty() ? 0 : deferred.lastKey() + 1;
    deferred.put(place, this);
    queue = deferred;
  }

  void dequeue() {
    if (queue != null) {
      queue.remove(place);
      queue = null;
    }
  }
}
