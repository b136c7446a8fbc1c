package io.faultline.config.pattern;

import io.faultline.config.hocon.Node;
import io.faultline.config.hocon.Section;

/**
 * The first round(hotShare * P) pages, at least 1 and at most P - 1, are hot. An access draws a
 * double of the task's {@link SplitMix64}: below {@code hotAccesses} it goes to a hot page, else to
 * a cold one; the next number, unsigned, modulo the count of these pages says to which.
 *
 * @param hotShare share of the pages that are hot, above 0 and below 1
 * @param hotAccesses share of the accesses that go to them, 0 to 1
 */
record HotCold(double hotShare, double hotAccesses) implements PatternSpec {

  static final String WORD = "hot-cold";

  static HotCold read(Section task, int pages) {
    if (pages < 2) {
      throw task.error("pattern", "hot-cold needs at least 2 pages, but the region has " + pages);
    }
    double share = task.real("hot-share", 0, true, 1);
    if (share == 1) {
      throw task.error("hot-share", "must be a number above 0 and below 1, not 1");
    }
    return new HotCold(share, task.real("hot-accesses", 0, false, 1));
  }

  @Override
  public String word() {
    return WORD;
  }

  @Override
  public void print(Node node) {
    node.real("hot-share", hotShare);
    node.real("hot-accesses", hotAccesses);
  }

  @Override
  public AccessPattern walk(int pages, SplitMix64 random) {
    if (pages < 2) {
      throw new IllegalArgumentException("hot and cold need at least 2 pages, not " + pages);
    }
    int hot = (int) Math.max(1, Math.min(pages - 1L, Math.round(hotShare * pages)));
    return () ->
        random.nextDouble() < hotAccesses
            ? random.nextBelow(hot)
            : hot + random.nextBelow(pages - hot);
  }
}
