package io.faultline.study.report;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.LeftInMemory;
import io.faultline.actors.machine.LeftInMemory.Cause;
import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.invariants.CheckedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every output names the tasks whose pages did not start on swap. */
class StartTextTest {

  /** The pages of {@code second} are swapped out last. */
  private static final String TWO_READERS =
      """
      kernel = "6.12", order = names
      devices.d.model = nvme
      swap.s { device = d, size = 8MiB }
      groups.g {}
      processes.first { vmas.v.pages = 300, tasks.t { vma = v, pattern = sequential } }
      processes.second { group = g, vmas.v.pages = 200, tasks.t { vma = v, pattern = sequential } }
      """;

  private static MachineReport run(String hocon, String... settings) {
    return new Machine(CheckedRun.read(hocon, settings)).run();
  }

  @Test
  void aScanThatDidNotFitOnSwapIsNamedOnEveryScreen() {
    String trap =
        """
        readahead = cluster, seed = 3
        machine.cpus = 2
        devices.d.model = nvme
        swap.s { device = d, size = 128MiB }
        processes.scan.vmas.v { pages = 1024, populate = true }
        processes.scan.tasks.t { vma = v, pattern = sequential, start = 1ms }
        processes.lookup { copies = 3, vmas.v { pages = 16384, populate = true } }
        processes.lookup.tasks.t { vma = v, pattern = random, background = true }
        """;
    Summary summary = Summary.of(run(trap), 0);

    assertThat(summary.startNote())
        .startsWith("Not all pages started on swap. Swap was full, which left ")
        .contains("1024 pages of scan.t");
    assertThat(Headline.of(summary).sentence()).endsWith(summary.startNote());
  }

  @ParameterizedTest
  @CsvSource({
    "swap.s.size=1600KiB, SWAP_FULL",
    "swap.s.size=1600KiB machine.lru=mglru, SWAP_FULL",
    "groups.g.swap-max=400KiB, SWAP_MAX",
    "devices.d.model=zram devices.d.mem-limit=128KiB, REFUSED"
  })
  void thePagesInMemoryAreThoseThatNeedNoRead(String settings, Cause cause) {
    MachineReport report = run(TWO_READERS, (settings + " machine.page-cluster=0").split(" ", -1));

    assertThat(report.leftInMemory()).isNotEmpty().allMatch(left -> left.cause() == cause);
    for (MachineReport.TaskReport task : report.tasks()) {
      assertThat(
              report.leftInMemory().stream()
                  .filter(left -> left.name().equals(task.process() + ".t"))
                  .mapToLong(LeftInMemory::pages)
                  .sum())
          .isEqualTo(task.spec().pages() - task.record().majorFaults());
    }
  }

  @Test
  void onlyTheTaskWhoseRegionStayedIsNamedAndAnObjectWithoutTasksNamesItself() {
    String regions =
        """
        devices.d.model = nvme
        swap.s { device = d, size = 1MiB }
        processes.p.vmas.v { pages = 1000, populate = true }
        processes.p.tasks.low { vma = v, pages = 100, pattern = sequential }
        processes.p.tasks.high { vma = v, first-page = 900, pattern = sequential }
        """;

    assertThat(run(regions).leftInMemory())
        .containsExactly(new LeftInMemory("p.high", 100, Cause.SWAP_FULL));
    assertThat(run(regions, "objects.o.pages=1000").leftInMemory())
        .extracting(LeftInMemory::name)
        .contains("o");
  }

  @ParameterizedTest
  @ValueSource(strings = {"seed=1", "push-out=false", "init=none", "groups.g.swap-max=0"})
  void aRunThatStartsAsStatedHasNoNote(String setting) {
    assertThat(Summary.of(run(TWO_READERS, setting), 0).startNote()).isEmpty();
  }

  @Test
  void manyNamesAreCounted() {
    assertThat(StartText.ofRuns(List.of(List.of(), List.of("f", "e", "d", "c", "b", "a"))))
        .startsWith(
            "In 1 of 2 runs, not all pages started on swap. Pages of a, b, c, d and 2 others");
  }

  @Test
  void runCompareAndReportNameTheTask(@TempDir Path directory) throws IOException {
    String file = Files.writeString(directory.resolve("two.conf"), TWO_READERS).toString();
    Path sweep =
        Files.writeString(
            directory.resolve("sweep.conf"),
            "experiment = two.conf, seeds = 2, metrics = [slowest]\n"
                + "axes { groups.g.swap-max = [4MiB, 400KiB] }");
    String out = directory.resolve("out").toString();
    String note = "In 2 of 4 runs, not all pages started on swap. Pages of second.t stayed";

    assertThat(typed("run", file, "--set", "groups.g.swap-max=400KiB").out())
        .containsIgnoringWhitespaces(
            "memory.swap.max, which left 100 pages of second.t in memory.");
    assertThat(
            typed("compare", file, "--vary", "groups.g.swap-max=4MiB,400KiB", "--seeds", "2").err())
        .containsIgnoringWhitespaces(note);
    typed("sweep", sweep.toString(), "--part", "1/1", "--out", out);
    assertThat(typed("report", out).out())
        .containsIgnoringWhitespaces(note)
        .doesNotContain("leftInMemory");
  }
}
