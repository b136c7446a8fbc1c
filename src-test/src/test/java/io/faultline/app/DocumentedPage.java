package io.faultline.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What README.md or a page of docs/ has its reader type.
 *
 * @param commands in order: the lines of blocks fenced as {@code sh}, and code in the text that
 *     calls {@code ./faultline} or a script of {@code tools/} with arguments
 * @param files by name: blocks whose fence has a file's name behind the language
 * @param rest all that is no command
 */
record DocumentedPage(String name, List<Command> commands, Map<String, String> files, String rest) {

  static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();

  private static final Pattern CODE =
      Pattern.compile(
          "(?ms)^```(?<language>\\w*) ?(?<file>\\S*)\n(?<block>.*?)^```$"
              + "|`(?<inline>(?:\\./faultline|tools/[\\w/-]+)\\s[^`]+)`");

  /** When a command is run; its trailing comment tells the reader and the tests. */
  enum Kind {
    /** Always. */
    QUICK,
    /** With {@code -Dfaultline.test.long=true}: "takes minutes". */
    LONG,
    /**
     * Never: "needs" root, a guest, a drive or several hosts; or serves the page, which has its own
     * test.
     */
    NEEDS_MORE,
    /** By .ci/run: it clones, builds or packs. */
    BUILD
  }

  /** A line for the shell, with its comment. */
  record Command(String line) {

    Kind kind() {
      if (line.matches("(mvn |git clone |packaging/).*")) {
        return Kind.BUILD;
      }
      if (line.matches(".* # (needs (root|a guest|a drive|several hosts)|runs until Ctrl-C).*")) {
        return Kind.NEEDS_MORE;
      }
      return line.contains(" # takes minutes") ? Kind.LONG : Kind.QUICK;
    }
  }

  static List<DocumentedPage> all() throws IOException {
    List<DocumentedPage> pages = new ArrayList<>();
    pages.add(of("README.md", Files.readString(CHECKOUT.resolve("README.md"))));
    try (Stream<Path> docs = Files.list(CHECKOUT.resolve("docs"))) {
      for (Path file : docs.filter(path -> path.toString().endsWith(".md")).sorted().toList()) {
        pages.add(of(CHECKOUT.relativize(file).toString(), Files.readString(file)));
      }
    }
    return pages;
  }

  static DocumentedPage of(String name, String text) {
    List<Command> commands = new ArrayList<>();
    Map<String, String> files = new TreeMap<>();
    StringBuilder rest = new StringBuilder();
    Matcher code = CODE.matcher(text);
    while (code.find()) {
      if (code.group("inline") != null) {
        commands.add(new Command(code.group("inline").replace('\n', ' ')));
        code.appendReplacement(rest, "");
      } else if (code.group("language").equals("sh")) {
        code.group("block").replace("\\\n", "").lines().map(Command::new).forEach(commands::add);
        code.appendReplacement(rest, "");
      } else if (!code.group("file").isEmpty()) {
        files.put(code.group("file"), code.group("block"));
      }
    }
    return new DocumentedPage(name, commands, files, code.appendTail(rest).toString());
  }

  @Override
  public String toString() {
    return name;
  }
}
