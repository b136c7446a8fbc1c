package io.faultline.phenomena;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.workload.PatternProgram;
import io.faultline.actors.workload.Program;
import io.faultline.actors.workload.Step;
import io.faultline.app.Typed;
import io.faultline.config.Experiment;
import io.faultline.config.TaskSpec;
import io.faultline.config.pattern.AccessPattern;
import io.faultline.config.scaling.Scaling;
import io.faultline.invariants.CheckedRun;
import io.faultline.study.output.Evidence;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Prefetching, {@code MADV_COLD}, the shuffled walk and the contents of tmpfs objects. */
class MadviseTest {
  private static final String MACHINE =
      """
      kernel = "6.12"
      machine { cpus = 2, memory = 16MiB, lru = classic }
      devices.d.model = nvme
      swap.a { device = d, size = 8MiB }
      objects.o.pages = 128
      processes.p.vmas { v { pages = 128, populate = true }, empty.pages = 128 }
      """;
  private static final String CHUNKS =
      "vma = v, pattern = shuffled, chunks = all, chunk-pages = 32, prefetch = willneed, cold = true";

  private static Experiment read(String task, String... settings) {
    return CheckedRun.read(MACHINE + "processes.p.tasks.t { " + task + " }", settings);
  }

  private static MachineReport run(String task, String... settings) {
    return CheckedRun.of(read(task, settings));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 17, 64, 65, 128})
  void eachPassOfAShuffledWalkVisitsEachPageOnce(int pages) {
    AccessPattern walk =
        read("vma = v, pattern = shuffled, pages = " + pages)
            .process("p")
            .tasks()
            .get(0)
            .startPattern();
    int[] first = IntStream.generate(walk::next).limit(pages).toArray();
    int[] second = IntStream.generate(walk::next).limit(pages).toArray();
    assertThat(first).containsExactlyInAnyOrder(IntStream.range(0, pages).toArray());
    assertThat(second).containsExactlyInAnyOrder(first);
    if (pages > 3) {
      assertThat(second).isNotEqualTo(first);
    }
  }

  @Test
  void theNextChunkIsPrefetchedAndTheFinishedOneIsMarkedCold() {
    TaskSpec task = read(CHUNKS + ", pages = 96").process("p").tasks().get(0);
    Program.Cursor cursor =
        new PatternProgram(task, List.of(new PatternProgram.Place(0, 0))).run(0);
    assertThat(
            Stream.generate(cursor::next)
                .takeWhile(step -> !(step instanceof Step.Exit))
                .filter(step -> !(step instanceof Step.LoopEnd))
                .<Object>map(
                    step ->
                        step instanceof Step.Access access
                            ? "chunk " + access.pages()[0] / 32
                            : step))
        .containsExactly(
            new Step.WillNeed(0, 0, 32),
            new Step.WillNeed(0, 32, 64),
            "chunk 0",
            new Step.Cold(0, 0, 32),
            new Step.WillNeed(0, 64, 96),
            "chunk 1",
            new Step.Cold(0, 32, 64),
            "chunk 2",
            new Step.Cold(0, 64, 96));
  }

  @ParameterizedTest
  @ValueSource(strings = {"vma = v", "object = o, access = map"})
  void willneedReadsWithoutFaultsOrReadahead(String target) {
    MachineReport report = run(target + ", accesses = 0, prefetch = willneed");
    assertThat(report.vmstat().get(VmstatItem.PSWPIN)).isEqualTo(128);
    assertThat(report.vmstat().get(VmstatItem.PGFAULT)).isZero();
    assertThat(report.vmstat().get(VmstatItem.SWAP_RA)).isZero();
  }

  @Test
  void populatingUntouchedAnonymousPagesTakesNoMemory() {
    MachineReport report =
        run(
            "vma = empty, accesses = 0, prefetch = populate-read",
            "groups.g.memory-max=256KiB",
            "processes.p.group=g");
    assertThat(report.vmstat().get(VmstatItem.PGFAULT)).isEqualTo(128);
    assertThat(report.vmstat().get(VmstatItem.PSWPOUT)).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"vma = v", "object = o, access = map"})
  void populatingTwiceActivatesPagesAndColdDeactivatesThem(String target) {
    String phase = target + ", accesses = 0, prefetch = populate-read";
    MachineReport report =
        run("phases = [{ %s }, { %s, cold = true }]".formatted(phase, phase), "push-out=false");
    assertThat(report.vmstat().get(VmstatItem.PGACTIVATE)).isEqualTo(128);
    assertThat(report.vmstat().get(VmstatItem.PGDEACTIVATE)).isEqualTo(128);
  }

  @ParameterizedTest
  @CsvSource({"6.12, 256", "7.3, 0"})
  void onlyANewerMglruSkipsColdPagesOfTheOldestGeneration(String kernel, long moved) {
    MachineReport report =
        run(
            "vma = v, pattern = sequential, prefetch = willneed, cold = true, repeat = 2",
            "machine.lru=mglru",
            "kernel=" + kernel);
    assertThat(report.vmstat().get(VmstatItem.PGDEACTIVATE)).isEqualTo(moved);
  }

  @Test
  void callsThatAreNotEmulatedAreRefused() {
    assertThatThrownBy(() -> read(CHUNKS, "machine.lru=exact"))
        .hasMessageContaining("classic or mglru");
    assertThatThrownBy(() -> read(CHUNKS, "machine.hugepages.64kB=always"))
        .hasMessageContaining("large folios");
    assertThatThrownBy(() -> read("object = o, pattern = random, prefetch = willneed"))
        .hasMessageContaining("access = map");
  }

  @ParameterizedTest
  @CsvSource({"0.125, 16", "0.5, 64", "4, 512"})
  void aScaledTaskStillVisitsAllChunks(double factor, long accesses) {
    Experiment scaled = new Scaling(factor).of(read(CHUNKS, "objects.o.content=index"));
    assertThat(scaled.totalAccesses()).isEqualTo(accesses);
    assertThat(CheckedRun.read(scaled.render()).processes()).isEqualTo(scaled.processes());
    assertThat(scaled.render()).contains("willneed", "cold", "index");
  }

  @Test
  void zeroFilledPagesOfAnObjectNeverReachTheDevice() {
    MachineReport report = run("object = o, pattern = sequential", "objects.o.zero-filled=1");
    assertThat(report.vmstat().get(VmstatItem.SWPIN_ZERO)).isEqualTo(128);
  }

  @Test
  void arm64HasFreeShootdownsAndIsNotValidated() {
    Experiment experiment = read(CHUNKS, "machine.cpu.model=arm64");
    assertThat(experiment.machine().cpu().model().senderNanos(63)).isZero();
    assertThat(Evidence.of(experiment).line()).contains("not validated: CPU model arm64");
  }

  @Test
  void theControlRunConfirmsTheCollapseOfATaskThatOnlyPopulates() {
    String scan = "--set=processes.report.tasks.scan.";

    Typed typed = Typed.typed("run", "trap", scan + "prefetch=populate-read", scan + "accesses=0");

    assertThat(typed.out()).contains("The readahead of report.scan collapsed");
  }
}
