package io.faultline.config.hocon;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Hints for a section whose keys include sizes, such as {@code 64kB}. A similar spelling says
 * nothing about a size: {@code 2MB} looks like {@code 32kB}, but means {@code 2048kB}.
 */
final class SizeKeys {

  private static final Pattern SIZE =
      Pattern.compile("(?i)(?:hugepages-)?([0-9]{1,9}) ?(?:([km])i?b?)?");

  private SizeKeys() {}

  /** The end of the message about an unknown key; empty if the section has no sizes. */
  static Optional<String> hint(String prefix, String key, List<String> known) {
    if (known.stream().noneMatch(SizeKeys::isSize)) {
      return Optional.empty();
    }
    List<String> others = known.stream().filter(each -> !isSize(each)).toList();
    return Optional.of(
        inKibibytes(key)
            .filter(known::contains)
            .or(() -> NearestName.similar(key, others))
            .map(meant -> "; the nearest known key is " + prefix + meant)
            .orElse("; the valid keys here are " + String.join(", ", known)));
  }

  private static boolean isSize(String key) {
    return key.matches("[0-9]+kB");
  }

  private static Optional<String> inKibibytes(String key) {
    Matcher size = SIZE.matcher(key);
    if (!size.matches()) {
      return Optional.empty();
    }
    long unit = "m".equalsIgnoreCase(size.group(2)) ? 1024 : 1;
    return Optional.of(unit * Long.parseLong(size.group(1)) + "kB");
  }
}
