package io.faultline.actors.vma;

import akka.actor.typed.ActorRef;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.Aged;
import io.faultline.protocol.MemoryMessage.Evicted;
import io.faultline.protocol.MemoryMessage.Fate;
import io.faultline.protocol.MemoryMessage.Reference;
import io.faultline.protocol.MemoryMessage.Walked;
import io.faultline.protocol.SwapCacheMessage;
import io.faultline.protocol.SwapCacheMessage.Evict;
import io.faultline.protocol.SwapCacheMessage.FreeSlots;
import io.faultline.protocol.SwapEntry;
import io.faultline.protocol.VmaMessage.Age;
import io.faultline.protocol.VmaMessage.AgeAndUnmap;
import io.faultline.protocol.VmaMessage.GiveUpSlot;
import io.faultline.protocol.VmaMessage.Unmap;
import io.faultline.protocol.VmaMessage.Walk;
import java.util.Arrays;

/** Answers reclaim about a VMA's page table (mm/rmap.c). */
final class Rmap {

  private static final int NOWHERE = -1;
  private static final int[] NO_FRAMES = {};

  private final VmaState state;
  private final PageTable table;
  private final YoungPages young;
  private final boolean accessesAreTold;
  private final ActorRef<MemoryMessage> memory;
  private final ActorRef<SwapCacheMessage> swapCache;

  Rmap(VmaState state, Vma.Surroundings outside) {
    this.accessesAreTold = outside.tellsAccesses(); // memory ignores young bits then
    this.state = state;
    this.table = state.table();
    this.young = new YoungPages(table);
    this.memory = outside.memory();
    this.swapCache = outside.swapCache();
  }

  /** {@code folio_referenced}: answered with {@link Aged}. */
  void age(Age age) {
    Reference[] references = new Reference[age.frames().length];
    int[] ptes = ptesOf(age.frames(), age.pages());
    young.clear();
    for (int i = 0; i < references.length; i++) {
      references[i] = reference(age.frames()[i], ptes[i]);
      if (age.lookAround() && !age.pastBatch() && references[i].young()) {
        young.lookAround(age.pages()[i]);
      }
    }
    for (int i = 0; age.lookAround() && age.pastBatch() && i < references.length; i++) {
      if (references[i].young()) {
        young.lookAround(age.pages()[i]);
      }
    }
    memory.tell(new Aged(age.job(), age.frames(), references, young.around(), young.densePmds()));
  }

  /** {@code folio_referenced}, and {@code try_to_unmap} as well if all old pages are clean. */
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
    Evict evict = onlyClean && clean != 0 ? unmapClean(asked, ptes, clean, references) : null;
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
      ptes[n] = unmap(frames[n], found[i], entries[n]);
    }
    return new Evict(
        asked.job(),
        frames,
        entries,
        new boolean[count],
        contents,
        ptes,
        state.group(),
        asked.evictionAge(),
        tiers);
  }

  /** {@code walk_mm} in this VMA: answered with {@link Walked}. */
  void walk(Walk walk) {
    young.walk(walk.pmds());
    memory.tell(
        new Walked(walk.job(), state.vma(), young.around(), young.densePmds(), young.looked()));
  }

  /** {@code folio_free_swap}: the page is dirty from now on. */
  void giveUpSlot(GiveUpSlot wanted) {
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
    int young = table.clearYoung(first) ? 1 : 0;
    for (int pte = first + table.rowPages(); pte < table.pages(); pte += table.rowPages()) {
      if (table.frame(pte) == frame) {
        mapped = pte;
        young += table.clearYoung(pte) ? 1 : 0;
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

  /** {@code try_to_unmap}: hands pages to the swap cache, and busy ones back to memory. */
  void unmap(Unmap unmap) {
    int asked = unmap.frames().length;
    int[] found = ptesOf(unmap.frames(), unmap.pages());
    int[] frames = new int[asked];
    long[] entries = new long[asked];
    boolean[] dirty = new boolean[asked];
    int[] contents = new int[asked];
    int[] ptes = new int[asked];
    int[] tiers = new int[asked];
    int[] busy = NO_FRAMES;
    int count = 0;
    int busyCount = 0;
    for (int i = 0; i < asked; i++) {
      int page = found[i];
      long slot = page == NOWHERE ? SwapEntry.NONE : table.entry(page);
      long entry = unmap.entries()[i] == SwapEntry.NONE ? slot : unmap.entries()[i];
      if (page == NOWHERE
          || table.locked(page)
          || entry == SwapEntry.NONE) { // swapoff freed the slot that the page had when it was aged
        if (busyCount == 0) {
          busy = new int[asked - i];
        }
        busy[busyCount++] = unmap.frames()[i];
        continue;
      }
      frames[count] = unmap.frames()[i];
      entries[count] = entry;
      dirty[count] = table.dirty(page);
      contents[count] = table.tag(page);
      tiers[count] = unmap.tiers()[i];
      ptes[count++] = unmap(frames[count - 1], page, entry);
    }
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
              all ? frames : Arrays.copyOf(frames, count),
              all ? entries : Arrays.copyOf(entries, count),
              all ? dirty : Arrays.copyOf(dirty, count),
              all ? contents : Arrays.copyOf(contents, count),
              all ? ptes : Arrays.copyOf(ptes, count),
              state.group(),
              unmap.evictionAge(),
              all ? tiers : Arrays.copyOf(tiers, count)));
    }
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
  private int unmap(int frame, int first, long entry) {
    table.unmap(first, entry);
    int ptes = 1;
    for (int pte = first + table.rowPages(); pte < table.pages(); pte += table.rowPages()) {
      if (table.frame(pte) == frame) {
        table.unmap(pte, entry);
        ptes++;
      }
    }
    state.wentToSlot(entry, first);
    return ptes;
  }
}
