package io.faultline.config.hocon;

import com.typesafe.config.ConfigException;
import io.faultline.config.ConfigError;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the line that has caused a syntax error. The parser lets a key or a value continue on the
 * next line, so it often fails there, at text that is correct.
 */
public final class SyntaxSlip {

  /** Longer lines are generated, not typed. */
  private static final int LONGEST_LINE = 2000;

  /** A string, a substitution or a comment, in which punctuation means nothing. */
  private static final Pattern OPAQUE =
      Pattern.compile(
          "\"\"\"(?s:.*?)\"\"\"|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|\\$\\{[^}\\n]*+}|(#|//)[^\\n]*+");

  private static final String KEY = "(?<![\\w.\"-])([\\w.\"-]++)\\h*+";
  private static final Pattern OPEN_END = Pattern.compile(KEY + "([=:])\\h*+$");
  private static final Pattern NO_VALUE = Pattern.compile(KEY + "[=:]\\h*+[,}]");
  private static final Pattern NEXT_KEY = Pattern.compile("\\h*+(}|- |" + KEY + "[=:{])");
  private static final Pattern COMMA =
      Pattern.compile(KEY + "[=:]\\h*+(-?\\d++(?:,\\d[\\d.]*+)++\\h?\\p{L}*+)\\h*+(?:[,};]|$)");
  private static final Pattern RESERVED =
      Pattern.compile(KEY + "=\\h*+([\\w./~-]++[:*?@!&\\\\][^\\s,}\"]*+)");
  private static final Pattern NO_SIGN =
      Pattern.compile("\\h*+(?!include\\b)([\\w.-]++)(?:\\h++([^=:{}\\[\\],]++))?\\h*+");

  private SyntaxSlip() {}

  /**
   * Explains a syntax error, and returns if its cause is not known.
   *
   * @throws ConfigError that names the line and the cause
   */
  public static void explain(String source, String text, ConfigException error) {
    List<String> lines = OPAQUE.matcher(text).replaceAll(SyntaxSlip::blanked).lines().toList();
    int failed = error.origin() == null ? -1 : error.origin().lineNumber();
    Deque<Character> open = new ArrayDeque<>();
    for (int i = 0; i < lines.size() && (failed < 1 || i < failed); i++) {
      String line = lines.get(i);
      if (!line.isBlank() && line.length() <= LONGEST_LINE) {
        boolean inList = !open.isEmpty() && open.element() == '[';
        boolean startsWithKey = !inList && !neighbor(lines, i, -1).matches(".*[=:]\\h*");
        Optional<String> cause = cause(line, neighbor(lines, i, 1), startsWithKey);
        if (cause.isPresent()) {
          throw new ConfigError(source + " line " + (i + 1) + ": " + cause.get(), error);
        }
      }
      for (int at = 0; at < line.length(); at++) {
        char c = line.charAt(at);
        if (c == '{' || c == '[') {
          open.push(c);
        } else if (c == '}' || c == ']') {
          open.poll();
        }
      }
    }
  }

  /** Keeps the line numbers, and the strings that can be keys. */
  private static String blanked(MatchResult opaque) {
    String text = opaque.group();
    if (opaque.group(1) != null) {
      return "";
    }
    return text.matches("\"[\\w.-]*\"") ? text : "\"...\"" + text.replaceAll("[^\n]+", "");
  }

  /** The nearest line in a direction that is not blank; empty if there is none. */
  private static String neighbor(List<String> lines, int index, int direction) {
    for (int i = index + direction; i >= 0 && i < lines.size(); i += direction) {
      if (!lines.get(i).isBlank()) {
        return lines.get(i);
      }
    }
    return "";
  }

  private static Optional<String> cause(String line, String next, boolean startsWithKey) {
    if (line.chars().filter(c -> c == '"').count() % 2 == 1 && !hasCurlyQuote(line)) {
      return Optional.of("a quote (\") is not closed on this line");
    }
    Matcher end = OPEN_END.matcher(line);
    if (end.find() && (next.isEmpty() || NEXT_KEY.matcher(next).lookingAt())) {
      String key = end.group(1);
      return Optional.of(
          end.group(2).equals(":") && indent(next) > indent(line)
              ? "this looks like YAML, but indentation does not nest keys here; write %s { ... }"
                  .formatted(key)
              : noValue(key));
    }
    Matcher empty = NO_VALUE.matcher(line);
    if (empty.find()) {
      return Optional.of(noValue(empty.group(1)));
    }
    Matcher comma = COMMA.matcher(line);
    if (comma.find()) {
      return Optional.of(
          comma.group(1) + " is " + comma.group(2).strip() + ", but " + TypingSlip.COMMA);
    }
    if (line.strip().startsWith(";") || line.strip().startsWith("/*")) {
      return Optional.of("a comment starts with # or //");
    }
    if (line.contains(";")) {
      return Optional.of(TypingSlip.SEMICOLON);
    }
    if (hasCurlyQuote(line) || line.matches(".*(include|=)\\h*'.*")) {
      return Optional.of(TypingSlip.QUOTES);
    }
    Matcher reserved = RESERVED.matcher(line);
    if (reserved.find()) {
      return Optional.of(
          "the value of %s needs quotes: \"%s\""
              .formatted(
                  reserved.group(1), Section.printable(reserved.group(2).replace("\\", "\\\\"))));
    }
    if (startsWithKey && line.matches("\\h*\\[[\\w.-]+]\\h*")) {
      return Optional.of(
          "a section is written as %s { ... }".formatted(line.replaceAll("[\\h\\[\\]]", "")));
    }
    Matcher bare = NO_SIGN.matcher(line);
    if (startsWithKey && bare.matches() && !next.matches("\\h*[={:+].*")) {
      return Optional.of(
          bare.group(2) == null
              ? noValue(bare.group(1))
              : "expected = after " + bare.group(1) + ", or # before a comment");
    }
    return Optional.empty();
  }

  private static boolean hasCurlyQuote(String line) {
    return line.chars().anyMatch(c -> TypingSlip.CURLY.indexOf(c) >= 0);
  }

  private static String noValue(String key) {
    return key + " has no value; give it one, or remove it";
  }

  private static int indent(String line) {
    return line.length() - line.stripLeading().length();
  }
}
