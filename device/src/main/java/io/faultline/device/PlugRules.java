package io.faultline.device;

/**
 * How a kernel joins the pages of a plug into requests (block/blk-merge.c and block/blk-mq.c).
 *
 * @param requests {@code BLK_MAX_REQUEST_COUNT}: the requests that a plug holds, at least 1
 * @param tries the requests of its plug that a page can join
 * @param testsOldest whether the size of the oldest request decides on a flush, or that of the
 *     newest
 * @param largestPages the size of the largest request, at least 1
 */
public record PlugRules(int requests, Tried tries, boolean testsOldest, int largestPages) {
  /** The requests that {@code blk_attempt_plug_merge} looks at. */
  public enum Tried {
    ALL,
    NEWEST,
    OLDEST
  }

  /** {@code BLK_PLUG_FLUSH_SIZE}, 128 KiB, in pages. */
  static final int FLUSH_PAGES = 32;

  /** {@code blk_add_rq_to_plug}: whether a new request flushes those that a plug holds. */
  boolean flushes(int plugged, int pagesOfOldest, int pagesOfNewest) {
    return plugged >= requests || (testsOldest ? pagesOfOldest : pagesOfNewest) >= FLUSH_PAGES;
  }

  /** The first of so many plugged requests that a page tries to join. The oldest is 0. */
  int firstTried(int plugged) {
    return tries == Tried.NEWEST ? Math.max(0, plugged - 1) : 0;
  }

  /** The end of that range, exclusive. */
  int endOfTried(int plugged) {
    return tries == Tried.OLDEST ? Math.min(1, plugged) : plugged;
  }
}
