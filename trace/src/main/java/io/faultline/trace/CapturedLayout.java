package io.faultline.trace;

import io.faultline.trace.SwapIn.Slot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Where the pages of a capture were at its start.
 *
 * <p>The first swap-in of a page shows its slot, and whether it was in the swap cache. Its
 * neighbors, by slot and by page, matter only as readahead that nobody uses. Where the capture does
 * not show them, they are drawn so that swap is as full as the machine's counters say.
 */
public final class CapturedLayout {
  /**
   * The size of the aligned blocks in which neighbors are drawn. It is the largest window of VMA
   * readahead.
   */
  static final int NEIGHBORS = 32;

  private static final int CLUSTER = 512;

  /**
   * No drive answers sooner. The kernel has filled the page with zeros, or another thread has read
   * it.
   */
  private static final long FASTEST_DRIVE_NANOS = 6000;

  /** Where the data of a page is. */
  public enum Place {
    DEVICE,
    ZSWAP,
    SWAP_CACHE,
    /** In the swap cache with {@code PG_readahead}, so that its first use counts as a hit. */
    READ_AHEAD,
    /** In memory, and dirty. */
    MEMORY
  }

  /** A page of a mapping. It has no slot if it is in {@link Place#MEMORY}. */
  public record Page(int mapping, int page, @Nullable Slot slot, Place place) {}

  private final CaptureFacts facts;
  private final List<SwapIn> swapIns;
  private final CapturedPages numbers;
  private final SplittableRandom random = new SplittableRandom(1);
  private final List<Page> pages = new PageList();
  private final List<BitSet> placed = new ArrayList<>();
  private final List<BitSet> taken = new ArrayList<>();

  /** For each area, the end of the slots that the capture names. Spare slots follow. */
  private final int[] ends = new int[Capture.MOST_AREAS];

  private final int[] counts = new int[Place.values().length];
  private final long zswapNanos;
  private int otherPages;

  CapturedLayout(
      CaptureFacts facts,
      List<SwapIn> swapIns,
      CapturedPages numbers,
      Optional<CapturedReclaim> reclaim) {
    this.facts = facts;
    this.swapIns = swapIns;
    this.numbers = numbers;
    long[] waits =
        swapIns.stream().filter(SwapIn::missed).mapToLong(SwapIn::nanos).sorted().toArray();
    int fromZswap = (int) Math.round(waits.length * facts.zswapShare());
    zswapNanos = fromZswap == 0 ? -1 : waits[fromZswap - 1];
    numbers.mappings().forEach(any -> placed.add(new BitSet()));
    for (SwapIn each : swapIns) {
      reach(each.slot());
      each.reads().forEach(this::reach);
    }
    placeSwappedIn();
    SlotSet unowned = neighborsBySlot();
    placeNeighborsByPage(unowned);
    unowned.stream().forEach(slot -> placeOther(slot, drawnPlace()));
    reclaim.ifPresent(this::fillMemory);
  }

  /** All pages. Reclaim takes those that are in memory from the last to the first. */
  public List<Page> pages() {
    return Collections.unmodifiableList(pages);
  }

  public int count(Place place) {
    return counts[place.ordinal()];
  }

  /** The number of swap areas, up to the last one that was read. */
  public int areas() {
    return taken.size();
  }

  /** One past the last slot of an area that is in use. */
  public int end(int area) {
    return taken.get(area).length();
  }

  /** The size of a last mapping, which has the pages that belong to no captured mapping. */
  int otherPages() {
    return otherPages;
  }

  /** Where a miss found its data. The fastest misses are those that zswap served. */
  public Place source(SwapIn miss) {
    if (miss.nanos() <= zswapNanos) {
      return Place.ZSWAP;
    }
    return miss.nanos() < FASTEST_DRIVE_NANOS && !facts.isZram(miss.slot().area())
        ? Place.SWAP_CACHE
        : Place.DEVICE;
  }

  private void reach(Slot slot) {
    while (taken.size() <= slot.area()) {
      taken.add(new BitSet());
    }
    ends[slot.area()] = Math.max(ends[slot.area()], slot.block(CLUSTER).offset() + CLUSTER);
  }

  private void placeSwappedIn() {
    boolean listsReads = swapIns.stream().anyMatch(each -> !each.reads().isEmpty());
    int block = listsReads ? 1 : facts.window();
    Map<Slot, SwapIn> readers = new HashMap<>();
    List<SwapIn> cached = new ArrayList<>();
    long hits = 0;
    for (SwapIn each : swapIns) {
      SwapIn reader = each.missed() ? each : readers.get(each.slot().block(block));
      hits += reader != null && !reader.slot().equals(each.slot()) ? 1 : 0;
      if (each.missed()) {
        readers.put(each.slot().block(block), each);
      }
      each.reads().forEach(slot -> readers.put(slot, each));
      BitSet ofMapping = placed.get(numbers.mapping(each));
      if (!ofMapping.get(numbers.page(each))) {
        ofMapping.set(numbers.page(each));
        if (reader == null && each.nanos() >= FASTEST_DRIVE_NANOS) {
          place(each, source(each)); // It waited for the read of a thread that came a moment later.
        } else if (reader == null) {
          cached.add(each);
        } else {
          place(each, areForks(reader, each) ? Place.SWAP_CACHE : source(reader));
        }
      }
    }
    // The hits that no captured read explains were on pages of earlier readahead.
    double flagged =
        (double) (facts.growth("vmstat.swap_ra_hit").orElse(Long.MAX_VALUE) - hits)
            / Math.max(1, cached.size());
    cached.forEach(
        each -> place(each, random.nextDouble() < flagged ? Place.READ_AHEAD : Place.SWAP_CACHE));
  }

  /** The replay gives each fork its own pages, so that one cannot read for the other. */
  private static boolean areForks(SwapIn one, SwapIn other) {
    return !one.region().shmem()
        && one.region().owner() != other.region().owner()
        && one.region().first() == other.region().first();
  }

  /**
   * A slot that a fork shares, or that was used again during the capture, has room for only one
   * page.
   */
  private void place(SwapIn swapIn, Place place) {
    Slot slot = swapIn.slot();
    add(numbers.mapping(swapIn), numbers.page(swapIn), isTaken(slot) ? spare(slot) : slot, place);
  }

  private Slot spare(Slot like) {
    return new Slot(
        like.area(), taken.get(like.area()).nextClearBit(ends[like.area()] + like.offset()));
  }

  private boolean isTaken(Slot slot) {
    return taken.get(slot.area()).get(slot.offset());
  }

  private void add(int mapping, int page, @Nullable Slot slot, Place place) {
    pages.add(new Page(mapping, page, slot, place));
    counts[place.ordinal()]++;
    if (slot != null) {
      taken.get(slot.area()).set(slot.offset());
    }
  }

  /** The slots near the captured ones that are in use, and whose pages nobody swapped in. */
  private SlotSet neighborsBySlot() {
    SlotSet used = new SlotSet();
    SlotSet holes = new SlotSet();
    Set<Slot> blocks = new LinkedHashSet<>();
    for (SwapIn each : swapIns) {
      each.reads().forEach(used::add);
      blocks.add(each.slot().block(NEIGHBORS));
      // A window of slots is an aligned block, and skips the free ones.
      int apart =
          each.reads().stream()
              .mapToInt(slot -> slot.offset() ^ each.slot().offset())
              .max()
              .orElse(0);
      int window = 2 * Integer.highestOneBit(apart);
      for (int i = 0; each.region().shmem() && window <= NEIGHBORS && i < window; i++) {
        holes.add(each.slot().block(window).plus(i));
      }
    }
    long[] clusters = new long[areas()];
    blocks.stream()
        .map(block -> block.block(CLUSTER))
        .distinct()
        .forEach(cluster -> clusters[cluster.area()]++);
    long[] known = taken.stream().mapToLong(BitSet::cardinality).toArray();
    double[] shares = new double[areas()];
    Arrays.setAll(
        shares,
        area ->
            (double) (facts.numberOfArea(area, "used").orElse(Long.MAX_VALUE) - known[area])
                / Math.max(1, clusters[area] * CLUSTER - known[area]));
    for (Slot block : blocks) {
      for (int i = 0; i < NEIGHBORS; i++) {
        if (!holes.contains(block.plus(i)) && random.nextDouble() < shares[block.area()]) {
          used.add(block.plus(i));
        }
      }
    }
    used.stream().filter(slot -> slot.offset() == 0 || isTaken(slot)).forEach(used::remove);
    return used;
  }

  /** A neighbor gets the slot that continues the order of the pages, or else any other. */
  private void placeNeighborsByPage(SlotSet unowned) {
    OptionalLong onSwap = facts.pages("memory.swap.current");
    double swapped =
        onSwap.isEmpty()
            ? 1
            : (double) onSwap.getAsLong()
                / Math.max(
                    1,
                    onSwap.getAsLong()
                        + facts.pages("memory.stat.anon").orElse(0)
                        + facts.pages("memory.stat.shmem").orElse(0));
    List<Page> elsewhere = new PageList();
    for (Page seen : List.copyOf(pages)) {
      BitSet ofMapping = placed.get(seen.mapping());
      int first = seen.page() & -NEIGHBORS;
      for (int page = first; page < first + NEIGHBORS; page++) {
        if (!ofMapping.get(page) && random.nextDouble() < swapped) {
          Slot inOrder = Objects.requireNonNull(seen.slot()).plus(page - seen.page());
          if (unowned.remove(inOrder)) {
            add(seen.mapping(), page, inOrder, drawnPlace());
          } else {
            elsewhere.add(new Page(seen.mapping(), page, null, drawnPlace()));
          }
        }
      }
      ofMapping.set(first, first + NEIGHBORS);
    }
    List<Slot> left = unowned.stream().collect(Collectors.toCollection(ArrayList::new));
    Collections.shuffle(left, new Random(random.nextLong()));
    Collections.shuffle(elsewhere, new Random(random.nextLong()));
    for (int i = 0; i < Math.min(left.size(), elsewhere.size()); i++) {
      Page page = elsewhere.get(i);
      add(page.mapping(), page.page(), left.get(i), page.place());
      unowned.remove(left.get(i));
    }
  }

  private Place drawnPlace() {
    return zswapNanos >= 0 && random.nextDouble() < facts.zswapShare() ? Place.ZSWAP : Place.DEVICE;
  }

  private void placeOther(@Nullable Slot slot, Place place) {
    add(placed.size(), otherPages++, slot, place);
  }

  private void fillMemory(CapturedReclaim reclaim) {
    int area = swapIns.get(0).slot().area();
    for (int i = 0; i < reclaim.pages(); i++) {
      if (random.nextDouble() < reclaim.dirtyShare()) {
        placeOther(null, Place.MEMORY);
      } else {
        placeOther(new Slot(area, Math.max(ends[area], end(area))), Place.SWAP_CACHE);
      }
    }
  }
}
