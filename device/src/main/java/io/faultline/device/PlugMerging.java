package io.faultline.device;

/**
 * Makes runs of the pages of a plug, as {@code blk_attempt_plug_merge} does with bios. A page that
 * adjoins the end or the start of a request joins it, within the {@link PlugRules}.
 */
final class PlugMerging {

  private final PlugRules rules;

  /** The runs of the plug being merged: scratch, reused from plug to plug. */
  int[] runFirst = {};

  int[] runPages = {};
  int[] runOf = {};

  PlugMerging(PlugRules rules) {
    this.rules = rules;
  }

  /**
   * Fills the scratch arrays; returns the number of runs.
   *
   * @param lastAlone whether the plug ends before the last ascending run of pages
   */
  int merge(int[] pages, boolean lastAlone) {
    int unplugAt = lastAlone ? pages.length - 1 : 0;
    while (unplugAt > 0 && pages[unplugAt - 1] + 1 == pages[unplugAt]) {
      unplugAt--;
    }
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
      if (i == unplugAt) {
        plugged = runs;
      }
      int size = runs - plugged;
      int run = adjoining(page, plugged + rules.firstTried(size), plugged + rules.endOfTried(size));
      if (run < 0) {
        if (size > 0 && rules.flushes(size, runPages[plugged], runPages[runs - 1])) {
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
      if (pages < rules.largestPages() && (page == first + pages || page == first - 1)) {
        return run;
      }
    }
    return -1;
  }
}
