package io.faultline.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What README.md, a page below docs/ or one of the {@link #NOTES} has its reader type.
 *
 * @param steps in order: the blocks fenced as {@code sh}, and code in the text that calls {@code
 *     ./faultline} or a script of {@code tools/} with arguments
 * @param files by name: blocks whose fence has a file's name behind the language
 * @param rest all that is no command
 */
record DocumentedPage(String name, List<Step> steps, Map<String, String> files, String rest) {

  static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();

  /** Pages outside docs/ whose commands are also typed in the root of the checkout. */
  private static final List<String> NOTES =
      List.of(
          "src-test/src/test/resources/recordings/validation.md",
          "src-test/src/test/resources/recordings/releases/README.md",
          "tools/bench/README.md");

  private static final Pattern CODE =
      Pattern.compile(
          "(?ms)^```(?<language>\\w*) ?(?<file>\\S*)\n(?<block>.*?)^```$"
              + "|`(?<inline>(?:\\./faultline|tools/[\\w/-]+)\\s[^`]+)`");

  private static final Pattern OUTPUT =
      Pattern.compile("(?ms)\\s*^```text(?<varies> varies)?\n(?<block>.*?)^```$");

  private static final Pattern STATUS = Pattern.compile(" # exits with status (\\d+)");

  /** When a command is run; its fence or its trailing comment says which. */
  enum Kind {
    /** By CI. */
    QUICK,
    /** By the page's campaign in .ci/validate: the fence is {@code sh slow}. */
    LONG,
    /**
     * Only parsed, because a campaign makes the same runs: the fence is {@code sh campaign=NAME}.
     */
    CAMPAIGN,
    /**
     * Never: "needs" root, a guest, a drive or several hosts; or serves the page, which has its own
     * test.
     */
    NEEDS_MORE,
    /** By .ci/run: it clones, builds or packs. */
    BUILD
  }

  /** A line for the shell with its comment, and the word that follows {@code sh} in its fence. */
  record Command(String line, String fence) {

    Kind kind() {
      if (line.matches("(mvn |git clone |packaging/).*")) {
        return Kind.BUILD;
      }
      if (line.matches(".* # (needs |runs until Ctrl-C).*")) {
        return Kind.NEEDS_MORE;
      }
      if (fence.startsWith("campaign=")) {
        return Kind.CAMPAIGN;
      }
      return fence.equals("slow") ? Kind.LONG : Kind.QUICK;
    }

    /** The line, made to succeed only with the exit status that its comment announces. */
    String script() {
      Matcher status = STATUS.matcher(line);
      return status.find()
          ? "status=0; { %s\n} || status=$?; [ $status = %s ]".formatted(line, status.group(1))
          : line;
    }
  }

  /** Commands that are typed together, and the {@code text} block directly after them, if any. */
  record Step(List<Command> commands, Optional<Shown> shown) {}

  /** An excerpt of output, and its offset in the text of the page. */
  record Shown(Excerpt excerpt, int offset) {}

  List<Command> commands() {
    return steps.stream().flatMap(step -> step.commands().stream()).toList();
  }

  static List<DocumentedPage> all() throws IOException {
    List<DocumentedPage> pages = new ArrayList<>();
    pages.add(of("README.md", Files.readString(CHECKOUT.resolve("README.md"))));
    try (Stream<Path> docs = Files.walk(CHECKOUT.resolve("docs"))) {
      for (Path file : docs.filter(path -> path.toString().endsWith(".md")).sorted().toList()) {
        pages.add(of(CHECKOUT.relativize(file).toString(), Files.readString(file)));
      }
    }
    for (String name : NOTES) {
      pages.add(of(name, Files.readString(CHECKOUT.resolve(name))));
    }
    return pages;
  }

  static DocumentedPage of(String name, String text) {
    List<Step> steps = new ArrayList<>();
    Map<String, String> files = new TreeMap<>();
    StringBuilder rest = new StringBuilder();
    Matcher code = CODE.matcher(text);
    while (code.find()) {
      if (code.group("inline") != null) {
        Command command = new Command(code.group("inline").replace('\n', ' '), "");
        steps.add(new Step(List.of(command), Optional.empty()));
        code.appendReplacement(rest, "");
      } else if (code.group("language").equals("sh")) {
        List<Command> commands =
            code.group("block")
                .replace("\\\n", "")
                .lines()
                .map(line -> new Command(line, code.group("file")))
                .toList();
        steps.add(new Step(commands, shownAt(text, code.end())));
        code.appendReplacement(rest, "");
      } else if (shownAt(text, code.start()).isPresent()) {
        code.appendReplacement(rest, ""); // output may quote a command
      } else if (!code.group("file").isEmpty()) {
        files.put(code.group("file"), code.group("block"));
      }
    }
    return new DocumentedPage(name, steps, files, code.appendTail(rest).toString());
  }

  private static Optional<Shown> shownAt(String text, int offset) {
    Matcher output = OUTPUT.matcher(text).region(offset, text.length());
    if (!output.lookingAt()) {
      return Optional.empty();
    }
    Excerpt excerpt = new Excerpt(output.group("block"), output.group("varies") != null);
    return Optional.of(new Shown(excerpt, output.start("block")));
  }

  @Override
  public String toString() {
    return name;
  }
}
