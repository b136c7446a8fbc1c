package io.faultline.trace;

import java.util.List;
import java.util.stream.IntStream;

/**
 * One call of {@code do_swap_page} or {@code shmem_swapin_folio} in a capture, with its retries.
 *
 * @param page the virtual page number, or the index in a shared memory object
 * @param missed whether it did not find its page in the swap cache
 * @param reads the slots that it read, including readahead; empty if the capture does not list them
 * @param folioPages the size of the folio that it read; the reads list all slots of a large one
 * @param lastReadNanos the time from its last read to its end; all of its time if it lists none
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
    List<Slot> reads,
    int folioPages,
    long lastReadNanos) {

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

    /** The first slots of aligned blocks must not collide. */
    @Override
    public int hashCode() {
      return Long.hashCode(packed() * 0x9e3779b97f4a7c15L);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Slot slot && slot.packed() == packed();
    }

    long packed() {
      return ((long) area << Integer.SIZE) + offset;
    }

    Slot plus(int slots) {
      return new Slot(area, offset + slots);
    }

    /** So many slots from this one on. */
    List<Slot> run(int slots) {
      return IntStream.range(0, slots).mapToObj(this::plus).toList();
    }

    /** The first slot of the aligned block of a size, which is a power of two. */
    public Slot block(int size) {
      return new Slot(area, offset & -size);
    }
  }

  SwapIn reading(Slot own, List<Slot> all, int pages) {
    return new SwapIn(
        thread, startNanos, endNanos, region, page, own, write, missed, all, pages, lastReadNanos);
  }

  SwapIn lasting(long nanos) {
    return new SwapIn(
        thread,
        startNanos,
        startNanos + nanos,
        region,
        page,
        slot,
        write,
        missed,
        reads,
        folioPages,
        Math.min(lastReadNanos, nanos));
  }

  public long nanos() {
    return endNanos - startNanos;
  }
}
