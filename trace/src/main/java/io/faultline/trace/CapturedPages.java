package io.faultline.trace;

import io.faultline.trace.SwapIn.Region;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the pages of a capture. Each shared memory object, and each VMA together with its forks,
 * becomes a mapping. That has only the pages which a window around a swap-in can reach.
 */
final class CapturedPages {
  /** VMA readahead does not leave the page table of its fault. */
  private static final int TABLE = 512;

  /** The pages around a swap-in that exist and that its window can reach. */
  record Reach(int first, int end) {
    boolean has(int page) {
      return page >= first && page < end;
    }
  }

  private record Copy(@Nullable Region holder, int round) {}

  private final List<SwapIn> swapIns;
  private final List<TraceMapping> mappings = new ArrayList<>();
  private final int[] mappingOf;
  private final int[] pageOf;
  private final Reach[] reaches;
  private long total;

  /** The ends are the virtual pages after the VMAs, and after the last known pages of objects. */
  CapturedPages(
      List<SwapIn> swapIns, CapturedRounds rounds, Map<Region, Long> ends, TraceReading reading) {
    this.swapIns = swapIns;
    mappingOf = new int[swapIns.size()];
    pageOf = new int[swapIns.size()];
    reaches = new Reach[swapIns.size()];
    Map<Region, Map<Copy, List<Integer>>> families = new LinkedHashMap<>();
    for (int i = 0; i < swapIns.size(); i++) {
      families
          .computeIfAbsent(rounds.address(i).family(), any -> new LinkedHashMap<>())
          .computeIfAbsent(
              new Copy(rounds.address(i).holder(), rounds.of(i)), any -> new ArrayList<>())
          .add(i);
    }
    TraceNames names = new TraceNames();
    families.forEach(
        (family, copies) -> {
          int pages = 0;
          for (List<Integer> copy : copies.values()) {
            copy.sort(Comparator.comparingLong(this::captured));
            for (int from = 0, to; from < copy.size(); from = to) {
              to = endOfRun(copy, from);
              pages = number(copy.subList(from, to), pages, ends);
              reading.reached(swapIns.size(), total + pages);
            }
          }
          total += pages;
          mappings.add(
              family.shmem()
                  ? TraceMapping.ofShmem(names.numbered("shmem-"), pages)
                  : new TraceMapping(names.numbered("anon-"), false, pages));
        });
  }

  private long captured(int swapIn) {
    return swapIns.get(swapIn).page();
  }

  private int endOfRun(List<Integer> sorted, int from) {
    int to = from + 1;
    while (to < sorted.size()
        && captured(sorted.get(to)) - captured(sorted.get(to - 1))
            <= Math.max(2 * CapturedLayout.NEIGHBORS, swapIns.get(sorted.get(to)).folioPages())) {
      to++;
    }
    return to;
  }

  /** Appends swap-ins whose windows can overlap to a mapping, and returns its new size. */
  private int number(List<Integer> run, int size, Map<Region, Long> ends) {
    long[] firsts = new long[run.size()];
    long[] pasts = new long[run.size()];
    int alignment = 1;
    for (int i = 0; i < run.size(); i++) {
      SwapIn each = swapIns.get(run.get(i));
      long page = each.page();
      // A window lies around its fault, unless the fault before was next to it.
      int half = CapturedLayout.NEIGHBORS / 2;
      int behind = i + 1 < run.size() && captured(run.get(i + 1)) == page + 1 ? 2 * half : half;
      int ahead = i > 0 && captured(run.get(i - 1)) == page - 1 ? 2 * half : half + 1;
      long folio = page & -each.folioPages();
      firsts[i] =
          Math.min(folio, Math.max(page - behind, Math.max(page & -TABLE, each.region().first())));
      pasts[i] =
          Math.max(
              folio + each.folioPages(),
              Math.min(
                  page + ahead,
                  Math.min((page & -TABLE) + TABLE, ends.getOrDefault(each.region(), page))));
      alignment = Math.max(alignment, each.folioPages());
    }
    long first = Arrays.stream(firsts).min().orElseThrow();
    int length = Math.toIntExact(Arrays.stream(pasts).max().orElseThrow() - first);
    int start = size == 0 ? 0 : size + CapturedLayout.NEIGHBORS;
    start += Math.floorMod(first - start, alignment);
    if (first % TABLE + length > TABLE || start % TABLE + length > TABLE) {
      start += Math.floorMod(first - start, TABLE);
    }
    long shift = start - first;
    for (int i = 0; i < run.size(); i++) {
      int swapIn = run.get(i);
      mappingOf[swapIn] = mappings.size();
      pageOf[swapIn] = (int) (captured(swapIn) + shift);
      reaches[swapIn] = new Reach((int) (firsts[i] + shift), (int) (pasts[i] + shift));
    }
    return start + length;
  }

  List<TraceMapping> mappings() {
    return List.copyOf(mappings);
  }

  int mapping(int swapIn) {
    return mappingOf[swapIn];
  }

  int page(int swapIn) {
    return pageOf[swapIn];
  }

  Reach reach(int swapIn) {
    return reaches[swapIn];
  }
}
