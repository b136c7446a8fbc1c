package io.faultline.config;

import io.faultline.config.hocon.Schema;
import io.faultline.device.DeviceModel;
import io.faultline.trace.Capture;
import io.faultline.trace.CaptureFacts;
import io.faultline.trace.CapturedLayout.Place;
import io.faultline.trace.SwapIn;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;

/** Chooses the drive of a captured swap area from the times that its misses took. */
final class CapturedDrive {
  private static final List<DeviceModel> FLASH =
      List.of(
          DeviceModel.NVME_PCIE4, DeviceModel.NVME, DeviceModel.SATA_SSD, DeviceModel.CLOUD_DISK);

  /** Virtual drives often claim to rotate. One that does takes this long for its slower reads. */
  private static final long SEEK_NANOS = 2_000_000;

  private static final int ENOUGH_MISSES = 16;

  private final CaptureFacts facts;
  private final int area;
  private final List<SwapIn> misses;

  CapturedDrive(Capture capture, int area) {
    this.facts = capture.facts();
    this.area = area;
    this.misses =
        capture.swapIns().stream()
            .filter(
                each ->
                    each.missed()
                        && each.slot().area() == area
                        && capture.layout().source(each) == Place.DEVICE)
            .sorted(Comparator.comparingInt(each -> each.reads().size()))
            .toList();
  }

  /** The keys of the device. */
  String keys() {
    if (facts.isZram(area)) {
      return "model = zram"
          + facts
              .ofArea(area, "compressor")
              .flatMap(Syntax.COMPRESSOR::parse)
              .map(name -> ", compressor = " + name)
              .orElse("");
    }
    String rotational = facts.isRotational(area) ? ", rotational = true" : "";
    if (misses.isEmpty()) {
      return "model = nvme" + rotational;
    }
    if (facts.isRotational(area)
        && quantile(misses.stream().mapToLong(SwapIn::nanos), 0.9) >= SEEK_NANOS) {
      return "model = hard-disk";
    }
    DeviceModel nearest =
        FLASH.stream().min(Comparator.comparingDouble(this::distance)).orElseThrow();
    return "model = " + nearest.word() + rotational + ", read = " + latency(nearest) + "ns";
  }

  private double distance(DeviceModel model) {
    return Math.abs(Math.log((double) latency(model) / nanos(model, "read")));
  }

  /**
   * The smallest windows say most about it. Their lower quartile leaves out queues and reclaim,
   * which the replay adds.
   */
  private long latency(DeviceModel model) {
    int most = misses.get(Math.min(ENOUGH_MISSES, misses.size()) - 1).reads().size();
    long ofPage = cost("allocate") + cost("swap-cache") + cost("end-read");
    long first = cost("miss") + ofPage + cost("submit") + cost("wake-up");
    long further = ofPage + nanos(model, "per-page");
    return Math.max(
        1,
        quantile(
            misses.stream()
                .takeWhile(each -> each.reads().size() <= most)
                .mapToLong(
                    each -> each.nanos() - first - further * Math.max(0, each.reads().size() - 1)),
            0.25));
  }

  private static long quantile(LongStream values, double share) {
    long[] sorted = values.sorted().toArray();
    return sorted[(int) (sorted.length * share)];
  }

  private static long nanos(DeviceModel model, String key) {
    return Schema.CURRENT.getDuration("defaults.device." + model.word() + "." + key).toNanos();
  }

  private static long cost(String key) {
    return Schema.CURRENT.getDuration("machine.cpu.costs." + key).toNanos();
  }
}
