package io.faultline.config.pasted;

import io.faultline.config.ConfigError;
import io.faultline.trace.Pipes;
import io.faultline.trace.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A file that was copied from a terminal, split at its shell prompts.
 *
 * @param outputs the lines between two prompts
 * @param whole whether the file ended within the limit of what was read
 */
record PastedText(List<List<PastedLine>> outputs, boolean whole) {

  private static final Pattern TERMINAL_CODES =
      Pattern.compile("\\e\\[[0-9;?]*+[ -/]*+[@-~]|\\e][^\\a\\e\\n]*+(\\a|\\e\\\\)|\\e\\(B");

  /** After an unusual prompt, or after # which also starts a comment, only these count. */
  private static final String COMMANDS =
      "(?:sudo +|[A-Z_]+=\\S* +){0,3}(?:/\\S*/)?"
          + "(?:free|zramctl|swapon|sysctl|uname|nproc|systemctl|kubectl|cat|grep|head)(?: .*)?";

  private static final List<Pattern> PROMPTS =
      Stream.of(
              "(?:\\(\\S+\\) )?\\[?[\\w.-]++@[\\w.-]++[^$#%>=]{0,200}[$#%>](?: +|$)(.*)",
              "(?:[$❯]|└─[$#]|(?:ba|z)?sh-[0-9.]+[$#])(?: +|$)(.*)",
              "(?:[^\\s#;=][^#=]{0,80}?)??[$#%>❯➜] *(" + COMMANDS + ")",
              "➜ .{0,80}?(" + COMMANDS + "|)",
              "┌──\\(.*()",
              "((?:sudo +)?(?:free|zramctl|swapon)(?: +-\\S+){0,5})")
          .map(Pattern::compile)
          .toList();

  /** A comment that starts with the name of a command, as in Red Hat's sysctl.conf. */
  private static final Pattern PROSE =
      Pattern.compile("# *(?:free|zramctl|swapon|sysctl|uname|nproc|head) +\\p{L}+[,.:]?(?: .*)?");

  /** Markdown indents a block of code by four spaces. */
  private static final Pattern INDENTED =
      Pattern.compile(" {4}(?:\\$|\\[?[\\w.-]++@[^$#]*+[$#]) " + COMMANDS);

  private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");
  private static final Pattern BLANK = Pattern.compile("[\\p{Zs}\\p{Cntrl}&&[^\\t]]");
  private static final Pattern MAIL_QUOTE = Pattern.compile("^(?:> ?){1,9}");

  /** How Markdown, forums and issue trackers mark a block of code. */
  private static final String MARK =
      "(?:`{3,9}|~{3,9}|\\[/?(?i:code)]|\\{(?:code|noformat)}|</?(?:pre|code)>){1,2}";

  private static final Pattern FENCE = Pattern.compile(" *" + MARK + " ?[\\w-]*");
  private static final Pattern MARKS = Pattern.compile("^" + MARK + "|" + MARK + "$");

  /**
   * Reads the beginning of a file in UTF-8 or UTF-16, without the codes of a terminal and without
   * the marks of a quotation.
   *
   * @throws ConfigError if it cannot be read
   */
  static PastedText read(Path file, int mostBytes) {
    return of(file, head(file, mostBytes + 1), mostBytes);
  }

  /** The same for bytes that have been read. The path only names them. */
  static PastedText of(Path file, byte[] bytes, int mostBytes) {
    String decoded =
        new String(
            bytes, TextFile.isUtf16(bytes) ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
    List<List<PastedLine>> outputs = new ArrayList<>(List.of(new ArrayList<>()));
    String command = "";
    int number = 0;
    for (String raw : TERMINAL_CODES.matcher(decoded).replaceAll("").split("\r*\n|\r", -1)) {
      String quoted =
          BLANK.matcher(INVISIBLE.matcher(raw).replaceAll("")).replaceAll(" ").stripTrailing();
      String marked = MAIL_QUOTE.matcher(quoted).replaceFirst("");
      PastedLine line =
          new PastedLine(file, ++number, MARKS.matcher(marked).replaceAll(""), command);
      List<PastedLine> output = outputs.get(outputs.size() - 1);
      Optional<String> typed = typed(line.indented()).or(() -> typed(quoted));
      if (typed.isPresent()) {
        command = typed.get();
        outputs.add(new ArrayList<>());
      } else if (FENCE.matcher(marked).matches()) {
        // a command may stand above the block of its output
        command = output.stream().allMatch(PastedLine::isComment) ? command : "";
        outputs.add(new ArrayList<>());
      } else {
        output.add(line);
      }
    }
    return new PastedText(outputs, bytes.length <= mostBytes);
  }

  /**
   * The first bytes of a file or a pipe.
   *
   * @throws ConfigError if it cannot be read
   */
  static byte[] head(Path file, int bytes) {
    try {
      return Pipes.head(file, bytes);
    } catch (IOException e) {
      throw new ConfigError("cannot read " + file + ": " + e.getMessage(), e);
    }
  }

  /** The command after a shell prompt; empty if the line has no prompt. */
  private static Optional<String> typed(String line) {
    if (line.length() > PastedLine.LONGEST || PROSE.matcher(line).matches()) {
      return Optional.empty();
    }
    String text = INDENTED.matcher(line).matches() ? line.substring(4) : line;
    return PROMPTS.stream()
        .map(prompt -> prompt.matcher(text))
        .filter(Matcher::matches)
        .findFirst()
        .map(prompt -> prompt.group(1));
  }

  List<PastedLine> lines() {
    return outputs.stream().flatMap(List::stream).toList();
  }
}
