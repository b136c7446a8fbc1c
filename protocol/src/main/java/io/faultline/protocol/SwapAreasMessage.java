package io.faultline.protocol;

import akka.actor.typed.ActorRef;

/** What can be said to the swap areas, which hand out slots. */
public sealed interface SwapAreasMessage {

  /**
   * Asks to be told whenever swap becomes more than half full, or no longer is, and which slots
   * searches pass meanwhile.
   *
   * @param replyTo the swap cache
   */
  record WatchFull(ActorRef<? super SwapCacheMessage> replyTo) implements SwapAreasMessage {}

  /**
   * Allocates slots.
   *
   * @param job reclaim that asks
   * @param cpu processor whose slot cache serves the request
   * @param orders the order of each folio that needs slots; at least one
   * @param replyTo told {@link MemoryMessage.SlotsAllocated}
   */
  record Allocate(
      int job, int cpu, int[] orders, ActorRef<? super MemoryMessage.SlotsAllocated> replyTo)
      implements SwapAreasMessage {}

  /**
   * Gives no slot of an area out any more, and drains and stops the CPUs' slot caches: the
   * beginning of {@code swapoff}.
   *
   * @param area index of the area
   * @param replyTo told {@link SwapoffMessage.InUse}
   */
  record Deactivate(int area, ActorRef<? super SwapoffMessage.InUse> replyTo)
      implements SwapAreasMessage {}

  /**
   * Asks how many slots of an area are in use.
   *
   * @param area index of the area
   * @param replyTo told {@link SwapoffMessage.InUse}
   */
  record CountInUse(int area, ActorRef<? super SwapoffMessage.InUse> replyTo)
      implements SwapAreasMessage {}

  /**
   * The end of {@code swapoff}: the slot caches may start again, and an area that could not be
   * emptied is given out again.
   *
   * @param area index of the area
   * @param emptied whether swapoff succeeded
   * @param swapoff as when it began; memory is told that it is over
   */
  record SwapoffEnded(int area, boolean emptied, ActorRef<? super SwapoffMessage.GiveUp> swapoff)
      implements SwapAreasMessage {}

  /**
   * Nothing refers to a slot any more.
   *
   * @param cpu processor whose return list takes it, or {@link #AT_ONCE}
   * @param entry the slot
   */
  record Free(int cpu, long entry) implements SwapAreasMessage {

    /** The slot goes straight back to its area. */
    public static final int AT_ONCE = -1;
  }

  /**
   * Subscribes to shortages of free slots.
   *
   * @param replyTo told when the number of free slots crosses 1 or 64
   */
  record WatchLeft(ActorRef<MemoryMessage> replyTo) implements SwapAreasMessage {}

  /** Adds the total and the free slots to a {@link SwapCacheMessage.CountSwap}. */
  record CountFree(
      MemoryMessage.ReadGroup read,
      long ofGroup,
      ActorRef<? super MemoryMessage.SwapCounted> replyTo)
      implements SwapAreasMessage {}
}
