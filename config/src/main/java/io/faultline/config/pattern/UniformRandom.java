package io.faultline.config.pattern;

/** The next number of the task's {@link SplitMix64}, unsigned, modulo P. */
public record UniformRandom() implements PatternSpec {

  static final String WORD = "random";

  @Override
  public String word() {
    return WORD;
  }

  @Override
  public AccessPattern walk(int pages, SplitMix64 random) {
    return () -> random.nextBelow(pages);
  }
}
