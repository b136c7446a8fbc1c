package io.faultline.protocol;

import akka.actor.typed.ActorRef;
import io.faultline.protocol.MemoryMessage.Evicted;

/** What can be said to the swap cache. */
public sealed interface SwapCacheMessage
    permits SwapCacheMessage.Lookup,
        SwapCacheMessage.LookupRun,
        ShrinkZsmalloc,
        SwapCacheMessage.LookupFolio,
        SwapCacheMessage.MapFolio,
        SwapCacheMessage.Unplugged,
        SwapCacheMessage.Unuse,
        SwapCacheMessage.FreeSlots,
        SwapCacheMessage.SlotsSearched,
        SwapCacheMessage.Reuse,
        SwapCacheMessage.Duplicate,
        SwapCacheMessage.FreeEntries,
        SwapCacheMessage.FreeRanges,
        SwapCacheMessage.Unmapped,
        SwapCacheMessage.FreeUnreferenced,
        SwapCacheMessage.NextInUse,
        SwapCacheMessage.ReadWindow,
        SwapCacheMessage.ReadEntries,
        SwapCacheMessage.ReadCompleted,
        SwapCacheMessage.WriteCompleted,
        SwapCacheMessage.Evict,
        SwapCacheMessage.WhoMaps,
        SwapCacheMessage.Drop,
        SwapCacheMessage.AwaitReads,
        SwapCacheMessage.AtLimit,
        SwapCacheMessage.RaceSlept,
        SwapCacheMessage.CountSwap,
        SwapCacheMessage.SwapFull,
        SwapCacheMessage.ReclaimSlots,
        SwapCacheMessage.Stored,
        SwapCacheMessage.Loaded,
        SwapCacheMessage.InZswap,
        SwapCacheMessage.WriteBack,
        SwapCacheMessage.WriteBackRechecked,
        SwapCacheMessage.BeginZramRequests,
        SwapCacheMessage.ZramRequestDue,
        SwapCacheMessage.ZramWorked,
        SwapCacheMessage.Scheduled,
        Charged {

  /** Admits {@link Dispatched}, which several protocols share. */
  sealed interface Scheduled extends SwapCacheMessage permits Dispatched {}

  /**
   * Looks up the page of a fault. A hit is answered by {@link VmaMessage.Found}, or by {@link
   * VmaMessage.PageReady} once the page has been read; a miss goes to whoever decides the window.
   */
  record Lookup(SwapFault fault) implements SwapCacheMessage {}

  /**
   * The lookups of loads from neighbouring pages, between which nothing else can happen. Those that
   * hit the pages of one window are answered by {@link VmaMessage.FoundRun}; if the first does not,
   * this is its {@link Lookup}.
   *
   * @param fault on the first page
   * @param entries of that page and of those that follow it
   */
  record LookupRun(SwapFault fault, long[] entries) implements SwapCacheMessage {}

  /**
   * A {@link Lookup} whose miss may read a large folio.
   *
   * @param sizes those for which the ptes around the page hold slots in order, in pages: a sum of
   *     powers of two
   * @param countsBusy whether a size that a slot does not allow counts as {@code swpin_fallback}
   * @param reclaims as in {@link MemoryMessage.ChargeFolio}
   */
  record LookupFolio(SwapFault fault, int sizes, boolean countsBusy, boolean reclaims)
      implements SwapCacheMessage {

    /** The same without a size and the larger ones. */
    public LookupFolio below(int pages) {
      return new LookupFolio(fault, sizes & (pages - 1), countsBusy, reclaims);
    }
  }

  /** A fault has handed its reads to the drives, and turns to its own page. */
  record Unplugged(SwapFault fault) implements SwapCacheMessage {}

  /**
   * Maps the other pages of a fault's folio; answered with {@link VmaMessage.FolioMapped}.
   *
   * @param pages of the VMA; each is as far from the fault's page as its slot is from the fault's
   * @param exclusive whether these and the fault's are all the ptes that refer to the folio
   */
  record MapFolio(SwapFault fault, int[] pages, boolean exclusive) implements SwapCacheMessage {}

  /**
   * Brings in a page for {@code swapoff}, by given rules, waiting for its writeback too. Answered
   * as a lookup is, or by {@link VmaMessage.NoMemory}.
   */
  record Unuse(SwapFault fault, UnuseRules rules) implements SwapCacheMessage {}

  /**
   * Frees slots whose page is mapped and in the swap cache ({@code try_to_free_swap}), at once or
   * after its writeback. Their VMA has forgotten them already.
   *
   * @param cpu processor whose return list takes them
   * @param entries the slots
   */
  record FreeSlots(int cpu, long[] entries) implements SwapCacheMessage {}

  /**
   * A store to a page that is mapped and in the swap cache: frees its slot if no other pte refers
   * to it, unless the page is being written ({@code reuse_swap_page}, up to v5.17). Answered with
   * {@link VmaMessage.Reused}.
   */
  record Reuse(SwapFault fault) implements SwapCacheMessage {}

  /**
   * Ptes that held swap entries have been copied ({@code swap_duplicate}).
   *
   * @param entries the entry of each copy
   */
  record Duplicate(long[] entries) implements SwapCacheMessage {}

  /**
   * Ptes that held swap entries are gone ({@code free_swap_and_cache}). Where nothing else refers
   * to a slot it is free, and its page leaves the swap cache unless it is locked or under
   * writeback; then reclaim finds it later.
   *
   * @param cpu processor whose return list takes the slots
   * @param entries the entry of each pte
   */
  record FreeEntries(int cpu, long[] entries) implements SwapCacheMessage {}

  /**
   * The same, except that consecutive slots which nothing else uses bypass the return list ({@code
   * __swap_entries_free}).
   */
  record FreeRanges(int cpu, long[] entries) implements SwapCacheMessage {}

  /**
   * The last ptes that mapped pages of the swap cache are gone ({@code free_page_and_swap_cache}).
   * Where no pte refers to the slot either the page goes, unless it is under writeback.
   *
   * @param cpu processor whose return list takes the slots
   * @param entries the slots
   */
  record Unmapped(int cpu, long[] entries) implements SwapCacheMessage {}

  /**
   * Drops the pages of an area that are in the swap cache and that nothing else refers to: the end
   * of a pass of swapoff.
   *
   * @param area index of the area
   * @param cpu processor whose return list takes the slots
   */
  record FreeUnreferenced(int area, int cpu) implements SwapCacheMessage {}

  /**
   * Asks for the next slot of an area that a pte or the swap cache refers to ({@code
   * find_next_to_unuse}).
   *
   * @param after a slot of the area; the answer lies behind it
   * @param replyTo told {@link SwapoffMessage.NextSlot}
   */
  record NextInUse(long after, ActorRef<? super SwapoffMessage.NextSlot> replyTo)
      implements SwapCacheMessage {}

  /**
   * Reads the aligned block of slots around the entry of a fault that missed: cluster readahead.
   * Slots that are free or cached by now are left out.
   *
   * @param window number of slots; 1 reads the entry alone
   * @param stride distance between the slots; 0 for the aligned block, whose window is a power of
   *     two
   * @param behind slots before the entry in the direction of the stride
   * @param stolen whether it took hits to open the window, and others earned all of them
   */
  record ReadWindow(SwapFault fault, int window, long stride, int behind, boolean stolen)
      implements SwapCacheMessage {}

  /**
   * Reads given entries for a fault that missed: VMA readahead. Entries that are free or cached by
   * now are left out.
   *
   * @param entries the window in ascending order of addresses, the fault's own entry included
   * @param stolen whether it took hits to open the window, and others earned all of them
   */
  record ReadEntries(SwapFault fault, long[] entries, boolean stolen) implements SwapCacheMessage {}

  /**
   * Pages have been read from a block device: all or some of those that one {@link
   * BlockDeviceMessage.Read} named, in no promised order.
   *
   * @param requestId as in the read
   * @param pages addresses on the device, in pages
   * @param contents the tag last written to each of {@code pages}, 0 where nothing ever was
   */
  record ReadCompleted(long requestId, int[] pages, int[] contents)
      implements SwapCacheMessage, VmaMessage {}

  /**
   * Pages are on the block device: all or some of those that one {@link BlockDeviceMessage.Write}
   * named, in no promised order.
   *
   * @param requestId as in the write
   * @param pages addresses on the device, in pages
   */
  record WriteCompleted(long requestId, int[] pages) implements SwapCacheMessage, VmaMessage {}

  /**
   * Pages have been unmapped by reclaim. The swap cache takes them in where they are new, drops
   * those whose slot holds the same, writes the others, and answers memory with {@link Evicted}.
   *
   * @param job reclaim that unmapped them
   * @param cpu the CPU that it runs on
   * @param frames frames that hold the pages
   * @param heads see {@link Heads}
   * @param entries their slots
   * @param dirty whether the page differs from what its slot holds
   * @param contents tags of what the pages hold
   * @param ptes how many ptes of each page were replaced by its entry
   * @param group group that the pages are charged to
   * @param evictionAge age of the group's LRU lists, kept for the refault
   * @param tiers tier of each page among generations, else 0; kept as well
   */
  record Evict(
      int job,
      int cpu,
      int[] frames,
      int[] heads,
      long[] entries,
      boolean[] dirty,
      int[] contents,
      int[] ptes,
      int group,
      int evictionAge,
      int[] tiers)
      implements SwapCacheMessage {}

  /**
   * Reclaim looks at frames of which it has not been told who maps them; answered with {@link
   * MemoryMessage.MappedBy}.
   */
  record WhoMaps(int job, int[] frames) implements SwapCacheMessage {}

  /**
   * Drops folios that nobody has mapped, unless they are locked or in use; answered with {@link
   * Evicted}.
   *
   * @param heads see {@link Heads}
   */
  record Drop(int job, int cpu, int[] frames, int[] heads, int evictionAge, int[] tiers)
      implements SwapCacheMessage {}

  /**
   * A CPU has taken slots from one area, for which it needs the locks of the area.
   *
   * @param entry one of the slots
   * @param searches the calls of the area's allocator
   * @param fragmented the slots that were found while the area had no free cluster
   * @param listOperations how often the lists of clusters were used since the last such message
   */
  record SlotsSearched(
      int cpu, long entry, int searches, int slots, int fragmented, int listOperations)
      implements SwapCacheMessage {}

  /**
   * Less, or no longer less, than half of all slots are free ({@code vm_swap_full}).
   *
   * @param full whether swap is more than half full
   */
  record SwapFull(boolean full) implements SwapCacheMessage {}

  /**
   * A search for free slots came by these while swap was full: those that only a page in memory
   * refers to are freed ({@code __try_to_reclaim_swap}).
   */
  record ReclaimSlots(int cpu, long[] entries) implements SwapCacheMessage {}

  /**
   * Answers {@link ZswapMessage.Store}.
   *
   * @param requestId as in the store
   * @param stored for each page whether zswap took it; the others are to be written to the device
   * @param stay for each page whether it was refused and may not be written either
   * @param cpuNanos CPU time that compressing took
   */
  record Stored(int requestId, boolean[] stored, boolean[] stay, long cpuNanos)
      implements SwapCacheMessage {}

  /**
   * Answers {@link ZswapMessage.Load}, once the CPU time of decompressing has passed.
   *
   * @param requestId as in the load
   * @param found for each page whether zswap had it; the others are to be read from the device
   * @param contents what the pages that were found hold
   * @param dirty whether their slots hold nothing any more, so that they must be written when they
   *     are evicted
   */
  record Loaded(int requestId, boolean[] found, int[] contents, boolean dirty)
      implements SwapCacheMessage {}

  /** Answers {@link ZswapMessage.IsPresent}. It is a hint: the entry may be gone by now. */
  record InZswap(SwapFault fault, boolean present) implements SwapCacheMessage {}

  /**
   * Takes a page of zswap into the swap cache and writes it to its slot, unless the swap cache has
   * the page already. Answered by {@link ZswapMessage.WrittenBack} as soon as the write is on its
   * way, or by {@link ZswapMessage.NotWrittenBack}.
   *
   * @param writeback returned with the answer
   * @param entry the slot
   * @param content what the page holds
   * @param forReclaim whether reclaim waits for it, so that its frame must not take reclaim
   */
  record WriteBack(int writeback, long entry, int content, boolean forReclaim)
      implements SwapCacheMessage {}

  /**
   * A {@link WriteBack} after a pause, in which zswap may have lost the entry.
   *
   * @param same false if zswap has found that the slot has another entry by now, or none
   */
  record WriteBackRechecked(WriteBack asked, boolean same) implements SwapCacheMessage {}

  /**
   * Memory has nothing to reclaim, unless pages are being read. Answered with {@link
   * MemoryMessage.ReadsAwaited}: after {@code nanos} if any is, else after {@code leastNanos}.
   *
   * @param group the cgroup whose pages count, with those of its descendants
   */
  record AwaitReads(int group, long nanos, long leastNanos) implements SwapCacheMessage {}

  /**
   * Answers {@link MemoryMessage.WhoIsAtLimit}.
   *
   * @param requests the charges of swap-ins that reclaim at {@code memory.max}
   * @param pagesCharged for each of them, the pages that were charged before the reclaim
   */
  record AtLimit(SwapCacheMessage postponed, int[] requests, int[] pagesCharged)
      implements SwapCacheMessage {}

  /** The timer of a task that lost the race for a slot has expired. */
  record RaceSlept(ReadEntries read) implements SwapCacheMessage {}

  /** Counts the slots of a cgroup, and passes the request on to the swap areas. */
  record CountSwap(MemoryMessage.ReadGroup read) implements SwapCacheMessage {}

  /**
   * Starts the requests to zram devices that belong to the end of the setup phase, or to the
   * measured phase.
   *
   * @param replyTo told when each of them has finished once
   */
  record BeginZramRequests(
      boolean measured, ActorRef<? super WorkloadMessage.ZramRequestsFinished> replyTo)
      implements SwapCacheMessage {}

  /**
   * The time of a request to a zram device has come. The swap cache tells itself.
   *
   * @param thread the thread that makes the requests of that device
   * @param request its index among them
   */
  record ZramRequestDue(int thread, int request, boolean measured) implements SwapCacheMessage {}

  /** That thread has used the CPU time for one page. The swap cache tells itself. */
  record ZramWorked(int thread) implements SwapCacheMessage {}
}
