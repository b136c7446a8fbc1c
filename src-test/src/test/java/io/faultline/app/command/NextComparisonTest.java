package io.faultline.app.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.ExperimentReader;
import io.faultline.study.compare.Difference;
import io.faultline.study.compare.Reading;
import io.faultline.study.compare.WorkloadRuns;
import io.faultline.study.compare.WorkloadRuns.Side;
import io.faultline.study.output.Document;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NextComparisonTest {
  private static final String TYPED = "faultline compare trap --vary vm.page-cluster=3,0";

  private static Side side(String value, double... millis) {
    return new Side(
        Map.of("vm.page-cluster", value),
        ExperimentReader.preset("trap").read(),
        IntStream.range(0, millis.length)
            .mapToObj(i -> new Reading(i, "fifo", Map.of("slowest", 1e6 * millis[i]), null, false))
            .toList(),
        null);
  }

  private static String next(String options, double... millis) {
    Side base = side("3", 50, 50, 50);
    Side other = side("0", millis);
    NextComparison next =
        new NextComparison(
            List.of((TYPED + options).split(" ", -1)),
            new WorkloadRuns("trap", List.of(base, other)),
            List.of(Difference.of(base, other, "slowest")));
    return Document.of(next.block()).text();
  }

  @Test
  void anOpenChangeGetsMoreSeedsUnlessABudgetChoseThem() {
    assertThat(next(" --seeds 3", 5, 60, 40)).endsWith(TYPED + " --seeds 20\n");
    assertThat(next(" --seeds=3", 5, 60, 40)).endsWith(TYPED + " --seeds 20\n");
    assertThat(next(" --budget 2m", 5, 60, 40)).doesNotContain("--seeds");
  }

  @Test
  void aSmallChangeGetsARecording() {
    assertThat(next(" --metric slowest --set machine.cpus=4", 60, 60, 60))
        .endsWith(
            "  faultline record trap --set machine.cpus=4 --set vm.page-cluster=3"
                + " --setting vm.page-cluster=0 --seeds 3 --out real\n");
  }

  @Test
  void anOptionThatRecordMayLackPreventsThat() {
    assertThat(next(" --scale 4", 60, 60, 60)).endsWith("--scale 4 --all\n");
  }

  @Test
  void aFirmChangeGetsTheDetails() {
    assertThat(next("", 200, 200, 200)).endsWith(TYPED + " --all\n");
  }
}
