package io.faultline.device;

import static io.faultline.device.DeviceQueue.MAX_REQUEST_PAGES;

/**
 * Makes runs of the pages of a plug.
 *
 * <p>The pages of a plug merge as the kernel's bios do ({@code blk_attempt_plug_merge},
 * block/blk-core.c and blk-merge.c, 5.8): a page that adjoins the end or the start of a request of
 * the same plug joins it, the newest request first, up to 32 pages. A new request flushes the plug
 * when that holds 16 requests (in later kernels 32) or its newest has 32 pages; what is flushed
 * merges no more here.
 */
final class PlugMerging {

  private final int plugRequests;

  /** The runs of the plug being merged: scratch, reused from plug to plug. */
  int[] runFirst = new int[MAX_REQUEST_PAGES];

  int[] runPages = new int[MAX_REQUEST_PAGES];
  int[] runOf = new int[MAX_REQUEST_PAGES];

  PlugMerging(int plugRequests) {
    this.plugRequests = plugRequests;
  }

  /** Fills the scratch arrays; returns the number of runs. */
  int merge(int[] pages) {
    if (runOf.length < pages.length) {
      int length = Math.max(pages.length, 2 * runOf.length);
      runFirst = new int[length];
      runPages = new int[length];
      runOf = new int[length];
    }
    int runs = 0;
    int plugged = 0; // the first run that is not flushed
    for (int i = 0; i < pages.length; i++) {
      int page = pages[i];
      if (page < 0) {
        throw new IllegalArgumentException("a page's address must be at least 0, got " + page);
      }
      int run = adjoining(page, plugged, runs);
      if (run < 0) {
        if (runs - plugged == plugRequests
            || (runs > plugged && runPages[runs - 1] == MAX_REQUEST_PAGES)) {
          plugged = runs;
        }
        run = runs++;
        runFirst[run] = page;
        runPages[run] = 1;
      } else {
        runPages[run]++;
        if (page < runFirst[run]) {
          runFirst[run] = page;
        }
      }
      runOf[i] = run;
    }
    return runs;
  }

  private int adjoining(int page, int from, int to) {
    for (int run = to - 1; run >= from; run--) {
      int first = runFirst[run];
      int pages = runPages[run];
      if (pages < MAX_REQUEST_PAGES && (page == first + pages || page == first - 1)) {
        return run;
      }
    }
    return -1;
  }
}
