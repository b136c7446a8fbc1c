package io.faultline.app;

import static io.faultline.app.DocumentedPage.CHECKOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** docs/reference/presets.md has everything that {@code faultline list} prints. */
class PresetReferenceTest {

  private static final Path PAGE = CHECKOUT.resolve("docs/reference/presets.md");

  private static final String PREAMBLE =
      """
      # Presets

      <!-- Generated from the output of list. Edit a file's first comment, then run PresetReferenceTest with -Dfaultline.test.update=true. -->

      Faultline bundles experiments and studies, which you give to a command by name instead of a file. The command `list` prints these
      descriptions, and `show` prints a definition that you can save and edit.

      A *preset* is one experiment. A *curve* varies an experiment along an axis, and a *sweep* runs a grid of its variants. A *suite* is a
      set of workloads on which to try one change. A *published benchmark* repeats a table from the kernel's mailing lists or commits, and a
      *scenario* is a machine with a question about its settings.
      """;

  @Test
  void thePageIsUpToDate() throws IOException {
    String generated = markdown();
    if (Boolean.getBoolean("faultline.test.update")) {
      Files.writeString(PAGE, generated);
    }
    assertThat(generated).contains("## Suites", "| `trap` | Four lookups");
    assertThat(PAGE)
        .as("%s; rewrite it by running this test with -Dfaultline.test.update=true", PAGE)
        .usingCharset(UTF_8)
        .hasContent(generated);
  }

  private static String markdown() {
    StringWriter listed = new StringWriter();
    assertThat(Main.commandLine().setOut(new PrintWriter(listed)).execute("list", "--all"))
        .isZero();
    return PREAMBLE
        + "\n"
        + listed
            .toString()
            .replaceAll("\\R", "\n")
            .replaceFirst("\nStart with .*\n$", "")
            .replaceAll(
                "(?m)^(.+), for (faultline \\w+):$",
                "## $1\n\n| For `$2` | Description |\n|---|---|")
            .replaceAll("(?m)^ (\\S+) +(.+)$", "| `$1` | $2 |");
  }
}
