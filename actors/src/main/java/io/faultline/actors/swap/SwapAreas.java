package io.faultline.actors.swap;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import io.faultline.protocol.MachineActor;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.SlotsAllocated;
import io.faultline.protocol.MemoryMessage.SwapCounted;
import io.faultline.protocol.MemoryMessage.SwapLeft;
import io.faultline.protocol.MemoryMessage.SwapoffOver;
import io.faultline.protocol.SwapAreasMessage;
import io.faultline.protocol.SwapAreasMessage.Allocate;
import io.faultline.protocol.SwapAreasMessage.CountFree;
import io.faultline.protocol.SwapAreasMessage.CountInUse;
import io.faultline.protocol.SwapAreasMessage.Deactivate;
import io.faultline.protocol.SwapAreasMessage.Free;
import io.faultline.protocol.SwapAreasMessage.SwapoffEnded;
import io.faultline.protocol.SwapAreasMessage.WatchFull;
import io.faultline.protocol.SwapAreasMessage.WatchLeft;
import io.faultline.protocol.SwapCacheMessage;
import io.faultline.protocol.SwapCacheMessage.ReclaimSlots;
import io.faultline.protocol.SwapCacheMessage.SwapFull;
import io.faultline.protocol.SwapEntry;
import io.faultline.protocol.SwapoffMessage.InUse;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * All swap areas: hands slots to reclaim, takes them back from the swap cache, and tells that when
 * more than half of them are in use.
 */
public final class SwapAreas extends MachineActor<SwapAreasMessage> {

  /** {@code MIN_LRU_BATCH}: with fewer free slots, MGLRU evicts no anonymous pages. */
  private static final int FEW = 64;

  private final SwapSlots slots;
  private @Nullable ActorRef<? super SwapCacheMessage> watcher;
  private boolean full;
  private @Nullable ActorRef<MemoryMessage> memory;
  private long leftTold = FEW;

  private SwapAreas(SwapSlots slots) {
    this.slots = slots;
  }

  /**
   * The swap areas of a machine.
   *
   * @param slots areas and slot caches, owned by this actor from now on
   */
  public static Behavior<SwapAreasMessage> create(SwapSlots slots) {
    return new SwapAreas(slots);
  }

  @Override
  protected void onMessage(SwapAreasMessage message) {
    if (message instanceof Free free) {
      if (free.cpu() == Free.AT_ONCE) {
        slots.areas().free(free.entry());
      } else {
        slots.free(free.cpu(), free.entry());
      }
    } else if (message instanceof Allocate allocate) {
      long[] entries = allocate(allocate.cpu(), allocate.orders());
      if (watcher != null) {
        slots.areas().reportSearches(allocate.cpu(), watcher::tell);
      }
      allocate.replyTo().tell(new SlotsAllocated(allocate.job(), entries));
      long[] passed = slots.areas().takePassed();
      if (passed.length > 0 && watcher != null) {
        watcher.tell(new ReclaimSlots(allocate.cpu(), passed));
      }
    } else if (message instanceof Deactivate deactivate) {
      slots.swapoffBegins(deactivate.area());
      tellInUse(deactivate.area(), deactivate.replyTo());
    } else if (message instanceof CountInUse count) {
      tellInUse(count.area(), count.replyTo());
    } else if (message instanceof CountFree count) {
      ActiveAreas areas = slots.areas();
      count
          .replyTo()
          .tell(
              new SwapCounted(
                  count.read(),
                  count.ofGroup(),
                  areas.totalSlots(),
                  Math.max(0, areas.freeSlots())));
    } else if (message instanceof SwapoffEnded ended) {
      slots.swapoffEnded(ended.area(), ended.emptied());
      // Memory has to hear of the free slots first, or a charge that waits would cause a kill.
      tellWhatIsLeft();
      if (memory != null) {
        memory.tell(new SwapoffOver(ended.swapoff()));
      }
    } else if (message instanceof WatchFull watch) {
      watcher = watch.replyTo();
    } else if (message instanceof WatchLeft watch) {
      memory = watch.replyTo();
    } else {
      throw unhandled(message);
    }
    tellWhetherFull();
    tellWhatIsLeft();
  }

  /** Stops at the first folio without slots: reclaim splits it, and its pages are next. */
  private long[] allocate(int cpu, int[] orders) {
    long[] entries = new long[orders.length];
    for (int i = 0; i < orders.length; i++) {
      entries[i] = slots.allocateFolio(cpu, orders[i]);
      if (entries[i] == SwapEntry.NONE) {
        return Arrays.copyOf(entries, i);
      }
    }
    return entries;
  }

  private void tellWhatIsLeft() {
    long left = slots.areas().freeSlots();
    if (memory != null && ((left < FEW) != (leftTold < FEW) || (left == 0) != (leftTold == 0))) {
      leftTold = left;
      memory.tell(new SwapLeft(left));
    }
  }

  private void tellInUse(int area, ActorRef<? super InUse> replyTo) {
    replyTo.tell(new InUse(slots.areas().slots(area).inUse()));
  }

  private void tellWhetherFull() {
    boolean fullNow = slots.areas().swapFull();
    if (fullNow != full && watcher != null) {
      full = fullNow;
      watcher.tell(new SwapFull(full));
    }
  }
}
