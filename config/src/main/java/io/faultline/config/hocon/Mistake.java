package io.faultline.config.hocon;

import com.typesafe.config.ConfigOrigin;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One error of an experiment.
 *
 * @param path its key
 * @param unknown whether there is no such key
 * @param message is built only if it is shown, because a suggestion can compare thousands of names
 */
public record Mistake(String path, ConfigOrigin origin, boolean unknown, Supplier<String> message) {

  /** Longer lines are generated, and are not searched for the columns of their keys. */
  private static final int LONGEST_LINE = 2000;

  /** Later mistakes are only counted, so their columns do not matter. */
  private static final int MOST_BY_COLUMN = 200;

  /** Sorts the mistakes of included files first, then those of the text, then those of settings. */
  public static List<Mistake> inFileOrder(List<Mistake> mistakes, String source, String text) {
    record Placed(Mistake mistake, String file, int line) {}
    List<String> lines = text.lines().toList();
    Comparator<Placed> byLine =
        Comparator.comparing((Placed each) -> each.file.startsWith(Place.OVERRIDE))
            .thenComparing(each -> each.file.equals(source))
            .thenComparing(Placed::file)
            .thenComparingInt(Placed::line);
    List<Placed> all = new ArrayList<>();
    mistakes.forEach(
        each -> all.add(new Placed(each, each.file(source), each.origin.lineNumber())));
    all.sort(byLine);
    all.subList(0, Math.min(all.size(), MOST_BY_COLUMN))
        .sort(
            byLine.thenComparingInt(
                each -> each.file.equals(source) ? each.mistake.column(lines) : 0));
    return all.stream().map(Placed::mistake).toList();
  }

  /** Whether this is an unknown key that another message does not name. */
  public boolean isOverlookedBy(String other) {
    String key = path.substring(path.lastIndexOf('.') + 1);
    // A key such as process or device is also an ordinary word of the messages.
    boolean named =
        other.contains("is " + key + " a misspelling")
            || ((path.contains(".") || other.contains("unknown key"))
                && word(path).matcher(other).find());
    return unknown && !named;
  }

  private String file(String source) {
    return Place.of(origin).isPresent() ? Place.source(origin) : source;
  }

  /** The parser keeps no columns, so this follows the parts of the path along the line. */
  private int column(List<String> lines) {
    int index = origin.lineNumber() - 1;
    if (index < 0 || index >= lines.size() || lines.get(index).length() > LONGEST_LINE) {
      return 0;
    }
    int column = 0;
    for (String key : path.split("\\[\\d+]\\.?|\\.", -1)) {
      Matcher written = word(key).matcher(lines.get(index));
      column = written.find(column) ? written.end() : column;
    }
    return column;
  }

  private static Pattern word(String key) {
    return Pattern.compile("(?<![\\w-])" + Pattern.quote(key) + "(?![\\w-])");
  }
}
