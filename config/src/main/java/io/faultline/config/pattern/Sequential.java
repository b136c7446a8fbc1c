package io.faultline.config.pattern;

/** Page j. */
public record Sequential() implements PatternSpec {

  static final String WORD = "sequential";

  @Override
  public String word() {
    return WORD;
  }

  @Override
  public AccessPattern walk(int pages, SplitMix64 random) {
    return new Strided(1).walk(pages, random);
  }
}
