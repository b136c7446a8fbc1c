package io.faultline.phenomena;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineMetrics;
import io.faultline.config.ExperimentReader;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * Ryan Roberts' "Swap-out mTHP without splitting" (linux-mm, 8 April 2024). Compared with single
 * pages, 64kB folios changed the throughput by -14 % before that series and by +46 % with it, and 2
 * MiB folios by +90 %. The CPU cost of a split was fitted to the first figure.
 */
class LargeFolioSwapOutTest {

  private static double gain(String kernel, String size) {
    ExperimentReader small =
        ExperimentReader.file(Path.of("src/test/resources/cases/mthp-out.conf"))
            .set("kernel=\"" + kernel + "\"");
    return throughput(small.set("machine.hugepages." + size + "=always")) / throughput(small) - 1;
  }

  private static double throughput(ExperimentReader reader) {
    return MachineMetrics.value("throughput", new Machine(reader.read()).run());
  }

  @Test
  void foliosThatAreSplitFirstAreSlowerThanSinglePages() {
    assertThat(gain("6.8", "64kB")).isBetween(-0.45, -0.05);
  }

  @Test
  void foliosThatAreSwappedOutWholeAreFaster() {
    assertThat(gain("6.12", "64kB")).isBetween(0.10, 1.00);
  }

  @Test
  void twoMebibyteFoliosAreFasterStill() {
    assertThat(gain("6.12", "2048kB")).isGreaterThan(gain("6.12", "64kB"));
  }
}
