package io.faultline.actors.zswap;

import akka.actor.typed.ActorRef;
import io.faultline.protocol.KernelThreads;
import io.faultline.protocol.MemoryMessage.Shrunk;
import io.faultline.protocol.SwapCacheMessage;
import io.faultline.protocol.SwapCacheMessage.WriteBack;
import io.faultline.protocol.SwapCacheMessage.WriteBackRechecked;
import io.faultline.protocol.Writers;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** Entries that the swap cache is writing back, each under a number that its answer carries. */
public final class WritebackTable {

  /**
   * An entry under writeback. If neither a shrinking nor a storing waits for it, the worker does.
   *
   * @param slot the slot of the entry
   * @param entry the entry that was chosen
   * @param content what is written
   * @param walk goes on after the writeback
   */
  record Writeback(
      long slot,
      int entry,
      int content,
      Walk walk,
      @Nullable Shrinking shrinking,
      @Nullable Storing storing) {}

  private final ZswapEntries entries;
  private final boolean batched;
  private final List<@Nullable Writeback> writebacks = new ArrayList<>();
  private @Nullable ActorRef<SwapCacheMessage> swapCache;

  WritebackTable(ZswapEntries entries, boolean batched) {
    this.batched = batched;
    this.entries = entries;
  }

  /** Sets the swap cache, which writes the entries. */
  void swapCache(ActorRef<SwapCacheMessage> added) {
    swapCache = added;
  }

  /** Begins the writeback of an entry; {@code WrittenBack} or {@code NotWrittenBack} ends it. */
  void begin(int entry, Walk walk, @Nullable Shrinking shrinking, @Nullable Storing storing) {
    int number = writebacks.indexOf(null);
    if (number < 0) {
      number = writebacks.size();
      writebacks.add(null);
    }
    long slot = entries.slot(entry);
    writebacks.set(
        number, new Writeback(slot, entry, entries.content(entry), walk, shrinking, storing));
    int thread = Writers.ZSWAP;
    boolean plugged = false;
    if (shrinking != null) {
      thread = shrinking.asked.job();
      plugged = shrinking.asked.plugged();
    } else if (storing != null) {
      thread = storing.asked.job();
      plugged = true; // by shrink_lruvec
    }
    Objects.requireNonNull(swapCache)
        .tell(
            new WriteBack(
                number, slot, entries.content(entry), Writers.isReclaim(thread), thread, plugged));
  }

  /** One of the {@link Writers} has ended its walk, and submits the pages that it has collected. */
  void walkEnded(int thread) {
    if (batched) {
      Objects.requireNonNull(swapCache).tell(new SwapCacheMessage.WalkEnded(thread));
    }
  }

  /** Answers reclaim, which must not flush its plug before the last batch is in it. */
  void shrinkEnded(Shrinking call) {
    Shrunk reply = new Shrunk(call.asked.job(), call.driver.scanned());
    if (batched && (call.walk != null || reply.scanned() > 0)) {
      Objects.requireNonNull(swapCache)
          .tell(new SwapCacheMessage.ShrinkEnded(reply, call.asked.replyTo()));
    } else {
      call.asked.replyTo().tell(reply);
    }
  }

  /**
   * Continues a writeback whose thread was held. Meanwhile the slot may have been freed and used
   * again, so {@code zswap_writeback_entry} checks that the tree still has the same entry (commit
   * 04fc7816089c). An entry that has the same address again passes, and its new data is written.
   *
   * @param rechecks false to leave the check out, and write the data that was chosen
   */
  void resume(WriteBack asked, boolean rechecks) {
    Writeback old = get(asked.writeback());
    boolean same = entries.find(old.slot()) == old.entry();
    int content = same && rechecks ? entries.content(old.entry()) : old.content();
    writebacks.set(
        asked.writeback(),
        new Writeback(
            old.slot(), old.entry(), content, old.walk(), old.shrinking(), old.storing()));
    WriteBack again =
        new WriteBack(
            asked.writeback(),
            old.slot(),
            content,
            asked.forReclaim(),
            asked.thread(),
            asked.plugged());
    Objects.requireNonNull(swapCache).tell(new WriteBackRechecked(again, same || !rechecks));
  }

  /** Whether the tree still has the entry whose data a writeback writes. */
  boolean isCurrent(Writeback writeback) {
    return entries.find(writeback.slot()) == writeback.entry()
        && entries.content(writeback.entry()) == writeback.content();
  }

  /**
   * The thread that does a writeback.
   *
   * @param ofStore gives the thread of a store by its request
   * @param ofJob gives the thread of a reclaim by its number
   */
  public int threadOf(int number, IntUnaryOperator ofStore, IntUnaryOperator ofJob) {
    Storing storing = get(number).storing();
    Shrinking shrinking = get(number).shrinking();
    if (storing != null) {
      return ofStore.applyAsInt(storing.asked.requestId());
    }
    return shrinking == null ? KernelThreads.ZSWAP_WORKER : ofJob.applyAsInt(shrinking.asked.job());
  }

  /** Returns a writeback without ending it. */
  Writeback get(int number) {
    Writeback writeback = writebacks.get(number);
    if (writeback == null) {
      throw new IllegalStateException("writeback " + number + " is not under way");
    }
    return writeback;
  }

  /** Ends a writeback: its number is free. */
  void end(int number) {
    writebacks.set(number, null);
  }
}
