package io.faultline.config.pattern;

/**
 * What a thread of a recorded program did; its trace says what that was.
 *
 * @param thread index of the thread in the trace
 */
public record Recorded(int thread) implements PatternSpec {

  @Override
  public String word() {
    return "trace";
  }

  @Override
  public AccessPattern walk(int pages, SplitMix64 random) {
    throw new IllegalArgumentException("a trace is replayed, not walked");
  }
}
