package io.faultline.invariants;

import static io.faultline.invariants.Dice.block;
import static io.faultline.invariants.Dice.size;

import io.faultline.config.Kernel;
import java.util.ArrayList;
import java.util.List;

/** Draws a zram device with writeback or recompression for a {@link RandomExperiment}. */
final class RandomPostProcessing {

  private RandomPostProcessing() {}

  /**
   * The device and a swap area on it, or nothing.
   *
   * @param drives the devices that the backing device may share
   * @param pages the pages of the workload
   */
  static List<String> lines(Dice dice, Kernel kernel, List<String> drives, int pages) {
    List<String> lines = new ArrayList<>();
    if (!kernel.since(5, 0) || !dice.percent(25)) {
      return lines;
    }
    boolean recompresses = kernel.since(6, 2) && dice.percent(60);
    boolean backed = !recompresses || dice.percent(70);
    List<String> device = new ArrayList<>();
    device.add("model = zram");
    device.add(dice.set("compressor", "lzo lz4 lz4 zstd"));
    if (backed) {
      if (drives.isEmpty()) {
        lines.add("devices.zd.model = " + dice.word("nvme sata-ssd sd-card"));
      }
      device.add("backing-dev = " + (drives.isEmpty() ? "zd" : dice.of(drives)));
      device.add(dice.maybe(30, "backing-size", "4KiB 128KiB 1GiB"));
      device.add(dice.maybe(30, "writeback-limit", "0 20 1000"));
      device.add(kernel.since(6, 19) ? dice.maybe(50, "writeback-batch-size", "1 4 512") : "");
    }
    if (recompresses) {
      device.add(dice.set("recomp-algorithm", "lzo lzo-rle lz4 zstd"));
      device.add(dice.maybe(25, "recomp-compress", "0us 100us"));
      device.add(dice.maybe(25, "recomp-decompress", "0us 40us"));
    }
    for (int i = dice.number("0 1 1 2 3"); i > 0; i--) {
      device.add(request(dice, kernel, "requests.r" + i, backed, recompresses));
    }
    lines.add(block("devices.z", device.toArray(String[]::new)));
    int slots = 2 + pages * dice.number("20 50 150") / 100;
    lines.add(block("swap.z", "device = z", "size = " + size(slots), "priority = 100"));
    return lines;
  }

  private static String request(
      Dice dice, Kernel kernel, String path, boolean backed, boolean recompresses) {
    boolean recompress = recompresses && dice.percent(60);
    boolean writeback = backed && dice.percent(70);
    String types =
        "huge idle idle"
            + (kernel.since(5, 19) ? " huge_idle" : "")
            + (kernel.since(6, 2) ? " incompressible" : "");
    return block(
        path,
        dice.maybe(80, "at", "setup setup 0us 200us 5ms"),
        dice.maybe(50, "every", "10ms 200ms"),
        dice.maybe(recompress || writeback ? 70 : 100, "idle", ages(kernel)),
        recompress ? dice.set("recompress", "all huge idle huge_idle") : "",
        recompress ? dice.maybe(30, "threshold", "0 1500 3000") : "",
        recompress && kernel.since(6, 10) ? dice.maybe(30, "max-pages", "0 10 1000") : "",
        writeback ? dice.set("writeback", types) : "");
  }

  private static String ages(Kernel kernel) {
    return kernel.since(5, 16) ? "all all 100us 5ms" : "all";
  }
}
