package io.faultline.actors.filemap;

import java.util.function.IntPredicate;

/**
 * What a task reads of a file beside the page that it wants: {@code file_ra_state}.
 *
 * <p>Source: mm/readahead.c and {@code do_sync_mmap_readahead} in mm/filemap.c, 6.1 [V].
 */
final class FileReadahead {

  /** Pages to read; who comes to the marked one reads on. */
  record Window(int start, int size, int marked) {

    static Window alone(int page) {
      return new Window(page, 1, -1);
    }
  }

  /** {@code MMAP_LOTSAMISS}: after so many misses more than hits, faults read their page alone. */
  private static final int MANY_MISSES = 100;

  private final int largest;
  private Window last = Window.alone(-1);
  private int previous = -1;
  private int misses;

  FileReadahead(int largest) {
    this.largest = largest;
  }

  /** A {@code read()}. It marks its page as accessed only if the one before read another page. */
  boolean movesTo(int page) {
    boolean moves = page != previous;
    previous = page;
    return moves;
  }

  void faultHits(int hits) {
    misses = Math.max(0, misses - hits);
  }

  /**
   * A {@code read()} missed: it goes on with the stream if it lies behind its window, and begins
   * one if it follows the read before, or pages that are cached ({@code try_context_readahead}).
   */
  Window readMissed(int page, IntPredicate cached) {
    if (largest < 2) {
      return Window.alone(page);
    }
    if (page > 0 && page == last.start + last.size) {
      int size = grown(last.size);
      int both = size + grown(size);
      last =
          both <= largest
              ? new Window(page, both, page + size)
              : new Window(page, largest, page + largest - largest / 2);
    } else if (page == 0 || page == previous || page == previous + 1) {
      last = new Window(page, largest >= 32 ? 4 : 2, page + 1);
    } else {
      int before = 0;
      while (before < Math.min(page, largest) && cached.test(page - before - 1)) {
        before++;
      }
      if (before < 2) {
        return Window.alone(page);
      }
      int size = Math.min(largest, (before == page ? 2 * before : before) + 1);
      last = new Window(page, size, page + size - 1);
    }
    return last;
  }

  /** A fault missed: it reads around its page. */
  Window faultMissed(int page) {
    misses = Math.min(10 * MANY_MISSES, misses + 1);
    if (largest < 4 || misses > MANY_MISSES) {
      return Window.alone(page);
    }
    int start = Math.max(0, page - largest / 2);
    last = new Window(start, largest, start + largest - largest / 4);
    return last;
  }

  /**
   * The next window, from a marked page on; that of another's stream begins at the first hole.
   *
   * @param fault whether a fault found the mark; it asks for the largest window, a read for a page
   */
  Window goOn(int page, boolean fault, IntPredicate cached) {
    int start = last.start + last.size;
    int size = last.size;
    if (page != last.marked) {
      start = page + 1;
      while (start - page <= largest && cached.test(start)) {
        start++;
      }
      if (start - page > largest) {
        return Window.alone(page);
      }
      size = start - page + (fault ? largest : 1);
    }
    last = new Window(start, grown(size), start);
    return last;
  }

  /** {@code get_next_ra_size}. */
  private int grown(int size) {
    return Math.min(largest, (size < largest / 16 ? 4 : 2) * size);
  }
}
