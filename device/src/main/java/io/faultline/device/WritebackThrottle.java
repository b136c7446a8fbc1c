package io.faultline.device;

import io.faultline.protocol.MemoryMessage.Congested;
import io.faultline.protocol.VmaMessage.WriteHeld;
import io.faultline.protocol.Writers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writeback throttling (wbt): holds back writes while too many are in flight, so that reads do not
 * wait behind them. Writes with priority are counted apart from the others, and have a higher
 * limit.
 *
 * <p>It counts requests, so it also holds the plugs. Reclaim submits one batch at a time, and its
 * plug joins the adjacent writes of a scan into large requests before they reach the queue.
 *
 * <p>Source: block/blk-wbt.c, and {@code blk_add_rq_to_plug} in block/blk-mq.c, 6.1, 6.12 and 7.3
 * [V].
 *
 * @param <P> what the asker calls a plug
 */
public final class WritebackThrottle<P> {

  /** The number of recent requests in which a write looks for one that the scheduler can extend. */
  private static final int MERGEABLE = 32;

  /** Which writes have priority. */
  public enum Mode {
    /** Throttling is off. Writers wait only if they have used up {@code nr_requests}. */
    OFF,
    FAVORS_KSWAPD,
    FAVORS_SWAP
  }

  /** The writes that the kernel would have merged into one request. */
  static final class Merged<P> {
    private final List<DeviceRequest<P>> held = new ArrayList<>(0);
    private final Writer<P> writer;
    private final int beganAtPage;
    private int firstPage;
    private int pages;
    private int unfinished;
    private boolean admitted;
    private boolean plugged = true;
    private boolean started;

    private Merged(Writer<P> writer, int firstPage) {
      this.writer = writer;
      this.beganAtPage = firstPage;
      this.firstPage = firstPage;
    }
  }

  /** {@code struct rq_wait}. */
  private static final class Lane<P> {
    private final ArrayDeque<Merged<P>> waiting = new ArrayDeque<>();
    private int inFlight;
  }

  /** One of the {@link Writers}. It sleeps while any of its requests waits. */
  private static final class Writer<P> {
    private final int number;
    private final Lane<P> lane;
    private final List<Merged<P>> plug = new ArrayList<>();
    private int waiting;

    private Writer(int number, Lane<P> lane) {
      this.number = number;
      this.lane = lane;
    }
  }

  private final int requests;
  private final boolean rotational;
  private final boolean writeCache;
  private final Mode mode;
  private final int kswapdThreads;
  private final PlugRules plugs;
  private final boolean schedulerMerges;
  private final Lane<P> favored = new Lane<>();
  private final Lane<P> others = new Lane<>();
  private final Map<Integer, Writer<P>> writers = new TreeMap<>();
  private final ArrayDeque<Merged<P>> recent = new ArrayDeque<>();

  /** By the address of each file. Files lie behind everything else on a drive. */
  private final TreeMap<Integer, Consumer<WriteHeld>> files = new TreeMap<>();

  private WritebackDepth depth;
  private Consumer<Congested> watcher = change -> {};
  private @Nullable DeviceRequest<P> watchedRead;
  private int held;
  private boolean scaledUp;

  /**
   * A throttle with nothing in flight.
   *
   * @param queueDepth the requests that the device accepts
   */
  public WritebackThrottle(
      int queueDepth,
      IoScheduler scheduler,
      boolean rotational,
      boolean writeCache,
      Mode mode,
      int kswapdThreads,
      PlugRules plugs) {
    this.schedulerMerges = scheduler != IoScheduler.NONE;
    this.requests = requests(queueDepth, schedulerMerges);
    this.rotational = rotational;
    this.writeCache = writeCache;
    this.mode = mode;
    this.kswapdThreads = kswapdThreads;
    this.plugs = plugs;
    this.depth = new WritebackDepth(requests, rotational);
  }

  /**
   * {@code nr_requests}. A scheduler doubles the device's tags. A card without a command queue is
   * assumed to have the 64 tags of the MMC driver.
   */
  private static int requests(int queueDepth, boolean scheduler) {
    return scheduler
        ? 2 * (queueDepth == 1 ? 64 : Math.min(queueDepth, 128))
        : Math.min(queueDepth, 1023);
  }

  void watch(Consumer<Congested> added) {
    watcher = added;
  }

  void watchFile(int firstPage, Consumer<WriteHeld> file) {
    files.put(firstPage, file);
  }

  void rested() {
    depth = new WritebackDepth(requests, rotational);
  }

  void dirtyingPaused(long now) {
    advance(now);
    depth.dirtyingPaused(now);
  }

  /** The writes that it holds back. */
  int held() {
    return held;
  }

  /** Takes writes, and passes them to the queue now or when earlier writes have completed. */
  void submit(
      List<DeviceRequest<P>> writes, int number, long now, Consumer<DeviceRequest<P>> queue) {
    advance(now);
    depth.submitted(now);
    Writer<P> writer = writer(number);
    for (DeviceRequest<P> write : writes) {
      Merged<P> request = adjoining(writer, write);
      if (request == null) {
        request = begin(writer, write.firstPage, now, queue);
      }
      request.firstPage = Math.min(request.firstPage, write.firstPage);
      request.pages += write.pages;
      request.unfinished++;
      write.throttledAs = request;
      request.held.add(write);
      held++;
      release(request, queue);
    }
    if (!Writers.isReclaim(number)) {
      flush(writer, now, queue);
    }
  }

  /** A read takes a place in the plug, but has no writes and is not throttled. */
  void readsPlugged(int number, int[] reads, long now, Consumer<DeviceRequest<P>> queue) {
    Writer<P> writer = writer(number);
    for (int pages : reads) {
      for (int left = pages; left > 0; ) {
        Merged<P> read = new Merged<>(writer, 0);
        addToPlug(read, now, queue);
        read.pages = triesOldest() && writer.plug.size() > 1 ? 1 : left;
        left -= read.pages;
      }
    }
  }

  /** Whether adjacent pages merge only if they extend the oldest request of their plug. */
  boolean triesOldest() {
    return plugs.tries() == PlugRules.Tried.OLDEST;
  }

  /** How many pages of an ascending run enter the same request, if {@link #triesOldest}. */
  int pagesTogether(int number, int firstPage, int pages) {
    List<Merged<P>> plug = writer(number).plug;
    if (plug.isEmpty()) {
      return Math.min(pages, plugs.largestPages());
    }
    Merged<P> oldest = plug.get(0);
    return oldest.unfinished > 0 && oldest.firstPage + oldest.pages == firstPage
        ? Math.max(1, Math.min(pages, plugs.largestPages() - oldest.pages))
        : 1;
  }

  private Writer<P> writer(int number) {
    return writers.computeIfAbsent(
        number, any -> new Writer<>(number, isFavored(number) ? favored : others));
  }

  private boolean isFavored(int writer) {
    return switch (mode) {
      case OFF -> false;
      case FAVORS_KSWAPD -> Writers.isKswapd(writer, kswapdThreads);
      case FAVORS_SWAP -> Writers.writesToSwap(writer);
    };
  }

  private boolean hasRoom(Writer<P> writer, long now) {
    int limit =
        isFavored(writer.number)
            ? depth.limit()
            : depth.limit(writer.number == Writers.BACKGROUND, now);
    return writer.lane.inFlight < (mode == Mode.OFF ? requests : limit);
  }

  /** Passes the writes of a request to the queue as one, if nothing holds them any more. */
  private void release(Merged<P> request, Consumer<DeviceRequest<P>> queue) {
    if (!request.admitted || request.plugged || request.held.isEmpty()) {
      return;
    }
    request.held.sort(Comparator.comparingInt(part -> part.firstPage));
    DeviceRequest<P> first = request.held.get(0);
    for (int i = 1; i < request.held.size(); i++) {
      request.held.get(i - 1).merged = request.held.get(i);
      first.mergedPages += request.held.get(i).pages;
    }
    held -= request.held.size();
    request.held.clear();
    queue.accept(first);
  }

  private @Nullable Merged<P> adjoining(Writer<P> writer, DeviceRequest<P> write) {
    int size = writer.plug.size();
    for (int i = plugs.endOfTried(size) - 1; i >= plugs.firstTried(size); i--) {
      if (takes(writer.plug.get(i), write)) {
        return writer.plug.get(i);
      }
    }
    for (Merged<P> each : recent) {
      // The scheduler sees no plug. A writer's own held request stands for one that it will have
      // submitted by the time of this write.
      boolean visible = !each.plugged && (each.admitted || each.writer.equals(writer));
      if (!each.started && visible && takes(each, write)) {
        return each;
      }
    }
    return null;
  }

  private boolean takes(Merged<P> request, DeviceRequest<P> write) {
    return request.unfinished > 0
        && (request.firstPage + request.pages == write.firstPage
            || write.firstPage + write.pages == request.firstPage)
        && request.pages + write.pages <= plugs.largestPages();
  }

  private Merged<P> begin(
      Writer<P> writer, int firstPage, long now, Consumer<DeviceRequest<P>> queue) {
    Merged<P> request = new Merged<>(writer, firstPage);
    request.admitted = writer.lane.waiting.isEmpty() && hasRoom(writer, now);
    if (request.admitted) {
      writer.lane.inFlight++;
    } else {
      writer.lane.waiting.add(request);
      reportToFile(firstPage, true);
      if (writer.waiting++ == 0) {
        report(writer);
      }
      flush(writer, now, queue); // The writer goes to sleep.
    }
    addToPlug(request, now, queue);
    if (schedulerMerges) {
      recent.addFirst(request);
      if (recent.size() > MERGEABLE) {
        recent.removeLast();
      }
    }
    return request;
  }

  /** {@code blk_add_rq_to_plug}. Only a new request can flush a plug, and a merge cannot. */
  private void addToPlug(Merged<P> request, long now, Consumer<DeviceRequest<P>> queue) {
    List<Merged<P>> plug = request.writer.plug;
    int size = plug.size();
    if (size > 0 && plugs.flushes(size, plug.get(0).pages, plug.get(size - 1).pages)) {
      flush(request.writer, now, queue);
    }
    plug.add(request);
  }

  private void reportToFile(int address, boolean isHeld) {
    Map.Entry<Integer, Consumer<WriteHeld>> file = files.floorEntry(address);
    if (file != null) {
      file.getValue().accept(new WriteHeld(address, isHeld));
    }
  }

  private void report(Writer<P> writer) {
    if (Writers.writesToSwap(writer.number)) {
      watcher.accept(new Congested(writer.number, writer.waiting > 0));
    }
  }

  /** Flushes a writer's plug, unless it has already done so to sleep in this throttle. */
  void unplug(int number, boolean heldBack, long now, Consumer<DeviceRequest<P>> queue) {
    Writer<P> writer = writers.get(number);
    if (writer != null && !(heldBack && writer.waiting > 0)) {
      flush(writer, now, queue);
    }
  }

  private void flush(Writer<P> writer, long now, Consumer<DeviceRequest<P>> queue) {
    int before = writer.lane.inFlight;
    for (Merged<P> request : writer.plug) {
      request.plugged = false;
      insert(request, queue);
    }
    writer.plug.clear();
    if (writer.lane.inFlight < before) {
      placeReturned(writer.lane, now, queue);
    }
  }

  /**
   * Releases a whole request. If the scheduler appends it to another, it returns its place in the
   * throttle at once ({@code blk_mq_sched_try_insert_merge}).
   */
  private void insert(Merged<P> request, Consumer<DeviceRequest<P>> queue) {
    if (!request.admitted || request.plugged) {
      return;
    }
    for (Merged<P> other : recent) {
      if (other.admitted
          && !other.plugged
          && !other.started
          && other.firstPage + other.pages == request.firstPage
          && other.pages + request.pages <= plugs.largestPages()) {
        other.pages += request.pages;
        other.unfinished += request.unfinished;
        request.held.forEach(part -> part.throttledAs = other);
        request.writer.lane.inFlight--;
        recent.remove(request);
        break;
      }
    }
    release(request, queue);
  }

  /** {@code wbt_rqw_done}. */
  private void placeReturned(Lane<P> lane, long now, Consumer<DeviceRequest<P>> queue) {
    if (mode == Mode.OFF || depth.wakes(lane.inFlight, writeCache, now)) {
      wake(lane, now, queue);
    }
  }

  /** A request has left the scheduler. */
  void issued(DeviceRequest<P> request, long now) {
    if (!request.write()) {
      depth.reads(now);
      if (watchedRead == null) {
        advance(now);
        watchedRead = request;
      }
    }
    for (DeviceRequest<P> part = request; part != null; part = part.merged) {
      if (part.throttledAs != null) {
        part.throttledAs.started = true;
      }
    }
  }

  /** A request has completed. Writes that may follow it are passed to the queue. */
  void completed(DeviceRequest<P> request, long now, Consumer<DeviceRequest<P>> queue) {
    advance(now);
    if (scaledUp) { // scale_up wakes all sleepers
      scaledUp = false;
      wake(favored, now, queue);
      wake(others, now, queue);
    }
    if (!request.write()) {
      depth.reads(now);
      depth.completed(false, now - request.waitsSince);
      watchedRead = request.equals(watchedRead) ? null : watchedRead;
      return;
    }
    for (DeviceRequest<P> part = request; part != null; part = part.merged) {
      if (part.throttledAs != null && --part.throttledAs.unfinished == 0) {
        depth.completed(true, now - request.waitsSince);
        Lane<P> lane = part.throttledAs.writer.lane;
        lane.inFlight--;
        placeReturned(lane, now, queue);
      }
    }
  }

  private void wake(Lane<P> lane, long now, Consumer<DeviceRequest<P>> queue) {
    while (!lane.waiting.isEmpty() && hasRoom(lane.waiting.element().writer, now)) {
      Merged<P> request = lane.waiting.remove();
      reportToFile(request.beganAtPage, false);
      request.admitted = true;
      lane.inFlight++;
      insert(request, queue);
      if (--request.writer.waiting == 0) {
        report(request.writer);
      }
    }
  }

  private void advance(long now) {
    boolean grew =
        depth.advance(
            now,
            favored.inFlight + others.inFlight > 0,
            watchedRead == null ? now : watchedRead.waitsSince);
    scaledUp |= grew && held > 0;
  }
}
