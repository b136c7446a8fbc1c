package io.faultline.validation.validate;

import io.faultline.config.DeviceSpec;
import io.faultline.config.ExperimentReader;
import io.faultline.config.pattern.SplitMix64;
import io.faultline.device.DeviceModel;
import java.util.List;

/**
 * A variant of the preset {@code trap}.
 *
 * @param workMicros the scan's think time
 * @param thinkMicros each lookup's think time
 */
record TrapCell(String drive, double spread, int workMicros, int lookups, int thinkMicros) {

  static final String COLUMNS = "drive,spread,scan_think_us,lookups,lookup_think_us";
  private static final List<DeviceModel> OTHER_DRIVES =
      List.of(
          DeviceModel.NVME_PCIE4,
          DeviceModel.SATA_SSD,
          DeviceModel.VIRTIO_BLK,
          DeviceModel.CLOUD_DISK);

  /** A cell outside the map. Its lookups think for 1/30 to 5 times as long as a read takes. */
  static TrapCell drawn(long seed) {
    SplitMix64 random = new SplitMix64(SplitMix64.mix(seed));
    DeviceModel model = OTHER_DRIVES.get((int) (seed % OTHER_DRIVES.size()));
    long readNanos =
        DeviceSpec.of(model).figures().serviceTimes(1).serviceNanos(0, 0, 1, false, 0, 0);
    return new TrapCell(
        model.word(),
        List.of(0.5, 1.0, 1.0, 2.0).get(random.nextBelow(4)),
        List.of(0, 1, 3, 8, 15).get(random.nextBelow(5)),
        1 + random.nextBelow(7),
        (int) ((double) readNanos / 1e3 / 30 * StrictMath.pow(150, random.nextDouble())));
  }

  /** The cell of a row that begins with {@link #COLUMNS}. */
  static TrapCell of(String row) {
    String[] values = row.split(",", -1);
    return new TrapCell(
        values[0],
        Double.parseDouble(values[1]),
        Integer.parseInt(values[2]),
        Integer.parseInt(values[3]),
        Integer.parseInt(values[4]));
  }

  String row() {
    return "%s,%s,%s,%s,%s".formatted(drive, spread, workMicros, lookups, thinkMicros);
  }

  ExperimentReader reader() {
    return ExperimentReader.preset("trap")
        .set("machine.cpus=" + (lookups + 1))
        .set("devices.nvme0={ model = %s, spread = %s }".formatted(drive, spread))
        .set("processes.report.tasks.scan.think=" + workMicros + "us")
        .set("processes.backend.tasks.lookup.think=" + thinkMicros + "us")
        .set("processes.backend.tasks.more.think=" + thinkMicros + "us")
        .set("processes.backend.tasks.more.copies=" + (lookups - 1));
  }
}
