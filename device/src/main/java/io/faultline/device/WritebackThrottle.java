package io.faultline.device;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writeback throttling (wbt): holds back writes while too many are in flight, so that reads do not
 * wait behind them. Writes to swap and writes to files are limited separately.
 *
 * <p>It counts requests, so it also holds the plug. Reclaim submits one batch at a time, and the
 * plug joins the adjacent writes of a scan into large requests before they reach the queue.
 *
 * <p>Source: block/blk-wbt.c, and {@code blk_add_rq_to_plug} in block/blk-mq.c, 6.12.122 [V].
 *
 * @param <P> what the asker calls a plug
 */
public final class WritebackThrottle<P> {

  /** The most recent requests that a write can merge with: {@code BLK_MAX_REQUEST_COUNT}. */
  private static final int MERGEABLE = 32;

  /** The writes that the kernel would have merged into one request. */
  static final class Merged<P> {
    private final List<DeviceRequest<P>> held = new ArrayList<>(0);
    private int firstPage;
    private int pages;
    private int unfinished;
    private boolean admitted;
    private boolean plugged = true;
    private boolean started;
  }

  /** The writes to swap, or those to files. */
  private static final class Lane<P> {
    private final ArrayDeque<Merged<P>> waiting = new ArrayDeque<>();
    private final List<Merged<P>> plug = new ArrayList<>();
    private final ArrayDeque<Merged<P>> recent = new ArrayDeque<>();
    private int inFlight;
  }

  private final WritebackDepth depth;
  private final int swapPages;
  private final int mostPages;
  private final boolean schedulerMerges;
  private final Lane<P> swap = new Lane<>();
  private final Lane<P> files = new Lane<>();
  private @Nullable DeviceRequest<P> watchedRead;
  private int held;

  /**
   * A throttle with nothing in flight.
   *
   * @param queueDepth the requests that the device accepts
   * @param swapPages the pages at the start of the device that belong to swap areas
   * @param mostPages the size of the largest request
   */
  public WritebackThrottle(
      int queueDepth, IoScheduler scheduler, boolean rotational, int swapPages, int mostPages) {
    this.schedulerMerges = scheduler != IoScheduler.NONE;
    this.depth = new WritebackDepth(requests(queueDepth, schedulerMerges), rotational);
    this.swapPages = swapPages;
    this.mostPages = mostPages;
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

  /** The writes that it holds back. */
  int held() {
    return held;
  }

  /** Whether the writers of swap pages have to sleep. */
  boolean holdsSwapWrites() {
    return !swap.waiting.isEmpty();
  }

  /** Takes a write, and passes it to the queue now or when earlier writes have completed. */
  void submit(DeviceRequest<P> write, long now, Consumer<DeviceRequest<P>> queue) {
    advance(now);
    depth.submitted(now);
    Lane<P> lane = laneOf(write);
    Merged<P> request = adjoining(lane, write);
    if (request == null) {
      request = begin(lane, write.firstPage, queue);
    }
    request.firstPage = Math.min(request.firstPage, write.firstPage);
    request.pages += write.pages;
    request.unfinished++;
    write.throttledAs = request;
    request.held.add(write);
    held++;
    if (write.plugPages.length == 1 && request.pages == 1) { // the zswap worker has no plug
      request.plugged = false;
      lane.plug.remove(request);
    }
    release(request, queue);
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

  private Lane<P> laneOf(DeviceRequest<P> write) {
    return write.firstPage < swapPages ? swap : files;
  }

  private @Nullable Merged<P> adjoining(Lane<P> lane, DeviceRequest<P> write) {
    for (Merged<P> each : lane.recent) {
      if ((each.firstPage + each.pages == write.firstPage
              || write.firstPage + write.pages == each.firstPage)
          && each.unfinished > 0
          && each.pages + write.pages <= mostPages
          && (each.plugged || (schedulerMerges && !each.started))) {
        return each;
      }
    }
    return null;
  }

  private Merged<P> begin(Lane<P> lane, int firstPage, Consumer<DeviceRequest<P>> queue) {
    Merged<P> request = new Merged<>();
    request.firstPage = firstPage;
    request.admitted = lane.waiting.isEmpty() && lane.inFlight < depth.limit();
    if (request.admitted) {
      lane.inFlight++;
    } else {
      lane.waiting.add(request);
    }
    int plugged = lane.plug.size();
    // A writer that goes to sleep flushes its plug, too.
    if (!request.admitted
        || plugged == MERGEABLE
        || (plugged > 0 && lane.plug.get(plugged - 1).pages >= DeviceQueue.MAX_REQUEST_PAGES)) {
      flush(lane, queue);
    }
    lane.plug.add(request);
    lane.recent.addFirst(request);
    if (lane.recent.size() > MERGEABLE) {
      lane.recent.removeLast();
    }
    return request;
  }

  /** Whether writes to swap wait in the plug. */
  boolean plugged() {
    return !swap.plug.isEmpty();
  }

  /** Ends the plug of reclaim, or that of a flusher. */
  void unplug(boolean ofSwap, Consumer<DeviceRequest<P>> queue) {
    flush(ofSwap ? swap : files, queue);
  }

  private void flush(Lane<P> lane, Consumer<DeviceRequest<P>> queue) {
    for (Merged<P> request : lane.plug) {
      request.plugged = false;
      release(request, queue);
    }
    lane.plug.clear();
  }

  /** A request has left the scheduler. */
  void issued(DeviceRequest<P> request, long now) {
    if (!request.write() && watchedRead == null) {
      advance(now);
      watchedRead = request;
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
    if (!request.write()) {
      depth.completed(false, now - request.waitsSince);
      watchedRead = request.equals(watchedRead) ? null : watchedRead;
      return;
    }
    for (DeviceRequest<P> part = request; part != null; part = part.merged) {
      if (part.throttledAs != null && --part.throttledAs.unfinished == 0) {
        depth.completed(true, now - request.waitsSince);
        Lane<P> lane = laneOf(part);
        lane.inFlight--;
        wake(lane, queue);
      }
    }
  }

  /** {@code wbt_rqw_done}: sleepers are woken when less than half of the limit is in flight. */
  private void wake(Lane<P> lane, Consumer<DeviceRequest<P>> queue) {
    int limit = depth.limit();
    if (lane.inFlight >= (limit <= 2 ? limit : (limit + 1) / 2)) {
      return;
    }
    while (lane.inFlight < limit && !lane.waiting.isEmpty()) {
      Merged<P> request = lane.waiting.remove();
      request.admitted = true;
      lane.inFlight++;
      release(request, queue);
    }
  }

  private void advance(long now) {
    depth.advance(
        now,
        swap.inFlight + files.inFlight > 0,
        watchedRead == null ? now : watchedRead.waitsSince);
  }
}
