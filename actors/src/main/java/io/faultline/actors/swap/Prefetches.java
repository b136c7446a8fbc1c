package io.faultline.actors.swap;

import io.faultline.protocol.SwapCacheMessage;
import io.faultline.protocol.SwapFault;
import io.faultline.protocol.VmaMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * The batches of {@code MADV_WILLNEED} that {@link Swapin} is reading. A task goes on once the
 * drives have its requests. It reads from a synchronous device itself, so it keeps its CPU until
 * those pages are up to date.
 *
 * <p>Source: {@code read_swap_cache_async} and {@code swap_read_folio}, 6.12 and 7.3 [V].
 */
final class Prefetches {
  private record OwnReads(SwapFault caller, List<Long> entries, int restored) {}

  private final SlotTable slots;
  private final PageIo io;
  private final ReadStalls stalls;
  private final Map<Integer, long[]> taken = new TreeMap<>();
  private final List<OwnReads> reading = new ArrayList<>();

  Prefetches(SlotTable slots, PageIo io, ReadStalls stalls) {
    this.slots = slots;
    this.io = io;
    this.stalls = stalls;
  }

  /** Takes the slots that are neither free nor cached. They get no readahead flag. */
  long[] take(SwapCacheMessage.Prefetch asked) {
    long[] entries =
        LongStream.of(asked.entries())
            .filter(entry -> !slots.free(entry) && !slots.cached(entry))
            .toArray();
    for (long entry : entries) {
      slots.take(entry, asked.caller().task());
    }
    taken.put(asked.caller().task(), entries);
    return entries;
  }

  /** Zswap has loaded its pages, and the devices have the requests for the others. */
  void submitted(SwapFault caller) {
    List<Long> own =
        LongStream.of(Objects.requireNonNull(taken.get(caller.task())))
            .filter(entry -> io.atOnce(entry) != null && isReadBy(caller, entry))
            .boxed()
            .toList();
    if (own.isEmpty()) {
      answer(caller, true);
    } else {
      stalls.decompressing(caller.task());
      reading.add(new OwnReads(caller, own, (int) own.stream().filter(stalls::stalls).count()));
    }
  }

  void readCompleted() {
    for (int i = reading.size() - 1; i >= 0; i--) {
      OwnReads own = reading.get(i);
      if (own.entries().stream().noneMatch(entry -> isReadBy(own.caller(), entry))) {
        reading.remove(i);
        stalls.decompressed(own.caller().task(), own.entries().size(), own.restored());
        answer(own.caller(), true);
      }
    }
  }

  void answer(SwapFault caller, boolean hadMemory) {
    taken.remove(caller.task());
    caller.replyTo().tell(new VmaMessage.Prefetched(caller.task(), hadMemory));
  }

  private boolean isReadBy(SwapFault caller, long entry) {
    return slots.cached(entry) && slots.locked(entry) && slots.reader(entry) == caller.task();
  }
}
