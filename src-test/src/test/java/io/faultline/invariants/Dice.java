package io.faultline.invariants;

import io.faultline.config.pattern.SplitMix64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Draws pieces of HOCON. Choices are words separated by spaces; a repeated word is more likely. */
final class Dice {

  private final SplitMix64 random;

  Dice(long seed) {
    random = new SplitMix64(seed);
  }

  boolean percent(int chance) {
    return random.nextBelow(100) < chance;
  }

  /** Both bounds are included. */
  int between(int least, int most) {
    return least + random.nextBelow(most - least + 1);
  }

  <T> T of(List<T> choices) {
    return choices.get(random.nextBelow(choices.size()));
  }

  String word(String choices) {
    return of(List.of(choices.split(" ", -1)));
  }

  int number(String choices) {
    return Integer.parseInt(word(choices));
  }

  String set(String key, String choices) {
    return key + " = " + word(choices);
  }

  /** A setting with that chance in percent, and otherwise the empty string. */
  String maybe(int chance, String key, String choices) {
    return percent(chance) ? set(key, choices) : "";
  }

  /** Joins the settings that are not empty. */
  static String all(String... settings) {
    return Stream.of(settings).filter(each -> !each.isEmpty()).collect(Collectors.joining(", "));
  }

  static String block(String path, String... settings) {
    return path + " { " + all(settings) + " }";
  }

  static String size(long pages) {
    return 4 * pages + "KiB";
  }
}
