package io.faultline.protocol.observation;

import java.util.List;

/**
 * An observation of a block device, which may be zram. Its actor is {@code device-NAME}.
 *
 * <p>The addresses count pages from the start of the device. Only those within a swap area have an
 * entry in {@link #pages}. A submission can have several completions.
 */
public interface DriveEvent extends Observation {
  /** Reads are submitted. */
  record Read(long nanos, String actor, List<Integer> addresses, List<SwapPage> pages)
      implements DriveEvent {}

  /** Writes are submitted. */
  record Write(long nanos, String actor, List<Integer> addresses, List<SwapPage> pages)
      implements DriveEvent {}

  /** The device has read adjacent pages. */
  record ReadCompleted(long nanos, String actor, List<Integer> addresses, List<SwapPage> pages)
      implements DriveEvent {}

  /** The device has written adjacent pages. */
  record WriteCompleted(long nanos, String actor, List<Integer> addresses, List<SwapPage> pages)
      implements DriveEvent {}

  /** A read has ended with an I/O error. */
  record ReadFailed(long nanos, String actor, List<Integer> addresses, List<SwapPage> pages)
      implements DriveEvent {}

  /** A write has ended with an I/O error, and the device keeps its old content. */
  record WriteFailed(long nanos, String actor, List<Integer> addresses, List<SwapPage> pages)
      implements DriveEvent {}
}
