package io.faultline.app.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What standard error says of long work. The tests supply the time. */
class ProgressTest {

  private static final long SECOND = 1_000_000_000;

  private double done;
  private String step = "";

  /** The lines of the first 20 seconds of work that proceeds evenly. */
  private List<String> lines(boolean onTerminal, long total, int seconds, LongWait wait) {
    StringWriter err = new StringWriter();
    done = 0;
    Progress.Work work = new Progress.Work("runs", total, () -> done, () -> "", OptionalInt.of(64));
    try (Progress progress =
        new Progress(new PrintWriter(err), onTerminal, work, wait, () -> 60 * SECOND)) {
      for (int second = 1; second <= 20; second++) {
        done = (double) total * second / seconds;
        progress.show(second * SECOND);
      }
    }
    return err.toString().lines().toList();
  }

  @Test
  void aBatchJobLearnsTheDurationOnceWithinSeconds() {
    LongWait wait = new LongWait(List.of("--budget", "--scale"));

    assertThat(lines(false, 40, 1000, wait))
        .containsExactly(
            "40 runs, 0.20 % done",
            "faultline: 40 runs will take at least 11 min; for a quicker answer, use --budget 2m or --scale 64.",
            "40 runs, 0.60 % done, at least 11 min left",
            "40 runs, 1.8 % done, at least 10 min left");
    assertThat(lines(false, 40, 1000, wait)).noneMatch(line -> line.contains("will take"));
  }

  @Test
  void aBudgetIsNotSuggestedForWorkThatAlreadyFitsIt() {
    assertThat(lines(false, 1, 40, new LongWait(List.of("--budget", "--scale"))))
        .contains("faultline: this will take about 40 s; for a quicker answer, use --scale 64.");
  }

  @Test
  void onATerminalTheSentenceReplacesTheLineOfProgress() {
    assertThat(lines(true, 1, 40, new LongWait(List.of())))
        .containsOnlyOnce("\u001b[Kfaultline: this will take about 40 s.");
  }

  @Test
  void aControlRunHasItsOwnShareAndEstimate() {
    StringWriter err = new StringWriter();
    Progress.Work work =
        new Progress.Work("runs", 1, () -> done, () -> "", OptionalInt.empty(), () -> step);
    try (Progress progress =
        new Progress(
            new PrintWriter(err), true, work, new LongWait(List.of()), () -> 60 * SECOND)) {
      done = 1;
      progress.show(10 * SECOND);
      step = "control run 1";
      for (int second = 0; second <= 4; second++) {
        done = second / 10.0;
        progress.show((11 + second) * SECOND);
      }
    }

    assertThat(err.toString())
        .contains("finishing", "control run 1: 40.0 % done, about 6 s left")
        .doesNotContain("100");
  }

  @Test
  void shortWorkIsNotAnnounced() {
    assertThat(lines(false, 1, 25, new LongWait(List.of("--scale"))))
        .isNotEmpty()
        .noneMatch(line -> line.contains("will take"));
  }

  @Test
  void aBudgetNeedsNoAnnouncement() {
    LongWait wait =
        LongWait.of(
            Main.commandLine()
                .parseArgs("compare", "trap", "--vary", "readahead=cluster,vma", "--budget", "2m")
                .subcommand());

    assertThat(lines(false, 1, 200, wait))
        .isNotEmpty()
        .noneMatch(line -> line.contains("will take"));
  }

  @ParameterizedTest
  @CsvSource({
    "run trap, use --scale N.",
    "run trap --scale 4, use a larger --scale.",
    "advise trap, use --scale N or fewer --seeds.",
    "advise trap --seeds 3, use --scale N.",
    "sweep x --out y, use several machines with --part or --join.",
    "sweep x --out y --part 1/4, take about 2 h.",
    "validate x, use fewer --rows.",
    "search, use fewer --workloads or fewer --seeds."
  })
  void onlyOptionsThatCanStillHelpAreSuggested(String command, String end) {
    LongWait wait = LongWait.of(Main.commandLine().parseArgs(command.split(" ", -1)).subcommand());
    Estimate left = new Estimate(7200.0 * SECOND, false);

    assertThat(wait.sentence("this", 0, left, OptionalInt.empty()).orElseThrow()).endsWith(end);
  }
}
