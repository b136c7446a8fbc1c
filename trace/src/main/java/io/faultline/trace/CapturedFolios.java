package io.faultline.trace;

import io.faultline.trace.SwapIn.Region;
import io.faultline.trace.SwapIn.Slot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Finds the large folios of a capture that lists only the first slot of each. The kernel reads them
 * only from synchronous devices such as zram, and counts all their pages.
 */
final class CapturedFolios {
  static final int MOST_PAGES = 512;

  /** The smallest large folio of anonymous memory. */
  private static final int FEWEST_PAGES = 4;

  private final CaptureFacts facts;
  private final List<SwapIn> listed;
  private final Map<Region, NavigableSet<Long>> touched = new HashMap<>();
  private int size = 1;
  private boolean doubtful;

  CapturedFolios(CaptureFacts facts, List<SwapIn> listed) {
    this.facts = facts;
    this.listed = listed;
    long reads = listed.stream().mapToLong(each -> each.reads().size()).sum();
    long unlisted = facts.growth("vmstat.pswpin").orElse(reads) - reads;
    boolean lacksSizes =
        facts.number(CaptureFormat.VERSION).orElse(1) == 1 || facts.text("folio-sizes").isPresent();
    if (lacksSizes && unlisted > Capture.NOTABLE * reads) {
      explain(unlisted);
    }
  }

  /** A size is certain if nobody else read, and if only that size explains the counter exactly. */
  private void explain(long unlisted) {
    List<SwapIn> direct = listed.stream().filter(this::isDirect).toList();
    direct.forEach(
        each -> touched.computeIfAbsent(each.region(), any -> new TreeSet<>()).add(each.page()));
    boolean alone =
        facts.number("other-swap-ins").orElse(1) == 0 && facts.number("lost-events").orElse(1) == 0;
    int[] exact =
        IntStream.iterate(2, pages -> pages <= MOST_PAGES, pages -> 2 * pages)
            .filter(
                pages ->
                    direct.stream().filter(each -> canBe(each, pages)).count() * (pages - 1)
                        == unlisted)
            .toArray();
    if (alone && exact.length == 1) {
      size = exact[0];
      return;
    }
    // At most a quarter of single pages are aligned like this by chance.
    long aligned = direct.stream().filter(each -> canBe(each, FEWEST_PAGES)).count();
    doubtful =
        aligned > (alone ? 0 : direct.size() / 2)
            || direct.stream()
                .anyMatch(each -> canBe(each, FEWEST_PAGES) && !each.reads().contains(each.slot()));
  }

  private boolean isDirect(SwapIn swapIn) {
    return swapIn.reads().size() == 1 && facts.isZram(swapIn.slot().area());
  }

  /** A folio is aligned both in its mapping and on swap, and its other pages do not fault. */
  private boolean canBe(SwapIn swapIn, int pages) {
    Slot read = swapIn.reads().get(0);
    long first = swapIn.page() & -pages;
    return read.equals(read.block(pages))
        && swapIn
            .slot()
            .equals(swapIn.region().shmem() ? read : read.plus((int) (swapIn.page() - first)))
        && Objects.requireNonNull(touched.get(swapIn.region())).subSet(first, first + pages).size()
            == 1;
  }

  List<String> doubts() {
    return doubtful
        ? List.of(
            "The kernel seems to have read large folios, but the capture does not record their sizes.")
        : List.of();
  }

  /** The swap-ins with the sizes of their folios, and with the slots of their own pages. */
  List<SwapIn> swapIns() {
    return listed.stream().map(this::sized).map(CapturedFolios::withOwnSlot).toList();
  }

  private SwapIn sized(SwapIn each) {
    return size > 1 && isDirect(each) && canBe(each, size)
        ? each.reading(each.slot(), each.reads().get(0).run(size), size)
        : each;
  }

  /** A large entry of shared memory names its first slot, whichever of its pages is wanted. */
  private static SwapIn withOwnSlot(SwapIn each) {
    Slot entry = each.slot();
    for (int pages = each.folioPages();
        each.region().shmem() && pages <= MOST_PAGES && entry.equals(entry.block(pages));
        pages *= 2) {
      Slot own = entry.plus((int) (each.page() & (pages - 1)));
      if (each.reads().contains(own)) {
        return own.equals(entry) ? each : each.reading(own, each.reads(), each.folioPages());
      }
    }
    return each;
  }
}
