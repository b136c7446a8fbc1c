package io.faultline.actors.swap;

import akka.actor.typed.ActorRef;
import io.faultline.actors.readahead.IndexWindow;
import io.faultline.protocol.SwapCacheMessage;
import io.faultline.protocol.SwapFault;
import io.faultline.protocol.VmaMessage;
import io.faultline.protocol.ZswapMessage;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the slots that {@code patches.shmem-index-readahead} reads after the window of a miss in a
 * tmpfs object. It asks zswap and the object, and then lets the statistics choose the cluster
 * window. None of that takes time.
 */
final class IndexReadahead {

  private static final long[] NONE = {};

  private static final class OfTask {
    final IndexWindow window = new IndexWindow();
    long[] entries = NONE;
  }

  private final SwapCache.Readahead readahead;
  private final ToStatistics toStatistics;
  private final @Nullable ActorRef<ZswapMessage> zswap;
  private final ActorRef<SwapCacheMessage> self;
  private final Map<Integer, OfTask> tasks = new TreeMap<>();

  IndexReadahead(
      SwapCache.Surroundings outside, ToStatistics toStatistics, ActorRef<SwapCacheMessage> self) {
    this.readahead = outside.readahead();
    this.toStatistics = toStatistics;
    this.zswap = outside.zswap();
    this.self = self;
  }

  boolean serves(SwapFault fault) {
    return readahead.indexOrder() > 0 && fault.vma() >= readahead.vmas();
  }

  void lookedUp(SwapFault fault) {
    if (serves(fault)) {
      OfTask task = of(fault);
      task.window.step(fault.page());
      task.entries = NONE; // A miss that got no memory has left them.
    }
  }

  void missed(SwapFault fault) {
    if (zswap == null) {
      inZswap(fault, false);
    } else {
      zswap.tell(new ZswapMessage.IsPresent(fault, self));
    }
  }

  void inZswap(SwapFault fault, boolean present) {
    int reach = present ? 0 : of(fault).window.missed(readahead.indexOrder());
    if (reach == 0) {
      chosen(fault, NONE);
    } else {
      fault.replyTo().tell(new VmaMessage.ListNeighbors(fault, reach));
    }
  }

  void listed(SwapFault fault, long[] entries) {
    if (zswap == null) {
      chosen(fault, entries);
    } else {
      zswap.tell(new ZswapMessage.WhichAreAbsent(fault, entries, self));
    }
  }

  void chosen(SwapFault fault, long[] entries) {
    of(fault).entries = entries;
    toStatistics.chooseWindow(fault, false);
  }

  /** Returns the slots that were found for a miss, and forgets them. */
  long[] take(SwapFault fault) {
    if (!serves(fault) || fault.cause() == SwapFault.Cause.OBJECT_PART) {
      return NONE;
    }
    OfTask task = of(fault);
    long[] entries = task.entries;
    task.entries = NONE;
    return entries;
  }

  private OfTask of(SwapFault fault) {
    return tasks.computeIfAbsent(fault.task(), task -> new OfTask());
  }
}
