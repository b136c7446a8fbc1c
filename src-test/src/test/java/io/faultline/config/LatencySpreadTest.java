package io.faultline.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.faultline.device.DeviceModel;
import io.faultline.device.LatencyDistribution;
import io.faultline.device.ServiceTimeModel;
import io.faultline.device.VaryingLatency;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class LatencySpreadTest {

  private static final int REQUESTS = 50_000;

  private static Experiment experiment(String keys) {
    return ExperimentReader.text(
            "x",
            "devices.d { %s }, swap.s { device = d, size = 1MiB }\n".formatted(keys)
                + "processes.p { vmas.v.pages = 8, tasks.t { vma = v, pattern = random } }")
        .read();
  }

  private static ServiceTimeModel drive(DeviceSpec device) {
    return device.figures().serviceTimes(1, mean -> device.spread().around(mean, 1));
  }

  /** The sorted times of requests that are a second apart. */
  private static double[] times(DeviceSpec device, int pages, boolean write) {
    return times(drive(device), REQUESTS, pages, write);
  }

  private static double[] times(ServiceTimeModel drive, int requests, int pages, boolean write) {
    return LongStream.rangeClosed(1, requests)
        .mapToDouble(second -> (double) drive.start(second * 1_000_000_000, 0, pages, write, 0, 0))
        .sorted()
        .toArray();
  }

  @ParameterizedTest
  @CsvSource({
    "NVME, 65, 68, 83, 84",
    "NVME_PCIE4, 65, 68, 83, 84",
    "SATA_SSD, 120320, 122368, 185344, 203776",
    "VIRTIO_BLK, 93, 96, 112, 117",
    "CLOUD_DISK, 211, 310, 342, 498"
  })
  void readsHaveThePublishedPercentiles(
      DeviceModel model, double p10, double p50, double p90, double p99) {
    DeviceSpec device = DeviceSpec.of(model, 1);
    LatencyDistribution reads = device.spread().distribution(false);
    DoubleSupplier ranks = DoubleStream.of(0.1, 0.5, 0.9, 0.99).iterator()::nextDouble;
    ServiceTimeModel drive =
        device.figures().serviceTimes(1, mean -> new VaryingLatency(mean, reads, reads, ranks));
    double[] times = times(drive, 4, 1, false);

    assertThat(Arrays.stream(times).map(time -> time / times[1]).toArray())
        .containsExactly(new double[] {p10 / p50, 1, p90 / p50, p99 / p50}, within(0.002));
  }

  @ParameterizedTest
  @CsvSource({"1, false, 90000", "1, true, 25000", "0.5, false, 90000", "10, false, 90000"})
  void theMeanDoesNotChange(double spread, boolean write, double nanos) {
    double[] times = times(DeviceSpec.of(DeviceModel.NVME, spread), 1, write);

    assertThat(Arrays.stream(times).average().orElseThrow()).isCloseTo(nanos, withinPercentage(1));
    assertThat(times[0]).isPositive().isLessThan(nanos);
  }

  @Test
  void anOverrideNeedsNoQuotesAroundPercentiles() {
    Experiment changed =
        ExperimentReader.preset("trap").set("devices.nvme0.read-percentiles=p10=3 p90=5").read();

    assertThat(Percentiles.text(changed.device("nvme0").spread().reads())).isEqualTo("p10=3 p90=5");
  }

  @Test
  void anotherModelKeepsTheSpreadThatPercentilesImply() {
    String text =
        experiment("model = nvme").render() + "devices.d.read-percentiles = \"p1=1 p99=2\"";

    assertThat(
            ExperimentReader.text("x", text)
                .set("devices.d.model=sata-ssd")
                .read()
                .device("d")
                .spread())
        .isEqualTo(DeviceSpec.of(DeviceModel.SATA_SSD, 1).spread());
  }

  @Test
  void twiceTheSpreadDoublesEachDistanceFromTheMean() {
    double[] once = times(DeviceSpec.of(DeviceModel.NVME, 1), 1, false);

    assertThat(times(DeviceSpec.of(DeviceModel.NVME, 2), 1, false))
        .containsExactly(Arrays.stream(once).map(time -> 2 * time - 90_000).toArray(), within(2.0));
  }

  @Test
  void theTransferOfFurtherPagesDoesNotVary() {
    DeviceSpec device = DeviceSpec.of(DeviceModel.NVME, 1);

    assertThat(times(device, 11, false))
        .isEqualTo(Arrays.stream(times(device, 1, false)).map(time -> time + 15_000).toArray());
  }

  @Test
  void aFastRequestDoesNotPassTheQuota() {
    ServiceTimeModel drive =
        drive(experiment("model = cloud-disk, spread = 2, read-iops = 1000").device("d"));

    for (long request = 1; request <= 100; request++) {
      assertThat(drive.start(0, 0, 1, false, 0, 0)).isGreaterThanOrEqualTo(request * 1_000_000);
    }
  }

  @ParameterizedTest
  @CsvSource({"sd-card, 1", "null-blk, 1", "nvme, 0", "hard-disk, 0"})
  void aDriveThatStaysConstantGetsANote(String model, int notes) {
    assertThat(
            ExperimentReader.preset("trap")
                .set("devices.nvme0.spread=1")
                .set("devices.nvme0.model=" + model)
                .notes())
        .filteredOn(note -> note.contains("devices.nvme0.spread has no effect"))
        .hasSize(notes);
  }

  @Test
  void anotherModelKeepsTheSpreadAndHasItsOwnPercentiles() {
    Experiment sata = ExperimentReader.preset("trap").set("devices.nvme0.model=sata-ssd").read();

    assertThat(sata.device("nvme0").spread())
        .isEqualTo(DeviceSpec.of(DeviceModel.SATA_SSD, 1).spread());
  }

  @ParameterizedTest
  @EnumSource(DeviceModel.class)
  void everyModelHasItsPublishedNoiseUnlessItIsConstant(DeviceModel model) {
    Experiment constant = experiment("spread = 0, model = " + model.word());
    Experiment noisy = experiment("spread = 1, model = " + model.word());

    assertThat(experiment("model = " + model.word())).isEqualTo(noisy);
    assertThat(constant.render()).doesNotContain("percentiles");
    for (Experiment each : List.of(constant, noisy)) {
      assertThat(ExperimentReader.text("x", each.render()).read().devices())
          .isEqualTo(each.devices());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "p10=33 p99.9=77.5",
        "\\n  clat percentiles (usec):\\n | 10.00th=[ 33], 99.90th=[ 77.5]",
        "P99.9: 77.5, P10 = 33,",
        " | 10.00th=[   33],\\n | 99.90th=[ 77.5]\\n"
      })
  void percentilesAreReadAsPeopleWriteThemAndTurnTheSpreadOn(String text) {
    LatencySpread spread =
        experiment("model = sd-card, read-percentiles = \"" + text + "\"").device("d").spread();

    assertThat(Percentiles.text(spread.reads())).isEqualTo("p10=33 p99.9=77.5");
    assertThat(spread.multiple()).isOne();
    assertThat(spread.distribution(true).at(99)).isOne();
  }

  @ParameterizedTest
  @CsvSource({
    "p50=1ms p99=900us, without units",
    "p50=3, 2 to 30",
    "p50=3 p90=2, do not fall",
    "p50=3 p50=4, each percentile once",
    "p50=3 p999=4, not p999",
    "p50=0 p99=4, above 0"
  })
  void impossiblePercentilesAreRefused(String text, String reason) {
    assertThatThrownBy(() -> experiment("model = nvme, write-percentiles = \"" + text + "\""))
        .isInstanceOf(ConfigError.class)
        .hasMessageContainingAll("devices.d.write-percentiles", reason);
  }
}
