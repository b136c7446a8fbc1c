package io.faultline.trace;

import io.faultline.trace.SwapIn.Region;
import io.faultline.trace.SwapIn.Slot;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the VMAs that forks have in common. Two processes share a page if they find the same slot
 * at the same address.
 */
final class CapturedForks {
  /** A page that only one fork touched is shared if most of an aligned block of this size is. */
  private static final int BLOCK = 64;

  /**
   * A page, whichever process maps it.
   *
   * @param family the first of the VMAs that forks have in common
   * @param holder the fork's own VMA for a private page, and null for a shared one
   */
  record Address(Region family, @Nullable Region holder, long page) {}

  private record InVma(long first, long page) {}

  private record OnSlot(InVma page, Slot slot) {}

  private final Set<Long> forks = new HashSet<>();
  private final Set<OnSlot> shared = new HashSet<>();
  private final Map<Long, Region> families = new HashMap<>();

  /** How many more swap-ins found another fork's slot than a different one. */
  private final Map<InVma, Integer> ofBlocks = new HashMap<>();

  private final Map<Long, Integer> ofVmas = new HashMap<>();

  CapturedForks(List<SwapIn> swapIns) {
    List<SwapIn> anonymous = swapIns.stream().filter(each -> !each.region().shmem()).toList();
    Map<OnSlot, Region> finders = new HashMap<>();
    for (SwapIn each : anonymous) {
      Region first = finders.putIfAbsent(onSlot(each), each.region());
      if (first != null && !first.equals(each.region())) {
        Collections.addAll(forks, first.owner(), each.region().owner());
        families.putIfAbsent(first.first(), first);
        shared.add(onSlot(each));
      }
    }
    Map<InVma, Region> latest = new HashMap<>();
    for (SwapIn each : anonymous) {
      Region before =
          forks.contains(each.region().owner()) ? latest.put(block(each, 1), each.region()) : null;
      if (before != null && !before.equals(each.region())) {
        int vote = shared.contains(onSlot(each)) ? 1 : -1;
        ofBlocks.merge(block(each, BLOCK), vote, Integer::sum);
        ofVmas.merge(each.region().first(), vote, Integer::sum);
      }
    }
  }

  private static InVma block(SwapIn swapIn, int size) {
    return new InVma(swapIn.region().first(), swapIn.page() & -size);
  }

  private static OnSlot onSlot(SwapIn swapIn) {
    return new OnSlot(block(swapIn, 1), swapIn.slot());
  }

  Address address(SwapIn swapIn) {
    Region own = swapIn.region();
    Region family = !own.shmem() && forks.contains(own.owner()) ? families.get(own.first()) : null;
    if (family == null) {
      return new Address(own, own, swapIn.page());
    }
    boolean common =
        shared.contains(onSlot(swapIn))
            || ofBlocks.getOrDefault(block(swapIn, BLOCK), ofVmas.getOrDefault(own.first(), 0)) > 0;
    return new Address(family, common ? null : own, swapIn.page());
  }
}
