package io.faultline.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.study.output.Terminal;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the commands print, as it is read in a terminal. */
@Isolated
class ReadableOutputTest {

  private static final String SMALL = "src/test/resources/released/small.conf";
  private static final String COMPARE = "compare " + SMALL + " --seeds 2 --vary ";
  private static final String CURVE = "curve " + SMALL + " --seeds 2 --x vm.page-cluster=0,1,3";
  private static final String LINES = " --line on:zswap.enabled=Y --line off:zswap.enabled=N";

  @TempDir private Path directory;

  private static String printed(int width, String command, String... further) {
    System.setProperty(Terminal.COLUMNS, String.valueOf(width));
    try {
      Typed typed =
          Typed.typed(
              Stream.concat(Stream.of(command.split(" ", -1)), Stream.of(further))
                  .toArray(String[]::new));
      assertThat(typed.exitCode()).as(typed.err()).isZero();
      return typed.out();
    } finally {
      System.clearProperty(Terminal.COLUMNS);
    }
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "list",
        "show kernel:6.1",
        "explain-term",
        "run " + SMALL,
        COMPARE + "vm.page-cluster=0,3 --all --distribution slowest",
        CURVE,
        CURVE + LINES
      })
  void everyLineFitsAndEveryFigureIsWhole(String command) {
    String piped = printed(0, command).replaceFirst("(?s)\n wall time .*", "");
    List<String> figures =
        Pattern.compile("[0-9][0-9.]*( (%|[num]?s\\b))?")
            .matcher(piped)
            .results()
            .map(found -> found.group())
            .toList();

    for (int width : List.of(60, 80, 120)) {
      String text = printed(width, command);
      assertThat(text.lines()).allMatch(line -> line.length() <= width);
      assertThat(text).contains(figures);
    }
  }

  @Test
  void aLongCommandIsContinuedOutsideItsQuotes() {
    assertThat(new Terminal(24).wrap("  faultline run 'it'\\''s my.conf' --seed 1"))
        .isEqualTo("  faultline run \\\n    'it'\\''s my.conf' \\\n    --seed 1");
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "run " + SMALL + "|report.html",
        COMPARE + "vm.page-cluster=0,3|compare.txt",
        CURVE + LINES + "|curve.txt"
      })
  void filesDoNotDependOnTheTerminal(String command, String file) {
    Path narrow = directory.resolve("narrow");
    Path piped = directory.resolve("piped");

    printed(40, command, "--out", narrow.toString());
    printed(0, command, "--out", piped.toString());

    assertThat(narrow.resolve(file)).hasSameBinaryContentAs(piped.resolve(file));
  }

  @Test
  void threeOfManyAlikeTasksStandForAllUnlessAllAreAskedFor() {
    String run =
        "run "
            + SMALL
            + " --set processes.p.copies=8 --set swap.b.size=8MiB --set groups.t.memory-max=1MiB";

    String brief = printed(0, run);
    String all = printed(0, run, "--all");

    assertThat(brief)
        .contains("8 tasks p-*.seq (sequential) chose", "invariant checks passed.")
        .doesNotContain("\n passed ");
    assertThat(brief.lines().filter(line -> line.contains("  sequential  "))).hasSize(3);
    assertThat(all.lines().filter(line -> line.contains("  sequential  "))).hasSize(8);
  }

  @Test
  void aComparisonBeginsWithWhatItFoundAndLeavesOutWhatDoesNotDiffer() {
    String same = COMPARE + "vm.watermark_scale_factor=10,11";

    assertThat(printed(0, same))
        .startsWith("Changing vm.watermark_scale_factor from 10 to 11 had no effect")
        .contains("\nNo metric differs significantly from vm.watermark_scale_factor=10")
        .doesNotContain("\npgmajfault\n");
    assertThat(printed(0, same, "--all")).contains("\npgmajfault\n");
    assertThat(printed(0, same, "--metric", "slowest", "--metric", "pgmajfault"))
        .contains("\npgmajfault\n");
    assertThat(printed(0, COMPARE + "processes.p.tasks.seq.think=1ms,10ms"))
        .containsPattern("^.*=10ms differs significantly from .*:\n  slowest is [0-9.]+ % higher");
  }

  @Test
  void aCurveBeginsWithWhatItFoundAndIsDrawn() {
    assertThat(printed(0, CURVE)).startsWith("slowest goes from ");
    assertThat(
            printed(
                0,
                CURVE
                    + " --line slow:processes.p.tasks.seq.think=10ms --line fast:processes.p.tasks.seq.think=1ms"))
        .startsWith("slowest is lowest with \"fast\" at page-cluster 0 to 3 (not validated).")
        .contains("|a .", "|b .", "a=slow; b=fast");
  }

  @Test
  void aKeyIsNotVariedUnderTwoNames() {
    assertThat(
            Typed.typed(
                    "compare",
                    SMALL,
                    "--vary",
                    "vm.swappiness=1,2",
                    "--vary",
                    "machine.swappiness=3,4")
                .err())
        .contains("varied twice");
  }
}
