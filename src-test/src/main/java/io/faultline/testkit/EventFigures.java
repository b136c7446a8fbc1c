package io.faultline.testkit;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * What an {@link Event} has besides its components. A record cannot have other fields, and a new
 * component would break record patterns. The figures are therefore kept in a table by the event's
 * identity, for as long as the event is reachable.
 */
record EventFigures(
    Optional<String> vma,
    OptionalInt page,
    List<Event.Slot> slots,
    OptionalInt hits,
    OptionalInt window) {

  private static final EventFigures NONE =
      new EventFigures(
          Optional.empty(),
          OptionalInt.empty(),
          List.of(),
          OptionalInt.empty(),
          OptionalInt.empty());

  private static final ReferenceQueue<Event> COLLECTED = new ReferenceQueue<>();
  private static final Map<Key, EventFigures> TABLE = new ConcurrentHashMap<>();

  EventFigures {
    slots = List.copyOf(slots);
  }

  static EventFigures of(Event event) {
    try {
      return TABLE.getOrDefault(new Key(event, null), NONE);
    } finally {
      Reference.reachabilityFence(event);
    }
  }

  void attachTo(Event event) {
    for (Reference<?> gone = COLLECTED.poll(); gone != null; gone = COLLECTED.poll()) {
      TABLE.remove((Key) gone);
    }
    TABLE.put(new Key(event, COLLECTED), this);
  }

  private static final class Key extends WeakReference<Event> {
    private final int hash;

    Key(Event event, @Nullable ReferenceQueue<Event> queue) {
      super(event, queue);
      hash = System.identityHashCode(event);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      Event event = get();
      return this == other || (event != null && other instanceof Key that && that.refersTo(event));
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }
}
