package io.faultline.protocol;

import akka.actor.typed.ActorRef;

/**
 * Messages to zswap, the compressed cache in front of the swap devices. The {@linkplain
 * io.faultline.protocol package comment} defines the terms.
 */
public sealed interface ZswapMessage {

  /** Makes {@link Dispatched}, which several actors receive, a message of this actor. */
  sealed interface Scheduled extends ZswapMessage permits Dispatched {}

  /** Makes {@link ShrinkZsmalloc}, which is also sent for zram, a message of this actor. */
  sealed interface OfPool extends ZswapMessage permits ShrinkZsmalloc {}

  /** The swap cache registers itself, so that zswap can write entries back through it. */
  record AddSwapCache(ActorRef<SwapCacheMessage> replyTo) implements ZswapMessage {}

  /**
   * The swap cache offers pages that it would otherwise write to their slots. Zswap tries to store
   * them in the given order ({@code zswap_store}).
   *
   * @param requestId returned in the reply
   * @param job the number of the reclaim job
   * @param entries the slots
   * @param heads see {@link Heads}; a folio is stored whole or not at all
   * @param contents the content tag of each page
   * @param groups the cgroups that the pages are charged to
   * @param replyTo receives {@link SwapCacheMessage.Stored}
   */
  record Store(
      int requestId,
      int job,
      int cpu,
      long[] entries,
      int[] heads,
      int[] contents,
      int[] groups,
      ActorRef<? super SwapCacheMessage.Stored> replyTo)
      implements ZswapMessage {}

  /**
   * The swap cache requests the pages of a window. Zswap loads those that it has, in the given
   * order ({@code zswap_load}).
   *
   * @param requestId returned in the reply
   * @param entries the slots
   * @param groups the cgroups that the pages are charged to
   * @param alone whether the fault reads only this page, without a window; up to Linux 6.11, that
   *     is when a swap-in is counted
   * @param replyTo receives {@link SwapCacheMessage.Loaded} once the CPU time has passed
   */
  record Load(
      int requestId,
      int cpu,
      long[] entries,
      int[] groups,
      boolean alone,
      ActorRef<? super SwapCacheMessage.Loaded> replyTo)
      implements ZswapMessage {}

  /**
   * The swap cache asks whether zswap has the page of a fault ({@code zswap_is_present}). The reply
   * is {@link SwapCacheMessage.InZswap}.
   */
  record IsPresent(SwapFault fault, ActorRef<? super SwapCacheMessage.InZswap> replyTo)
      implements ZswapMessage {}

  /** The swap cache asks which neighbors of a fault's page have no entry. This takes no time. */
  record WhichAreAbsent(
      SwapFault fault, long[] entries, ActorRef<? super SwapCacheMessage.NotInZswap> replyTo)
      implements ZswapMessage {}

  /**
   * The swap cache reports that a slot's content is no longer needed. Zswap discards its entry for
   * the slot ({@code zswap_invalidate}).
   */
  record Invalidate(int cpu, long entry) implements ZswapMessage {}

  /**
   * Answers {@link SwapCacheMessage.WriteBack} when the swap cache has taken the page and the
   * device is writing it.
   */
  record WrittenBack(int writeback) implements ZswapMessage {}

  /**
   * Answers {@link SwapCacheMessage.WriteBack} if the page could not be written back.
   *
   * @param cached whether the swap cache has the page already; otherwise the slot is free by now,
   *     or there was no frame
   */
  record NotWrittenBack(int writeback, boolean cached) implements ZswapMessage {}

  /**
   * Reclaim calls the shrinker after scanning a cgroup's LRU lists. Zswap may write back some of
   * that cgroup's entries.
   *
   * @param job the number of the reclaim job
   * @param group the cgroup's index
   * @param priority the reclaim priority, from 12 (the gentlest pass) to 0
   * @param plugged whether the reclaim holds a block plug
   * @param replyTo receives {@link MemoryMessage.Shrunk} or {@link MemoryMessage.ShrinkerBlocked}
   */
  record Shrink(int job, int group, int priority, boolean plugged, ActorRef<MemoryMessage> replyTo)
      implements ZswapMessage {}

  /**
   * Resumes a thread that was held after it had chosen an entry for writeback. Zswap sends {@link
   * SwapCacheMessage.WriteBackRechecked} to the swap cache.
   */
  record WritebackResumes(SwapCacheMessage.WriteBack asked) implements ZswapMessage {}

  /**
   * Zswap's own timer for a writeback of the shrinker: after its submission, and after its CPU
   * time.
   */
  record ShrinkGoesOn(int writeback) implements ZswapMessage {}

  /**
   * Zswap sends this to itself to continue its worker, which writes entries back until the pool
   * accepts pages again.
   */
  record WorkerGoesOn() implements ZswapMessage {}

  /**
   * Memory reports that it cannot provide all frames that the pool needs, or that it can again.
   *
   * @param isShort whether the pool is short of frames and must not grow
   */
  record PoolShort(boolean isShort) implements ZswapMessage {}

  /**
   * Memory reports that a drive is holding back the writes of one of the {@link Writers}, or that
   * none is any longer. The worker and the shrinker sleep while their writes are held back.
   */
  record Congested(int writer, boolean congested) implements ZswapMessage {}

  /** Memory has flushed the memcg statistics of a cgroup and its descendants. */
  record StatsFlushed(int group) implements ZswapMessage {}

  /** The swap cache passes a question on, with its own time. Zswap adds its time and answers. */
  record TimeZap(SwapCacheMessage.TimeZap asked, long nanos) implements ZswapMessage {}
}
