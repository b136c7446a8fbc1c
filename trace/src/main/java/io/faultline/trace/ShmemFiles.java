package io.faultline.trace;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Follows the shmem files of a trace, after mm/shmem.c of Linux 6.12.
 *
 * <ul>
 *   <li>A write or a fault allocates a page, but a {@code read()} of a hole does not ({@code
 *       SGP_READ}).
 *   <li>Unmapping and {@code MADV_DONTNEED} keep the pages. Truncation and a punched hole free
 *       them.
 *   <li>A file is freed when it has no name, no descriptor and no mapping ({@code
 *       shmem_evict_inode}).
 *   <li>A shared anonymous mapping is a file without a name ({@code shmem_zero_setup}).
 * </ul>
 */
final class ShmemFiles implements ShmemRecording {
  private final AddressSpaces spaces;
  private final Map<Long, Space> files = new HashMap<>();
  private final Map<TracedProcess, NavigableMap<Long, Space>> descriptors = new HashMap<>();

  ShmemFiles(AddressSpaces spaces) {
    this.spaces = spaces;
  }

  @Override
  public void found(long id, boolean hasData, boolean linked, String path) {
    if (!files.containsKey(id)) {
      String name = AddressSpaces.baseName(path).replace(" (deleted)", "");
      // The pages of an existing file can stay charged to the cgroup that wrote them.
      boolean foreign = hasData && !spaces.charges(path);
      files.put(
          id,
          new Space(
              Recording.Kind.SHARED_FILE,
              name,
              null,
              foreign ? null : new ShmemInode(hasData, linked)));
    }
  }

  private Space file(long id) {
    Space file = files.get(id);
    if (file == null) {
      throw new TraceLimit(
          "shmem file " + Long.toUnsignedString(id) + " is used before it has a name");
    }
    return file;
  }

  private NavigableMap<Long, Space> descriptors(TracedProcess process) {
    return descriptors.computeIfAbsent(process, any -> new TreeMap<>());
  }

  @Override
  public void opened(long id, long descriptor) {
    open(descriptor, file(id));
  }

  private void open(long descriptor, Space file) {
    countDescriptors(file, 1);
    Space replaced = descriptors(spaces.running().process()).put(descriptor, file);
    if (replaced != null) {
      countDescriptors(replaced, -1);
    }
  }

  /** Gives the present process the descriptors of its parent. */
  void inherit(TracedProcess parent) {
    descriptors(parent).forEach(this::open);
  }

  @Override
  public void closed(long first, long last) {
    if (first > last) {
      throw new TraceLimit("invalid range of descriptors from " + first + " to " + last);
    }
    Map<Long, Space> range =
        descriptors(spaces.running().process()).subMap(first, true, last, true);
    range.values().forEach(file -> countDescriptors(file, -1));
    range.clear();
  }

  private void countDescriptors(Space file, int change) {
    ShmemInode inode = file.inode();
    if (inode != null) {
      inode.countDescriptors(change);
      evictIfUnused(file);
    }
  }

  @Override
  public void mapped(long id, boolean shared, long firstPage, long pages, long offset) {
    spaces.mapFile(
        shared ? Recording.Kind.SHARED_FILE : Recording.Kind.PRIVATE_FILE,
        firstPage,
        pages,
        offset,
        file(id));
  }

  @Override
  public void read(long id, long firstPage, long pages, long allocated) {
    Space file = file(id);
    ShmemInode inode = file.inode();
    if (inode != null) {
      spaces.call(file, firstPage, pages, false, page -> !inode.isHole(page, allocated));
    }
  }

  @Override
  public void written(long id, long firstPage, long pages) {
    Space file = file(id);
    if (file.shmem()) {
      spaces.call(file, firstPage, pages, true, page -> true);
    }
  }

  @Override
  public void punched(long id, long firstPage, long pages) {
    free(files.get(id), firstPage, firstPage + pages);
  }

  @Override
  public void linked(long id, boolean linked) {
    Space file = files.get(id);
    if (file != null && file.inode() != null) {
      file.inode().linked(linked);
      evictIfUnused(file);
    }
  }

  @Override
  public void removed(long firstPage, long pages) {
    for (Area part : spaces.image().areas().within(firstPage, firstPage + pages)) {
      free(part.common(), part.first() + part.commonShift(), part.end() + part.commonShift());
    }
  }

  /** Frees a shmem file that has lost its last reference. */
  void evictIfUnused(Space file) {
    ShmemInode inode = file.inode();
    if (inode != null && inode.isOrphan() && !spaces.isMapped(file)) {
      // In the replay, this thread may be ahead of the others.
      inode.awaitUsers(spaces.running());
      free(file, 0, AddressSpaces.PAGES);
    }
  }

  private void free(@Nullable Space file, long first, long end) {
    if (file != null && file.inode() != null) {
      spaces.freed(file, first, end, file.inode().free(first, end));
    }
  }
}
