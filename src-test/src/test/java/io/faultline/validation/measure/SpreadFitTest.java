package io.faultline.validation.measure;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.ExperimentReader;
import io.faultline.config.Percentiles;
import io.faultline.device.DeviceModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpreadFitTest {

  private static final String TOTAL =
      "'lat_ns': {'percentile': {'10.000000': 32900, '99.000000': 76600}}";

  private final Path file;

  SpreadFitTest(@TempDir Path directory) {
    file = directory.resolve("fio.json");
  }

  private String fitted(String latencies, int depth, DeviceModel model) throws IOException {
    Files.writeString(
        file,
        """
        {'jobs': [{'jobname': 'j', 'read': {'iops': 25000, 'bw': 100000, %s},
          'job options': {'rw': 'randread', 'direct': '1', 'ioengine': 'libaio', 'iodepth': '%s'}}]}
        """
            .formatted(latencies, depth)
            .replace('\'', '"'));
    return String.join("\n", SpreadFit.lines(FioOutput.read(file).jobs(), model));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        TOTAL,
        "'slat_ns': {'mean': 2900}, 'clat_ns': {'percentile': {'10.0': 30000, '99.0': 73700}}",
        "'slat': {'mean': 2.9}, 'clat': {'percentile': {'10.00': 30, '99.00': 73.7, '0.00': 0}}"
      })
  void theDeviceGetsThePercentilesOfTheWholeLatency(String latencies) throws IOException {
    String lines = fitted(latencies, 1, DeviceModel.SATA_SSD);
    ExperimentReader reader =
        ExperimentReader.preset("trap").set("devices.nvme0={" + lines + "\n}");

    assertThat(Percentiles.text(reader.read().device("nvme0").spread().reads()))
        .isEqualTo("p10=32.9 p99=76.6");
    assertThat(lines).contains("write-percentiles is not fitted");
  }

  @Test
  void neitherADeepQueueNorATailAloneIsFitted() throws IOException {
    assertThat(fitted(TOTAL, 32, DeviceModel.SATA_SSD))
        .contains("read-percentiles is not fitted")
        .doesNotContain("percentiles =")
        .isEqualTo(fitted(TOTAL.replace("10.0", "95.0"), 1, DeviceModel.SATA_SSD));
  }

  @Test
  void aHardDiskGetsNoSpread() throws IOException {
    assertThat(fitted(TOTAL, 1, DeviceModel.HARD_DISK)).isEmpty();
  }
}
