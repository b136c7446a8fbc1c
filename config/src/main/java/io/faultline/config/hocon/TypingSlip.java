package io.faultline.config.hocon;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names what is wrong with a word that looks right, or that is right in another notation. */
public final class TypingSlip {

  static final String SEMICOLON = "remove the semicolon, and separate settings by lines or commas";
  static final String QUOTES = "use straight double quotes (\") or none";
  static final String CURLY = "“”„‘’«»";

  /** What to do about a comma in a number. */
  public static final String COMMA = "a number must not contain a comma; write 4.5 or 1000";

  private static final Pattern GROUPED =
      Pattern.compile("\\d{1,3}(?:(?:[\\h'’]\\d{3}){1,6}|(?:\\.\\d{3}){2,6})\\h*\\p{L}*");

  private TypingSlip() {}

  /** The end of a message that refuses a word; empty if no slip is known. */
  public static String in(String word) {
    return cause(word).map(cause -> "; " + cause).orElse("");
  }

  private static Optional<String> cause(String word) {
    if (word.endsWith(";") || word.startsWith(";")) {
      return Optional.of(SEMICOLON);
    }
    if (word.matches("['`" + CURLY + "].*")) {
      return Optional.of(QUOTES);
    }
    if (word.matches("\\d+,[\\d,.]+\\h*\\p{L}*")) {
      return Optional.of(COMMA);
    }
    if (GROUPED.matcher(word).matches()) {
      return Optional.of("write the number without separators, or with underscores as in 16_384");
    }
    boolean hasUnit = Quantity.bytes(word) != null || Quantity.nanos(word) != null;
    return word.codePoints()
        .filter(c -> c > '~' && !hasUnit && !Character.isSpaceChar(c))
        .filter(c -> c != 'µ' && c != 'μ')
        .boxed()
        .findFirst()
        .map(TypingSlip::character);
  }

  private static String character(int c) {
    String name = Character.getName(c);
    return String.format(Locale.ROOT, "it contains the character U+%04X", c)
        + (name == null ? "" : " (" + name.toLowerCase(Locale.ROOT) + ")");
  }

  /** A question that suggests the unit of a size, as for {@code 8gb}; empty if there is none. */
  public static String inSize(String word) {
    Matcher size =
        Pattern.compile("(?i)([\\d_.]+)\\h*([kmgt])(?:i?b(?:ytes?)?|i)?").matcher(word.strip());
    return size.matches() && Quantity.bytes(word) == null && !isFraction(size.group(1))
        ? "; did you mean " + size.group(1) + size.group(2).toUpperCase(Locale.ROOT) + "iB?"
        : "";
  }

  /** The same for a duration, as for {@code 20 usec}. */
  static String inDuration(String word) {
    Matcher time =
        Pattern.compile("([\\d_.]+)\\h*(?:([num]?s)(?:ec(?:ond)?s?)?|(min)(?:ute)?s?)")
            .matcher(word.strip().toLowerCase(Locale.ROOT));
    return time.matches() && Quantity.nanos(word) == null && !isFraction(time.group(1))
        ? "; did you mean " + time.group(1) + time.group(time.group(2) == null ? 3 : 2) + "?"
        : "";
  }

  /** A fraction may be refused whatever its unit is. */
  private static boolean isFraction(String number) {
    return Quantity.whole(number) == null;
  }

  /** Whether a quantity such as {@code 16.000KiB} is a thousand times larger in some countries. */
  public static boolean mayBeThousands(String word) {
    return word.contains(".000") && word.strip().matches("[+-]?[1-9]\\d{0,2}\\.000\\h*\\p{L}*");
  }

  /** Offers both readings of such a quantity. */
  public static String eitherReading(String word) {
    return "must be written as %s or %s, not %s, because a point may separate thousands"
        .formatted(word.replace(".000", ""), word.replace(".000", "000"), word);
  }

  /** The problem with a list in which a comma has split a number, as in {@code [512, 1,024]}. */
  public static Optional<String> inList(List<String> words) {
    for (int i = 1; i < words.size(); i++) {
      String before = words.get(i - 1);
      String word = words.get(i);
      if (word.startsWith("0")
          && word.matches("0\\d\\d\\h*\\p{L}*")
          && before.matches("[1-9]\\d{0,2}")) {
        return Optional.of(
            "the comma in %s,%s separates two values; write %s%s without it"
                .formatted(before, word, before, word));
      }
      if (word.startsWith("0")
          && word.matches("0\\d+\\h*\\p{L}*")
          && before.matches("0|[1-9]\\d*")) {
        return Optional.of(
            "the comma in %1$s,%2$s separates two values; write %1$s.%2$s with a point"
                .formatted(before, word));
      }
    }
    return Optional.empty();
  }
}
