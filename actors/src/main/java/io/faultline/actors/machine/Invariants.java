package io.faultline.actors.machine;

import io.faultline.actors.filemap.FilePages;
import io.faultline.actors.memory.FileSet;
import io.faultline.actors.memory.Frames;
import io.faultline.actors.memory.Group;
import io.faultline.actors.swap.AreaSlots;
import io.faultline.actors.swap.CachedFrames;
import io.faultline.actors.swap.SlotTable;
import io.faultline.actors.swap.SwapCharges;
import io.faultline.actors.vma.PageTable;
import io.faultline.actors.vma.VmaState;
import io.faultline.actors.vma.WrongContent;
import io.faultline.actors.zswap.ZswapEntries;
import io.faultline.actors.zswap.ZswapPool;
import io.faultline.config.GroupSpec;
import io.faultline.config.GroupTree;
import io.faultline.protocol.SwapEntry;
import io.faultline.protocol.table.SparseBits;
import io.faultline.protocol.table.SparseInts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.IntToLongFunction;

/**
 * Conservation: what can be checked of a machine whenever no message is under way. Every check
 * walks the whole machine.
 */
final class Invariants {

  private static final int NOWHERE = -1;

  /** Free slots are skipped in blocks of this many. */
  private static final int BLOCK = 64;

  private final MachineState machine;
  private final GroupTree tree;
  private final Frames frames;
  private final SlotTable slotTable;
  private String violation = "";

  Invariants(MachineState machine) {
    this.machine = machine;
    this.tree = machine.experiment.groupTree();
    this.frames = machine.memory.frames();
    this.slotTable = machine.swapCache.slots();
  }

  /** Checks everything. */
  List<Invariant> check() {
    List<Invariant> results = new ArrayList<>();
    check(results, "every page is in exactly one place", this::checkPages);
    check(
        results, "every slot in use is referred to, and by as many as it counts", this::checkSlots);
    check(
        results,
        "frames used + free = total, and groups use what they are charged",
        this::checkFrames);
    if (machine.folios.any()) {
      check(
          results,
          "every large folio is one unit in memory and in the swap cache",
          new FolioInvariant(machine, this::violated)::check);
    }
    if (machine.zswap != null) {
      check(
          results,
          "zswap's pool is the sum of its entries, each of a slot in use",
          () -> checkZswap(machine.zswap));
    }
    check(
        results,
        "hits earned = hits spent + pending",
        new HitsBalance(machine, this::violated)::check);
    check(results, "what is read back is what was last written", this::checkContents);
    return results;
  }

  private void check(List<Invariant> results, String name, Runnable check) {
    violation = "";
    check.run();
    results.add(new Invariant(name, violation.isEmpty(), violation));
  }

  private void violated(String text) {
    if (violation.isEmpty()) {
      violation = text;
    }
  }

  private void violated(VmaState vma, int page, String what) {
    violated("page " + page + " of " + vma.name() + what);
  }

  private void violated(long entry, String what) {
    violated("slot " + SwapEntry.toString(entry) + what);
  }

  private void checkPages() {
    int[] mapped = new int[frames.bound()];
    Arrays.fill(mapped, NOWHERE);
    for (VmaState vma : machine.vmas) {
      PageTable table = vma.table();
      for (int page = 0; page < table.pages(); page++) {

        if (table.present(page)) {
          checkPresent(vma, page, mapped);
        } else if (table.swapped(page)
            && !table.inFault(page)
            && slotTable.count(table.entry(page)) == 0) {
          violated(
              vma,
              page,
              " is in slot " + SwapEntry.toString(table.entry(page)) + ", which is free");
        } else if (table.entry(page) == SwapEntry.NONE && table.tag(page) != 0) {
          violated(vma, page, " was written but is neither in memory nor on swap");
        }
      }
    }
    if (!anyCharge()) {
      checkOwners(mapped);
    }
  }

  private boolean anyCharge() {
    if (machine.swapCache.plugs().awaitsFrame()
        || machine.swapDevices.files.stream().anyMatch(file -> file.pages().awaitsFrames())) {
      return true;
    }
    for (VmaState vma : machine.vmas) {
      if (vma.beingCharged()) {
        return true;
      }
      if (vma.anyFault()) {
        return true;
      }
    }
    return false;
  }

  /**
   * A frame without an owner is on its way to a fault or to a VMA that is populated, or lost. One
   * that reclaim holds is freed with the rest of its batch.
   */
  private void checkOwners(int[] mapped) {
    for (int frame = 0; frame < mapped.length; frame++) {
      if (frames.inUse(frame)
          && mapped[frame] == NOWHERE
          && !frames.gone(frame)
          && !frames.isolated(frames.head(frame))
          && !inFile(frame)
          && !frames.inPool(frame)
          && slotTable.frames().entry(frame) == SwapEntry.NONE) {
        violated("frame " + frame + " is in use, but no page table and no slot has it");
      }
    }
  }

  private boolean inFile(int frame) {
    if (frames.file(frame) && frames.vma(frame) != Frames.NONE) {
      FilePages file =
          machine.swapDevices.files.get(frames.vma(frame) - machine.vmas.size()).pages();
      return file.frame(frames.page(frame)) == frame || file.locked(frames.page(frame));
    }
    FileSet files = machine.memory.groups().get(frames.group(frame)).files();
    return files != null && frames.file(frame) && files.frame(frames.page(frame)) == frame;
  }

  private void checkPresent(VmaState vma, int page, int[] mapped) {
    int frame = vma.table().frame(page);
    long entry = vma.table().entry(page);
    if (frame >= mapped.length) {
      violated(vma, page, " maps frame " + frame + ", which was never in use");
      return;
    }
    int samePage = vma.table().firstPte(page);
    if (mapped[frame] != NOWHERE && mapped[frame] != samePage) {
      violated(vma, page, " shares frame " + frame);
    }
    mapped[frame] = samePage;
    if (!frames.inUse(frame) || frames.gone(frame) || !isKnownAt(frame, vma, samePage)) {
      violated(vma, page, " maps frame " + frame + ", which is not its own");
    }
    if (entry != SwapEntry.NONE && slotTable.frame(entry) != frame) {
      violated(vma, page, " is backed by a slot that the swap cache does not have");
    }
  }

  /** Where memory does not know who maps a frame, the swap cache does. */
  private boolean isKnownAt(int frame, VmaState vma, int samePage) {
    CachedFrames cached = slotTable.frames();
    boolean toMemory = frames.vma(frame) != Frames.NONE;
    int owner = toMemory ? frames.vma(frame) : cached.vma(frame);
    int page = toMemory ? frames.page(frame) : cached.page(frame);
    return owner == vma.vma() && vma.table().firstPte(page) == samePage;
  }

  private void checkSlots() {
    machine.swapDevices.zram.forEach(pool -> pool.violation().ifPresent(this::violated));
    int[] bounds = new int[machine.areas.size()];
    Arrays.setAll(
        bounds, area -> Math.max(slotTable.bound(area), machine.slots.areas().slots(area).bound()));
    SparseInts[] references = SparseInts.tables(bounds.length);
    SparseInts[] inFault = SparseInts.tables(bounds.length);
    for (VmaState vma : machine.vmas) {
      if (!countReferences(vma.table(), bounds, references, inFault)) {
        return;
      }
    }
    long[] ofGroups = new long[tree.size()];
    SparseBits[] withCpu = new SparseBits[references.length];
    Arrays.setAll(withCpu, area -> new SparseBits());
    machine.slots.forEachCached(e -> withCpu[SwapEntry.area(e)].set(SwapEntry.slot(e)));
    machine.slots.forEachReturning(e -> withCpu[SwapEntry.area(e)].set(SwapEntry.slot(e)));
    for (int area = 0; area < references.length; area++) {
      if (withCpu[area].length() > bounds[area]) {
        violated(
            SwapEntry.of(area, withCpu[area].length() - 1), " is with a CPU but not allocated");
      }
      checkArea(area, bounds[area], references[area], inFault[area], withCpu[area], ofGroups);
    }
    long[] ofSubtrees = new long[ofGroups.length];
    for (int group = 0; group < ofGroups.length; group++) {
      for (int at = group; at != GroupTree.ROOT; at = tree.parent(at)) {
        ofSubtrees[at] += ofGroups[group];
      }
    }
    checkSwapCharges(ofSubtrees);
  }

  /** Counts the ptes that refer to each slot. Returns false if one refers to an unknown slot. */
  private boolean countReferences(
      PageTable table, int[] bounds, SparseInts[] references, SparseInts[] inFault) {
    for (int page = 0, pages = table.pages(); page < pages; page++) {
      if (table.swapped(page)) {
        long entry = table.entry(page);
        int area = SwapEntry.area(entry);
        int slot = SwapEntry.slot(entry);
        if (slot >= bounds[area]) {
          violated(entry, " was never used, but a pte refers to it");
          return false;
        }
        references[area].add(slot, 1);
        if (table.inFault(page)) {
          inFault[area].add(slot, 1);
        }
      }
    }
    return true;
  }

  /**
   * Checks every slot of an area, and counts those in use by cgroup. Most slots are either free or
   * only on swap, and the loop accepts these two states without a call.
   */
  private void checkArea(
      int area,
      int bound,
      SparseInts references,
      SparseInts inFault,
      SparseBits withCpu,
      long[] ofGroups) {
    AreaSlots allocator = machine.slots.areas().slots(area);
    SwapCharges charges = machine.swapCache.charges();
    long header = SwapEntry.of(area, 0);
    BitSet blocks =
        usedBlocks(
            bound,
            allocator::nextAllocated,
            withCpu::nextSetBit,
            slot -> references.next(slot, bound),
            slot -> slotTable.nextInUse(header + slot, header + bound) - header,
            slot -> charges.nextInZram(header + slot, header + bound) - header);
    for (int block = blocks.nextSetBit(0); block >= 0; block = blocks.nextSetBit(block + 1)) {
      int end = (int) Math.min(bound, (block + 1L) * BLOCK);
      for (int slot = Math.max(1, block * BLOCK); slot < end; slot++) {
        long entry = header + slot;
        int ptes = references.get(slot);
        boolean isWithCpu = withCpu.get(slot);
        boolean allocated = allocator.isAllocated(slot);
        boolean plain;
        if (slotTable.free(entry)) {
          plain = ptes == 0 && allocated == isWithCpu && !charges.inZram(entry);
        } else {
          plain =
              slotTable.count(entry) == ptes && !slotTable.cached(entry) && allocated && !isWithCpu;
          ofGroups[slotTable.group(entry)]++;
        }
        if (!plain) {
          checkSlot(entry, ptes - inFault.get(slot), ptes, isWithCpu, allocator);
        }
      }
    }
  }

  /**
   * The blocks in which any table has a slot that is not free.
   *
   * @param tables each gives its first such slot from a given one on, or else -1 or the bound
   */
  private static BitSet usedBlocks(int bound, IntToLongFunction... tables) {
    BitSet blocks = new BitSet();
    for (IntToLongFunction next : tables) {
      long slot = next.applyAsLong(1);
      while (slot >= 0 && slot < bound) {
        blocks.set((int) (slot / BLOCK));
        slot = next.applyAsLong((int) Math.min(bound, (slot / BLOCK + 1) * BLOCK));
      }
    }
    return blocks;
  }

  /**
   * A slot's count may fall behind its references by the ptes in a fault: one whose task waits for
   * a processor with its page has given its reference up already.
   */
  private void checkSlot(
      long entry, int settled, int references, boolean withCpu, AreaSlots allocator) {
    int count = slotTable.count(entry);
    boolean cached = slotTable.cached(entry);
    if (count < settled || count > references) {
      violated(entry, " counts " + count + " ptes, but " + references + " refer to it");
    }
    boolean inUse = count > 0 || cached;
    int frame = slotTable.frame(entry);
    if (cached
        && frame >= 0
        && !(frames.inUse(frame) && slotTable.frames().entry(frame) == entry)) {
      violated(entry, " is cached in frame " + frame + ", which is not its own");
    }
    if (!inUse && machine.swapCache.charges().inZram(entry)) {
      violated(entry, " is free, and zram has it");
    }
    if (inUse && withCpu) {
      violated(entry, " is in use and with a CPU");
    }
    if (allocator.isAllocated(SwapEntry.slot(entry)) != (inUse || withCpu)) {
      violated(
          entry, (inUse || withCpu ? " is in use but not allocated" : " is allocated but unused"));
    }
  }

  private void checkFrames() {
    long[] usage = new long[machine.memory.groups().size()];
    long used = 0;
    long inPools = 0;
    for (int frame = 0; frame < frames.bound(); frame++) {
      if (frames.inUse(frame)) {
        used++;
        inPools += frames.inPool(frame) ? 1 : 0;
        usage[frames.group(frame)]++;
      }
    }
    long compressed =
        machine.swapCache.charges().zramPages()
            + (machine.zswap == null ? 0 : machine.zswap.frames());
    if (inPools != compressed && frames.free() > 0) {
      violated("zswap and zram have " + compressed + " pages in " + inPools + " frames");
    }
    if (used + frames.inSlab() + frames.inTables() + frames.free() != frames.total()) {
      violated(used + " frames used + " + frames.free() + " free is not " + frames.total());
    }
    checkGroups(usage);
  }

  /**
   * A cgroup's usage is that of its subtree. Only zswap and dying tasks may exceed a limit.
   *
   * @param own the frames of each cgroup alone
   */
  private void checkGroups(long[] own) {
    List<Group> groups = machine.memory.groups();
    long[] uses = new long[own.length];
    for (int i = 0; i < own.length; i++) {
      int at = i;
      do {
        uses[at] += own[i] + groups.get(i).compressed();
        at = tree.parent(at);
      } while (at > GroupTree.ROOT);
    }
    for (int i = 0; i < uses.length; i++) {
      Group group = groups.get(i);
      if (group.usage() != uses[i]) {
        violated(
            "cgroup " + group.name() + " is charged " + group.usage() + " and uses " + uses[i]);
      } else if (group.peak() > Math.max(group.limit(), group.usageWhenLimited())
          && machine.zswap == null
          && machine.victims.isEmpty()) {
        violated("cgroup " + group.name() + " used " + group.peak() + " pages, above memory.max");
      }
    }
  }

  /**
   * A cgroup is charged for the slots of its subtree, within its limit.
   *
   * @param slots the slots in use of each cgroup, including its descendants
   */
  private void checkSwapCharges(long[] slots) {
    for (int i = 1; i < slots.length; i++) {
      GroupSpec group = machine.experiment.groups().get(i - 1);
      long charged = machine.swapCache.charges().used(i);
      if (charged != slots[i] || charged > group.limits().swapMaxPages()) {
        violated(
            "cgroup " + group.name() + " is charged " + charged + " slots and uses " + slots[i]);
      }
    }
  }

  /** What the swap cache would tell a heuristic about a miss must be true. */
  private void checkHolders(ZswapEntries entries, long header, int slots) {
    long end = header + slots;
    for (long entry = slotTable.nextInUse(header + 1, end);
        entry < end;
        entry = slotTable.nextInUse(entry + 1, end)) {
      boolean present = entries.find(entry) != ZswapEntries.NONE;
      if (!slotTable.cached(entry) && slotTable.inZswap(entry) != present) {
        violated("zswap and the swap cache disagree on who has slot " + SwapEntry.toString(entry));
      }
    }
  }

  private void checkZswap(ZswapPool pool) {
    long[] bytes = new long[pool.groups()];
    int found = 0;
    for (int area = 0; area < machine.areas.size(); area++) {
      int max = slotTable.bound(area);
      ZswapEntries entries = pool.entries();
      for (int slot = entries.nextSlot(area, 1, max);
          slot < max;
          slot = entries.nextSlot(area, slot + 1, max)) {
        long swapEntry = SwapEntry.of(area, slot);
        int entry = entries.find(swapEntry);
        found++;
        bytes[entries.group(entry)] += entries.bytes(entry);
        if (slotTable.free(swapEntry)) {
          violated("zswap has slot " + SwapEntry.toString(swapEntry) + ", which is free");
        }
      }
      // Without the recheck, writeback can take a stale entry for the slot's own.
      if (pool.rules().rechecks()) {
        checkHolders(entries, SwapEntry.of(area, 0), max);
      }
    }
    long all = 0;
    for (int group = 0; group < bytes.length; group++) {
      all += bytes[group];
      if (bytes[group] != pool.bytes(group)) {
        violated("cgroup " + group + " has " + bytes[group] + " bytes, not " + pool.bytes(group));
      }
      if (machine.memory.groups().get(group).compressed() != pool.chargedPages(group)) {
        violated("cgroup " + group + " is not charged what it has in zswap");
      }
    }

    if (found != pool.entries().size() || all > 4096 * pool.pages()) {
      violated(found + " entries of " + all + " bytes are stored in " + pool.pages() + " pages");
    }
  }

  private void checkContents() {
    long wrong = machine.vmas.stream().mapToLong(each -> each.table().mismatches()).sum();
    VmaState vma = machine.firstWithWrongContent();
    if (vma != null) {
      WrongContent first = Objects.requireNonNull(vma.table().firstMismatch());
      violated(
          vma,
          first.page(),
          String.format(
              Locale.ROOT,
              " came back from slot %s with other content at %.3f us%s",
              SwapEntry.toString(first.entry()),
              first.nanos() / 1e3,
              wrong == 1 ? "" : ", and this happened " + wrong + " times in all"));
    }
  }
}
