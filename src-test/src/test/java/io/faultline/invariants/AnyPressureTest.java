package io.faultline.invariants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.SplitMix64;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Files, limits, zram, phases and the OOM killer in any mixture: the run ends, and nothing is lost.
 */
class AnyPressureTest {

  private SplitMix64 random = new SplitMix64(0);

  static LongStream seeds() {
    return LongStream.concat(LongStream.range(0, 40), LongStream.of(174)); // that one never ended
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyRunEndsAndConserves(long seed) {
    random = new SplitMix64(seed);
    String text = machine() + process("p") + process("q") + one("", process("r")) + beside();
    Experiment experiment = CheckedRun.read(text);
    assertThat(CheckedRun.read(experiment.render())).isEqualTo(experiment);
    assertThatCode(() -> CheckedRun.mortal(experiment)).as(text).doesNotThrowAnyException();
  }

  /** Reclaim asked that page's frame whose page table the answer was of. */
  @Test
  void aPageMayBeUnmappedWhileItsVmaSaysWhetherItIsYoung() {
    Experiment experiment =
        ExperimentReader.of("src/test/resources/cases/unmapped-while-aged.conf").read();
    assertThatCode(() -> CheckedRun.mortal(experiment)).doesNotThrowAnyException();
  }

  private String one(String... choices) {
    return choices[random.nextBelow(choices.length)];
  }

  private String machine() {
    return String.join(
        "\n",
        one(
            "kernel = 4.14",
            "kernel = 6.1",
            "kernel = 7.3",
            "machine.lru = mglru, kernel = " + one("6.1", "6.12", "6.18", "7.3")),
        "machine.memory = " + one("1MiB", "2MiB", "4MiB"),
        "machine.cpus = " + one("1", "2", "3"),
        "machine.swappiness = " + one("0", "1", "60", "100"),
        one(
            "",
            "",
            "machine.dirty-ratio = 0",
            "machine.dirty-ratio = 100",
            "machine.cpu.scheduler = cfs",
            "machine.hugepages.16kB = true"),
        "groups.g.memory-max = " + one("max", "64KiB", "512KiB", "1MiB"),
        "groups.g."
            + one(
                "memory-high = 256KiB",
                "swap-max = 0",
                "swap-max = 200KiB",
                "memory-min = 256KiB",
                "memory-low = 1MiB",
                "file.size = 1MiB"),
        "devices.d.model = " + one("nvme", "disk", "virtio-blk"),
        "devices.z { model = zram, mem-limit = " + one("0", "0", "128KiB") + " }",
        one("", "swap.a { device = z, size = 4MiB }", "swap.a { device = z, size = 256KiB }"),
        one("", "swap.b { device = d, size = 4MiB }", "swap.b { device = d, size = 512KiB }"),
        one("", "", "zswap {}"),
        "files.f { device = d, size = 2MiB, read-ahead = "
            + one("0", "16KiB", "128KiB", "1MiB")
            + " }",
        "init = " + one("serial", "parallel"),
        "push-out = " + one("true", "false"),
        "interleaving = " + one("fifo", "shuffled", "shuffled", "parallel"),
        "");
  }

  private String process(String name) {
    return "processes.%s { %s vmas.v { pages = %s, %s }, tasks.s { %s } %s }%n"
        .formatted(
            name,
            one("", "group = g,"),
            one("50", "300"),
            one("populate = true", "incompressible = 0.5", "zero-filled = 0.2"),
            task(),
            one(
                "",
                ", exits = true",
                ", tasks.t { " + task() + " }",
                ", tasks.t { after = p.s, " + task() + " }",
                ", tasks.t { background = true, sleep = 200ms, " + work() + " }"));
  }

  private String task() {
    return one(
        work(),
        "start = 1ms, " + work(),
        "repeat = 2, phases = [{" + work() + ", sleep = 1ms}, {" + work() + "}]");
  }

  private String work() {
    return one(
            "vma = v",
            "vma = v, give-back = " + one("munmap", "dontneed"),
            "file = f",
            "file = f, access = map")
        + ", pattern = "
        + one("sequential", "random", "reverse")
        + ", write = "
        + one("true", "false")
        + ", accesses = "
        + one("40", "300");
  }

  private String beside() {
    return one(
        "",
        "builds.b { units = 4, pages = 200, cpu = 1ms, bursts = 3, revisits = 9 }",
        "processes.x { fork-of = p, tasks.t { " + task() + " } }");
  }
}
