package io.faultline.trace;

import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The unit of a column of times.
 *
 * @param words what the output calls it
 * @param nanos its length, above 0
 */
record ClockUnit(String words, BigDecimal nanos) {

  private record Spelling(Pattern pattern, ClockUnit unit) {
    Spelling(String regex, String words, String nanos) {
      this(Pattern.compile(regex), new ClockUnit(words, new BigDecimal(nanos)));
    }
  }

  private static final String SECONDS = "(s|secs?|seconds?)";

  private static final List<Spelling> SPELLINGS =
      List.of(
          new Spelling(SECONDS, "seconds", "1e9"),
          new Spelling("(m|milli)" + SECONDS + "|milli", "milliseconds", "1e6"),
          new Spelling("(u|mu|micro)" + SECONDS + "|micro", "microseconds", "1e3"),
          new Spelling("(n|nano)" + SECONDS + "|nano", "nanoseconds", "1"),
          new Spelling("(p|pico)" + SECONDS, "picoseconds", "1e-3"),
          new Spelling("mins?|minutes?", "minutes", "6e10"));

  private static final Pattern TYPED = Pattern.compile("([0-9]{1,9}(?:\\.[0-9]{1,9})?)?(.*)");

  /** The unit of a spelling as {@link ColumnName#letters} has it; null if there is none. */
  static @Nullable ClockUnit spelled(String letters) {
    for (Spelling spelling : SPELLINGS) {
      if (spelling.pattern.matcher(letters).matches()) {
        return spelling.unit;
      }
    }
    return null;
  }

  /** A unit, or a multiple of one such as 0.4ns; null if it is neither. */
  static @Nullable ClockUnit typed(String text) {
    Matcher parts = TYPED.matcher(text.strip());
    if (!parts.matches() || !parts.group(2).matches("\\s*\\p{L}+")) {
      return null;
    }
    ClockUnit unit = spelled(ColumnName.of(parts.group(2)).letters());
    if (unit == null || parts.group(1) == null) {
      return unit;
    }
    BigDecimal times = new BigDecimal(parts.group(1));
    return times.signum() == 0
        ? null
        : new ClockUnit("ticks of " + times + " " + unit.words, unit.nanos.multiply(times));
  }
}
