package io.faultline.device;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.faultline.protocol.BlockDeviceMessage;
import io.faultline.protocol.BlockDeviceMessage.Read;
import io.faultline.protocol.BlockDeviceMessage.ReadBacking;
import io.faultline.protocol.BlockDeviceMessage.Served;
import io.faultline.protocol.BlockDeviceMessage.SetReadTime;
import io.faultline.protocol.BlockDeviceMessage.Unplug;
import io.faultline.protocol.BlockDeviceMessage.WatchCongestion;
import io.faultline.protocol.BlockDeviceMessage.Write;
import io.faultline.protocol.BlockDeviceMessage.WriteBacking;
import io.faultline.protocol.MachineActor;
import io.faultline.protocol.SwapCacheMessage;
import io.faultline.protocol.SwapCacheMessage.BackingRead;
import io.faultline.protocol.SwapCacheMessage.BackingWritten;
import io.faultline.protocol.SwapCacheMessage.ReadCompleted;
import io.faultline.protocol.SwapCacheMessage.WriteCompleted;
import io.faultline.protocol.Tracepoints;
import io.faultline.protocol.VirtualClock;
import io.faultline.protocol.Writers;
import io.faultline.protocol.observation.DriveEvent;
import io.faultline.protocol.observation.SwapPage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A block device: the one owner of its queue, of its head and of what its pages hold. */
public final class BlockDevice extends MachineActor<BlockDeviceMessage> {

  private final DeviceQueue<BlockDeviceMessage> queue;
  private final VirtualClock clock;
  private final Tracepoints trace;
  private final DeviceQueue.ServiceTimer timer;

  /** Tags of requests that take no time: they are served in the turn that starts them. */
  private final ArrayDeque<Integer> servedAtOnce = new ArrayDeque<>();

  /** The message of each tag, made once. */
  private final List<Served> ends = new ArrayList<>();

  private BlockDevice(
      DeviceQueue<BlockDeviceMessage> queue,
      VirtualClock clock,
      ActorRef<BlockDeviceMessage> self) {
    this.queue = queue;
    this.trace = queue.trace();
    this.clock = clock;
    this.timer =
        (delayNanos, tag) -> {
          if (delayNanos > 0) {
            clock.tellAfter(delayNanos, self, servedOf(tag));
          } else {
            servedAtOnce.add(tag);
          }
        };
  }

  /**
   * A device that serves what it is told from now on.
   *
   * @param queue its queue, idle; the device's alone while the machine runs. Whoever made it may
   *     read its statistics and contents afterwards
   * @param clock the machine's
   */
  public static Behavior<BlockDeviceMessage> create(
      DeviceQueue<BlockDeviceMessage> queue, VirtualClock clock) {
    return Behaviors.setup(
        context -> new BlockDevice(queue, clock, clock.shortcut(context.getSelf())));
  }

  @Override
  protected void onMessage(BlockDeviceMessage message) {
    if (message instanceof Served served) {
      served(served.tag());
      start();
    } else if (message instanceof Read read) {
      trace(DriveEvent.Read::new, read.pages());
      queue.submit(read, read.pages(), null, clock.now());
      start();
    } else if (message instanceof Write write) {
      trace(DriveEvent.Write::new, write.pages());
      queue.submit(write, write.pages(), write.contents(), write.writer(), clock.now());
      start();
    } else if (message instanceof Unplug unplug) {
      queue.unplug(unplug.writer(), unplug.heldBack(), clock.now());
      start();
    } else if (message instanceof BlockDeviceMessage.ReadsPlugged reads) {
      queue.readsPlugged(reads.writer(), reads.requests(), clock.now());
      start();
    } else if (message instanceof ReadBacking read) {
      trace(DriveEvent.Read::new, read.pages());
      queue.submit(read, read.pages(), null, clock.now());
      start();
    } else if (message instanceof WriteBacking write) {
      trace(DriveEvent.Write::new, write.pages());
      queue.submit(write, write.pages(), new int[write.pages().length], Writers.OTHER, clock.now());
      start();
    } else if (message instanceof BlockDeviceMessage.DirtyingPaused) {
      queue.dirtyingPaused(clock.now());
    } else if (message instanceof BlockDeviceMessage.Rested) {
      queue.rested(clock.now());
    } else if (message instanceof SetReadTime time) {
      queue.setReadNanos(time.page(), time.nanos());
    } else if (message instanceof BlockDeviceMessage.WatchFileWrites file) {
      queue.watchFile(file.firstPage(), file.replyTo()::tell);
    } else if (message instanceof WatchCongestion watch) {
      queue.watchCongestion(watch.replyTo()::tell);
    } else {
      throw unhandled(message);
    }
  }

  private Served servedOf(int tag) {
    while (ends.size() <= tag) {
      ends.add(new Served(ends.size()));
    }
    return ends.get(tag);
  }

  private void start() {
    queue.start(clock.now(), timer);
    while (!servedAtOnce.isEmpty()) {
      served(servedAtOnce.remove());
      queue.start(clock.now(), timer);
    }
  }

  private void served(int tag) {
    DeviceRequest<BlockDeviceMessage> first = queue.served(tag, clock.now());
    for (DeviceRequest<BlockDeviceMessage> part = first; part != null; part = part.merged()) {
      if (first.failed) {
        answerWithError(part);
      } else {
        answer(part);
      }
    }
  }

  private void answerWithError(DeviceRequest<BlockDeviceMessage> request) {
    int[] pages = request.pages();
    if (request.plug() instanceof Read read) {
      trace(DriveEvent.ReadFailed::new, pages);
      read.replyTo().tell(new SwapCacheMessage.ReadFailed(read.requestId(), pages));
    } else if (request.plug() instanceof Write write) {
      trace(DriveEvent.WriteFailed::new, pages);
      write.replyTo().tell(new SwapCacheMessage.WriteFailed(write.requestId(), pages));
    } else {
      throw new IllegalStateException("only the I/O of a swap area may fail: " + request.plug());
    }
  }

  private void answer(DeviceRequest<BlockDeviceMessage> request) {
    int[] pages = request.pages();
    if (request.plug() instanceof Read read) {
      trace(DriveEvent.ReadCompleted::new, pages);
      read.replyTo().tell(new ReadCompleted(read.requestId(), pages, queue.contents(pages)));
    } else if (request.plug() instanceof Write write) {
      trace(DriveEvent.WriteCompleted::new, pages);
      write.replyTo().tell(new WriteCompleted(write.requestId(), pages));
    } else if (request.plug() instanceof ReadBacking read) {
      trace(DriveEvent.ReadCompleted::new, pages);
      read.replyTo().tell(new BackingRead(read.thread(), pages));
    } else if (request.plug() instanceof WriteBacking write) {
      trace(DriveEvent.WriteCompleted::new, pages);
      write.replyTo().tell(new BackingWritten(write.thread(), pages));
    } else {
      throw unhandled(request.plug());
    }
  }

  private void trace(Transfer kind, int[] addresses) {
    if (trace.isOn()) {
      trace.emit(
          kind.of(
              trace.now(),
              trace.actor(),
              IntStream.of(addresses).boxed().toList(),
              trace.pagesAt(addresses)));
    }
  }

  /** The constructor of a {@link DriveEvent}. */
  private interface Transfer {
    DriveEvent of(long nanos, String actor, List<Integer> addresses, List<SwapPage> pages);
  }
}
