package io.faultline.device;

import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The deadline scheduler with its default settings and one class of priority (block/mq-deadline.c,
 * 7.3). It holds any number of requests, where the kernel has submitters wait beyond {@code
 * nr_requests}; each step takes a time logarithmic in that number.
 *
 * @param <P> what the asker calls a plug
 */
final class MqDeadline<P> {

  /** {@code read_expire} and {@code write_expire}: HZ / 2 and 5 HZ. */
  static final long READ_EXPIRE_NANOS = 500_000_000;

  static final long WRITE_EXPIRE_NANOS = 5_000_000_000L;

  private static final int FIFO_BATCH = 16;
  private static final int WRITES_STARVED = 2;

  private final int largestPages;
  private final Direction<P> reads = new Direction<>(READ_EXPIRE_NANOS);
  private final Direction<P> writes = new Direction<>(WRITE_EXPIRE_NANOS);
  private Direction<P> last = writes;
  private int batching;
  private int starved;

  /** Requests merge up to so many pages ({@code max_sectors_kb}). */
  MqDeadline(int largestPages) {
    this.largestPages = largestPages;
  }

  /** How many requests wait here; those that merged count as one. */
  int size() {
    return reads.fifo.size() + writes.fifo.size();
  }

  /** Takes a request, and merges it with the one that ends before it and the one behind it. */
  void insert(DeviceRequest<P> request) {
    (request.write() ? writes : reads).insert(request, largestPages);
  }

  /** Gives up the request whose turn it is, as {@code __dd_dispatch_request}; one must wait. */
  DeviceRequest<P> dispatch(long now) {
    Waiting<P> next = batching < FIFO_BATCH ? last.next() : null;
    if (next == null) {
      last = directionOfNextBatch();
      next = last.firstOfBatch(now);
      batching = 0;
    }
    batching++;
    last.remove(next);
    last.latestPage = next.request.firstPage;
    return next.request;
  }

  private Direction<P> directionOfNextBatch() {
    if (!reads.fifo.isEmpty() && (writes.fifo.isEmpty() || starved++ < WRITES_STARVED)) {
      return reads;
    }
    starved = 0;
    return writes;
  }

  /** Orders by address, and requests for the same address by their arrival. */
  private record Position(int page, long arrival) implements Comparable<Position> {
    @Override
    public int compareTo(Position other) {
      return page == other.page
          ? Long.compare(arrival, other.arrival)
          : Integer.compare(page, other.page);
    }
  }

  /** A request with the last of its parts, and the number of the part that came first. */
  private record Waiting<P>(DeviceRequest<P> request, DeviceRequest<P> tail, long arrival) {

    Position position() {
      return new Position(request.firstPage, arrival);
    }

    boolean mayTake(Waiting<P> behind, int largestPages) {
      return request.firstPage + request.mergedPages == behind.request.firstPage
          && request.mergedPages + behind.request.mergedPages <= largestPages;
    }

    /** Both as one request, which is due when the older was. */
    Waiting<P> take(Waiting<P> behind) {
      tail.merged = behind.request;
      request.mergedPages += behind.request.mergedPages;
      request.waitsSince = Math.min(request.waitsSince, behind.request.waitsSince);
      return new Waiting<>(request, behind.tail, Math.min(arrival, behind.arrival));
    }
  }

  /** The reads or the writes. */
  private static final class Direction<P> {
    private final TreeMap<Position, Waiting<P>> sorted = new TreeMap<>();
    private final TreeSet<Waiting<P>> fifo =
        new TreeSet<>(Comparator.comparingLong(Waiting::arrival));
    private final long expireNanos;
    private long arrivals;
    private int latestPage;

    Direction(long expireNanos) {
      this.expireNanos = expireNanos;
    }

    void insert(DeviceRequest<P> request, int largestPages) {
      DeviceRequest<P> tail = request;
      while (tail.merged != null) {
        tail = tail.merged;
      }
      Waiting<P> whole = new Waiting<>(request, tail, arrivals++);
      Waiting<P> before = before(request.firstPage);
      if (before != null && before.mayTake(whole, largestPages)) {
        remove(before);
        whole = before.take(whole);
      }
      Waiting<P> behind = from(tail.firstPage + tail.pages);
      if (behind != null && whole.mayTake(behind, largestPages)) {
        remove(behind);
        whole = whole.take(behind);
      }
      sorted.put(whole.position(), whole);
      fifo.add(whole);
    }

    void remove(Waiting<P> waiting) {
      sorted.remove(waiting.position());
      fifo.remove(waiting);
    }

    @Nullable Waiting<P> next() {
      return from(latestPage);
    }

    Waiting<P> firstOfBatch(long now) {
      Waiting<P> next = next();
      Waiting<P> oldest = fifo.first();
      return next == null || now - oldest.request.waitsSince >= expireNanos ? oldest : next;
    }

    private @Nullable Waiting<P> from(int page) {
      Map.Entry<Position, Waiting<P>> found = sorted.ceilingEntry(new Position(page, 0));
      return found == null ? null : found.getValue();
    }

    private @Nullable Waiting<P> before(int page) {
      Map.Entry<Position, Waiting<P>> found = sorted.lowerEntry(new Position(page, 0));
      return found == null ? null : found.getValue();
    }
  }
}
