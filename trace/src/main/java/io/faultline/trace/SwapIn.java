package io.faultline.trace;

import java.util.List;

/**
 * One call of {@code do_swap_page} or {@code shmem_swapin_folio} in a capture, with its retries.
 *
 * @param page the virtual page number, or the index in a shared memory object
 * @param missed whether it did not find its page in the swap cache
 * @param reads the slots that it read, including readahead; empty if the capture does not list them
 */
public record SwapIn(
    int thread,
    long startNanos,
    long endNanos,
    Region region,
    long page,
    Slot slot,
    boolean write,
    boolean missed,
    List<Slot> reads) {

  /**
   * A VMA or a shared memory object.
   *
   * @param owner identifies the address space or the inode
   * @param first the first virtual page of a VMA when it was first seen; 0 for shared memory
   */
  public record Region(boolean shmem, long owner, long first) {}

  /** A place on swap. The kernel calls its parts the type and the offset. */
  public record Slot(int area, int offset) {
    static Slot unpacked(long packed) {
      return new Slot((int) (packed >> Integer.SIZE), (int) packed);
    }

    long packed() {
      return ((long) area << Integer.SIZE) + offset;
    }

    Slot plus(int slots) {
      return new Slot(area, offset + slots);
    }

    /** The first slot of the aligned block of a size, which is a power of two. */
    public Slot block(int size) {
      return new Slot(area, offset & -size);
    }
  }

  public long nanos() {
    return endNanos - startNanos;
  }
}
