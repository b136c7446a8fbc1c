package io.faultline.trace;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Checks the values of a capture that the commands and cautions of its advice repeat. With a
 * default in place of a damaged one, the commands would restore a setting that the machine never
 * had.
 */
final class CaptureValues {

  private static final int HIGHEST_PAGE_CLUSTER = 31;
  private static final int HIGHEST_PRIORITY = 32_767;

  private record Rule(String name, String expected, Predicate<String> allows) {}

  private static final List<Rule> OF_FACTS =
      List.of(
          range("/proc/sys/vm/page-cluster", 0, HIGHEST_PAGE_CLUSTER),
          form("/sys/kernel/mm/swap/vma_ra_enabled", "true or false", "true|false|[YyNn10]"),
          form(CaptureFacts.NR_ROTATE_SWAP, "a whole number", "-?[0-9]{1,10}"),
          limit("smallest-memory-max"),
          limit("before.memory.max"),
          form("before.meminfo.memavailable", "a number of KiB without a unit", "[0-9]+"));

  private static final List<Rule> OF_AREAS =
      List.of(
          form("used", "a number of pages", "[0-9]{1,10}"),
          range("priority", -HIGHEST_PRIORITY, HIGHEST_PRIORITY),
          form("rotational", "0 or 1", "[01]"),
          form("discard", "none, once, pages or both", "none|once|pages|both"));

  private CaptureValues() {}

  /** What was expected instead of a fact's value; empty if that is valid. */
  static Optional<String> problem(String key, String value) {
    return isArea(key)
        ? problem(OF_AREAS, CapturedAreas.fields(value))
        : problem(OF_FACTS, Map.of(key, value));
  }

  private static Optional<String> problem(List<Rule> rules, Map<String, String> values) {
    return rules.stream()
        .filter(rule -> values.containsKey(rule.name) && !rule.allows.test(values.get(rule.name)))
        .map(rule -> "expected %s for '%s'".formatted(rule.expected, rule.name))
        .findFirst();
  }

  static boolean isArea(String key) {
    return key.startsWith("area.");
  }

  private static Rule form(String name, String expected, String pattern) {
    return new Rule(name, expected, Pattern.compile(pattern).asMatchPredicate());
  }

  private static Rule limit(String name) {
    return form(name, "a number of bytes or max", "[0-9]+|max");
  }

  private static Rule range(String name, int least, int most) {
    return new Rule(
        name,
        "a whole number from %s to %s".formatted(least, most),
        text ->
            CaptureFacts.parsed(Optional.of(text)).stream()
                .anyMatch(value -> value >= least && value <= most));
  }
}
