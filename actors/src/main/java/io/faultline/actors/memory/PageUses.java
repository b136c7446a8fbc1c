package io.faultline.actors.memory;

import io.faultline.actors.memory.Memory.Surroundings;
import io.faultline.actors.memory.MemoryWaits.Event;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.KernelRule;
import io.faultline.protocol.MachineActor;
import io.faultline.protocol.MemoryMessage.Accessed;
import io.faultline.protocol.MemoryMessage.Followed;
import io.faultline.protocol.MemoryMessage.Mapped;
import io.faultline.protocol.MemoryMessage.MappedRun;
import io.faultline.protocol.MemoryMessage.PageUse;
import io.faultline.protocol.MemoryMessage.Release;
import io.faultline.protocol.MemoryMessage.SlotWanted;
import io.faultline.protocol.MemoryMessage.TimeZap;
import io.faultline.protocol.MemoryMessage.Unmapped;
import io.faultline.protocol.VmaMessage;

/** Follows the uses of frames, as mm/swap.c does: their mappings, accesses and last references. */
final class PageUses {

  private final MemoryState state;
  private final Frames frames;
  private final LruPolicy lru;
  private final LruAddBatch adds;
  private final CpuBatches batches;
  private final FolioSplits splits;
  private final Neighbours neighbours;
  private final MemoryWaits waits;
  private final Surroundings outside;

  PageUses(
      MemoryState state,
      LruPolicy lru,
      LruAddBatch adds,
      CpuBatches batches,
      Neighbours neighbours,
      MemoryWaits waits,
      Surroundings outside) {
    this.state = state;
    this.frames = state.frames();
    this.lru = lru;
    this.adds = adds;
    this.batches = batches;
    this.neighbours = neighbours;
    this.waits = waits;
    this.outside = outside;
    this.splits = new FolioSplits(state, lru, neighbours, outside, this::free);
  }

  FolioSplits splits() {
    return splits;
  }

  void handle(PageUse message) {
    if (message instanceof Mapped mapped) {
      mapped(mapped);
    } else if (message instanceof Accessed accessed) {
      accessed(accessed.frames());
    } else if (message instanceof Release release) {
      release(release.frames());
    } else if (message instanceof Unmapped unmapped) {
      for (int frame : unmapped.frames()) {
        frames.unmapped(frame);
      }
    } else if (message instanceof MappedRun run) {
      for (int i = 0; i < run.frames().length; i++) {
        mapped(run.frames()[i], run.vma(), run.firstPage() + i, false);
      }
    } else if (message instanceof Followed followed) {
      for (int frame : followed.frames()) {
        lru.followed(state.group(frame), frames.head(frame));
      }
    } else if (message instanceof SlotWanted wanted) {
      if (!frames.isolated(frames.head(wanted.frame()))) {
        neighbours.vma(wanted.vma()).replyTo().tell(wanted.request());
      }
    } else if (message instanceof TimeZap zap) {
      long now = outside.clock().now();
      long lost = state.locks().release(zap.cpu(), now, zap.group(), zap.folios());
      zap.replyTo().tell(new VmaMessage.ZapTook(zap.task(), lost));
    } else {
      throw MachineActor.unhandled(message);
    }
  }

  void mapped(Mapped mapped) {
    boolean activate = mapped.activate() && KernelRule.SWAPOFF_ACTIVATES.in(outside.kernel());
    mapped(mapped.frame(), mapped.vma(), mapped.page(), activate);
    if (mapped.slotGone() && adds.has(mapped.frame())) {
      lru.slotGone(state.group(mapped.frame()), mapped.frame());
    }
  }

  /**
   * A VMA has mapped a frame.
   *
   * @param activate whether the frame is in use, whatever the kernel does at a fault
   */
  void mapped(int frame, int vma, int page, boolean activate) {
    frames.mapped(frame, vma, page);
    lru.mapped(state.group(frame), frames.head(frame), activate, neighbours.vma(vma).object());
  }

  private void accessed(int[] accessed) {
    for (int frame : accessed) {
      if (frame != Frames.NONE) { // the zero page has none
        lru.accessed(state.group(frame), frames.head(frame));
      }
    }
  }

  /** {@code free_unref_page_list}. */
  private void release(int[] released) {
    for (int i = 0; i < released.length; i++) {
      if (i % Memory.SWAP_CLUSTER_MAX == 0) {
        frames.prefetch(released, i, Math.min(released.length, i + Memory.SWAP_CLUSTER_MAX));
      }
      int frame = released[i];
      frames.unmapped(frame);
      frames.go(frame);
      int head = frames.head(frame);
      if (frames.allGone(head) && !frames.isolated(head) && !frames.writeback(head)) {
        free(head);
      }
    }
    for (int frame : released) {
      splits.defer(frame);
    }
    waits.announce(Event.FRAMES_FREED);
  }

  void free(int frame) {
    Group group = state.group(frame);
    if (frames.onList(frame)) {
      lru.removed(group, frame);
    } else {
      adds.forget(frame);
    }
    batches.forget(frame);
    state.vmstat().count(VmstatItem.PGFREE, state.free(frame));
  }
}
