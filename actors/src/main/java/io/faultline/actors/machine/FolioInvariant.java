package io.faultline.actors.machine;

import io.faultline.actors.memory.Frames;
import io.faultline.actors.swap.SlotTable;
import io.faultline.protocol.SwapEntry;
import java.util.function.Consumer;

/** Checks that each large folio is one unit in memory, on the LRU lists and in the swap cache. */
record FolioInvariant(MachineState machine, Consumer<String> violated) {

  void check() {
    Frames frames = machine.memory.frames();
    long[] listed = new long[machine.memory.groups().size()];
    for (int frame = 0; frame < frames.bound(); frame++) {
      int head = frames.head(frame);
      if (frames.inUse(frame) && frames.onList(head)) {
        listed[frames.group(frame)]++;
      }
      if (head == frame && frames.pages(head) > 1) {
        checkInMemory(frames, head);
      }
      checkCached(frames, frame);
    }
    for (int group = 0; group < listed.length; group++) {
      int counted = machine.memory.groups().get(group).listed();
      if (counted != listed[group]) {
        violated.accept(
            "the LRU lists of cgroup "
                + group
                + " count "
                + counted
                + " pages, but have "
                + listed[group]);
      }
    }
  }

  private void checkInMemory(Frames frames, int head) {
    for (int i = 0; i < frames.pages(head); i++) {
      int frame = frames.frameOf(head, i);
      if (!frames.inUse(frame)
          || frames.head(frame) != head
          || frames.group(frame) != frames.group(head)) {
        violated.accept("frame " + frame + " has left the folio of frame " + head);
      } else if (i > 0 && (frames.onList(frame) || frames.isolated(frame))) {
        violated.accept("frame " + frame + " is listed apart from the folio of frame " + head);
      }
    }
    if (frames.allGone(head) && !frames.isolated(head) && !frames.writeback(head)) {
      violated.accept("nobody owns the folio of frame " + head + ", but it is not free");
    }
  }

  /** A folio in the swap cache has aligned slots, in the order of its pages. */
  private void checkCached(Frames frames, int frame) {
    SlotTable slots = machine.swapCache.slots();
    long entry = slots.frames().entry(frame);
    if (entry == SwapEntry.NONE) {
      return;
    }
    int pages = slots.folioPages(entry);
    long first = entry & -pages;
    int head = frames.head(frame);
    if (!slots.cached(first) || slots.folioPages(first) != pages) {
      violated.accept("slot " + SwapEntry.toString(entry) + " is in a folio without a first page");
    } else if (pages > 1
        && frames.pages(head) > 1
        && (frames.pages(head) != pages || frames.frameOf(head, (int) (entry - first)) != frame)) {
      violated.accept("slot " + SwapEntry.toString(entry) + " is out of order in its folio");
    }
  }
}
