package io.faultline.trace;

import io.faultline.trace.CapturedForks.Address;
import io.faultline.trace.SwapIn.Slot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Divides a capture into rounds, in which no page and no slot is swapped in twice. The replay gives
 * each round its own copy of the pages and slots. A refault then happens as captured, although the
 * accesses that decided the eviction are unknown. Swap-ins are named by their indexes.
 */
final class CapturedRounds {
  static final int NO_READER = -1;

  /** A round ends when this share of its reads had to go to later ones. */
  private static final double REPEATED = 0.05;

  /** Slots are copied in aligned blocks of this size, unless a window or a folio is larger. */
  private static final int BLOCK = 128;

  private record Use(int round, long endNanos) {}

  private record Copy(int round, Slot block) {}

  private final List<SwapIn> swapIns;
  private final List<Address> addresses;
  private final int[] readers;
  private final int[] rounds;
  private final int block;
  private final Map<Copy, Slot> copies = new HashMap<>();
  private final Set<Slot> claimed = new HashSet<>();
  private final int[] ends = new int[Capture.MOST_AREAS];
  private int current;

  CapturedRounds(CaptureFacts facts, List<SwapIn> swapIns, boolean reclaims) {
    this.swapIns = swapIns;
    addresses = swapIns.stream().map(new CapturedForks(swapIns)::address).toList();
    readers = new int[swapIns.size()];
    rounds = new int[swapIns.size()];
    block =
        swapIns.stream().anyMatch(each -> each.reads().size() > BLOCK)
            ? CapturedLayout.CLUSTER
            : BLOCK;
    findReaders(swapIns.stream().anyMatch(each -> !each.reads().isEmpty()) ? 1 : facts.window());
    divide(reclaims);
    for (SwapIn each : swapIns) {
      reach(each.slot());
      each.reads().forEach(this::reach);
    }
  }

  private void reach(Slot slot) {
    int end = slot.block(CapturedLayout.CLUSTER).offset() + CapturedLayout.CLUSTER;
    ends[slot.area()] = Math.max(ends[slot.area()], end);
  }

  /** A capture that lists no reads is taken to have read a full window at each miss. */
  private void findReaders(int window) {
    Map<Slot, Integer> latest = new HashMap<>();
    for (int i = 0; i < readers.length; i++) {
      SwapIn each = swapIns.get(i);
      if (each.missed() && each.reads().isEmpty()) {
        latest.put(each.slot().block(window), i);
      }
      for (Slot slot : each.reads()) {
        latest.put(slot, i);
      }
      readers[i] = latest.getOrDefault(each.slot().block(window), each.missed() ? i : NO_READER);
    }
  }

  /** A read and the swap-ins that it served stay together. */
  private void divide(boolean reclaims) {
    Map<Integer, List<Integer>> byRead =
        IntStream.range(0, readers.length)
            .boxed()
            .collect(
                Collectors.groupingBy(
                    i -> readers[i] == NO_READER ? i : readers[i],
                    TreeMap::new,
                    Collectors.toList()));
    Map<Address, Use> pages = new HashMap<>();
    Map<Slot, Use> slots = new HashMap<>();
    int reads = 0;
    int repeated = 0;
    for (Map.Entry<Integer, List<Integer>> read : byRead.entrySet()) {
      long start = swapIns.get(read.getKey()).startNanos();
      int round = current;
      for (int i : read.getValue()) {
        round =
            Math.max(
                round,
                Math.max(
                    after(pages.get(address(i)), start, i),
                    after(slots.get(swapIns.get(i).slot()), start, i)));
      }
      for (int i : read.getValue()) {
        rounds[i] = round;
        Use use = new Use(round, swapIns.get(read.getKey()).endNanos());
        pages.put(address(i), use);
        slots.put(swapIns.get(i).slot(), use);
      }
      reads++;
      if (reclaims && round > current && ++repeated > REPEATED * reads + 1) {
        current++;
        reads = 0;
        repeated = 0;
      }
    }
  }

  /** Threads that race for a page, or find it in the swap cache, do not need a new copy. */
  private int after(@Nullable Use earlier, long startNanos, int swapIn) {
    return earlier == null
        ? 0
        : earlier.round()
            + (readers[swapIn] != NO_READER && startNanos >= earlier.endNanos() ? 1 : 0);
  }

  Address address(int swapIn) {
    return addresses.get(swapIn);
  }

  /** The swap-in that read the page of another one, or {@link #NO_READER}. */
  int reader(int swapIn) {
    return readers[swapIn];
  }

  int of(int swapIn) {
    return rounds[swapIn];
  }

  /** The number of rounds that followed each other. */
  int count() {
    return current + 1;
  }

  /** Where a slot lies in the round of a swap-in. The first round to ask keeps the real place. */
  Slot slot(int swapIn, Slot captured) {
    return copy(rounds[swapIn], captured);
  }

  /** A place that belongs to no round, for a page whose slot another page has. */
  Slot spare(int attempt, Slot taken) {
    claimed.add(taken.block(block));
    return copy(-attempt, taken);
  }

  private Slot copy(int round, Slot slot) {
    return copies
        .computeIfAbsent(
            new Copy(round, slot.block(block)),
            copy -> claimed.add(copy.block()) ? copy.block() : newBlock(slot.area()))
        .plus(slot.offset() & (block - 1));
  }

  private Slot newBlock(int area) {
    ends[area] += block;
    CaptureFormat.limit(ends[area], 2 * Capture.MOST_SLOTS, "slots and copies of slots");
    return new Slot(area, ends[area] - block);
  }
}
