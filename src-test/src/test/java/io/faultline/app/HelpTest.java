package io.faultline.app;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** The conventions that the help of every command follows. */
class HelpTest {

  private static final CommandLine PROGRAM = Main.commandLine();

  static Set<String> commands() {
    return PROGRAM.getSubcommands().keySet();
  }

  private static CommandLine command(String name) {
    return Objects.requireNonNull(PROGRAM.getSubcommands().get(name));
  }

  @Test
  void everyCommandIsListedOnceUnderATaskWithOneShortLine() {
    List<String> listed =
        Pattern.compile("(?m)^(?!Options|Exit codes|Examples)[A-Z][a-z ]+:\n((?:  .*\n)+)")
            .matcher(typed("--help").out())
            .results()
            .flatMap(group -> group.group(1).lines())
            .toList();

    assertThat(listed).allSatisfy(line -> assertThat(line).matches("  [a-z-]+  +[A-Z].{1,58}\\."));
    assertThat(listed)
        .extracting(line -> line.strip().split(" ", 2)[0])
        .containsExactlyInAnyOrderElementsOf(commands());
  }

  @Test
  void theCommandsForExperimentsComeFirst() {
    assertThat(PROGRAM.getUsageMessage())
        .containsPattern(
            "\n  run .*\n  compare .*\n  curve .*\n  trace .*\n  serve .*\n  list .*\n  show ");
  }

  @Test
  void experimentsTestsAndSweepsPrecedeDiagnosisAndOptions() {
    assertThat(typed("--help").out())
        .containsSubsequence(
            "  run ",
            "java-tests.md",
            "  sweep ",
            "  bisect ",
            "  why ",
            "  advise ",
            "\nOptions:");
  }

  @Test
  void examplesPrecedeTheOptionsAndThoseForTracesComeLate() {
    assertThat(command("compare").getUsageMessage(CommandLine.Help.Ansi.OFF))
        .containsSubsequence(
            "Examples:",
            "Options:",
            "--base=",
            "--vary=",
            "--out=",
            "--memory=",
            "--columns=",
            "--help");
  }

  @Test
  void whoeverLooksForCapturesIsSentToTheScript() {
    assertThat(typed("--help").out()).contains("faultline-capture");
    for (String words :
        List.of("capture", "capture --help", "help capture", "capture --pid 1 out")) {
      Typed answer = typed(words.split(" ", -1));

      assertThat(answer.exitCode()).isEqualTo(2);
      assertThat(answer.err())
          .hasLineCount(1)
          .contains("tools/capture/capture", "faultline-capture");
    }
  }

  @Test
  void explainAlsoLooksUpATerm() {
    assertThat(typed("explain", "readahead", "window"))
        .isEqualTo(typed("explain-term", "readahead", "window"));
    assertThat(typed("explain", "slott").err()).contains("no such file", "Did you mean");
    assertThat(typed("explain", "slot", "--task", "p.t").err()).contains("no such file");
  }

  @Test
  void onlyAnOptionalExperimentIsInBrackets() {
    assertThat(command("advise").getHelp().synopsis(0))
        .containsPattern("\\[PRESET\\|FILE]\\s+\\[PASTED");
    assertThat(command("run").getHelp().synopsis(0)).containsPattern("\\sPRESET\\|FILE\\s");
  }

  @ParameterizedTest
  @MethodSource("commands")
  void theHelpHasExitCodesAndExamples(String name) {
    assertThat(command(name).getUsageMessage(CommandLine.Help.Ansi.OFF))
        .containsPattern("\nExit codes:\n(  .*\n)*  +2 ")
        .containsPattern("\nExamples:\n(.*\n)*.*faultline " + name + "\\b");
  }

  @Tag("integration")
  @ParameterizedTest
  @MethodSource("commands")
  void theExamplesUseOnlyOptionsThatExist(String name) {
    String footer =
        String.join("\n", command(name).getCommandSpec().usageMessage().footer())
            .formatted()
            .replace("\\\n", " ");

    for (String line : footer.lines().map(String::strip).toList()) {
      if (line.startsWith("faultline " + name + " ")) {
        String[] words =
            line.replaceFirst(" [>#|].*", "").substring("faultline ".length()).split(" +", -1);
        assertThatCode(() -> Main.commandLine().parseArgs(words))
            .as(line)
            .doesNotThrowAnyException();
      }
    }
  }
}
