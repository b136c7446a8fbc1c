package io.faultline.admin.advise.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.scaling.Scaling;
import io.faultline.device.Zram;
import io.faultline.study.runs.Runner;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The workload that run and show assume for pasted files. */
class AssumedWorkloadsTest {
  private static final String PINNED = "processes.kernel-and-cache.vmas.fixed.pages";
  private static final String HEAP = "processes.programs.vmas.heap.pages";

  private static ExperimentReader reader(String... files) {
    return PastedMachine.of(
            Stream.of(files).map(file -> Path.of("src/test/resources/evidence", file)).toList(),
            Optional.empty(),
            false,
            List.of())
        .reader();
  }

  private static double mib(ExperimentReader reader, String key) {
    return reader.layered().getLong(key) / 256.0;
  }

  @Test
  void reclaimableSlabAndPageCacheAreNotPinned() {
    assertThat(mib(reader("pasted/reclaimable-slab.txt"), PINNED))
        .isCloseTo(3.5 * 1024, withinPercentage(5));
    assertThat(mib(reader("pasted/reclaimable-slab.txt"), HEAP))
        .isCloseTo(6.25 * 1024, withinPercentage(5));
    assertThat(mib(reader("pasted/meminfo-fileserver.txt"), PINNED)).isLessThan(512);
  }

  @Test
  void lockedPagesCannotBeSwapped() {
    String meminfo = "MemTotal: 16000000 kB\nAnonPages: 9000000 kB\nUnevictable: 8000000 kB\n";
    ExperimentReader reader =
        PastedMachine.ofTexts(Map.of(Path.of("a"), meminfo), Optional.empty(), false).reader();

    assertThat(reader.layered().getLong(PINNED)).isEqualTo(2_000_000);
    assertThat(reader.layered().getLong(HEAP)).isEqualTo(250_000);
  }

  @Test
  void theSwappedPagesOfAHealthyMachineAreIdle() {
    assertThat(mib(reader("pasted/idle-pages-on-swap.txt"), "processes.programs.vmas.idle.pages"))
        .isEqualTo(57);
  }

  @Test
  void notesPointOutTmpfsASwapLimitOfZeroAndAReducedLoad() {
    assertThat(reader("incidents/global-oom-tmpfs/meminfo-during.txt").notes())
        .anyMatch(note -> note.contains("(Shmem) hold 330 MiB"));
    ExperimentReader unit =
        reader(
            "incidents/cgroup-oom-swap-max-0/meminfo-after.txt",
            "incidents/cgroup-oom-swap-max-0/unit.txt");
    assertThat(unit.notes()).anyMatch(note -> note.contains("MemorySwapMax=0"));
    assertThat(mib(unit, "processes.api.vmas.heap.pages")).isCloseTo(0.9 * 64, withinPercentage(1));
    assertThat(reader("pasted/build-fills-swap.txt").notes())
        .anyMatch(note -> note.startsWith("reduced the load from 952 MiB"));
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({
    "pasted/cache-and-zram.txt, 0",
    "pasted/no-swap-nearly-full.txt, 0",
    "pasted/describe-pod.txt, 1",
    "incidents/cgroup-oom-swap-max-0/dmesg.txt, 1"
  })
  void aRunHasAKillOnlyIfTheMachineHadOne(String file, int kills) throws Exception {
    Experiment smaller = new Scaling(1.0 / 16).of(reader(file).read());

    assertThat(
            new Runner()
                .run(List.of(smaller), result -> result.report().orElseThrow().killed().size()))
        .containsExactly(kills);
  }

  @ParameterizedTest
  @CsvSource({"partition, true", "file, false"})
  void aPartitionIsZramWhereverItsDeviceFileIs(String type, boolean zram) {
    String swaps =
        "Filename Type Size Used Priority\n/run/initramfs/dev/zram1 "
            + type
            + " 1048572 204800 100\n";
    ExperimentReader reader =
        PastedMachine.ofTexts(Map.of(Path.of("a"), swaps), Optional.empty(), false).reader();

    assertThat(
            reader.read().devices().stream().anyMatch(device -> device.figures() instanceof Zram))
        .isEqualTo(zram);
  }
}
