package io.faultline.config.scaling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.Presets;
import io.faultline.config.TaskLife.Chunks;
import io.faultline.config.TaskSpec;
import io.faultline.config.pattern.Zipf;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ScalingTest {

  private static final String MACHINE =
      """
      kernel = "6.12"
      machine.memory = 16GiB
      push-out = false
      groups.g { memory-max = 8GiB, memory-low = 1GiB, swap-max = 0 }
      devices { d.model = nvme, z { model = zram, mem-limit = 2GiB } }
      swap.a { device = d, size = 32GiB }
      memory-reclaim.r { amount = 64MiB, at = 64s, every = 6400ms }
      processes.p { group = g, vmas.v.pages = 1048576 }
      """;

  private static Experiment scaled(double factor, String tasks) {
    return new Scaling(factor)
        .of(ExperimentReader.text("large", MACHINE + "processes.p.tasks {" + tasks + "}").read());
  }

  private static List<TaskSpec> tasks(String tasks) {
    return scaled(1.0 / 64, tasks).process("p").tasks();
  }

  @Test
  void amountsAndTheTimelineShrinkButWindowsAndLatenciesStay() {
    Experiment small =
        scaled(1.0 / 64, "t { vma = v, pattern = random, passes = 3, think = 5us, start = 64s }");
    Experiment expected =
        ExperimentReader.text(
                "large",
                MACHINE
                    + """
                    machine { memory = 256MiB, min-free-kbytes = 1056, wait-for-swap-writes = true }
                    machine.stats-flush-period = 31250us
                    machine.cpu.lock-scale = 64
                    groups.g { memory-max = 128MiB, memory-low = 16MiB }
                    devices.z.mem-limit = 32MiB
                    swap.a.size = 512MiB
                    memory-reclaim.r { amount = 1MiB, at = 1s, every = 100ms }
                    processes.p.vmas.v.pages = 16384
                    processes.p.tasks.t { vma = v, pattern = random, passes = 3, think = 5us, start = 1s }
                    """)
            .read();
    assertThat(small.render()).isEqualTo(expected.render());
  }

  @Test
  void aLargerMachineChoosesItsOwnMinFreeKbytes() {
    assertThat(scaled(4, "t { vma = v, pattern = random }").machine().minFreeKib()).isEmpty();
  }

  @Test
  void adjoiningRegionsStillAdjoin() {
    List<TaskSpec> tasks =
        tasks(
            """
            a { vma = v, pattern = sequential, pages = 333333 }
            b { vma = v, pattern = sequential, first-page = 333333 }
            """);
    assertThat(tasks.get(1).firstPage()).isEqualTo(tasks.get(0).pages());
    assertThat(tasks.get(1).firstPage() + tasks.get(1).pages()).isEqualTo(16384);
    assertThat(tasks.get(1).accesses()).isEqualTo(tasks.get(1).pages());
  }

  @Test
  void shortStepsAreRepeatedLessOftenAndLongStepsGetShorter() {
    List<TaskSpec> tasks =
        tasks(
            """
            a { vma = v, pattern = random, accesses = 20, sleep = 10ms, repeat = 6400 }
            b { vma = v, pattern = sequential, sleep = 64s, repeat = 5 }
            """);
    assertThat(tasks.get(0).life().repeat()).isEqualTo(100);
    assertThat(tasks.get(0).accesses()).isEqualTo(2000);
    assertThat(tasks.get(0).phases().get(0).sleepNanos()).isEqualTo(10_000_000);
    assertThat(tasks.get(1).life().repeat()).isEqualTo(5);
    assertThat(tasks.get(1).phases().get(0).sleepNanos()).isEqualTo(1_000_000_000);
  }

  @Test
  void chunksBecomeFewerAndKeepTheirSizeIfTheyFit() {
    Experiment small =
        scaled(
            1.0 / 64,
            """
            a { vma = v, pattern = sequential, first-page = 1600, chunks = 640, chunk-pages = 16 }
            b { vma = v, pattern = strided, stride = 8, pages = 2048, chunks = 64, chunk-pages = 512 }
            c { vma = v, accesses = 0, give-back = pageout }
            """);
    List<TaskSpec> tasks = small.process("p").tasks();
    assertThat(tasks.get(0).phases().get(0).chunks()).contains(new Chunks(10, 16, false));
    assertThat(tasks.get(0).firstPage()).isEqualTo(16);
    assertThat(tasks.get(0).accesses()).isEqualTo(160);
    assertThat(tasks.get(1).phases().get(0).chunks()).contains(new Chunks(1, 32, false));
    assertThat(tasks.get(2).accesses()).isZero();
    assertThat(ExperimentReader.text("large", small.render()).read().render())
        .isEqualTo(small.render());
  }

  @Tag("integration")
  @Test
  void theColderHalfOfAZipfRegionKeepsItsShareOfTheAccesses() {
    for (double exponent : new double[] {0.6, 1, 1.3}) {
      Zipf small =
          (Zipf)
              tasks("t { vma = v, pattern = zipf, exponent = " + exponent + " }").get(0).pattern();
      assertThat(colderHalf(small.exponent(), 16384) / colderHalf(exponent, 1048576))
          .isCloseTo(1, within(0.02));
    }
  }

  private static double colderHalf(double exponent, int pages) {
    double warmer =
        IntStream.rangeClosed(1, pages / 2).mapToDouble(k -> Math.pow(k, -exponent)).sum();
    double colder =
        IntStream.rangeClosed(pages / 2 + 1, pages).mapToDouble(k -> Math.pow(k, -exponent)).sum();
    return colder / (warmer + colder);
  }

  @Tag("integration")
  @Test
  void everyPresetIsStillAnExperimentAtAnotherSize() {
    for (String name : Presets.names()) {
      if (Presets.text(name).contains("example:")) {
        continue;
      }
      Experiment preset = ExperimentReader.preset(name).read();
      for (double factor : new double[] {1.0 / 7, 37.3}) {
        Experiment scaled = new Scaling(factor).of(preset);
        assertThat(ExperimentReader.text(name, scaled.render()).read().processes())
            .as(name + " times " + factor)
            .isEqualTo(scaled.processes());
      }
    }
  }

  @Test
  void theKubeletsGracePeriodShrinksWithTheTimeline() {
    Experiment large =
        ExperimentReader.text("large", MACHINE)
            .set("processes.p.tasks.t={ vma = v, pattern = random }")
            .set("kubelet.pods.web.priority=1")
            .set("kubelet.evictionSoft.memory.available=640Mi")
            .set("kubelet.evictionSoftGracePeriod.memory.available=64s")
            .read();

    assertThat(new Scaling(1.0 / 64).of(large).kubelet().orElseThrow().graceNanos())
        .isEqualTo(1_000_000_000);
  }
}
