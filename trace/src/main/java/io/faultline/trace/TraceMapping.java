package io.faultline.trace;

/**
 * A range of pages that the threads of a trace work on, numbered from 0 in the order of their
 * addresses.
 *
 * @param name as a user knows it: {@code heap}, {@code stack}, {@code libc.so.6}; of a child
 *     process {@code cc1.heap}. Unique in the trace; letters, digits, {@code -}, {@code _} and dots
 * @param file whether the pages are those of a file, which lie in the page cache and never on swap
 * @param pages its size, at least 1
 * @param charged whether it is a file that the program itself brings into the page cache. Other
 *     files, such as libraries, are always in memory and are charged to nobody
 * @param shmem whether it is shared memory or a file on tmpfs. Its pages go to swap, so it is not a
 *     {@code file}
 * @param persists whether it is shmem that keeps its pages when the program is killed
 */
public record TraceMapping(
    String name, boolean file, int pages, boolean charged, boolean shmem, boolean persists) {
  /** Anonymous memory, or a file. */
  public TraceMapping(String name, boolean file, int pages, boolean charged) {
    this(name, file, pages, charged, false, false);
  }

  /** Anonymous memory, or a file that is always in memory. */
  public TraceMapping(String name, boolean file, int pages) {
    this(name, file, pages, false);
  }

  /** Shmem that does not persist. */
  public static TraceMapping ofShmem(String name, int pages) {
    return new TraceMapping(name, false, pages, false, true, false);
  }

  /** Whether it is private anonymous memory, which is replayed as a VMA. */
  public boolean anonymous() {
    return !file && !shmem;
  }

  /** The same mapping with another size. */
  public TraceMapping withPages(int otherPages) {
    return new TraceMapping(name, file, otherPages, charged, shmem, persists);
  }
}
