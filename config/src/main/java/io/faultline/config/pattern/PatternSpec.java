package io.faultline.config.pattern;

import io.faultline.config.hocon.Node;

/**
 * The order in which a task visits the P pages of its region; j is the number of the access modulo
 * P, both counted from 0. {@link PatternKind} lists those that an experiment may name.
 */
public interface PatternSpec {

  /** The pattern as it is written in an experiment. */
  String word();

  /**
   * A walk from its beginning.
   *
   * @param pages P, at least 1
   * @param random the task's generator, for the patterns that draw
   * @throws IllegalArgumentException if the region does not fit the pattern
   */
  AccessPattern walk(int pages, SplitMix64 random);

  /** Says the keys that only this pattern has, with their values as they are written. */
  default void print(Node node) {}

  /** Whether one access of the pattern with this word says nothing about the next. */
  static boolean isScattered(String word) {
    return word.equals(UniformRandom.WORD)
        || word.equals(Shuffled.WORD)
        || word.equals(Zipf.WORD)
        || word.equals(HotCold.WORD);
  }
}
