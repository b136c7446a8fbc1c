package io.faultline.actors.vma;

import static io.faultline.protocol.MachineActor.unhandled;

import akka.actor.typed.ActorRef;
import io.faultline.protocol.Heads;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.Aged;
import io.faultline.protocol.MemoryMessage.Evicted;
import io.faultline.protocol.MemoryMessage.Fate;
import io.faultline.protocol.MemoryMessage.Reference;
import io.faultline.protocol.MemoryMessage.Release;
import io.faultline.protocol.MemoryMessage.Walked;
import io.faultline.protocol.SwapCacheMessage;
import io.faultline.protocol.SwapCacheMessage.Evict;
import io.faultline.protocol.SwapCacheMessage.FreeSlots;
import io.faultline.protocol.SwapEntry;
import io.faultline.protocol.VirtualClock;
import io.faultline.protocol.VmaMessage;
import io.faultline.protocol.VmaMessage.Age;
import io.faultline.protocol.VmaMessage.AgeAndUnmap;
import io.faultline.protocol.VmaMessage.GiveUpSlot;
import io.faultline.protocol.VmaMessage.Remap;
import io.faultline.protocol.VmaMessage.Unmap;
import io.faultline.protocol.VmaMessage.Walk;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Answers reclaim about a VMA's page table (mm/rmap.c). */
final class Rmap {

  private static final int NOWHERE = -1;
  private static final int[] NO_FRAMES = {};

  private final VmaState state;
  private final PageTable table;
  private final Recency recency;
  private final boolean countsHuge;
  private final YoungPages young;
  private final TlbBatch tlb;
  private final VirtualClock clock;
  private final IntPredicate isZero;
  private final boolean accessesAreTold;
  private final ActorRef<MemoryMessage> memory;
  private final ActorRef<SwapCacheMessage> swapCache;

  Rmap(VmaState state, Vma.Surroundings outside) {
    this.accessesAreTold = outside.tellsAccesses(); // memory ignores young bits then
    this.state = state;
    this.table = state.table();
    this.recency = state.recency();
    this.countsHuge = outside.folios().hasHuge() && recency.countsPmds();
    this.young = new YoungPages(table, recency, outside.folios().undercountsYoung());
    this.tlb = new TlbBatch(state, outside);
    this.clock = outside.clock();
    this.isZero = outside.folios().isZero();
    this.memory = outside.memory();
    this.swapCache = outside.swapCache();
  }

  /** Handles the messages of its group that {@link Vma} does not test for first. */
  void handle(VmaMessage.ReverseMap message) {
    if (message instanceof Age age) {
      age(age);
    } else if (message instanceof Unmap unmap) {
      unmap(unmap);
    } else if (message instanceof Walk walk) {
      walk(walk);
    } else if (message instanceof Remap remap) {
      remap(remap);
    } else if (message instanceof GiveUpSlot wanted) {
      giveUpSlot(wanted);
    } else {
      throw unhandled(message);
    }
  }

  /** {@code folio_referenced}: answered with {@link Aged}. */
  private void age(Age age) {
    int[] heads = Heads.distinct(age.heads());
    Reference[] references = new Reference[heads.length];
    int[] ptes = ptesOf(age.frames(), age.pages());
    boolean[] searched = new boolean[heads.length];
    young.clear();
    for (int folio = 0, from = 0, to; folio < heads.length; folio++, from = to) {
      to = Heads.end(age.heads(), from);
      searched[folio] = recency.isSearched(age.pages()[from]);
      references[folio] = reference(age.frames()[from], ptes[from]);
      for (int i = from + 1; i < to; i++) {
        references[folio] = together(references[folio], reference(age.frames()[i], ptes[i]));
      }
      if (age.lookAround() && !age.pastBatch() && searched[folio] && references[folio].young()) {
        young.lookAround(age.pages()[from], to - from);
      }
    }
    for (int folio = 0, from = 0, to;
        age.lookAround() && age.pastBatch() && folio < heads.length;
        folio++, from = to) {
      to = Heads.end(age.heads(), from);
      if (searched[folio] && references[folio].young()) {
        young.lookAround(age.pages()[from], to - from);
      }
    }
    memory.tell(new Aged(age.job(), heads, references, young.around(), young.densePmds()));
  }

  /** One young pte keeps a whole folio, and all its ptes in a process count as one reference. */
  private static Reference together(Reference one, Reference other) {
    if (one == other || one == Reference.YOUNG_IN_SEVERAL) {
      return one;
    } else if (other == Reference.YOUNG_IN_SEVERAL || (other.young() && !one.young())) {
      return other;
    } else if (one.young()) {
      return one;
    }
    return one == Reference.BUSY || other == Reference.BUSY
        ? Reference.BUSY
        : Reference.OLD_IN_PARTS;
  }

  /** {@code try_to_map_unused_to_zeropage} for each page of a folio that has been split. */
  private void remap(Remap remap) {
    int[] ptes = ptesOf(remap.frames(), remap.pages());
    IntStream.Builder freed = IntStream.builder();
    for (int i = 0; i < ptes.length; i++) {
      int first = ptes[i];
      if (first != NOWHERE
          && !table.locked(first)
          && table.entry(first) == SwapEntry.NONE
          && isZero.test(table.tag(first))) {
        for (int pte = first; pte < table.pages(); pte += table.rowPages()) {
          if (table.frame(pte) == remap.frames()[i]) {
            table.mapZeroPage(pte);
          }
        }
        freed.add(remap.frames()[i]);
      }
    }
    int[] frames = freed.build().toArray();
    if (frames.length > 0) {
      memory.tell(new Release(frames));
    }
  }

  /**
   * {@code folio_referenced}, and {@code try_to_unmap} as well if all old pages are clean and no
   * other message is pending. Memory cannot know the latter when it asks: in the same turn it may
   * ask other VMAs about the batch, or start another reclaim, and an early unmap would overtake
   * them.
   */
  void ageAndUnmap(AgeAndUnmap asked) {
    int[] frames = asked.frames();
    int[] ptes = ptesOf(frames, asked.pages());
    Reference[] references = new Reference[frames.length];
    long clean = 0;
    boolean onlyClean = true;
    for (int i = 0; i < frames.length; i++) {
      Reference reference = reference(frames[i], ptes[i]);
      references[i] = reference;
      if (reference == Reference.OLD_WITH_SLOT && !table.dirty(ptes[i])) {
        clean |= 1L << i;
      } else if (reference == Reference.OLD_WITH_SLOT || reference == Reference.OLD_WITHOUT_SLOT) {
        onlyClean = false;
      }
    }
    boolean atOnce = onlyClean && clean != 0 && clock.quietNanos() > 0;
    Evict evict = atOnce ? unmapClean(asked, ptes, clean, references) : null;
    memory.tell(new Aged(asked.job(), frames, references, NO_FRAMES, NO_FRAMES));
    if (evict != null) {
      swapCache.tell(evict);
    }
  }

  /** Unmaps pages whose slots hold what they do, a bit each, and notes that in the references. */
  private Evict unmapClean(AgeAndUnmap asked, int[] found, long clean, Reference[] references) {
    int count = Long.bitCount(clean);
    int[] frames = new int[count];
    long[] entries = new long[count];
    int[] contents = new int[count];
    int[] ptes = new int[count];
    int[] tiers = new int[count];
    long rest = clean;
    for (int n = 0; n < count; n++, rest &= rest - 1) {
      int i = Long.numberOfTrailingZeros(rest);
      references[i] = Reference.UNMAPPED;
      frames[n] = asked.frames()[i];
      entries[n] = table.entry(found[i]);
      contents[n] = table.tag(found[i]);
      tiers[n] = asked.tiers()[i];
      ptes[n] = unmap(frames[n], found[i], entries[n], false, true);
    }
    tlb.flush(asked.cpu());
    return new Evict(
        asked.job(),
        asked.cpu(),
        frames,
        frames,
        entries,
        new boolean[count],
        contents,
        ptes,
        state.group(),
        asked.evictionAge(),
        tiers,
        NO_FRAMES);
  }

  /** {@code walk_mm} in this VMA: answered with {@link Walked}. */
  private void walk(Walk walk) {
    young.walk(walk.pmds());
    memory.tell(
        new Walked(walk.job(), state.vma(), young.around(), young.densePmds(), young.looked()));
  }

  /** {@code folio_free_swap}: the page is dirty from now on. */
  private void giveUpSlot(GiveUpSlot wanted) {
    int page = wanted.page();
    if (table.present(page)
        && table.entry(page) == wanted.entry()
        && !table.locked(page)
        && !table.onSlotElsewhere(page, wanted.entry())) {
      table.forgetSlot(page);
      swapCache.tell(new FreeSlots(wanted.cpu(), new long[] {wanted.entry()}));
    }
  }

  private Reference reference(int frame, int first) {
    if (first == NOWHERE || table.locked(first)) {
      return Reference.BUSY;
    }
    int mapped = first;
    int young = clearYoung(first);
    for (int pte = first + table.rowPages(); pte < table.pages(); pte += table.rowPages()) {
      if (table.frame(pte) == frame) {
        mapped = pte;
        young += clearYoung(pte);
      }
    }
    boolean slot = table.entry(mapped) != SwapEntry.NONE;
    if (young == 0 || accessesAreTold) {
      return slot ? Reference.OLD_WITH_SLOT : Reference.OLD_WITHOUT_SLOT;
    } else if (young > 1) {
      return Reference.YOUNG_IN_SEVERAL;
    }
    return slot ? Reference.YOUNG_WITH_SLOT : Reference.YOUNG;
  }

  /** Returns 1 if the pte was young, and the advice of its mapping lets that count. */
  private int clearYoung(int pte) {
    boolean counts = recency.counts(pte) || (countsHuge && table.pmds().isHuge(pte));
    recency.cleared(pte);
    return table.clearYoung(pte) && counts ? 1 : 0;
  }

  /** {@code try_to_unmap}: hands pages to the swap cache, and busy ones back to memory. */
  private void unmap(Unmap unmap) {
    int asked = unmap.frames().length;
    int[] found = ptesOf(unmap.frames(), unmap.pages());
    int[] frames = new int[asked];
    long[] entries = new long[asked];
    boolean[] dirty = new boolean[asked];
    int[] contents = new int[asked];
    int[] ptes = new int[asked];
    int[] tiers = new int[asked];
    int[] heads = new int[asked];
    int[] busy = NO_FRAMES;
    int count = 0;
    int busyCount = 0;
    for (int from = 0, to; from < asked; from = to) {
      to = Heads.end(unmap.heads(), from);
      boolean possible = true;
      boolean written = false;
      for (int i = from; i < to && possible; i++) {
        possible = canUnmap(found[i], unmap.entries()[i]);
        written |= possible && table.dirty(found[i]);
      }
      if (!possible) {
        busy = busyCount == 0 ? new int[asked - from] : busy;
        busy[busyCount++] = unmap.heads()[from];
        continue;
      }
      for (int i = from; i < to; i++, count++) {
        int page = found[i];
        frames[count] = unmap.frames()[i];
        heads[count] = unmap.heads()[i];
        entries[count] =
            unmap.entries()[i] == SwapEntry.NONE ? table.entry(page) : unmap.entries()[i];
        dirty[count] = table.dirty(page);
        contents[count] = table.tag(page);
        tiers[count] = unmap.tiers()[i];
        ptes[count] = unmap(frames[count], page, entries[count], written, i == from);
      }
    }
    tlb.flush(unmap.cpu());
    if (busyCount > 0) {
      Fate[] fates = new Fate[busyCount];
      Arrays.fill(fates, Fate.BUSY);
      memory.tell(new Evicted(unmap.job(), Arrays.copyOf(busy, busyCount), fates));
    }
    if (count > 0) {
      boolean all = count == asked;
      swapCache.tell(
          new Evict(
              unmap.job(),
              unmap.cpu(),
              all ? frames : Arrays.copyOf(frames, count),
              all ? heads : Arrays.copyOf(heads, count),
              all ? entries : Arrays.copyOf(entries, count),
              all ? dirty : Arrays.copyOf(dirty, count),
              all ? contents : Arrays.copyOf(contents, count),
              all ? ptes : Arrays.copyOf(ptes, count),
              state.group(),
              unmap.evictionAge(),
              all ? tiers : Arrays.copyOf(tiers, count),
              unmap.pinned()));
    }
  }

  /** A page needs one slot, old or new. Swapoff may have freed the one it had when it was aged. */
  private boolean canUnmap(int page, long newEntry) {
    return page != NOWHERE
        && !table.locked(page)
        && (table.entry(page) == SwapEntry.NONE) != (newEntry == SwapEntry.NONE);
  }

  /**
   * The first pte that maps each frame at its page. The page table is read in a loop of its own, in
   * which the processor fetches many of its lines at once.
   */
  private int[] ptesOf(int[] frames, int[] pages) {
    boolean copied = false;
    int[] ptes = pages; // which they are unless a page has gone or a fork has it

    for (int i = 0; i < ptes.length; i++) {
      int first = table.firstPte(pages[i]);
      int pte = table.frame(first) == frames[i] ? first : pteOf(frames[i], first);
      if (pte != pages[i]) {
        ptes = copied ? ptes : pages.clone();
        copied = true;
        ptes[i] = pte;
      }
    }
    return ptes;
  }

  /** Finds the pte that maps a frame at a page, in any row. */
  private int pteOf(int frame, int page) {
    for (int pte = table.firstPte(page); pte < table.pages(); pte += table.rowPages()) {
      if (table.frame(pte) == frame) {
        return pte;
      }
    }
    return NOWHERE;
  }

  /** Replaces all ptes of a frame and returns their number. */
  private int unmap(int frame, int first, long entry, boolean written, boolean isHead) {
    clear(first, entry, written, isHead);
    int ptes = 1;
    for (int pte = first + table.rowPages(); pte < table.pages(); pte += table.rowPages()) {
      if (table.frame(pte) == frame) {
        clear(pte, entry, written, isHead);
        ptes++;
      }
    }
    state.wentToSlot(entry, first);
    return ptes;
  }

  private void clear(int pte, long entry, boolean written, boolean isHead) {
    if (isHead) {
      tlb.add(pte);
    }
    table.unmap(pte, entry, written);
  }
}
