package io.faultline.protocol;

import akka.actor.typed.ActorRef;

/**
 * Messages to a block device, such as a drive or zram. The {@linkplain io.faultline.protocol
 * package comment} defines the terms.
 *
 * <p>An address counts pages of 4 KiB from the start of the device, and is at least 0. The content
 * of a page is the tag that was last written there, or 0 if the page was never written. The arrays
 * in these messages and their replies are shared, so they must not be modified after sending.
 */
public sealed interface BlockDeviceMessage {

  /**
   * The swap cache or a page cache submits the reads of one plug. The device merges adjacent pages
   * into one request. Requests complete separately, so there may be several replies.
   *
   * @param requestId chosen by the sender, and returned in every reply
   * @param pages addresses in the order in which they are issued, at least one
   * @param replyTo receives {@link SwapCacheMessage.ReadCompleted} or {@link
   *     SwapCacheMessage.ReadFailed} one or more times, until every page has been reported once
   */
  record Read(long requestId, int[] pages, ActorRef<? super SwapCacheMessage.DriveReply> replyTo)
      implements BlockDeviceMessage {}

  /**
   * The swap cache or a page cache submits the writes of one plug. They are merged and answered as
   * for a {@link Read}. The content changes at the time of the reply, so a read that completes
   * earlier returns the old content.
   *
   * @param requestId chosen by the sender, and returned in every reply
   * @param pages addresses in the order in which they are issued, at least one
   * @param contents the tag to write to each of {@code pages}
   * @param writer see {@link Writers}
   * @param replyTo receives {@link SwapCacheMessage.WriteCompleted} or {@link
   *     SwapCacheMessage.WriteFailed} one or more times, until every page has been reported once
   */
  record Write(
      long requestId,
      int[] pages,
      int[] contents,
      int writer,
      ActorRef<? super SwapCacheMessage.DriveReply> replyTo)
      implements BlockDeviceMessage {}

  /**
   * A zram device reads blocks that it has written back to this drive. They are merged and answered
   * as for a {@link Read}. Errors are not modeled on such a drive.
   *
   * @param thread the thread that makes the requests of the zram device, returned in every reply
   */
  record ReadBacking(
      int thread, int[] pages, ActorRef<? super SwapCacheMessage.BackingRead> replyTo)
      implements BlockDeviceMessage {}

  /**
   * Like {@link ReadBacking}, for the blocks that a zram device writes back. They get the tag 0,
   * because that device keeps the tags of its pages.
   */
  record WriteBacking(
      int thread, int[] pages, ActorRef<? super SwapCacheMessage.BackingWritten> replyTo)
      implements BlockDeviceMessage {}

  /**
   * The device's own timer for the end of a request's service time.
   *
   * @param tag identifies the request among those in service, as in the kernel's blk-mq
   */
  record Served(int tag) implements BlockDeviceMessage {}

  /** The swap cache sets how long a page of zram takes to read, until the page is next written. */
  record SetReadTime(int page, long nanos) implements BlockDeviceMessage {}

  /**
   * Memory reports that a reclaim has ended its plug or gone to sleep. The device submits the
   * writes in that plug.
   *
   * @param heldBack whether it sleeps because a device holds back its request. That request enters
   *     the plug after the sleep, so it stays there.
   */
  record Unplug(int writer, boolean heldBack) implements BlockDeviceMessage {}

  /**
   * Memory reports the reads that a readahead window has put into its plug before a reclaim. They
   * only take places in the plug. The {@link Read} follows when the window has all its frames.
   *
   * @param requests the size of each request in pages, oldest first
   */
  record ReadsPlugged(int writer, int[] requests) implements BlockDeviceMessage {}

  /**
   * A page cache reports that {@code balance_dirty_pages} has paused a task that dirties pages of
   * this device.
   */
  record DirtyingPaused() implements BlockDeviceMessage {}

  /**
   * A page cache subscribes to the throttling of its own writes, before it sends the first one.
   *
   * @param firstPage the address of its file
   */
  record WatchFileWrites(int firstPage, ActorRef<? super VmaMessage.WriteHeld> replyTo)
      implements BlockDeviceMessage {}

  /**
   * Memory resets the device to the state that it has after a long idle time. This is sent at the
   * end of the setup phase.
   */
  record Rested() implements BlockDeviceMessage {}

  /**
   * Subscribes to the state of writeback throttling, which delays writes in favor of reads. This is
   * sent when the machine is built.
   *
   * @param replyTo notified when the device starts or stops holding back writes to swap
   */
  record WatchCongestion(ActorRef<? super MemoryMessage.Congested> replyTo)
      implements BlockDeviceMessage {}
}
