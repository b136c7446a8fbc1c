package io.faultline.study.compare;

import io.faultline.study.compare.Difference.Result;

/** Which way a metric should move, and what its changes are called. */
enum Direction {
  LOWER_IS_FASTER(-1, Result.FASTER, Result.SLOWER),
  HIGHER_IS_FASTER(1, Result.FASTER, Result.SLOWER),
  LOWER_IS_BETTER(-1, Result.BETTER, Result.WORSE),
  HIGHER_IS_BETTER(1, Result.BETTER, Result.WORSE),
  /** Such as the pages read ahead, which help or harm depending on whether they are used. */
  NEITHER(1, Result.HIGHER, Result.LOWER);

  private final int sign;
  private final Result gain;
  private final Result loss;

  Direction(int sign, Result gain, Result loss) {
    this.sign = sign;
    this.gain = gain;
    this.loss = loss;
  }

  static Direction of(String metric) {
    MetricCatalog.Metric declared = MetricCatalog.metric(metric);
    return switch (declared.better()) {
      case LOWER -> declared.speed() ? LOWER_IS_FASTER : LOWER_IS_BETTER;
      case HIGHER -> declared.speed() ? HIGHER_IS_FASTER : HIGHER_IS_BETTER;
      case NEITHER -> NEITHER;
    };
  }

  /** Whether a difference, patched less base, is a loss. */
  boolean isLoss(double difference) {
    return this != NEITHER && sign * difference < 0;
  }

  /** 1 if higher is better, -1 if lower is, and 0 if neither is. */
  int better() {
    return this == NEITHER ? 0 : sign;
  }

  /** What a difference other than 0 is called. */
  Result result(double difference) {
    return sign * difference > 0 ? gain : loss;
  }

  Result gain() {
    return gain;
  }

  Result loss() {
    return loss;
  }
}
