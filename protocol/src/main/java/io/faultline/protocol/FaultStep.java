package io.faultline.protocol;

import io.faultline.protocol.observation.Observation;
import io.faultline.protocol.observation.SwapPage;
import java.util.List;
import java.util.OptionalInt;

/**
 * A step of the fault that a task is in. It covers what the stable records leave out, such as the
 * messages to the CPUs and to memory.
 */
public record FaultStep(long nanos, String actor, String task, Detail detail)
    implements Observation {
  /** The frame in {@link Found} or {@link Ready} if the read has failed. */
  public static final int UNREADABLE = VmaMessage.UNREADABLE;

  /** What happened. */
  public sealed interface Detail {}

  /** The steps that have at most one number and one flag. */
  public enum Hop {
    /**
     * A VMA begins a run of accesses. The value is their number, and the flag says that they were
     * recorded.
     */
    TOUCH,
    /**
     * The run ends. The value is the time for which its last fault waited to take its lock again.
     */
    TOUCHED,
    /** The fault handler finds a swap entry, which is the value. */
    ENTERED,
    /** The fault asks its address space for a lock. */
    MM_LOCK,
    /** It has the lock. The flag says that it slept. */
    MM_LOCKED,
    /** It releases the lock. The flag says that it has to take one again first. */
    MM_END,
    /** The next lookup may read a large folio. The value is the largest size in pages. */
    FOLIO_WANTED,
    /**
     * The page is cached but locked. The flag says that it was read ahead, and the value by which
     * thread.
     */
    LOCKED,
    /** The swap cache asks whether zswap has the page. */
    IS_PRESENT,
    /** The flag is zswap's answer. */
    IN_ZSWAP,
    /**
     * The miss would be a hit, or would open a window, if the task had the readahead state to
     * itself. The flag says that another task hid an adjacent miss.
     */
    LOST,
    /** A VMA places a window. The value is its size. */
    PLACE_WINDOW,
    /**
     * The swap cache asks for frames. The value is their number, and the flag says that the device
     * is synchronous.
     */
    CHARGE,
    /**
     * The swap cache asks for a large folio. The value is its size, and the flag allows reclaim.
     */
    CHARGE_FOLIO,
    /** The requests are submitted. */
    UNPLUGGED,
    /** The task sleeps for its page. The flag says that this is a memory stall. */
    SLEEP,
    /** The task sleeps on a timer, because another one has claimed a slot but has no frame yet. */
    RACE_SLEEP,
    /** The task sleeps behind the fault of another thread, which is the value. */
    SLEEP_BEHIND,
    /** Decompression has stalled the task. The value is the time. */
    DECOMPRESSED,
    /** The task becomes runnable. */
    WAKE,
    /** A VMA charges a page before it maps it. The value is the frame. */
    CHARGE_MAPPED,
    /** That page is charged. */
    MAPPED_CHARGED,
    /**
     * A VMA asks for the rest of a folio. The value counts the pages, and the flag says that they
     * are exclusive.
     */
    MAP_FOLIO,
    /** It gets them. The value counts the pages, and the flag says that they keep their slots. */
    FOLIO_MAPPED,
    /** A VMA asks for a frame to copy a shared page to. */
    CHARGE_COPY,
    /** It has that frame. */
    COPY_CHARGED,
    /** A write asks to free the page's slot. */
    REUSE,
    /** The swap cache answers. The flag says that the slot is kept. */
    REUSED,
    /** A VMA tells memory that it has mapped a frame, which is the value. */
    MAPPED
  }

  /** A {@link Hop} with its figures. */
  public record Plain(Hop hop, long value, boolean flag) implements Detail {}

  /**
   * The swap cache gets a window.
   *
   * @param bySlots whether it lies around a slot, and not around an address
   * @param slots at most {@link #MOST_SLOTS} of its slots, which include the faulting one
   * @param free those of them that are not in use
   */
  public record Window(
      boolean bySlots, int size, boolean stolen, List<SwapPage> slots, List<SwapPage> free)
      implements Detail {
    public static final int MOST_SLOTS = 64;
  }

  /** The task has to reclaim before it gets its frames. */
  public record Reclaims(Stall cause) implements Detail {}

  /** A batch of that reclaim has freed some folios, and has started to write others. */
  public record Reclaimed(int freed, int writing) implements Detail {}

  /** The swap cache gets frames, of which some are for pages of the working set. */
  public record Allocated(int frames, int restored) implements Detail {}

  /**
   * A VMA gets a page that needed no wait.
   *
   * @param provider the thread that read it ahead, if {@code readahead} is true
   */
  public record Found(int frame, boolean slotKept, int folioPages, boolean readahead, int provider)
      implements Detail {}

  /**
   * A VMA gets a page after a wait.
   *
   * @param cpu the CPU that the task has been given; empty if it has kept its own
   */
  public record Ready(int frame, boolean slotKept, int folioPages, boolean major, OptionalInt cpu)
      implements Detail {}

  /** Zram submits a read to its backing device, or that actor has completed it. */
  public record Backing(String drive, List<Integer> addresses, boolean completed)
      implements Detail {}
}
