package io.faultline.study.report;

import io.faultline.actors.observe.Measured;
import io.faultline.config.Experiment;
import io.faultline.config.Sizes;
import io.faultline.config.scaling.Scaling;
import java.util.List;

/**
 * Says that a run emulated a smaller copy of its experiment.
 *
 * @param divisor the copy has 1/divisor of the size
 * @param note what the figures of the summary refer to
 */
public record ScaleSummary(@Measured(Measured.Quantity.COUNT) int divisor, String note) {

  /** Describes a copy. */
  public static ScaleSummary of(int divisor, Experiment full, Experiment copy) {
    List<String> distortions = new Scaling(1.0 / divisor).distortions(full);
    return new ScaleSummary(
        divisor,
        ("All figures are for a copy at 1/%1$s of the size, with %2$s of memory instead of %3$s."
                    + " To estimate the full size, multiply run times, sizes and counts by %1$s, but not"
                    + " latencies, windows or percentages.")
                .formatted(
                    divisor,
                    Sizes.inWords(copy.machine().memoryPages()),
                    Sizes.inWords(full.machine().memoryPages()))
            + (distortions.isEmpty()
                ? ""
                : " This result may not scale linearly, so check it with a smaller --scale. "
                    + String.join(" ", distortions)));
  }
}
