package io.faultline.validation.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.faultline.config.ExperimentReader;
import io.faultline.validation.record.TimedRun.ProcessTime;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Experiments whose results are known, recorded in real guests. They check the recorder rather than
 * the emulator. Needs the packages of {@code faultline record}, and downloads Debian's kernel.
 */
@Isolated
@Tag("guests")
class GuestControlsCampaignTest {

  private static final String HOME = "faultline.home";
  private static final Path QUANTA =
      Path.of("src/test/resources/recordings/timed/lockstep-quantum");
  private static final long WORK_NANOS = 100_000_000;

  private static final ExperimentReader COMPUTING =
      ExperimentReader.text(
          "computing",
          """
  kernel = "6.12"
  machine { cpus = 8, memory = 32MiB }
  init = none
  processes.p {
    copies = 8
    vmas.v.pages = 1
    tasks.t { vma = v, pattern = sequential, accesses = 1000, think = 100us, burst = 1 }
  }
  """);

  private static final ExperimentReader RECLAIMING =
      ExperimentReader.text(
          "reclaiming",
          """
  kernel = "6.12"
  machine { cpus = 1, memory = 64MiB, page-cluster = 0 }
  devices.z { model = zram, compressor = lz4 }
  swap.a { device = z, size = 128MiB }
  groups.g.memory-max = 8MiB
  push-out = false
  processes.p {
    group = g
    vmas.v.pages = 4096
    tasks.t { vma = v, pattern = random, write = true, accesses = 8000 }
  }
  """);

  private static final ExperimentReader READING =
      ExperimentReader.text(
          "reading",
          """
  kernel = "6.12"
  machine { cpus = 1, memory = 32MiB }
  devices.d.model = virtio-blk
  swap.a { device = d, size = 32MiB }
  processes.p {
    vmas.v { pages = 2048, populate = true }
    tasks.t { vma = v, pattern = random, accesses = 8 }
  }
  """);

  @BeforeAll
  static void useTheScriptsOfTheCheckout() {
    System.setProperty(HOME, Path.of("..").toAbsolutePath().toString());
  }

  @AfterAll
  static void forgetTheCheckout() {
    System.clearProperty(HOME);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 8})
  void eachCpuComputesAtFullSpeedAndIsSharedByFurtherTasks(int cpus) {
    List<TimedRun> runs =
        record(
            COMPUTING.set("machine.cpus=" + cpus),
            "processes.p.copies=" + cpus,
            "processes.p.copies=" + 2 * cpus);

    assertThat(runs).allMatch(run -> run.mode() == TimedRun.Mode.LOCKSTEP);
    assertThat(runs.get(0).processes())
        .hasSize(cpus)
        .allSatisfy(
            each -> assertThat(each.elapsedNanos()).isCloseTo(WORK_NANOS, withinPercentage(0.2)));
    assertThat(runs.get(1).processes())
        .allSatisfy(
            each -> assertThat(each.cpuNanos()).isCloseTo(WORK_NANOS, withinPercentage(0.2)));
    // The kernel does not balance perfectly, but it cannot be faster than all its CPUs.
    assertThat(runs.get(1).measuredNanos()).isBetween(2 * WORK_NANOS, 3 * WORK_NANOS);
  }

  @Test
  void cpusThatTakeTurnsAreAsFastAsOneThatRunsAlone() {
    ExperimentReader busy =
        Setting.apply(COMPUTING, "processes.p.tasks.t { think = 0us, accesses = 1000000 }");
    List<TimedRun> runs = record(busy, "processes.p.copies=1", "");

    assertThat(runs.get(1).processes())
        .hasSize(8)
        .allSatisfy(
            each ->
                assertThat(each.elapsedNanos())
                    .isCloseTo(only(runs.get(0)).elapsedNanos(), withinPercentage(1)));
  }

  @Test
  void idleCpusHardlyChangeTheTimeOfATaskThatReclaims() {
    List<TimedRun> runs = record(RECLAIMING, "", "machine.cpus=2", "machine.cpus=8");

    assertThat(runs)
        .allSatisfy(
            run ->
                assertThat(only(run).elapsedNanos())
                    .isCloseTo(only(runs.get(0)).elapsedNanos(), withinPercentage(10)));
  }

  @Test
  void contendingThreadsUseTheSameCpuTimeWithAnyLengthOfATurn() {
    TimedRecording stored = TimedRecording.read(QUANTA.resolve("100-ns"));
    long cpuNanos = only(record(stored.reader(stored.runs().get(0)), "").get(0)).cpuNanos();

    for (String turn : List.of("50-ns", "100-ns", "200-ns", "1000-ns")) {
      TimedRun other = TimedRecording.read(QUANTA.resolve(turn)).runs().get(0);
      assertThat(cpuNanos).as(turn).isCloseTo(only(other).cpuNanos(), withinPercentage(10));
    }
  }

  /** Without hits, the window halves from 8 pages, so 7, 3 and 1 pages are read ahead. */
  @Test
  void aRunStartsWithItsOwnReadaheadStateWhateverRanBefore() {
    String sequential = "processes.p.tasks.t { pattern = sequential, accesses = 512 }";
    List<TimedRun> runs = record(READING, sequential, "machine.initial-readahead=cold", "");

    assertThat(runs.get(1).counter("swap_ra")).isZero();
    assertThat(runs.get(2).counter("swap_ra")).isEqualTo(7 + 3 + 1);
  }

  private static List<TimedRun> record(ExperimentReader experiment, String... settings) {
    return new Recorder(null, Recorder.TIMEOUT, note -> {})
        .record(experiment, List.of(settings), List.of(1L))
        .runs();
  }

  private static ProcessTime only(TimedRun run) {
    return run.processes().get(0);
  }
}
