package io.faultline.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.faultline.device.DeviceModel;
import io.faultline.device.Flash;
import io.faultline.trace.CaptureWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The drive of a replay is the one that the guest had. */
@Tag("integration")
class CapturedDriveTest {
  @TempDir private Path directory;

  private static DeviceSpec drive(Path capture) {
    return ExperimentReader.of(capture.toString()).read().devices().get(0);
  }

  @ParameterizedTest
  @CsvSource({
    "busy/files, NVME_PCIE4, false",
    "busy/python-limit, NVME_PCIE4, false",
    "busy/virtio, SATA_SSD, false",
    "busy/grep-cloud, CLOUD_DISK, false",
    "noisy/cycle, SATA_SSD, true",
    "noisy/lookup, CLOUD_DISK, true"
  })
  void theModelItsLatencyAndItsNoiseAreFound(String name, DeviceModel model, boolean noisy) {
    DeviceSpec drive = drive(Path.of("src/test/resources/captures", name + ".capture"));

    assertThat(drive.model()).isEqualTo(model);
    assertThat(drive.spread().varies()).isEqualTo(noisy);
    assertThat(((Flash) drive.figures()).unloaded().readNanos())
        .isCloseTo(
            ((Flash) DeviceSpec.of(model).figures()).unloaded().readNanos(), withinPercentage(5));
  }

  @Test
  void theTimeOfLargeWindowsTellsModelsOfTheSameLatencyApart() {
    CaptureWriter writer = new CaptureWriter().latency(79);
    for (int slot = 8; slot < 400; slot += 8) {
      writer
          .shmem(1, slot, slot, slot)
          .shmem(1, slot + 4, slot + 4, slot + 4, slot + 5, slot + 6, slot + 7);
    }
    assertThat(drive(writer.write(directory)).model()).isEqualTo(DeviceModel.NVME);
  }

  @Test
  void aCeilingThatTheCaptureExceedsIsRaised() {
    CaptureWriter writer = new CaptureWriter().latency(600);
    for (int slot = 1; slot < 3000; slot++) {
      writer.thread(slot % 4).shmem(1, slot, slot, slot);
    }
    assertThat(((Flash) drive(writer.write(directory)).figures()).reads().iops())
        .isBetween(5500.0, 8500.0);
  }
}
