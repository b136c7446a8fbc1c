package io.faultline.validation.measure;

import io.faultline.config.Percentiles;
import io.faultline.device.DeviceModel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Takes a drive's latency distribution from the jobs in which no request waited for another. */
public final class SpreadFit {

  /** The time of a larger request is mostly its transfer. */
  private static final int MOST_PAGES = 4;

  private SpreadFit() {}

  /** The lines of a device's definition, with comments that give their sources. */
  public static List<String> lines(List<FioJob> jobs, DeviceModel model) {
    if (!model.hasLatency()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    for (boolean write : List.of(false, true)) {
      String key = write ? "write-percentiles" : "read-percentiles";
      Optional<FioJob> job = source(jobs, write);
      lines.add(
          job.isEmpty()
              ? "# "
                  + key
                  + " is not fitted: that needs the percentiles of a random 4 KiB job with iodepth=1"
              : "%s = \"%s\"  # fitted: microseconds in %s"
                  .formatted(
                      key, Percentiles.text(job.get().latencies().of(write)), job.get().name()));
    }
    return lines;
  }

  /** Prefers a job with one direction, and then the smallest requests. */
  private static Optional<FioJob> source(List<FioJob> jobs, boolean write) {
    return jobs.stream()
        .filter(job -> job.random() && job.underWay() == 1 && job.pages() <= MOST_PAGES)
        .filter(job -> !job.latencies().of(write).isEmpty())
        .min(
            Comparator.comparing((FioJob job) -> job.readIops() > 0 && job.writeIops() > 0)
                .thenComparingInt(FioJob::pages));
  }
}
