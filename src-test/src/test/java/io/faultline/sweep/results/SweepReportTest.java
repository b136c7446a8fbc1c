package io.faultline.sweep.results;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Typed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is printed of a sweep that has ended. */
class SweepReportTest {

  @TempDir private Path directory;

  @BeforeEach
  void aSweepOfTwoValues() throws IOException {
    Files.writeString(
        directory.resolve("results.csv"),
        """
        run.point,machine.cpus,run.seed,run.interleaving,run.error,pgmajfault,slowest
        0,1,1,shuffled:1,,100,1000000
        1,1,1,shuffled:2,,300,1000000
        2,1,2,shuffled:1,,250,3000000
        3,1,2,shuffled:2,,350,3000000
        4,2,1,shuffled:1,,7,5000
        5,2,1,shuffled:2,out of memory,,
        6,2,2,shuffled:1,out of memory,,
        7,2,2,shuffled:2,out of memory,,
        """);
  }

  @Test
  void interleavingsOfASeedAreAveragedAndFailuresCounted() {
    Typed report = typed("report", directory.toString());

    assertThat(report.exitCode()).as(report.err()).isZero();
    assertThat(report.out())
        .startsWith("8 runs: 2 combinations, 2 seeds, 2 interleavings\n")
        .containsPattern("(?m)^ 1 +250 +0 to 885 .* baseline") // of 200 and 300
        .containsPattern("(?m)^ 2 +- +- +- ") // no seed has both interleavings
        .containsPattern("(?m)^ 1 +2\\.00 ms +0\\.20 to 14\\.71 ms")
        .containsPattern("(?m)^ +3 +out of memory");
  }

  @Test
  void equalSeedsAreComparedInPairs() throws IOException {
    Files.writeString(
        directory.resolve("results.csv"),
        """
        run.point,machine.cpus,run.seed,run.interleaving,run.error,slowest
        0,1,1,fifo,,1000000
        1,1,2,fifo,,9000000
        2,1,3,fifo,,4000000
        3,2,1,fifo,,1100000
        4,2,2,fifo,,9910000
        5,2,3,fifo,,4390000
        """);

    assertThat(typed("report", directory.toString()).out())
        .containsPattern("(?m)^ 2 +5\\.13 ms .* \\+10\\.0 % +\\+9\\.5 to \\+10\\.4 % +\\*");
  }

  @Test
  void onlyTheMetricsAskedForAreShown() {
    assertThat(typed("report", directory.toString(), "--metric", "pg*").out())
        .contains("pgmajfault")
        .doesNotContain("slowest");
    assertThat(typed("report", directory.toString(), "--metric", "x"))
        .satisfies(typed -> assertThat(typed.exitCode()).isEqualTo(2))
        .satisfies(
            typed ->
                assertThat(typed.err())
                    .isEqualToIgnoringNewLines(
                        "faultline: --metric x: no such column; the metrics are pgmajfault,"
                            + " slowest"));
  }

  @Test
  void aDirectoryWithoutResultsIsRefusedInOneLine() throws IOException {
    Path none = Files.createDirectory(directory.resolve("none"));

    assertThat(typed("report", none.toString()))
        .satisfies(typed -> assertThat(typed.exitCode()).isEqualTo(2))
        .satisfies(typed -> assertThat(typed.err()).contains("there is no sweep in this directory"))
        .satisfies(typed -> assertThat(typed.err()).hasLineCount(1));
  }

  @Test
  void alongAnAxisEachRowHasTheBaselineWithTheSameOtherValues() throws IOException {
    Files.writeString(
        directory.resolve("results.csv"),
"""
run.point,readahead.scope,machine.cpus,run.seed,run.interleaving,run.error,slowest
0,global,1,1,fifo,,1000
1,global,1,2,fifo,,1000
2,global,2,1,fifo,,4000
3,global,2,2,fifo,,4000
4,vma,1,1,fifo,,1249
5,vma,1,2,fifo,,1251
6,vma,2,1,fifo,,1999
7,vma,2,2,fifo,,2001
""");
    String sweep = directory.toString();
    assertThat(typed("report", sweep, "--along", "scope").out())
        .containsPattern(
            " global +1 .*baseline.*\n vma +1 .* \\+25.0 %.*\n global +2 .*baseline.*\n vma +2 .* -50.0 %")
        .contains("lower in 1 and clearly higher in 1 of 2 comparisons");
    assertThat(typed("report", sweep, "--along", "readahead.scope=vma", "--format", "csv").out())
        .contains("cpus=2,readahead.scope=global,slowest,TIME,2000,4000,1,")
        .contains(",grade,readahead.scope,machine.cpus\n", ",global,1\n")
        .endsWith(",global,2\n");
    assertThat(typed("report", sweep, "--along", "cpu").err())
        .contains("no such axis; the axes are readahead.scope, machine.cpus");
    assertThat(typed("report", sweep, "--along", "cpus=3").err()).contains("the values are 1, 2");
  }

  @Test
  void theFirstLineOfASuiteNamesItsLargestInconclusiveLoss() throws IOException {
    StringBuilder rows =
        new StringBuilder("run.point,experiment,k,run.seed,run.interleaving,run.error,slowest\n");
    int[][] patched = {{100, 140}, {100, 180}, {1, 99}};
    for (int workload = 0; workload < patched.length; workload++) {
      for (int seed = 0; seed < 2; seed++) {
        rows.append("0,w%d,a,%d,fifo,,100\n".formatted(workload, seed));
        rows.append("0,w%d,b,%d,fifo,,%d\n".formatted(workload, seed, patched[workload][seed]));
      }
    }
    Files.writeString(directory.resolve("results.csv"), rows);
    assertThat(typed("report", directory.toString()).out().lines().findFirst().orElseThrow())
        .endsWith(
            "3 inconclusive of 3 workloads. Its largest inconclusive loss is on w1 (+40.0 %).");
  }

  @Test
  void fewerThanFiveSeedsGetAWarning() throws IOException {
    StringBuilder rows =
        new StringBuilder("run.point,machine.cpus,run.seed,run.interleaving,run.error,slowest\n");
    for (int seed = 1; seed <= 5; seed++) {
      rows.append(
          "%s,1,%s,fifo,,1000\n%s,2,%s,fifo,,2000\n"
              .formatted(2 * seed - 2, seed, 2 * seed - 1, seed));
      Files.writeString(directory.resolve("results.csv"), rows);

      assertThat(typed("report", directory.toString()).out().contains("so few seeds"))
          .as("%s seeds", seed)
          .isEqualTo(seed < 5);
    }
  }
}
