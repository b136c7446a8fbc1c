package io.faultline.actors.swap;

import akka.actor.typed.ActorRef;
import io.faultline.actors.work.Work;
import io.faultline.config.KernelRule;
import io.faultline.config.ZramRequestSpec.Pages;
import io.faultline.protocol.BlockDeviceMessage.SetReadTime;
import io.faultline.protocol.BlockDeviceMessage.WriteBacking;
import io.faultline.protocol.SwapCacheMessage;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * One write to {@code writeback}. Each page is decompressed and submitted as a request of its own,
 * without a plug. Its memory is freed when the write completes, unless it was accessed meanwhile.
 *
 * <p>Source: {@code writeback_store} 6.1.195 and 6.12.122, {@code zram_writeback_slots} 7.3 [V].
 */
final class ZramWriteback {

  private final ZramDevice zram;
  private final ZramPool pool;
  private final int batchSize;
  private final ZramSelection selection;
  private final ActorRef<SwapCacheMessage> self;

  /** The pages that are being written, by their blocks. */
  private final Map<Integer, Integer> inFlight = new HashMap<>();

  private int prepared = BackingBlocks.NONE;
  private boolean ended;

  ZramWriteback(ZramDevice zram, Pages type, ActorRef<SwapCacheMessage> self) {
    this.zram = zram;
    this.pool = zram.pool();
    this.batchSize = zram.spec().backing().orElseThrow().batchSize();
    this.selection =
        new ZramSelection(pool, type, 0, KernelRule.ZRAM_LARGEST_FIRST.in(zram.kernel()));
    this.self = self;
  }

  /** Prepares the next write, and returns the CPU time for it; -1 if there is none to make now. */
  long step() {
    if (mustWait() || ended) {
      return -1;
    }
    int page = selection.next();
    prepared = page == ZramSelection.END ? BackingBlocks.NONE : pool.blocks().reserve();
    if (prepared == BackingBlocks.NONE) {
      ended = true;
      return -1;
    }
    inFlight.put(prepared, page);
    return zram.unpackNanos(page) + zram.work().add(Work.PAGEOUT).settleExactly();
  }

  /** Submits the write that was prepared. */
  void submit() {
    int[] address = {zram.firstBlock() + prepared};
    zram.drive().tell(new WriteBacking(zram.thread(), address, self));
  }

  /** Whether the thread can do nothing until a write completes. */
  boolean mustWait() {
    return inFlight.size() >= (ended ? 1 : batchSize);
  }

  void completed(int address) {
    int block = address - zram.firstBlock();
    int page = Objects.requireNonNull(inFlight.remove(block));
    boolean stays = pool.has(page, ZramPool.SELECTED);
    pool.blocks().written(block, stays);
    if (stays) {
      pool.writtenBack(page, block);
      zram.device().tell(new SetReadTime(page, 0));
    }
  }
}
