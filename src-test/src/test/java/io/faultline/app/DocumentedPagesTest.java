package io.faultline.app;

import static io.faultline.app.DocumentedPage.CHECKOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.faultline.app.DocumentedPage.Command;
import io.faultline.app.DocumentedPage.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What can be told of README.md and docs/ without {@link DocumentedCommandsCampaignTest}. */
@DisabledOnOs(OS.WINDOWS)
class DocumentedPagesTest {

  private static final String PAGES = "io.faultline.app.DocumentedPage#all";

  @Test
  void commandsAreFoundInBlocksAndInTheText() {
    DocumentedPage page =
        DocumentedPage.of(
            "page",
            """
            Type `./faultline list`.
            ```hocon a.conf
            seed = 2
            ```
            ```sh slow
            ./faultline run \\
              a.conf
            tools/record/record # needs a guest
            mvn verify
            ```
                ./faultline run hidden
            """);

    assertThat(page.commands())
        .extracting(Command::kind)
        .containsExactly(Kind.QUICK, Kind.LONG, Kind.NEEDS_MORE, Kind.BUILD);
    assertThat(page.files()).isEqualTo(Map.of("a.conf", "seed = 2\n"));
    assertThat(page.rest()).containsOnlyOnce("./faultline").contains("run hidden");
  }

  @Tag("integration")
  @ParameterizedTest
  @MethodSource(PAGES)
  void noCommandStandsWhereItIsNotRun(DocumentedPage page) {
    String commands = String.join("|", Main.commandLine().getSubcommands().keySet());

    // The name of a command without arguments, as in `faultline run`, is only a mention.
    Pattern call =
        Pattern.compile(
            "(?m)(\\./faultline\\s|faultline\\s+(" + commands + ")(?![\\w`-])|^ *tools/).*");

    assertThat(call.matcher(page.rest()).results().map(MatchResult::group)).isEmpty();
  }

  @Tag("integration")
  @ParameterizedTest
  @MethodSource(PAGES)
  void commandsThatAreNotAlwaysRunAreUnderstood(DocumentedPage page) throws Exception {
    StringBuilder variables = new StringBuilder();
    for (Command command : page.commands()) {
      if (command.line().matches("\\w+=\\S+")) {
        variables.append(command.line()).append('\n');
      } else if (command.kind() != Kind.QUICK && command.kind() != Kind.BUILD) {
        printed("sh", "-n", "-c", command.line());
        String call = command.line().replaceAll("^(\\w+=\\S+ )+|[#<>|&;].*", "");
        isUnderstood(printed("sh", "-uc", variables + "printf '%s\\n' " + call).lines().toList());
      }
    }
  }

  @Test
  void aCampaignThatAFenceNamesExists() throws IOException {
    assertThat(
            DocumentedPage.all().stream()
                .flatMap(page -> page.commands().stream())
                .filter(command -> command.kind() == Kind.CAMPAIGN)
                .map(command -> command.fence().replace("campaign=", "[") + "]"))
        .isNotEmpty()
        .isSubsetOf(Files.readAllLines(CHECKOUT.resolve(".ci/campaigns.ini")));
  }

  private static void isUnderstood(List<String> words) throws IOException, InterruptedException {
    String program = words.get(0);
    String[] arguments = words.stream().skip(1).toArray(String[]::new);
    if (program.matches("(.*/)?faultline")) {
      assertThatCode(() -> Main.commandLine().parseArgs(arguments)).doesNotThrowAnyException();
    } else if (program.contains("/")) {
      Path script = CHECKOUT.resolve(program);
      assertThat(script).isExecutable();
      for (String argument : arguments) {
        if (argument.startsWith("--")) {
          assertThat(printed(script.toString(), "--help")).contains(argument + " ");
        }
      }
    }
  }

  private static String printed(String... command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as("%s: %s", List.of(command), printed).isZero();
    return printed;
  }
}
