package io.faultline.config.pattern;

/** Page P - 1 - j. */
record Reverse() implements PatternSpec {

  static final String WORD = "reverse";

  @Override
  public String word() {
    return WORD;
  }

  @Override
  public AccessPattern walk(int pages, SplitMix64 random) {
    AccessPattern forward = new Sequential().walk(pages, random);
    return () -> pages - 1 - forward.next();
  }
}
