package io.faultline.actors.memory;

import io.faultline.actors.memory.Frames.Mark;
import io.faultline.actors.memory.MemoryWaits.Event;
import io.faultline.actors.memory.Requester.Caller;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.protocol.KernelThreads;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.ReclaimPages;
import java.util.List;
import java.util.function.IntFunction;

/**
 * {@code MADV_PAGEOUT}: evicts the pages of a range in the order of their addresses, however
 * recently they were used before the call. A large folio that the range covers only in part is
 * split first.
 *
 * <p>Source: {@code madvise_cold_or_pageout_pte_range} in mm/madvise.c, 6.1.197 and 6.12.124 [V].
 */
record MadvisePageout(
    MemoryState state,
    LruPolicy lru,
    LruAddBatch adds,
    CpuBatches batches,
    FolioSplits splits,
    ShrinkFolioList folioList,
    ReclaimJobs jobs,
    Plugs plugs,
    Neighbours neighbours,
    MemoryWaits waits,
    Kernel kernel) {

  /** A task in the system call. It does not scan, so it is over with its last batch. */
  private final class Call implements Requester {
    private final ReclaimPages asked;

    Call(ReclaimPages asked) {
      this.asked = asked;
    }

    @Override
    public void batchEnded(ReclaimJob job) {
      finished(job);
    }

    /** The VMA continues with its next page table. */
    @Override
    public void finished(ReclaimJob job) {
      jobs.end(job);
      neighbours.vma(asked.vma()).replyTo().tell(asked.rest());
      waits.announce(Event.RECLAIM_ENDED);
    }

    @Override
    public Caller caller() {
      return Caller.ADVICE;
    }

    @Override
    public String name(IntFunction<String> names) {
      return "MADV_PAGEOUT of " + names.apply(thread());
    }

    @Override
    public int thread() {
      return asked.rest().range().task();
    }

    @Override
    public boolean isInOuterPlug() {
      return true;
    }

    @Override
    public boolean ignoresReferences() {
      return asked.ignoresReferences();
    }
  }

  void begin(ReclaimPages asked) {
    Frames frames = state.frames();
    int group = neighbours.vma(asked.vma()).group();
    List<Group> groups = List.of(state.groups().get(group));
    Call call = new Call(asked);
    ReclaimJob job =
        jobs.begin(plugs.ofCall(call.thread()), call, groups, 0, asked.rest().range().cpu());
    job.enter(ReclaimState.Running.IN_BATCH);
    adds.drain();
    // The setup phase drains all CPUs first, but a task drains only its own.
    boolean ofTask = call.thread() != KernelThreads.PUSH_OUT;
    if (ofTask) {
      batches.drain(job.cpu);
    }
    int[] wanted = asked.frames();
    for (int from = 0, to; from < wanted.length; from = to) {
      int head = frames.head(wanted[from]);
      to = from + 1;
      while (to < wanted.length && frames.head(wanted[to]) == head) {
        to++;
      }
      // Another reclaim may hold the frame, or may have freed it since the VMA has looked.
      if (!frames.onList(head)
          || frames.file(head)
          || frames.group(head) != group
          || (ofTask && batches.holds(head))) {
        continue;
      }
      if (to - from == frames.pages(head)) {
        updateFlags(head);
        lru.removed(job.group(), head);
        batches.forget(head);
        job.batch.addLater(head);
      } else if (splits.splitListed(job, head)) {
        to = from;
      }
    }
    folioList.goOn(job);
  }

  /** {@code MADV_COLD} shares the kernel's walk, but leaves its pages on the LRU lists. */
  void deactivate(MemoryMessage.Deactivate cold) {
    batches.drain(cold.cpu());
    adds.drain();
    for (int i = 0; i < cold.frames().length; i++) {
      int frame = cold.frames()[i];
      if (state.frames().onList(frame)) {
        updateFlags(frame);
        if (lru.deactivate(state.group(frame), frame, cold.inSwapCache()[i])) {
          state.vmstat().count(VmstatItem.PGDEACTIVATE);
        }
      }
    }
  }

  /** The page leaves the active list without {@code shrink_active_list}, which would mark it. */
  private void updateFlags(int frame) {
    state.frames().clearReferenced(frame);
    if (KernelRule.ADVICE_MARKS_WORKINGSET.in(kernel) && lru.isActive(state.group(frame), frame)) {
      state.frames().mark(frame, Mark.WORKINGSET, true);
    }
  }
}
