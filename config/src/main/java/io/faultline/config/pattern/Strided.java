package io.faultline.config.pattern;

import io.faultline.config.hocon.Node;
import io.faultline.config.hocon.Section;

/**
 * With S = P / stride, page (j mod S) * stride + j / S: 0, stride, 2 * stride, ..., then 1, 1 +
 * stride, ...; every page once in P accesses.
 *
 * @param stride in pages, at least 1, a divisor of P
 */
public record Strided(int stride) implements PatternSpec {

  static final String WORD = "strided";

  static Strided read(Section task, int pages) {
    int stride = task.count("stride", 1, Integer.MAX_VALUE);
    if (pages % stride != 0) {
      throw task.error(
          "stride",
          "must divide the " + pages + " pages of the task's region, but " + stride + " does not");
    }
    return new Strided(stride);
  }

  @Override
  public String word() {
    return WORD;
  }

  @Override
  public void print(Node node) {
    node.whole("stride", stride);
  }

  @Override
  public AccessPattern walk(int pages, SplitMix64 random) {
    if (stride < 1 || pages % stride != 0) {
      throw new IllegalArgumentException("stride " + stride + " does not divide " + pages);
    }
    return new Walk(stride, pages - stride);
  }

  private static final class Walk implements AccessPattern {
    private final int stride;
    private final int lastColumnStart;
    private int column;
    private int page;

    Walk(int stride, int lastColumnStart) {
      this.stride = stride;
      this.lastColumnStart = lastColumnStart;
    }

    @Override
    public int next() {
      int current = page;
      if (current < lastColumnStart) {
        page = current + stride;
      } else {
        column = column + 1 == stride ? 0 : column + 1;
        page = column;
      }
      return current;
    }
  }
}
