package io.faultline.actors.swap;

import static io.faultline.protocol.MachineActor.unhandled;

import akka.actor.typed.ActorRef;
import io.faultline.actors.swap.SwapCache.Surroundings;
import io.faultline.config.KernelRule;
import io.faultline.protocol.KernelThreads;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.Charge;
import io.faultline.protocol.MemoryMessage.ChargeWriteback;
import io.faultline.protocol.MemoryMessage.WritebackBegan;
import io.faultline.protocol.SwapCacheMessage;
import io.faultline.protocol.SwapCacheMessage.DropWritten;
import io.faultline.protocol.SwapCacheMessage.ShrinkEnded;
import io.faultline.protocol.SwapCacheMessage.WalkEnded;
import io.faultline.protocol.SwapCacheMessage.WriteBack;
import io.faultline.protocol.SwapCacheMessage.WriteBackRechecked;
import io.faultline.protocol.SwapCacheMessage.WritebackBatchesExpired;
import io.faultline.protocol.SwapCacheMessage.Writebacks;
import io.faultline.protocol.SwapEntry;
import io.faultline.protocol.VirtualClock;
import io.faultline.protocol.ZswapMessage;
import io.faultline.protocol.ZswapMessage.NotWrittenBack;
import io.faultline.protocol.ZswapMessage.WrittenBack;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes pages back to their devices for the worker and the shrinker of zswap: each page enters the
 * swap cache first.
 */
final class ZswapWriteback {

  private final SlotTable slots;
  private final PlugTable plugs;
  private final SwapCharges charges;
  private final SlotReferences references;
  private final PageLock lock;
  private final WritebackBatches batches;
  private final Swapin swapin;
  private final ActorRef<MemoryMessage> memory;
  private final VirtualClock clock;
  private final @Nullable ActorRef<ZswapMessage> zswap;
  private final ActorRef<SwapCacheMessage> self;

  ZswapWriteback(
      SwapCacheState state,
      SlotReferences references,
      PageLock lock,
      PageIo io,
      Swapin swapin,
      Surroundings outside,
      ActorRef<SwapCacheMessage> self) {
    this.slots = state.slots();
    this.plugs = state.plugs();
    this.charges = state.charges();
    this.references = references;
    this.lock = lock;
    this.batches =
        new WritebackBatches(
            KernelRule.ZSWAP_WRITEBACK_BATCH.in(outside.kernel()), io, outside.clock(), self);
    this.swapin = swapin;
    this.memory = outside.memory();
    this.clock = outside.clock();
    this.zswap = outside.zswap();
    this.self = self;
  }

  void handle(Writebacks message) {
    if (message instanceof WriteBack asked) {
      begin(asked, true);
    } else if (message instanceof WriteBackRechecked rechecked) {
      begin(rechecked.asked(), rechecked.same());
    } else if (message instanceof WalkEnded ended) {
      batches.submit(ended.thread());
    } else if (message instanceof ShrinkEnded ended) {
      ended.replyTo().tell(ended.reply());
    } else if (message instanceof WritebackBatchesExpired) {
      batches.expired();
    } else if (message instanceof DropWritten written) {
      drop(written.frame(), written.evictionAge());
    } else {
      throw unhandled(message);
    }
  }

  /**
   * {@code zswap_writeback_entry}: the page enters the swap cache, unless it is there.
   *
   * @param same whether zswap still has the entry that it chose. Messages keep their order, so the
   *     slot cannot get another entry between zswap's check and this call.
   */
  private void begin(WriteBack asked, boolean same) {
    long entry = asked.entry();
    if (slots.free(entry) || slots.cached(entry) || !same) {
      tellZswap(new NotWrittenBack(asked.writeback(), slots.cached(entry)));
      return;
    }
    slots.take(entry);
    PlugInFlight plug = PlugInFlight.writingBack(asked);
    int request = plugs.open(plug, 1);
    int group = slots.group(entry);
    if (asked.forReclaim()) {
      memory.tell(new ChargeWriteback(request, group, slots.evictionAge(entry), self));
    } else {
      int[] ages = {slots.evictionAge(entry)};
      Charge charge =
          new Charge(
              request,
              new int[] {group},
              ages,
              0,
              true,
              false,
              false,
              false,
              null,
              KernelThreads.ZSWAP_WORKER,
              Charge.NO_PLUG,
              self);
      clock.tellAfter(0, memory, charge);
    }
  }

  private void tellZswap(ZswapMessage message) {
    Objects.requireNonNull(zswap).tell(message); // only zswap asks for writeback
  }

  /** The page has a frame, or there is no memory for it. */
  void charged(PlugInFlight plug, int request, int[] frames) {
    WriteBack asked = Objects.requireNonNull(plug.writeback());
    long entry = asked.entry();
    plugs.completed(request, 1);
    if (frames.length == 0) {
      slots.untake(entry);
      tellZswap(new NotWrittenBack(asked.writeback(), false));
      if (slots.free(entry)) {
        references.freed(entry, 0);
      }
      swapin.readForWaiters(entry);
      return;
    }
    slots.assign(entry, frames[0]);
    slots.unlock(entry, asked.content());
    slots.beginWriteback(entry, asked.content());
    memory.tell(new WritebackBegan(frames[0], asked.writer()));
    slots.setInZswap(entry, false);
    tellZswap(new WrittenBack(asked.writeback()));
    charges.write(entry, asked.content(), false);
    batches.add(asked);
    lock.wakeWaiters(entry);
  }

  /** {@code swap_writeback_dropbehind_folio}. */
  private void drop(int frame, int evictionAge) {
    long entry = slots.frames().entry(frame);
    if (entry != SwapEntry.NONE && slots.isDroppable(entry)) {
      slots.evictedAt(entry, evictionAge);
      references.deleteWritten(entry);
      memory.tell(new MemoryMessage.Release(new int[] {frame}));
    }
  }
}
