package io.faultline.device;

import java.util.function.DoubleSupplier;

/**
 * A drive whose latency is drawn for each request. The transfer of further pages does not vary.
 *
 * @param mean the drive with its mean latency, which must have no state
 * @param random uniform from 0 to 1
 */
public record VaryingLatency(
    ServiceTimeModel mean,
    LatencyDistribution reads,
    LatencyDistribution writes,
    DoubleSupplier random)
    implements ServiceTimeModel {

  @Override
  public int parallel() {
    return mean.parallel();
  }

  @Override
  public int queueDepth() {
    return mean.queueDepth();
  }

  @Override
  public long serviceNanos(
      long now, int firstPage, int pages, boolean write, int headPage, long headSince) {
    return mean.serviceNanos(now, firstPage, pages, write, headPage, headSince);
  }

  @Override
  public long start(
      long now, int firstPage, int pages, boolean write, int headPage, long headSince) {
    double factor = (write ? writes : reads).at(100 * random.getAsDouble());
    long latency = accessNanos(now, firstPage, pages, write, headPage, headSince);
    return serviceNanos(now, firstPage, pages, write, headPage, headSince)
        + Math.round(latency * (factor - 1));
  }
}
