package io.faultline.trace;

import io.faultline.trace.CapturedLayout.Page;
import io.faultline.trace.CapturedLayout.Place;
import io.faultline.trace.SwapIn.Slot;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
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
import java.util.stream.IntStream;

/**
 * Works out a {@link CapturedLayout}. A swap-in shows the slot of its page, and whether that was in
 * the swap cache. Its neighbors, by slot and by page, matter only as readahead that nobody uses.
 * Where the capture does not show them, they are drawn so that swap is as full as the counters say.
 */
final class CapturedPlacing {
  private static final int NEIGHBORS = CapturedLayout.NEIGHBORS;
  private static final int CLUSTER = CapturedLayout.CLUSTER;

  private final CaptureFacts facts;
  private final List<SwapIn> swapIns;
  private final CapturedRounds rounds;
  private final CapturedPages numbers;
  private final CapturedSources sources;
  private final CapturedLayout layout;
  private final SplittableRandom random = new SplittableRandom(1);

  /** For each mapping, the pages that have a place or are known to need none. */
  private final List<BitSet> settled = new ArrayList<>();

  /** The swap-ins in the order of their pages, in which a replay fills its tables fastest. */
  private final List<Integer> byPage;

  private final SlotSet taken = new SlotSet();
  private final Map<Slot, Integer> owners = new HashMap<>();
  private final Map<Slot, Integer> spares = new HashMap<>();

  /** The aligned blocks around the captured slots. */
  private final Set<Slot> blocks = new LinkedHashSet<>();

  CapturedPlacing(
      CaptureFacts facts, List<SwapIn> swapIns, CapturedRounds rounds, CapturedPages numbers) {
    this.facts = facts;
    this.swapIns = swapIns;
    this.rounds = rounds;
    this.numbers = numbers;
    byPage =
        IntStream.range(0, swapIns.size())
            .boxed()
            .sorted(Comparator.comparingInt(numbers::mapping).thenComparingInt(numbers::page))
            .toList();
    sources = new CapturedSources(facts, swapIns);
    layout = new CapturedLayout(sources);
    numbers.mappings().forEach(any -> settled.add(new BitSet()));
  }

  CapturedLayout layOut(Optional<CapturedReclaim> reclaim) {
    placeSwappedIn();
    for (int i = 0; i < swapIns.size(); i++) {
      if (swapIns.get(i).folioPages() > 1 || isByAddress(swapIns.get(i))) {
        placeWindow(i, -1);
        placeWindow(i, 1);
      }
    }
    SlotSet unowned = neighborsBySlot();
    placeNeighborsByPage(unowned);
    unowned.stream().forEach(slot -> layout.addOther(settled.size(), slot, drawnPlace()));
    reclaim.ifPresent(this::fillMemory);
    return layout;
  }

  private boolean isByAddress(SwapIn swapIn) {
    return !swapIn.region().shmem() && facts.usesVmaReadahead();
  }

  private Slot slot(int swapIn) {
    return rounds.slot(swapIn, swapIns.get(swapIn).slot());
  }

  private void placeSwappedIn() {
    List<Integer> cached = new ArrayList<>();
    long hits = 0;
    for (int i = 0; i < swapIns.size(); i++) {
      SwapIn each = swapIns.get(i);
      if (!settle(numbers.mapping(i), numbers.page(i))) {
        continue;
      }
      if (rounds.reader(i) != CapturedRounds.NO_READER && !taken.contains(slot(i))) {
        SwapIn reader = swapIns.get(rounds.reader(i));
        hits += reader.slot().equals(each.slot()) ? 0 : 1;
        // A window can have pages from both zswap and the drive.
        place(i, sources.of(each.nanos() >= CapturedSources.SLOWEST_ZSWAP_NANOS ? each : reader));
      } else if (each.missed() || each.nanos() >= CapturedSources.FASTEST_DRIVE_NANOS) {
        place(i, sources.of(each)); // It waited for the read of a thread that came a moment later.
      } else {
        cached.add(i);
      }
    }
    // The hits that no captured read explains were on pages of earlier readahead.
    double flagged =
        (double) (facts.growth("vmstat.swap_ra_hit").orElse(Long.MAX_VALUE) - hits)
            / Math.max(1, cached.size());
    cached.forEach(
        i -> place(i, random.nextDouble() < flagged ? Place.READ_AHEAD : Place.SWAP_CACHE));
  }

  /** Returns false if the page was settled before. */
  private boolean settle(int mapping, int page) {
    boolean before = settled.get(mapping).get(page);
    settled.get(mapping).set(page);
    return !before;
  }

  private void place(int swapIn, Place place) {
    Slot slot = slot(swapIn);
    if (owners.putIfAbsent(slot, swapIn) != null) {
      slot = rounds.spare(spares.merge(slot, 1, Integer::sum), slot);
    }
    add(numbers.mapping(swapIn), numbers.page(swapIn), slot, place);
  }

  private void add(int mapping, int page, Slot slot, Place place) {
    taken.add(slot);
    layout.add(new Page(mapping, page, slot, place));
  }

  /**
   * A large folio and a window by address are read in the order of their pages. This follows one
   * from its fault in one direction. The pages that it skipped were not on swap.
   */
  private void placeWindow(int swapIn, int step) {
    SwapIn miss = swapIns.get(swapIn);
    int own = miss.reads().indexOf(miss.slot());
    int mapping = numbers.mapping(swapIn);
    CapturedPages.Reach reach = numbers.reach(swapIn);
    BitSet ofMapping = settled.get(mapping);
    int page = numbers.page(swapIn);
    for (int i = own + step; own >= 0 && i >= 0 && i < miss.reads().size(); i += step) {
      Slot slot = rounds.slot(swapIn, miss.reads().get(i));
      Integer owner = owners.get(slot);
      if (owner != null
          && numbers.mapping(owner) == mapping
          && Math.abs(numbers.page(owner) - page) < NEIGHBORS) {
        ofMapping.set(Math.min(page, numbers.page(owner)), Math.max(page, numbers.page(owner)));
        page = numbers.page(owner);
      } else if (!taken.contains(slot)) {
        while (reach.has(page) && !settle(mapping, page)) {
          page += step;
        }
        if (!reach.has(page)) {
          return;
        }
        add(mapping, page, slot, miss.folioPages() > 1 ? Place.DEVICE : drawnPlace());
      }
    }
  }

  /** The slots near the captured ones that are in use, and whose pages are unknown. */
  private SlotSet neighborsBySlot() {
    SlotSet used = new SlotSet();
    SlotSet holes = new SlotSet();
    for (int i : byPage) {
      SwapIn each = swapIns.get(i);
      Slot own = slot(i);
      blocks.add(own.block(NEIGHBORS));
      // A window of slots is an aligned block, and skips the free ones.
      int apart = 0;
      for (Slot read : each.reads()) {
        used.add(rounds.slot(i, read));
        apart |= read.offset() ^ each.slot().offset();
      }
      int window = 2 * Integer.highestOneBit(apart);
      if (!isByAddress(each) && window <= NEIGHBORS) {
        own.block(window).run(window).forEach(holes::add);
      }
    }
    double[] shares = new double[Capture.MOST_AREAS];
    facts.areas().forEach(area -> shares[area] = usedShare(area));
    for (Slot block : blocks) {
      for (int i = 0; i < NEIGHBORS; i++) {
        if (!holes.contains(block.plus(i)) && random.nextDouble() < shares[block.area()]) {
          used.add(block.plus(i));
        }
      }
    }
    used.stream().filter(slot -> slot.offset() == 0 || taken.contains(slot)).forEach(used::remove);
    return used;
  }

  /**
   * The share of the unknown slots in the captured clusters of an area that a window would read.
   */
  private double usedShare(int area) {
    long clusters =
        swapIns.stream()
            .map(each -> each.slot().block(CLUSTER))
            .filter(slot -> slot.area() == area)
            .distinct()
            .count();
    long known = taken.stream().filter(slot -> slot.area() == area).count() / rounds.count();
    double uncached =
        1
            - (double) cachedPages()
                / Math.max(1, facts.pages("memory.swap.current").orElse(Long.MAX_VALUE));
    return (facts.numberOfArea(area, "used").orElse(Long.MAX_VALUE) * uncached - known)
        / Math.max(1, clusters * CLUSTER - known);
  }

  private long cachedPages() {
    return facts.pages("memory.stat.swapcached").orElse(0);
  }

  /** The share of the target's pages that are only on swap. */
  private double swappedShare() {
    OptionalLong slots = facts.pages("memory.swap.current");
    if (slots.isEmpty()) {
      return 1;
    }
    long onSwap = slots.getAsLong() - cachedPages();
    return (double) onSwap
        / Math.max(
            1,
            onSwap
                + facts.pages("memory.stat.anon").orElse(0)
                + facts.pages("memory.stat.shmem").orElse(0));
  }

  /** The share of the known pairs of adjacent pages that have adjacent slots; 1 without any. */
  private double orderedShare() {
    List<Page> known =
        layout.pages().stream()
            .sorted(Comparator.comparingInt(Page::mapping).thenComparingInt(Page::page))
            .toList();
    int pairs = 1;
    int ordered = 1;
    for (int i = 1; i < known.size(); i++) {
      Page low = known.get(i - 1);
      Page high = known.get(i);
      if (low.mapping() == high.mapping() && low.page() + 1 == high.page()) {
        Slot slot = Objects.requireNonNull(low.slot());
        pairs++;
        ordered += slot.plus(1).equals(high.slot()) || slot.plus(-1).equals(high.slot()) ? 1 : 0;
      }
    }
    return (double) ordered / pairs;
  }

  /** A neighbor continues the order of the slots as often as the known pages do. */
  private void placeNeighborsByPage(SlotSet unowned) {
    double swapped = swappedShare();
    double ordered = orderedShare();
    boolean hasFolios = swapIns.stream().anyMatch(each -> each.folioPages() > 1);
    List<Page> elsewhere = new PageList();
    for (int i : byPage) {
      int mapping = numbers.mapping(i);
      Slot own = slot(i);
      // Neighbors in order would turn a single page on zram into a large folio.
      boolean inOrder = random.nextDouble() < ordered && !(hasFolios && facts.isZram(own.area()));
      for (int page = numbers.reach(i).first(); page < numbers.reach(i).end(); page++) {
        if (settle(mapping, page) && random.nextDouble() < swapped) {
          Slot next = own.plus(page - numbers.page(i));
          if (inOrder && (unowned.remove(next) || isUndecided(next))) {
            add(mapping, page, next, drawnPlace());
          } else {
            elsewhere.add(new Page(mapping, page, null, drawnPlace()));
          }
        }
      }
    }
    long[] left = unowned.stream().mapToLong(Slot::packed).toArray();
    Collections.shuffle(elsewhere, new Random(random.nextLong()));
    for (int i = 0; i < Math.min(left.length, elsewhere.size()); i++) {
      Page page = elsewhere.get(i);
      add(page.mapping(), page.page(), Slot.unpacked(left[i]), page.place());
      unowned.remove(Slot.unpacked(left[i]));
    }
  }

  private boolean isUndecided(Slot slot) {
    return slot.offset() > 0 && !blocks.contains(slot.block(NEIGHBORS)) && !taken.contains(slot);
  }

  private Place drawnPlace() {
    return random.nextDouble() < sources.zswapShare() ? Place.ZSWAP : Place.DEVICE;
  }

  private void fillMemory(CapturedReclaim reclaim) {
    int area = swapIns.get(0).slot().area();
    Slot next = new Slot(area, layout.end(area)).block(CLUSTER).plus(CLUSTER);
    for (int i = 0; i < reclaim.pages(); i++) {
      if (random.nextDouble() < reclaim.dirtyShare()) {
        layout.addOther(settled.size(), null, Place.MEMORY);
      } else {
        layout.addOther(settled.size(), next, Place.SWAP_CACHE);
        next = next.plus(1);
      }
    }
  }
}
