package io.faultline.config.hocon;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigUtil;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds things of one name that a file describes in two blocks, such as a process that was copied
 * and not renamed. HOCON merges them, which some files want, so that nothing is wrong but the
 * number of processes. Sections such as {@code machine} may have as many blocks as they like.
 */
public final class RepeatedBlocks {

  /** A block that is open: its path, empty where it has none. */
  private record Open(List<String> path, boolean list) {}

  private final String source;
  private final String text;
  private final Deque<Open> open = new ArrayDeque<>();
  private final Map<List<String>, Integer> firstLines = new HashMap<>();
  private final List<String> found = new ArrayList<>();
  private final Set<List<String>> told = new HashSet<>();

  /** 1 if the file has braces around all of it, else 0. */
  private final int root;

  private final StringBuilder key = new StringBuilder();
  private boolean inValue;

  /** Nothing but blanks has come since the sign for a value, which may stand in the next line. */
  private boolean awaited;

  private int at;
  private int line = 1;

  private RepeatedBlocks(String source, String text) {
    this.source = source;
    this.text = text;
    this.root = text.stripLeading().startsWith("{") ? 1 : 0;
    open.push(new Open(List.of(), false));
  }

  /**
   * A sentence for each.
   *
   * @param source what the text is called
   * @param hocon a text that the parser has accepted
   */
  public static List<String> in(String source, String hocon) {
    return new RepeatedBlocks(source, hocon).read();
  }

  private List<String> read() {
    while (at < text.length()) {
      char c = text.charAt(at);
      if (c == '#' || text.startsWith("//", at)) {
        skip(text.indexOf('\n', at), "");
      } else if (text.startsWith("\"\"\"", at)) {
        skip(text.indexOf("\"\"\"", at + 3), "\"\"\"");
      } else if (c == '"') {
        quoted();
      } else if (text.startsWith("${", at)) {
        skip(text.indexOf('}', at), "}");
      } else {
        structure(c);
        at++;
      }
    }
    return found;
  }

  private void structure(char c) {
    switch (c) {
      case '{' -> begin();
      case '[' -> open.push(new Open(List.of(), true));
      case '}', ']' -> {
        if (open.size() > 1) {
          open.pop();
        }
        endValue();
      }
      case '=', ':' -> {
        inValue = true;
        awaited = true;
      }
      case ',' -> endValue();
      case '\n' -> {
        line++;
        if (!awaited) {
          endValue();
        }
      }
      default -> {
        awaited &= Character.isWhitespace(c);
        if (!inValue) {
          key.append(c);
        }
      }
    }
  }

  private void begin() {
    List<String> path = path();
    // sections and names alternate: processes.p1.tasks.seq
    if (!path.isEmpty() && path.size() % 2 == 0) {
      Integer first = firstLines.putIfAbsent(path, line);
      if (first != null && !isBelowTold(path)) {
        told.add(path);
        found.add(
            source
                + ": "
                + ConfigUtil.joinPath(path)
                + " is defined on line "
                + first
                + " and again on line "
                + line
                + ", so the two are merged; if you meant two, give each its own name");
      }
    }
    open.push(new Open(path, false));
    endValue();
  }

  private boolean isBelowTold(List<String> path) {
    return IntStream.range(1, path.size())
        .anyMatch(length -> told.contains(path.subList(0, length)));
  }

  /** Where the block that begins here stands; empty in a list or where that cannot be told. */
  private List<String> path() {
    Open outer = open.element();
    String typed = key.toString().strip().replaceFirst("\\+$", "");
    if (typed.isEmpty() || outer.list() || (outer.path().isEmpty() && open.size() > 1 + root)) {
      return List.of();
    }
    try {
      List<String> path = new ArrayList<>(outer.path());
      path.addAll(ConfigUtil.splitPath(typed));
      return path;
    } catch (ConfigException e) {
      return List.of();
    }
  }

  private void endValue() {
    key.setLength(0);
    inValue = false;
    awaited = false;
  }

  private void quoted() {
    int end = at + 1;
    while (end < text.length() && text.charAt(end) != '"') {
      end += text.charAt(end) == '\\' ? 2 : 1;
    }
    end = Math.min(end + 1, text.length());
    if (!inValue) {
      key.append(text, at, end);
    }
    awaited = false;
    at = end;
  }

  /** Goes behind a mark, or to the end if there is none. */
  private void skip(int mark, String itself) {
    int end = mark < 0 ? text.length() : mark + itself.length();
    line += (int) text.substring(at, end).chars().filter(c -> c == '\n').count();
    at = end;
  }
}
