package io.faultline.actors.swap;

import static io.faultline.protocol.MachineActor.unhandled;

import akka.actor.typed.ActorRef;
import io.faultline.actors.swap.SwapCache.Backing;
import io.faultline.actors.swap.SwapCache.Surroundings;
import io.faultline.protocol.SwapCacheMessage;
import io.faultline.protocol.SwapCacheMessage.BackingRead;
import io.faultline.protocol.SwapCacheMessage.BackingWritten;
import io.faultline.protocol.SwapCacheMessage.BeginZramRequests;
import io.faultline.protocol.SwapCacheMessage.ZramRequestDue;
import io.faultline.protocol.SwapCacheMessage.ZramWork;
import io.faultline.protocol.SwapCacheMessage.ZramWorked;
import io.faultline.protocol.Tracepoints;
import io.faultline.protocol.WorkloadMessage.ZramRequestsFinished;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes the swap cache's messages to the zram devices that have writeback or recompression. */
final class ZramPostProcessing {

  private record Parts(ZramPool pool, ZramIo io, ZramRequests requests) {}

  private final SwapCharges charges;
  private final Map<Integer, Parts> byThread = new TreeMap<>();
  private final @Nullable ZramIo[] ioOfArea;
  private @Nullable ActorRef<? super ZramRequestsFinished> waiting;

  ZramPostProcessing(
      SwapCharges charges,
      Tracepoints trace,
      Surroundings outside,
      ActorRef<SwapCacheMessage> self) {
    this.charges = charges;
    this.ioOfArea = new ZramIo[outside.areas().size()];
    int area = 0;
    for (Backing backing : outside.areas()) {
      ZramDevice zram = backing.postProcessed();
      if (zram != null) {
        if (!byThread.containsKey(zram.thread())) {
          ZramIo io = new ZramIo(zram, trace, outside.clock(), self);
          byThread.put(
              zram.thread(), new Parts(zram.pool(), io, new ZramRequests(zram, io, outside, self)));
        }
        ioOfArea[area] = parts(zram.thread()).io();
      }
      area++;
    }
  }

  void handle(ZramWork message) {
    if (message instanceof ZramWorked worked) {
      parts(worked.thread()).requests().worked();
    } else if (message instanceof BackingWritten written) {
      work(written.thread(), requests -> requests.writeCompleted(written.pages()));
    } else if (message instanceof BackingRead read) {
      parts(read.thread()).io().readCompleted(read.pages());
    } else if (message instanceof ZramRequestDue due) {
      parts(due.thread()).requests().due(due.request(), due.measured());
    } else if (message instanceof BeginZramRequests begin) {
      begin(begin);
    } else {
      throw unhandled(message);
    }
  }

  /** Null unless the area is on such a device. */
  @Nullable ZramIo io(int area) {
    return ioOfArea[area];
  }

  private void begin(BeginZramRequests begin) {
    waiting = begin.replyTo();
    byThread.values().forEach(parts -> parts.requests().schedule(begin.measured()));
    tellIfFinished();
  }

  void dispatched(int thread) {
    work(thread, ZramRequests::work);
  }

  /** Takes a step that may change the size of the pool or finish a request. */
  private void work(int thread, Consumer<ZramRequests> step) {
    Parts parts = parts(thread);
    long before = parts.pool().pages();
    step.accept(parts.requests());
    charges.zramResized(parts.pool().pages() - before);
    tellIfFinished();
  }

  private void tellIfFinished() {
    if (waiting != null && byThread.values().stream().allMatch(of -> of.requests().finished())) {
      waiting.tell(new ZramRequestsFinished());
      waiting = null;
    }
  }

  private Parts parts(int thread) {
    return Objects.requireNonNull(byThread.get(thread));
  }
}
