package io.faultline.trace;

/**
 * What a trace tells about files on tmpfs, memfds and System V segments. A file has the same ID in
 * all processes.
 */
public interface ShmemRecording {
  /** Introduces a file. A file that is already known stays as it is. */
  void found(long id, boolean hasData, boolean linked, String path);

  /** A descriptor of the present process now refers to the file. */
  void opened(long id, long descriptor);

  /** The present process has closed these descriptors, including the last. */
  void closed(long first, long last);

  /** A mapping of the file replaces whatever was there. The offset is in pages. */
  void mapped(long id, boolean shared, long firstPage, long pages, long offset);

  /** A system call reads a file that has {@code allocated} pages in memory or on swap. */
  void read(long id, long firstPage, long pages, long allocated);

  /** A system call writes or allocates pages of the file. */
  void written(long id, long firstPage, long pages);

  /** Pages of the file are freed. An unknown file is ignored. */
  void punched(long id, long firstPage, long pages);

  /** The file gets a name, or loses its last one. An unknown file is ignored. */
  void linked(long id, boolean linked);

  /** {@code MADV_REMOVE} frees the pages of the files that are mapped at these addresses. */
  void removed(long firstPage, long pages);
}
