package io.faultline.actors.readahead;

import io.faultline.actors.readahead.FaultContext.Backing;
import io.faultline.actors.readahead.Reads.Read;
import io.faultline.actors.readahead.Reads.Unit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The policy {@code lookahead}: it reads a page if the chance that the thread soon needs it exceeds
 * the price of the read.
 *
 * <p>Each fault leaves a footprint, and the {@link Footprints} behind a fault form its {@link
 * Trail}. A thread's {@link Odds} say how often such a trail has gone on, and how far. The thread
 * learns them from its faults, whether or not it reads ahead, so a random reader wastes no reads on
 * finding out that it is one. {@link DriveQueue} keeps it from delaying the misses of others, and
 * threads that form a {@link Convoy} on a disk read together.
 *
 * <p>The patch in {@code docs/findings/lookahead} makes the same decisions in C, which {@code
 * LookaheadInCTest} checks, so change both together. The constants were fitted to the suites {@code
 * readahead}, {@code contention} and {@code servers}, and to synthetic workloads.
 */
public final class Lookahead implements ReadaheadPolicy {

  // Prices, in the unit of the odds: a page is read if so many of 256 such pages get used.
  private static final int PRICE_OF_PAGE = 4;
  private static final int PRICE_OF_EVICTION = 28;
  private static final int PRICE_OF_DISK_EVICTION = 92;
  private static final int PRICE_OF_DELAY = 24;
  private static final int PRICE_OF_QUEUE = 32;
  private static final int PRICE_OF_SLOW_PAGE = 16;
  private static final int PRICE_OF_SLOW_REQUEST = 88;

  // At the limit, a used page pays for three more, and a miss for half a page.
  private static final int PAGE_COSTS = 2;
  private static final int HIT_EARNS = 6;
  private static final int MISS_EARNS = 1;
  private static final int FIRST_CREDIT = 128;
  private static final int MOST_CREDIT = 1024;

  // With free memory, a miss may guess at a few slots, and at more for each page that was used.
  private static final int MISS_GUESSES = 4;
  private static final int HIT_GUESSES = 16;
  private static final int MOST_GUESSES = 1024;

  private static final int LARGEST_WINDOW = 256;

  /**
   * Less memory is left to Linux. One batch of reclaim is a large part of it, so any other reads
   * can make reclaim take the pages that are needed next, or find so many under I/O that it kills.
   */
  private static final int SMALL_MEMORY = 1000;

  /**
   * Less free memory than this is soon used up, and what was read on a guess is then in the way.
   */
  private static final int AMPLE_ROOM = 2048;

  private static final int POLITE_FAULTS = 64;
  private static final int WARY_FAULTS = 255;

  /** Leaves a thread's first fault to Linux, because it cannot show that the page cache grows. */
  private static final int FIRST_WARY = 2;

  /** A thread's state. With {@link Odds} and {@link Stride}, it has 156 bytes in C. */
  private static final class Reader {
    final Odds odds = new Odds();
    final Stride stride = new Stride();
    int clock; // u16, counts its faults
    int credit = FIRST_CREDIT; // u16
    int guesses; // u16, the slots that it may read without any odds
    int polite; // u8, the faults for which it still leaves gaps for others on its CPU
    int wary = FIRST_WARY; // u8, the faults that it still leaves to Linux, to do no harm
    boolean inZswap; // whether its latest miss was
    long filePages = Long.MAX_VALUE; // u32, at its previous fault

    void count(Fault fault, boolean miss) {
      clock = (clock + 1) & 0xffff;
      polite = fault.cpuWanted() ? POLITE_FAULTS : Math.max(0, polite - 1);
      if (miss || fault.tag().isPresent()) {
        credit = Math.min(MOST_CREDIT, credit + (miss ? MISS_EARNS : HIT_EARNS));
        guesses = Math.min(MOST_GUESSES, guesses + (miss ? MISS_GUESSES : HIT_GUESSES));
      }
    }
  }

  /** A swap area's state. */
  private static final class Area {
    final Footprints footprints = new Footprints();
    final DriveQueue queue = new DriveQueue();
    final Convoy convoy = new Convoy();
  }

  @Override
  public Reads onMiss(Fault fault) {
    fault.threadState(Reader::new).inZswap = fault.backing() == Backing.ZSWAP;
    if (onDrive(fault)) { // Even a miss that Linux serves must not wait behind our reads.
      fault.areaState(Area::new).queue.missed(fault);
    }
    return decides(fault) ? new Window(fault, true).choose() : Reads.KERNEL;
  }

  @Override
  public Reads onHit(Fault fault) {
    return decides(fault) ? new Window(fault, false).choose() : Reads.KERNEL;
  }

  /**
   * Whether a fault gets a {@link Window}. The others take almost no time. A page that Linux read
   * ahead from zswap is no longer there, so a hit follows the latest miss of its thread.
   */
  static boolean decides(Fault fault) {
    return onDrive(fault)
        && !fault.threadState(Reader::new).inZswap
        && fault.capacity() >= SMALL_MEMORY;
  }

  /**
   * The CPU itself reads from zswap and zram, so there is no wait to hide, and no time to spare.
   */
  private static boolean onDrive(Fault fault) {
    return fault.backing() == Backing.SOLID_STATE || fault.backing() == Backing.ROTATING;
  }

  /** The decision of one fault. */
  private static final class Window {
    private final Fault fault;
    private final boolean miss;
    private final Reader reader;
    private final Area area;
    private final boolean rotating;

    /** Whether a page that is read evicts another, now or soon. */
    private final boolean full;

    /**
     * The thread's faults within which a page counts as needed soon. Pages that wait that long for
     * their use fill a small share of memory, however many trails the thread has.
     */
    private final int horizon;

    private final List<Read> reads = new ArrayList<>();
    private int most;

    Window(Fault fault, boolean miss) {
      this.fault = fault;
      this.miss = miss;
      reader = fault.threadState(Reader::new);
      area = fault.areaState(Area::new);
      rotating = fault.backing() == Backing.ROTATING;
      full = fault.room() < Math.max(AMPLE_ROOM, fault.capacity() / 16);
      long share = Math.max(fault.capacity() / 16, full ? 0 : fault.room() / 2);
      horizon = (int) Math.min(share, Footprints.LONGEST_HORIZON);
    }

    Reads choose() {
      reader.count(fault, miss);
      int stride = reader.stride.at(fault.page());
      stride = stride <= area.queue.denseStride(fault, full) ? 1 : stride;
      Trail trail = area.footprints.follow(fault, reader.clock, horizon, stride, reader.odds);
      boolean harms = competesWithFiles() || area.queue.servesTinyMemory(fault);
      reader.wary = harms ? WARY_FAULTS : Math.max(0, reader.wary - 1);
      reader.filePages = fault.filePages();
      if (reader.wary > 0) {
        return Reads.KERNEL;
      }
      if (rotating) {
        boolean due = miss || area.convoy.entersBlock(fault);
        if (area.convoy.includes(fault, !full || reader.stride.isShort())) {
          if (horizon < 3 * Convoy.BLOCK) { // Its blocks would be evicted before their use.
            return Reads.KERNEL;
          }
          return due ? readBlocks() : Reads.NONE;
        }
        // A faster scan would take the disk from the others, and evict their pages.
        if (full && area.queue.isShared(fault)) {
          return Reads.KERNEL;
        }
      }
      // A thread that never waits for the drive would keep its CPU from a task that does.
      if (reader.polite > 0 && !(miss && rotating)) {
        return rotating ? Reads.NONE : Reads.KERNEL;
      }

      most = allowance();
      readAlong(trail, Odds.AHEAD);
      readAlong(trail, Odds.BEHIND);
      if (miss && !full) {
        readAround();
      }

      // Linux needs the hits, or the windows of the misses that are left to it collapse.
      // And a disk's price of an eviction is so high that even its small window may do better.
      if (reads.isEmpty() && (!miss || (full && rotating))) {
        return Reads.KERNEL;
      }
      reader.credit -= full ? PAGE_COSTS * reads.size() : 0;
      return new Reads(reads, !area.queue.isSlow(fault) && !area.queue.isBusy(fault));
    }

    /**
     * A page cache that grows needs the drive, and soon the free memory. In full memory, reclaim
     * may evict a file's page that is in use, and keep one that is never used. And while it takes
     * the last cached files, a faster thread would join it and be throttled.
     */
    private boolean competesWithFiles() {
      return fault.filePages() > reader.filePages
          || (full && fault.filePages() > fault.capacity() / 16);
    }

    /** The most pages that memory and the drive leave to this fault. */
    private int allowance() {
      long pages = Math.min(horizon, LARGEST_WINDOW);
      pages = Math.min(pages, area.queue.allowance(fault, miss));
      if (full) {
        pages = Math.min(pages, reader.credit / PAGE_COSTS);
      }
      return (int) pages;
    }

    /** Reads outward on one side of a trail, as far as the odds beat the price. */
    private void readAlong(Trail trail, int side) {
      boolean slow = area.queue.isSlow(fault);
      int rings = 0;
      while (rings < (slow ? Odds.RINGS : Odds.RINGS - 1) && profit(trail, side, rings) >= 0) {
        rings++;
      }
      int step = side == Odds.AHEAD ? trail.step() : -trail.step();
      if (rings == 0 || (!miss && !needsRefill(trail.unit(), step, Odds.edge(rings - 1)))) {
        return;
      }
      // Each page of a stride needs a request, so it would take the quota of those who share it.
      boolean mayRequest = Math.abs(step) == 1 || rotating || !area.queue.isShared(fault);
      // A page on the way to one that pays for a request would later need one of its own.
      int paying = rings;
      while (paying > 0 && profit(trail, side, paying - 1) < PRICE_OF_SLOW_REQUEST) {
        paying--;
      }
      int previous = fault.slot();
      int steps = 1;
      for (int ring = 0; ring < rings; ring++) {
        boolean paysRequest = !slow || (mayRequest && ring < paying);
        for (; steps <= Odds.edge(ring) && reads.size() < most; steps++) {
          Candidate page = candidate(trail.unit(), steps * step).orElse(null);
          if (page != null && (paysRequest || merges(page, previous))) {
            reads.add(new Read(trail.unit(), (long) steps * step, 0));
            previous = page.slot();
          }
        }
      }
    }

    /** By how much the chance of a ring's pages exceeds their price. */
    private int profit(Trail trail, int side, int ring) {
      int price = PRICE_OF_PAGE;
      if (!miss) { // A miss submits its reads while it waits anyway, but a hit is held up.
        price += PRICE_OF_DELAY;
      }
      if (!rotating && area.queue.isSlow(fault)) {
        price += PRICE_OF_SLOW_PAGE;
      }
      if (area.queue.isBusy(fault)) {
        price += PRICE_OF_QUEUE;
      }
      if (full) {
        price += rotating ? PRICE_OF_DISK_EVICTION : PRICE_OF_EVICTION;
      }
      return reader.odds.chance(trail, side, ring) - price;
    }

    /** Whether a page can share the request of the previous one, or on a disk its seek. */
    private boolean merges(Candidate page, int previousSlot) {
      return (miss || !reads.isEmpty())
          && Math.abs(page.slot() - previousSlot) <= (rotating ? 64 : 1);
    }

    /** A hit waits until half of the lead is used up, so that its reads merge. */
    private boolean needsRefill(Unit unit, int step, int reach) {
      int half = (reach + 1) / 2;
      return most >= Math.min(half, 8) && candidate(unit, half * step).isPresent();
    }

    /**
     * Reads the slots around a miss without any odds. While memory is free, they cost only their
     * transfer, and even a random reader comes to some of them in the end. On flash, that transfer
     * delays the next miss, so it must be earned.
     */
    private void readAround() {
      int reach = area.queue.cheapNeighbors(fault);
      reach = rotating ? reach : Math.min(reach, reader.guesses / 2);
      boolean splitsAtGap = area.queue.isSlow(fault) && !rotating;
      for (int step = 1; step >= -1; step -= 2) {
        for (int steps = 1; steps <= reach && reads.size() < most; steps++) {
          if (candidate(Unit.SLOTS, steps * step).isPresent()) {
            reads.add(new Read(Unit.SLOTS, (long) steps * step, 0));
            reader.guesses -= rotating ? 0 : 1;
          } else if (splitsAtGap) {
            break;
          }
        }
      }
    }

    /** Reads for a whole convoy: the fault's block of slots and both of its neighbors. */
    private Reads readBlocks() {
      int first = -Convoy.BLOCK - fault.slot() % Convoy.BLOCK;
      for (int distance = first; distance < first + 3 * Convoy.BLOCK; distance++) {
        if (fault.slotAt(distance).filter(Candidate::onDrive).isPresent()) {
          reads.add(new Read(Unit.SLOTS, distance, 0));
        }
      }
      return Reads.of(reads);
    }

    /**
     * A slot may hold anybody's page, and {@link Fault#room} is only that of the fault's cgroup.
     */
    private Optional<Candidate> candidate(Unit unit, int distance) {
      Optional<Candidate> page =
          unit == Unit.PAGES
              ? fault.pageAt(distance)
              : fault.slotAt(distance).filter(Candidate::sameCgroup);
      return page.filter(Candidate::onDrive);
    }
  }
}
