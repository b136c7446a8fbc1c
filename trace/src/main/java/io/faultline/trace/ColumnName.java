package io.faultline.trace;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The name of a column, whatever its case, brackets and spacing.
 *
 * @param written as the file has it
 * @param words in lower case with underscores: "Time (µs)" and "timeUs" are both time_us
 * @param letters the words without anything between them
 */
record ColumnName(String written, String words, String letters) {

  private static final Pattern CAMEL_HUMP = Pattern.compile("(?<=\\p{Ll})(?=\\p{Lu})");

  /** What an encoding has destroyed stays in its word, so that "?s" is not taken for seconds. */
  private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{N}\\p{So}\\p{Co}?]+");

  private static final String CLOCKS =
      "(?:wall|clock|cpu|elapsed|unix|epoch|rel|relative|abs|absolute|event|access|sim|virtual|real)*";

  /** A word for time, and what follows it. */
  private static final Pattern TIME =
      Pattern.compile("(" + CLOCKS + ")(?:timestamp|time|tstamp)(.*)");

  private static final Pattern SHORT_TIME = Pattern.compile("(?:t|ts|clock|elapsed)(?:_(.*))?");

  /** Several words that describe a clock and no duration, and what follows them. */
  private static final Pattern DESCRIBED_TIME =
      Pattern.compile(
          "(?:(?:time|timestamp|stamp|ts|uptime|clock|elapsed|monotonic|wall|unix|epoch|utc|rel|relative|abs"
              + "|absolute|offset|since|start|begin|boot|arrival|issue|event|sample|zeit|zeitstempel)_){1,5}"
              + "(?:in_)?(.*)");

  /** What follows a word for time and can only be meant as its unit. */
  private static final Pattern OTHER_UNIT =
      Pattern.compile(
          "(in)?([0-9].*|.{0,2}s|.*sec(ond)?s?|.*(ticks?|cycles?)|jiffies|tsc|h|hours?|days?|.*[^a-z0-9].*)");

  static ColumnName of(String written) {
    // the first two are the micro sign and mu after UTF-8 was mistaken for Windows-1252
    String repaired = written.replace("\u00c2\u00b5", "u").replace("\u00ce\u00bc", "u");
    String spaced =
        CAMEL_HUMP.matcher(Normalizer.normalize(repaired, Normalizer.Form.NFKC)).replaceAll(" ");
    String lower = spaced.toLowerCase(Locale.ROOT).replace('\u03bc', 'u').replaceAll("\\?+$", "");
    String words = BETWEEN_WORDS.matcher(lower).replaceAll(" ").strip().replace(' ', '_');
    // a translation, or a damaged byte order mark, may come before the name
    words = words.replaceFirst("^(\\P{ASCII}++_){1,4}(?=[a-z])", "");
    return new ColumnName(written.strip(), words, words.replace("_", ""));
  }

  /** The index of the first pattern that its ASCII letters match; -1 if they match none. */
  int rank(List<Pattern> patterns) {
    String ascii = letters.replaceAll("\\P{ASCII}", "");
    for (int i = 0; i < patterns.size(); i++) {
      if (patterns.get(i).matcher(ascii).matches()) {
        return i;
      }
    }
    return -1;
  }

  /** Whether it is "time" or "timestamp", with at most a unit, which may be unknown. */
  boolean isTime() {
    Matcher time = TIME.matcher(letters);
    if (!time.matches() || !time.group(1).isEmpty() || words.equals("times")) {
      return false;
    }
    String rest = time.group(2);
    return rest.isEmpty()
        || plainUnit() != null
        || OTHER_UNIT.matcher(rest).matches()
        || written.matches("(?is)\\W*time[ _-]?(stamp)?s?\\s*[(\\[{</].*");
  }

  /** Whether it may be a time, as "ts", "elapsed_ms" and "clock_time" may. */
  boolean mayBeTime() {
    Matcher time = TIME.matcher(letters);
    if (describedUnit() != null) {
      return true;
    }
    return time.matches()
        ? time.group(2).isEmpty() || clockUnit() != null
        : SHORT_TIME.matcher(words).matches()
            || (letters.length() > 1 && ClockUnit.spelled(letters) != null);
  }

  /** The unit of time that the name ends with; null if there is none, or more than a unit. */
  @Nullable ClockUnit clockUnit() {
    ClockUnit plain = plainUnit();
    return plain != null ? plain : describedUnit();
  }

  /** Of a name such as "time_since_start_ms". */
  private @Nullable ClockUnit describedUnit() {
    Matcher time = DESCRIBED_TIME.matcher(words);
    return time.matches() ? ClockUnit.spelled(time.group(1).replace("_", "")) : null;
  }

  private @Nullable ClockUnit plainUnit() {
    Matcher time = TIME.matcher(letters);
    Matcher brief = SHORT_TIME.matcher(words);
    String rest;
    if (time.matches()) {
      rest = time.group(2);
    } else if (brief.matches()) {
      rest = brief.group(1) == null ? "" : brief.group(1).replace("_", "");
    } else {
      return words.matches("(.*_)?[0-9].*") ? null : lastWordsUnit();
    }
    if (rest.equals("s") && !words.endsWith("_s")) {
      return null; // the plural of "timestamps"
    }
    ClockUnit unit = ClockUnit.spelled(rest.replaceFirst("^in", ""));
    return unit != null || !words.matches(".*(time|stamp)s_.*")
        ? unit
        : ClockUnit.spelled(rest.replaceFirst("^s(in)?", ""));
  }

  /** Of any other name, such as "Zeit [ms]". */
  private @Nullable ClockUnit lastWordsUnit() {
    String[] all = words.split("_", -1);
    ClockUnit two =
        all.length < 2 ? null : ClockUnit.spelled(all[all.length - 2] + all[all.length - 1]);
    return two != null ? two : ClockUnit.spelled(all[all.length - 1]);
  }

  /** Bytes of the unit that a size ends with: 1 if there is none, 0 if it is unknown. */
  long sizeUnit() {
    String unit = letters.replaceFirst("^.*(size|length|len)(in)?", "");
    if (unit.length() == letters.length()) {
      return 1;
    }
    return switch (unit) {
      case "", "b", "byte", "bytes" -> 1;
      case "sectors" -> 512;
      case "k", "kb", "kib" -> 1 << 10;
      case "pages" -> 1 << 12;
      case "mb", "mib" -> 1 << 20;
      default -> 0;
    };
  }

  /** The base that the name ends with, as in "address (hex)"; 0 if there is none. */
  int base() {
    return letters.matches(".*hex(adecimal)?") ? 16 : letters.matches(".*dec(imal)?") ? 10 : 0;
  }
}
