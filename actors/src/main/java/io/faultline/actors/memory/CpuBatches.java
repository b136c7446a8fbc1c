package io.faultline.actors.memory;

import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * {@code cpu_fbatches}, where no window drains them: a new page waits in the batch of its processor
 * until that is full or reclaims, and reclaim on another processor does not find it.
 *
 * <p>Such a page is on its list for all but the scan: it is taken off while a scan chooses, and
 * comes back at the head, so it does not age while it waits.
 *
 * <p>Source: the callers of {@code lru_add_drain} in mm/vmscan.c and mm/memory.c, 7.3.4 [V].
 */
final class CpuBatches {

  /** A page and its place, as {@link Lruvec#hide} has returned it. */
  private record Hidden(int frame, int place) {}

  private final MemoryState state;
  private final Frames frames;
  private final boolean inUse;

  private final int size;
  private final List<List<Integer>> ofCpu = new ArrayList<>();
  private final BitSet waiting = new BitSet();
  private final List<Hidden> hidden = new ArrayList<>();

  CpuBatches(MemoryState state, Kernel kernel, LruTraits lru) {
    this.state = state;
    this.frames = state.frames();
    this.inUse = lru.batchesPerCpu();

    this.size = KernelRule.PAGEVEC_SIZE.in(kernel);
  }

  /** {@code folio_add_lru} of pages that have just been charged and listed. */
  void add(int cpu, int[] charged) {
    if (!inUse) {
      return;
    }
    while (ofCpu.size() <= cpu) {
      ofCpu.add(new ArrayList<>());
    }
    List<Integer> batch = ofCpu.get(cpu);
    for (int frame : charged) {
      batch.add(frame);
      waiting.set(frame);
      if (batch.size() == size) {
        drain(batch);
      }
    }
  }

  /** A large folio does not wait, and takes the pages along that do. */
  void drain(int cpu) {
    if (cpu < ofCpu.size()) {
      drain(ofCpu.get(cpu));
    }
  }

  /** A page that may wait here is gone. */
  void forget(int frame) {
    if (waiting.get(frame)) {
      waiting.clear(frame);
      ofCpu.forEach(batch -> batch.removeIf(other -> other == frame));
    }
  }

  /**
   * Drains the batch of a job's processor, and takes what waits in the others off the lists of the
   * job's present group, until {@link #putBack}.
   */
  void hideFrom(ReclaimJob job) {
    for (int cpu = 0; cpu < ofCpu.size(); cpu++) {
      List<Integer> batch = ofCpu.get(cpu);
      if (cpu == job.cpu || job.drainsAll()) {
        drain(batch);
      }
      for (int frame : batch) {
        if (frames.onList(frame) && state.group(frame).equals(job.group())) {
          hidden.add(new Hidden(frame, job.group().lruvec().hide(frame)));
          job.missedWaiting = true;
        }
      }
    }
  }

  /** The first cgroup in a range that has a page in a batch; {@code to} if there is none. */
  int firstGroupWaiting(int from, int to) {
    int first = to;
    for (List<Integer> batch : ofCpu) {
      for (int frame : batch) {
        int group = frames.group(frame);
        first = group >= from ? Math.min(first, group) : first;
      }
    }
    return first;
  }

  /** The scan has chosen. */
  void putBack() {
    for (Hidden page : hidden) {
      state.group(page.frame()).lruvec().unhide(page.frame(), page.place());
    }
    hidden.clear();
  }

  private void drain(List<Integer> batch) {
    batch.forEach(waiting::clear);
    batch.clear();
  }
}
