package io.faultline.config;

import io.faultline.config.hocon.Node;
import io.faultline.config.hocon.Quantity;
import io.faultline.config.hocon.Section;
import java.util.List;
import java.util.Optional;

/**
 * The state in which a {@link SwapHistory} leaves the swap areas before the setup phase.
 *
 * @param pages that are still on swap, at least 1
 * @param freedPages that were on swap too, and have left it
 */
public record UsedSwapSpec(int pages, int freedPages) {
  static final String KEY = "used-swap";

  /** No name in an experiment begins with an underscore. */
  private static final String OWNER = "_used-swap";

  private static final int MOST_PAGES = 1 << 28;

  static Optional<UsedSwapSpec> read(Section root, List<SwapAreaSpec> areas) {
    if (!root.has(KEY)) {
      return Optional.empty();
    }
    Section section = root.section(KEY);
    long pages = section.pages("size", 0, MOST_PAGES);
    long freed = section.has("freed") ? section.pages("freed", 0, MOST_PAGES) : pages / 2;
    if (pages == 0
        || section.hasDoubts()
        || root.section("swap").hasDoubts()
        || root.doubts("swap")) {
      return Optional.empty();
    }
    long slots = slots(areas);
    if (pages + freed > slots) {
      throw section.error(
          "needs %s of swap for size and freed together, but the areas hold %s"
              .formatted(Quantity.ofPages(pages + freed), Quantity.ofPages(slots)));
    }
    return Optional.of(new UsedSwapSpec((int) pages, (int) freed));
  }

  private static long slots(List<SwapAreaSpec> areas) {
    return areas.stream().mapToLong(area -> area.pages() - 1).sum();
  }

  /** As much of a history as fits into one or more areas. */
  public static UsedSwapSpec fitted(long pages, long freedPages, List<SwapAreaSpec> areas) {
    long kept = Math.min(Math.min(pages, MOST_PAGES), slots(areas));
    long freed = Math.min(Math.min(freedPages, MOST_PAGES), slots(areas) - kept);
    return new UsedSwapSpec((int) kept, (int) freed);
  }

  /** The most pages that were on swap at one time. */
  public int peakPages() {
    return pages + freedPages;
  }

  /**
   * The tmpfs object that owns the pages. They are same-filled, so zram needs no memory for them.
   */
  ObjectSpec owner() {
    ContentSpec sameFilled = new ContentSpec(ContentSpec.Kind.PROGRAM, 1, 0, 0);
    return new ObjectSpec(OWNER, Optional.empty(), peakPages(), false, sameFilled);
  }

  void print(Node node) {
    node.pages("size", pages);
    node.pages("freed", freedPages);
  }
}
