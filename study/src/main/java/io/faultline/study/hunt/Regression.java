package io.faultline.study.hunt;

import io.faultline.study.bisect.Bisection;
import io.faultline.study.grade.Grade;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A loss that a bisection has confirmed.
 *
 * @param heading the commit with its title
 * @param summary what the commit does
 * @param experiment the shrunk workload, with the kernel and the seed of the bisection
 * @param before the kernel before the loss
 * @param until the last kernel of the search that has the change, and on which that experiment
 *     loses
 * @param small the means of that experiment
 * @param large the same at a realistic size
 * @param together the other commits that the bisection names
 * @param whyUnknown why {@code large} lacks a value; null if it does not, and in older logs
 * @param grade of the loss in the shrunk workload; null in older logs
 */
record Regression(
    Lead lead,
    String heading,
    String summary,
    String experiment,
    String before,
    String until,
    String metric,
    Means small,
    Bisection.Difference difference,
    Means large,
    List<String> together,
    @Nullable String whyUnknown,
    @Nullable Grade grade) {

  /** Whether a loss remains at a realistic size. The most serious answer comes first. */
  enum Remains {
    YES,
    UNKNOWN,
    NO;

    static Remains of(LossKind kind, Means large) {
      double size = kind.size(large.before(), large.after());
      if (Double.isNaN(size)) {
        return UNKNOWN;
      }
      return size >= kind.smallest() / 2 ? YES : NO;
    }
  }

  Regression {
    Stream.of(lead, heading, summary, experiment, before, until, metric, small, difference, large)
        .forEach(Objects::requireNonNull);
    together = List.copyOf(together);
  }

  /** A metric on the two kernels, or their shares of runs with a kill. NaN is a missing value. */
  record Means(double before, double after) {}

  double largeSize() {
    return lead.kind().size(large.before(), large.after());
  }

  double smallSize() {
    return lead.kind().size(small.before(), small.after());
  }

  Remains remains() {
    return Remains.of(lead.kind(), large);
  }

  boolean remainsWhenLarge() {
    return remains() == Remains.YES;
  }
}
