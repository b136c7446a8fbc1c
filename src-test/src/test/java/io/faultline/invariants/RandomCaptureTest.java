package io.faultline.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Invariant;
import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.virtualtime.SpareRuntimes;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.determinism.StepByStep;
import io.faultline.trace.CaptureWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The replay of any capture keeps the invariants, and is the same step by step. */
@Tag("integration")
class RandomCaptureTest {
  private static final SpareRuntimes SPARES = new SpareRuntimes();

  @AfterAll
  static void closeRuntimes() {
    SPARES.close();
  }

  static LongStream seeds() {
    return RandomSeeds.of(10);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void everySwapInIsReplayed(long seed, @TempDir Path directory) {
    Random random = new Random(Long.hashCode(seed * 0x9e3779b97f4a7c15L));
    CaptureWriter writer =
        new CaptureWriter()
            .fact("kernel", any(random, "6.1", "6.12", "7.3", "7.4"))
            .fact("cpus", any(random, "1", "4"))
            .fact("area.0", any(random, "device=zram0", "used=900", "rotational=1"))
            .fact("/sys/kernel/mm/lru_gen/enabled", any(random, "0x0000", "0x0007"));
    for (String counter :
        List.of(
            "vmstat.pswpin",
            "vmstat.zswpin",
            "vmstat.pswpout",
            "vmstat.swap_ra_hit",
            "memory.stat.pgsteal")) {
      writer.fact("before." + counter, 0).fact("after." + counter, any(random, "0", "300", "600"));
    }
    int swapIns = 600;
    for (int i = 0; i < swapIns; i++) {
      int page = random.nextBoolean() ? i : random.nextInt(2000);
      int slot = 1 + (random.nextBoolean() ? page : random.nextInt(4000));
      long[] reads = LongStream.range(slot, slot + random.nextInt(4)).toArray();
      writer.thread(random.nextInt(4)).latency(3 + random.nextInt(90));
      if (random.nextInt(30) == 0) {
        int pages = 4 << random.nextInt(4);
        writer.folio(
            random.nextBoolean(),
            page + 2000 * random.nextInt(3),
            pages * (1 + random.nextInt(2000)),
            pages);
      } else if (random.nextBoolean()) {
        writer.shmem(random.nextInt(2), page, slot, reads);
      } else {
        writer.anon(random.nextInt(2), page, slot, reads);
      }
    }
    Experiment experiment =
        ExperimentReader.of(writer.write(directory).toString())
            .set(
                any(
                    random,
                    "readahead=cluster",
                    "readahead.scope=task",
                    "patches.proposed-readahead=true",
                    "machine.page-cluster=5"))
            .set("readahead.reach=kernel") // On zram, a scope would be refused.
            .read();
    MachineReport report = new Machine(experiment).run(SPARES);

    assertThat(report.invariants()).allMatch(Invariant::holds);
    assertThat(report.tasks().stream().mapToLong(task -> task.record().accesses()).sum())
        .isEqualTo(swapIns);
    assertThat(ExperimentReader.text("again", experiment.render()).read().sha256())
        .isEqualTo(experiment.sha256());
    StepByStep.assertSame(
        StepByStep.results(() -> report),
        StepByStep.results(() -> new Machine(experiment).stepByStep().run(SPARES)));
  }

  private static String any(Random random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
