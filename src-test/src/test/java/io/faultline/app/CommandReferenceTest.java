package io.faultline.app;

import static io.faultline.app.DocumentedPage.CHECKOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.UsageMessageSpec;

/** docs/reference/commands.md has the help of every command. */
class CommandReferenceTest {

  private static final Path PAGE = CHECKOUT.resolve("docs/reference/commands.md");
  private static final int WIDTH = 110;

  private static final String PREAMBLE =
      """
      # Command reference

      <!-- Generated from the help texts. Edit those, then run CommandReferenceTest with -Dfaultline.test.update=true. -->

      This page has the `--help` of every command. The options in the first section apply to all commands.
      """;

  @Test
  void thePageIsUpToDate() throws IOException {
    String generated = markdown();
    if (Boolean.getBoolean("faultline.test.update")) {
      Files.writeString(PAGE, generated);
    }
    assertThat(PAGE)
        .as("%s; rewrite it by running this test with -Dfaultline.test.update=true", PAGE)
        .usingCharset(UTF_8)
        .hasContent(generated);
  }

  private static String markdown() {
    CommandLine program = Main.commandLine().setUsageHelpAutoWidth(false).setUsageHelpWidth(WIDTH);
    StringBuilder page = new StringBuilder(PREAMBLE).append(section("All commands", program));
    new TreeMap<>(program.getSubcommands())
        .forEach((name, command) -> page.append(section(name, withoutOptionsOf(program, command))));
    return page.toString();
  }

  private static CommandLine withoutOptionsOf(CommandLine program, CommandLine command) {
    var shared = program.getCommandSpec().optionsMap();
    command
        .getHelpSectionMap()
        .put(
            UsageMessageSpec.SECTION_KEY_OPTION_LIST,
            help ->
                help.optionListExcludingGroups(
                        help.commandSpec().options().stream()
                            .filter(
                                option ->
                                    !option.hidden() && !shared.containsKey(option.longestName()))
                            .toList())
                    + help.optionListGroupSections());
    return command;
  }

  private static String section(String title, CommandLine command) {
    String help = command.getUsageMessage(Ansi.OFF).replaceAll(" *\\R", "\n").strip();
    return "\n## " + title + "\n\n```text\n" + help + "\n```\n";
  }
}
