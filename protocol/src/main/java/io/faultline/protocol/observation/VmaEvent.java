package io.faultline.protocol.observation;

import java.util.List;

/**
 * An observation of a memory area or a tmpfs object. Its actor is {@code vma-NAME}. With VMA
 * readahead, that actor also has the {@link ReadaheadEvent}s.
 */
public interface VmaEvent extends Observation {
  /** An access of a task faults, or a system call on a tmpfs object has to get its page. */
  record Fault(long nanos, String actor, String task, String vma, int index, boolean write)
      implements VmaEvent {
    @Override
    public boolean concerns(String otherVma, int otherIndex) {
      return vma.equals(otherVma) && index == otherIndex;
    }
  }

  /**
   * The fault ends. If the threads of the process contend for its locks, the task may still have to
   * wait for one.
   *
   * @param major whether the fault counts in {@code pgmajfault}
   */
  record Served(long nanos, String actor, String task, String vma, int index, boolean major)
      implements VmaEvent {
    @Override
    public boolean concerns(String otherVma, int otherIndex) {
      return vma.equals(otherVma) && index == otherIndex;
    }
  }

  /** Reclaim has replaced the page table entry of a page with a swap entry. */
  record Unmapped(long nanos, String actor, SwapPage page) implements VmaEvent {
    @Override
    public List<SwapPage> pages() {
      return List.of(page);
    }
  }

  /**
   * The page could not be read from swap. {@link Served} follows, although nothing is mapped.
   *
   * @param error {@code SIGBUS} for a fault, and {@code EIO} or {@code EFAULT} for a system call
   */
  record Failed(long nanos, String actor, String task, String vma, int index, String error)
      implements VmaEvent {
    @Override
    public boolean concerns(String otherVma, int otherIndex) {
      return vma.equals(otherVma) && index == otherIndex;
    }
  }
}
