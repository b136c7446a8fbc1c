package io.faultline.config;

import io.faultline.config.hocon.Schema;
import io.faultline.trace.SwapIn;
import io.faultline.trace.SwapIn.Slot;
import java.util.ArrayList;
import java.util.List;

/**
 * What a captured miss asked of its drive.
 *
 * @param atNanos when it submitted its requests
 * @param requests the pages of each request, for which adjacent slots are merged
 * @param own the index of the request that it waited for; -1 if it waited for none
 * @param nanos how long the drive took for that request
 */
record CapturedRead(long atNanos, List<Integer> requests, int own, long nanos) {
  private static final long AROUND = cost("submit") + cost("wake-up") + cost("map");
  private static final long BEFORE_READ = cost("miss") + cost("allocate") + cost("swap-cache");
  private static final long END_READ = cost("end-read");

  static CapturedRead of(SwapIn miss, int area) {
    List<Slot> slots = miss.reads().isEmpty() ? List.of(miss.slot()) : miss.reads();
    List<int[]> runs = new ArrayList<>();
    int own = -1;
    for (Slot slot : slots) {
      if (slot.area() == area) {
        int run = merge(runs, slot.offset());
        own = slot.equals(miss.slot()) ? run : own;
      }
    }
    List<Integer> requests = runs.stream().map(run -> run[1] - run[0] + 1).toList();
    long nanos = miss.lastReadNanos() - AROUND - (own < 0 ? 0 : END_READ * requests.get(own));
    nanos -= miss.reads().isEmpty() ? BEFORE_READ : 0; // Its time then counts from the fault.
    return new CapturedRead(
        miss.endNanos() - miss.lastReadNanos(), requests, nanos > AROUND ? own : -1, nanos);
  }

  /** A plug merges a page with its last request. Returns the index of the page's request. */
  private static int merge(List<int[]> runs, int offset) {
    int[] last = runs.isEmpty() ? null : runs.get(runs.size() - 1);
    if (last != null && (offset == last[1] + 1 || offset == last[0] - 1)) {
      last[offset > last[1] ? 1 : 0] = offset;
    } else {
      runs.add(new int[] {offset, offset});
    }
    return runs.size() - 1;
  }

  /** The pages of its own request after the first. */
  int furtherPages() {
    return requests.get(own) - 1;
  }

  static long cost(String key) {
    return Schema.CURRENT.getDuration("machine.cpu.costs." + key).toNanos();
  }

  static long quantile(long[] sorted, double share) {
    return sorted[(int) (sorted.length * share)];
  }
}
