package io.faultline.device;

import java.util.ArrayList;
import java.util.List;

/**
 * The factor by which the latency of one request differs from the mean. It is linear between
 * measured percentiles, and constant below the first and above the last one.
 */
public final class LatencyDistribution {

  /** The value that {@code percent} percent of the requests do not exceed. */
  public record Percentile(double percent, double value) {}

  /** A wide spread would otherwise give the fastest requests a negative time. */
  private static final double LEAST_FACTOR = 0.1;

  private final List<Percentile> factors;

  /**
   * Creates a distribution with a mean of 1.
   *
   * @param measured ascending latencies in any unit; none for a constant latency
   * @param spread what each latency's distance from the mean is multiplied by
   */
  public LatencyDistribution(List<Percentile> measured, double spread) {
    List<Percentile> all =
        new ArrayList<>(measured.isEmpty() ? List.of(new Percentile(0, 1)) : measured);
    Percentile last = all.get(all.size() - 1);
    if (all.get(0).percent() > 0) {
      all.add(0, new Percentile(0, all.get(0).value()));
    }
    if (last.percent() < 100) {
      all.add(new Percentile(100, last.value()));
    }
    factors = overMean(overMean(all).stream().map(each -> widened(each, spread)).toList());
  }

  private static Percentile widened(Percentile factor, double spread) {
    double least = Math.min(LEAST_FACTOR, factor.value());
    return new Percentile(factor.percent(), Math.max(least, 1 + spread * (factor.value() - 1)));
  }

  private static List<Percentile> overMean(List<Percentile> all) {
    double sum = 0;
    for (int i = 1; i < all.size(); i++) {
      Percentile low = all.get(i - 1);
      Percentile high = all.get(i);
      sum += (high.percent() - low.percent()) * (low.value() + high.value()) / 2;
    }
    double mean = sum / 100;
    return all.stream().map(each -> new Percentile(each.percent(), each.value() / mean)).toList();
  }

  /** The factors from 0 to 100 percent. */
  public List<Percentile> factors() {
    return factors;
  }

  /** The factor at a percentile from 0 to 100. */
  public double at(double percent) {
    int above = 1;
    while (factors.get(above).percent() < percent) {
      above++;
    }
    Percentile low = factors.get(above - 1);
    Percentile high = factors.get(above);
    double part = (percent - low.percent()) / (high.percent() - low.percent());
    return low.value() + part * (high.value() - low.value());
  }
}
