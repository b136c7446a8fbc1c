package io.faultline.device;

import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.Span;
import io.faultline.protocol.Tracepoints;
import io.faultline.protocol.Tracepoints.Topic;
import io.faultline.protocol.VmaMessage.WriteHeld;
import io.faultline.protocol.Writers;
import io.faultline.protocol.table.SparseInts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongBinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The queue of a block device: merging, the requests that wait and those in service, the head, and
 * the content of the pages.
 *
 * <p>A plug becomes requests by {@link PlugMerging}. They wait in the {@link IoScheduler} until the
 * device has room, then in the device until a server is free.
 *
 * @param <P> what the asker calls a plug
 */
public final class DeviceQueue<P> {

  /** Told when a service time begins. */
  @FunctionalInterface
  public interface ServiceTimer {

    /**
     * Asks for {@link #served} to be called.
     *
     * @param delayNanos when, in virtual nanoseconds from now
     * @param tag what to call it with
     */
    void servedAfter(long delayNanos, int tag);
  }

  /** Serves requests in place of the model. */
  @FunctionalInterface
  public interface Server {
    /** A request begins. Its end is reported to {@link #ended} with the tag. */
    void serve(int tag, boolean write, int firstPage, int pages);
  }

  /** Decides which requests end with an I/O error. */
  @FunctionalInterface
  public interface Errors {
    /** Is asked once for each request, when it starts. */
    boolean fails(boolean write);
  }

  private final ServiceTimeModel model;
  private final LongBinaryOperator jitter;
  private final PlugMerging merging;
  private final int largestPages;
  private final @Nullable MqDeadline<P> deadline;
  private final DeviceStatistics statistics = new DeviceStatistics();

  private final SparseInts contents = new SparseInts();
  private @Nullable WritebackThrottle<P> throttle;
  private final Tracepoints trace = new Tracepoints();
  private @Nullable Server server;
  private @Nullable Errors errors;

  /** The request that the {@link #server} ended last, until it is served. */
  private @Nullable DeviceRequest<P> lastEnded;

  private boolean lastReadMissesPlug;
  private int headPage;
  private long headSince;

  /**
   * The time that jitter has added to the requests of a disk. The platter stands still for it.
   * Otherwise the disk would read ahead meanwhile, and jitter would change the mean time.
   */
  private long jitterNanos;

  /** A ring in order of arrival; its length is a power of two. */
  private @Nullable DeviceRequest<P>[] waiting = newTable(16);

  private int waitingHead;
  private int waitingCount;

  private @Nullable DeviceRequest<P>[] inService = newTable(16);
  private int[] freeTags = new int[0];
  private int freeTagCount;
  private int tagsInUse;

  /**
   * Makes an idle queue whose pages all hold 0.
   *
   * @param model how long requests take
   * @param jitter (now, nanoseconds) to the nanoseconds a service really takes, at least 0; asked
   *     once a request in order of their start
   */
  public DeviceQueue(
      ServiceTimeModel model, LongBinaryOperator jitter, PlugRules plugs, IoScheduler scheduler) {
    this.model = model;
    this.jitter = jitter;
    this.merging = new PlugMerging(plugs);
    this.largestPages = plugs.largestPages();
    this.deadline = scheduler == IoScheduler.MQ_DEADLINE ? new MqDeadline<>(largestPages) : null;
    freeTags = new int[inService.length];
  }

  /** The same without a scheduler, and with requests of up to 128 KiB. */
  public DeviceQueue(ServiceTimeModel model, LongBinaryOperator jitter, int plugRequests) {
    this(
        model,
        jitter,
        new PlugRules(plugRequests, PlugRules.Tried.ALL, false, PlugRules.FLUSH_PAGES),
        IoScheduler.NONE);
  }

  /** Switches writeback throttling on. Call it before anything is submitted. */
  public void throttleWrites(WritebackThrottle<P> by) {
    throttle = by;
  }

  /** Sets whether the last bio of a read is submitted after its plug has ended. */
  public void lastReadMissesPlug(boolean misses) {
    lastReadMissesPlug = misses;
  }

  public Tracepoints trace() {
    return trace;
  }

  private void traceService(DeviceRequest<P> request, long from, long to) {
    if (trace.isOn(Topic.SPANS)) {
      trace.emit(
          Topic.SPANS,
          new Span.Request(
              trace.time(from),
              trace.time(to),
              trace.actor(),
              request.write(),
              request.firstPage,
              request.mergedPages));
    }
  }

  /** Reports each writer to swap when it has to sleep, and when it may go on. */
  void watchCongestion(Consumer<MemoryMessage.Congested> watcher) {
    if (throttle != null) {
      throttle.watch(watcher);
    }
  }

  void watchFile(int firstPage, Consumer<WriteHeld> watcher) {
    if (throttle != null) {
      throttle.watchFile(firstPage, watcher);
    }
  }

  void dirtyingPaused(long now) {
    if (throttle != null) {
      throttle.dirtyingPaused(now);
    }
  }

  /** Returns to the state after a long idle time. */
  void rested(long now) {
    model.rested(now);
    if (throttle != null) {
      throttle.rested();
    }
  }

  /** See {@link io.faultline.protocol.BlockDeviceMessage.Unplug}. */
  void unplug(int writer, boolean heldBack, long now) {
    if (throttle != null) {
      int before = unfinished();
      throttle.unplug(writer, heldBack, now, admitted -> accept(admitted, now));
      countMerges(before, now);
    }
  }

  /** See {@link io.faultline.protocol.BlockDeviceMessage.ReadsPlugged}. */
  void readsPlugged(int writer, int[] requests, long now) {
    if (throttle != null) {
      int before = unfinished();
      throttle.readsPlugged(writer, requests, now, admitted -> accept(admitted, now));
      countMerges(before, now);
    }
  }

  void setReadNanos(int page, long nanos) {
    model.setReadNanos(page, nanos);
  }

  /** What this device has done so far. */
  public DeviceStatistics statistics() {
    return statistics;
  }

  /** How many requests are in the queue or in service. */
  public int unfinished() {
    return waitingCount
        + statistics.inService
        + (deadline == null ? 0 : deadline.size())
        + (throttle == null ? 0 : throttle.held());
  }

  /**
   * The tag last written to a page, 0 if none was.
   *
   * @param page address on the device, at least 0
   */
  public int content(int page) {
    return contents.get(page);
  }

  /**
   * Puts the pages of a plug into the queue. They start with the next {@link #start}.
   *
   * @param plug the asker's name for them; one object a plug
   * @param pages addresses in the order of issue, at least 0 each; kept, so not to be changed
   * @param written the tags to write, as many as pages; null to read. Kept, as pages
   * @param now the present virtual time
   * @throws IllegalArgumentException if a plug is empty or an address negative, or if there are not
   *     as many tags as pages
   */
  public void submit(P plug, int[] pages, int @Nullable [] written, long now) {
    submit(plug, pages, written, Writers.OTHER, now);
  }

  /** The same for one of the {@link Writers}. */
  void submit(P plug, int[] pages, int @Nullable [] written, int writer, long now) {
    if (pages.length == 0 || (written != null && written.length != pages.length)) {
      throw new IllegalArgumentException(
          "a plug has at least one page and a tag for each page it writes");
    }
    int held = unfinished();
    if (written != null
        && throttle != null
        && throttle.triesOldest()
        && Writers.isReclaim(writer)) {
      submitInParts(throttle, plug, pages, written, writer, now);
    } else {
      submitWhole(plug, pages, written, writer, now);
    }
    int added = unfinished() - held;
    statistics.wait(added, now);
    if (written == null) {
      statistics.readRequests += added;
      statistics.pagesRead += pages.length;
    } else {
      statistics.writeRequests += added;
      statistics.pagesWritten += pages.length;
    }
    int inFlight = Math.min(unfinished(), model.queueDepth());
    if (inFlight > statistics.maxInFlight) {
      statistics.maxInFlight = inFlight;
    }
    statistics.queueDepth.holds(unfinished(), now);
  }

  private void submitWhole(P plug, int[] pages, int @Nullable [] written, int writer, long now) {
    int older = waitingCount;
    if (isOneRun(pages)) {
      enqueue(new DeviceRequest<>(plug, pages, pages[0], pages.length, written, now));
    } else {
      submitMerged(plug, pages, written, now);
    }
    if (throttle != null && written != null) {
      throttle.submit(takeNewest(older), writer, now, admitted -> accept(admitted, now));
    } else if (deadline != null) {
      takeNewest(older).forEach(deadline::insert);
    } else if (throttle != null) {
      throttle.issued(waitingAt(older), now);
    }
  }

  /** The plug of a reclaim outlasts its batch, so its oldest request decides what merges. */
  private void submitInParts(
      WritebackThrottle<P> by, P plug, int[] pages, int[] written, int writer, long now) {
    for (int from = 0; from < pages.length; ) {
      int run = 1;
      while (from + run < pages.length && pages[from + run] == pages[from] + run) {
        run++;
      }
      int count = by.pagesTogether(writer, pages[from], run);
      int[] tags = Arrays.copyOfRange(written, from, from + count);
      by.submit(
          List.of(new DeviceRequest<>(plug, pages, pages[from], count, tags, now)),
          writer,
          now,
          admitted -> accept(admitted, now));
      from += count;
    }
  }

  private boolean isOneRun(int[] pages) {
    int first = pages[0];
    if (first < 0 || pages.length > largestPages) {
      return false;
    }
    for (int i = 1; i < pages.length; i++) {
      if (pages[i] != first + i) {
        return false;
      }
    }
    return true;
  }

  private void submitMerged(P plug, int[] pages, int @Nullable [] written, long now) {
    int runs = merging.merge(pages, written == null && lastReadMissesPlug);
    int base = waitingCount;
    for (int run = 0; run < runs; run++) {
      int @Nullable [] tags = written == null ? null : new int[merging.runPages[run]];
      enqueue(
          new DeviceRequest<>(
              plug, pages, merging.runFirst[run], merging.runPages[run], tags, now));
    }
    if (written != null) {
      for (int i = 0; i < pages.length; i++) {
        DeviceRequest<P> request = waitingAt(base + merging.runOf[i]);
        if (request.contents != null) {
          request.contents[pages[i] - request.firstPage] = written[i];
        }
      }
    }
  }

  /** Takes the newest requests, whose contents are complete now, out of the ring. */
  private List<DeviceRequest<P>> takeNewest(int from) {
    List<DeviceRequest<P>> newest = new ArrayList<>(waitingCount - from);
    for (int i = from; i < waitingCount; i++) {
      newest.add(waitingAt(i));
      waiting[(waitingHead + i) & (waiting.length - 1)] = null;
    }
    waitingCount = from;
    return newest;
  }

  /** Takes a write that writeback throttling has let through. */
  private void accept(DeviceRequest<P> write, long now) {
    write.waitsSince = now;
    if (deadline == null) {
      enqueue(write);
    } else {
      deadline.insert(write);
    }
  }

  /** Lets held writes follow a request that has completed. */
  private void admitAfter(WritebackThrottle<P> by, DeviceRequest<P> request, long now) {
    int before = unfinished();
    by.completed(request, now, admitted -> accept(admitted, now));
    countMerges(before, now);
  }

  /** Writes that were counted one by one may have become fewer requests. */
  private void countMerges(int before, long now) {
    int merged = before - unfinished();
    if (merged > 0) {
      statistics.wait(-merged, now);
      statistics.writeRequests -= merged;
    }
  }

  private void dispatch(MqDeadline<P> scheduler, long now) {
    while (scheduler.size() > 0 && waitingCount + statistics.inService < model.queueDepth()) {
      DeviceRequest<P> request = scheduler.dispatch(now);
      request.waitsSince = now;
      enqueue(request);
      if (throttle != null) {
        throttle.issued(request, now);
      }
    }
  }

  /**
   * Starts as many requests as there are free servers. Requests of one plug that start together and
   * end together share a timer and a tag.
   *
   * @param now the present virtual time
   * @param timer told once a tag
   */
  public void start(long now, ServiceTimer timer) {
    if (deadline != null) {
      dispatch(deadline, now);
    }
    if (server != null) {
      startAt(server, now);
      return;
    }
    @Nullable DeviceRequest<P> last = null;
    long lastNanos = 0;
    int servers = Math.min(model.parallel(), model.queueDepth());
    while (waitingCount > 0 && statistics.inService < servers) {
      DeviceRequest<P> request = takeNext(now);
      long nominal =
          model.start(
              now - jitterNanos,
              request.firstPage,
              request.mergedPages,
              request.write(),
              headPage,
              headSince);
      long nanos = jitter.applyAsLong(now, nominal);
      if (model.nearestFirst()) {
        jitterNanos += nanos - nominal;
      }
      statistics.started(now);
      traceService(request, now, now + nanos);
      if (last != null && lastNanos == nanos && mayShareTag(last, request)) {
        last.together = request;
      } else {
        timer.servedAfter(nanos, claimTag(request));
      }
      last = request;
      lastNanos = nanos;
    }
  }

  private boolean mayShareTag(DeviceRequest<P> one, DeviceRequest<P> next) {
    return one.plug == next.plug
        && one.merged == null
        && next.merged == null
        && one.failed == next.failed;
  }

  /** Injects errors into the requests that start from now on. */
  public void inject(Errors injected) {
    errors = injected;
  }

  /** The server is about to end a request with an I/O error. */
  public void fail(int tag) {
    Objects.requireNonNull(inService[tag]).failed = true;
  }

  /**
   * Gives all requests that start from now on to a server. The model still sets the queue depth.
   */
  public void serveBy(Server other) {
    server = other;
  }

  private void startAt(Server other, long now) {
    while (waitingCount > 0 && statistics.inService < model.queueDepth()) {
      DeviceRequest<P> request = takeNext(now);
      request.waitsSince = now;
      statistics.started(now);
      other.serve(claimTag(request), request.write(), request.firstPage, request.mergedPages);
    }
  }

  /**
   * The server has ended a request.
   *
   * @return whether {@link #served} must be called in this instant. It must not if the request
   *     shares the tag of the one before.
   */
  public boolean ended(int tag, long now) {
    DeviceRequest<P> request = Objects.requireNonNull(inService[tag]);
    traceService(request, request.waitsSince, now);
    DeviceRequest<P> before = lastEnded;
    lastEnded = request;
    if (before == null || !mayShareTag(before, request)) {
      return true;
    }
    before.together = request;
    inService[tag] = null;
    freeTags[freeTagCount++] = tag;
    return false;
  }

  /**
   * Ends the service of the requests that share a tag: what they write is written, the head is
   * behind them, and their servers are free for the next {@link #start}.
   *
   * @return the first of them; the others follow it in {@link DeviceRequest#pages}, or in {@link
   *     DeviceRequest#merged}
   * @throws IllegalStateException if nothing with this tag is in service
   */
  public DeviceRequest<P> served(int tag, long now) {
    DeviceRequest<P> first = tag >= 0 && tag < tagsInUse ? inService[tag] : null;
    if (first == null) {
      throw new IllegalStateException("no request with tag " + tag + " is in service");
    }
    inService[tag] = null;
    freeTags[freeTagCount++] = tag;
    lastEnded = null;
    for (DeviceRequest<P> each = first; each != null; each = each.together) {
      statistics.served(now);
      if (throttle != null) {
        admitAfter(throttle, each, now);
      }
      headPage = each.firstPage + each.mergedPages;
      headSince = now - jitterNanos;
      if (each.failed) {
        statistics.failed(each.write());
        continue;
      }
      for (DeviceRequest<P> part = each; part != null; part = part.merged) {
        for (int i = 0; part.contents != null && i < part.pages; i++) {
          contents.set((long) part.firstPage + i, part.contents[i]);
        }
      }
    }
    statistics.queueDepth.holds(unfinished(), now);
    return first;
  }

  /**
   * What the device holds at these addresses now.
   *
   * @return a new array, a tag for each page; 0 where nothing was written
   */
  public int[] contents(int[] pages) {
    int[] tags = new int[pages.length];
    for (int i = 0; i < pages.length; i++) {
      tags[i] = content(pages[i]);
    }
    return tags;
  }

  /**
   * Makes a page hold a tag without a write: for a machine that starts with pages on swap.
   *
   * @param page address on the device, at least 0
   */
  public void layOut(int page, int tag) {
    contents.set(page, tag);
  }

  private DeviceRequest<P> takeNext(long now) {
    int chosen = model.nearestFirst() && server == null ? nearest(now) : 0;
    DeviceRequest<P> request = waitingAt(chosen);
    int mask = waiting.length - 1;
    for (int i = chosen; i > 0; i--) {
      waiting[(waitingHead + i) & mask] = waiting[(waitingHead + i - 1) & mask];
    }
    waiting[waitingHead] = null;
    waitingHead = (waitingHead + 1) & mask;
    waitingCount--;
    request.failed = errors != null && errors.fails(request.write());
    return request;
  }

  /** The soonest served of those the device holds, the older of two; the oldest if overdue. */
  private int nearest(long now) {
    DeviceRequest<P> oldest = waitingAt(0);
    long expire = oldest.write() ? MqDeadline.WRITE_EXPIRE_NANOS : MqDeadline.READ_EXPIRE_NANOS;
    int held = Math.min(waitingCount, model.queueDepth() - statistics.inService);
    if (held == 1 || now - oldest.waitsSince >= expire) {
      return 0;
    }
    int chosen = 0;
    long least = Long.MAX_VALUE;
    for (int i = 0; i < held; i++) {
      DeviceRequest<P> each = waitingAt(i);
      long access =
          model.accessNanos(
              now - jitterNanos,
              each.firstPage,
              each.mergedPages,
              each.write(),
              headPage,
              headSince);
      if (access < least) {
        least = access;
        chosen = i;
      }
    }
    return chosen;
  }

  @SuppressWarnings("NullAway") // the ring is full between its ends
  private DeviceRequest<P> waitingAt(int index) {
    return waiting[(waitingHead + index) & (waiting.length - 1)];
  }

  private void enqueue(DeviceRequest<P> request) {
    if (waitingCount == waiting.length) {
      @Nullable DeviceRequest<P>[] wider = newTable(2 * waiting.length);
      for (int i = 0; i < waitingCount; i++) {
        wider[i] = waitingAt(i);
      }
      waiting = wider;
      waitingHead = 0;
    }
    waiting[(waitingHead + waitingCount) & (waiting.length - 1)] = request;
    waitingCount++;
  }

  private int claimTag(DeviceRequest<P> request) {
    int tag;
    if (freeTagCount > 0) {
      tag = freeTags[--freeTagCount];
    } else {
      tag = tagsInUse++;
      if (tag == inService.length) {
        inService = Arrays.copyOf(inService, 2 * tag);
        freeTags = Arrays.copyOf(freeTags, 2 * tag);
      }
    }
    inService[tag] = request;
    return tag;
  }

  @SuppressWarnings("unchecked")
  private static <P> @Nullable DeviceRequest<P>[] newTable(int length) {
    return (@Nullable DeviceRequest<P>[]) new DeviceRequest<?>[length];
  }
}
