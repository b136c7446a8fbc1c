package io.faultline.actors.memory;

import io.faultline.actors.memory.MemoryWaits.Event;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.protocol.MachineActor;
import io.faultline.protocol.MemoryMessage.Cleaned;
import io.faultline.protocol.MemoryMessage.Dirtied;
import io.faultline.protocol.MemoryMessage.FileRead;
import io.faultline.protocol.MemoryMessage.FileWrites;
import io.faultline.protocol.MemoryMessage.PageIo;
import io.faultline.protocol.MemoryMessage.PauseEnded;
import io.faultline.protocol.MemoryMessage.WritebackBegan;
import io.faultline.protocol.MemoryMessage.WritebackEnded;
import io.faultline.protocol.MemoryMessage.WritebackFailed;
import io.faultline.protocol.SwapCacheMessage;
import io.faultline.protocol.Writers;

/**
 * Follows the reads and writes of frames. When a write ends, it rotates or frees the folio, as
 * {@code folio_end_writeback} does, and announces the end to those who wait.
 */
final class FramesInIo {

  private final MemoryState state;
  private final Frames frames;
  private final LruPolicy lru;
  private final LruAddBatch adds;
  private final Dropbehind dropbehind;
  private final PageUses uses;
  private final PageWriteback writeback;
  private final ReclaimJobs jobs;
  private final Neighbours neighbours;
  private final MemoryWaits waits;
  private final Kernel kernel;
  private final boolean faultTakesReclaimMark;

  FramesInIo(
      MemoryState state,
      LruPolicy lru,
      LruAddBatch adds,
      PageUses uses,
      PageWriteback writeback,
      ReclaimJobs jobs,
      Neighbours neighbours,
      MemoryWaits waits,
      Kernel kernel) {
    this.state = state;
    this.frames = state.frames();
    this.lru = lru;
    this.adds = adds;
    this.dropbehind = new Dropbehind(state, lru, neighbours);
    this.uses = uses;
    this.writeback = writeback;
    this.jobs = jobs;
    this.neighbours = neighbours;
    this.waits = waits;
    this.kernel = kernel;
    this.faultTakesReclaimMark = KernelRule.FAULT_TAKES_RECLAIM_MARK.in(kernel);
  }

  void handle(PageIo message) {
    if (message instanceof WritebackEnded ended) {
      writebackEnded(ended.frames(), ended.mapped(), false);
    } else if (message instanceof Dirtied dirtied) {
      state.dirtyFiles().dirtied(dirtied.frame());
      writeback.dirtied(dirtied.frame(), dirtied.task());
    } else if (message instanceof FileRead read) {
      state.dirtyFiles().reading(read.frames(), -1);
      waits.announce(Event.FILE_READS_ENDED);
    } else if (message instanceof FileWrites writes) {
      state.dirtyFiles().writing(writes.frames());
      writeback.writing(writes.frames());
    } else if (message instanceof Cleaned cleaned) {
      cleaned(cleaned);
    } else if (message instanceof PauseEnded ended) {
      writeback.pauseEnded(ended.task());
    } else if (message instanceof WritebackBegan began) {
      writebackBegan(began.frame(), began.writer());
    } else if (message instanceof WritebackFailed failed) {
      writebackFailed(failed.frames());
    } else {
      throw MachineActor.unhandled(message);
    }
  }

  /** A page that zswap writes back is on its way to the device. */
  private void writebackBegan(int frame, int writer) {
    if (Writers.isReclaim(writer)) {
      jobs.get(writer).scan.writeSubmitted();
    }
    state.failedWrites().writing(frame, false);
    boolean ofWorker = !frames.writeback(frame);
    if (ofWorker) {
      frames.beginWriteback(frame);
    }
    if (KernelRule.ZSWAP_DROPS_BEHIND.in(kernel)) {
      dropbehind.hold(frame);
    } else if (ofWorker && frames.onList(frame) && adds.holds()) { // it has just been charged
      adds.add(frame);
    }
  }

  private void writebackFailed(int[] failed) {
    state.failedWrites().add();
    for (int frame : failed) {
      if (state.failedWrites().lacksMapping(frame)) {
        neighbours.swapCache().tell(new SwapCacheMessage.LacksMapping(frame));
      }
    }
    writebackEnded(failed, new boolean[failed.length], true);
  }

  /** A failed write clears {@code PG_reclaim}, so its folio is not rotated. */
  private void writebackEnded(int[] written, boolean[] mapped, boolean failed) {
    int pages = 0;
    for (int i = 0; i < written.length; i++) {
      int frame = written[i];
      pages += frames.pages(frame);
      frames.endWriteback(frame);
      boolean dropped = dropbehind.written(frame);
      if (frames.allGone(frame) && !frames.isolated(frame)) {
        uses.free(frame);
      } else if (!dropped
          && !failed
          && frames.onList(frame)
          && !(mapped[i] && faultTakesReclaimMark)) {
        state.vmstat().count(VmstatItem.PGROTATED, frames.pages(frame));
        lru.written(state.group(frame), frame);
      }
    }
    waits.announce(Event.SWAP_WRITES_ENDED, pages);
  }

  private void cleaned(Cleaned cleaned) {
    writeback.cleaned(cleaned.frames());
    for (int frame : cleaned.frames()) {
      if (state.dirtyFiles().written(frame)) {
        rotate(frame);
      }
    }
    for (int frame : cleaned.wanted()) {
      rotate(frame);
    }
    waits.announce(Event.FILE_WRITES_ENDED, cleaned.frames().length);
  }

  private void rotate(int frame) {
    if (frames.onList(frame)) {
      state.vmstat().count(VmstatItem.PGROTATED);
      lru.written(state.group(frame), frame);
    }
  }
}
