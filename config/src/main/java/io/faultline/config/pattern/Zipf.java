package io.faultline.config.pattern;

import io.faultline.config.hocon.Node;
import io.faultline.config.hocon.Section;
import org.jspecify.annotations.Nullable;

/**
 * Page k - 1 with a probability proportional to k^-exponent, for k = 1 ... P: page 0 is the hottest
 * and heat falls with the address. Drawn by rejection-inversion (W. Hörmann, G. Derflinger,
 * "Rejection-inversion to generate variates from monotone discrete distributions", ACM TOMACS 6(3),
 * 1996) from the doubles of the task's {@link SplitMix64}.
 *
 * @param exponent above 0, at most 10
 */
public record Zipf(double exponent) implements PatternSpec {

  static final String WORD = "zipf";

  private static final int EXPONENT_STEPS = 10_000;

  static Zipf read(Section task, int pages) {
    return new Zipf(task.real("exponent", 0, true, 10));
  }

  /**
   * The distribution over another number of pages whose colder half gets the same share of the
   * accesses. With the same exponent, that share would rise as the pages get fewer.
   */
  public Zipf resized(int pages, int otherPages) {
    if (Math.min(pages, otherPages) < 2 || pages == otherPages) {
      return this;
    }
    double wanted = colderHalf(exponent, pages);
    int low = 1;
    int high = 10 * EXPONENT_STEPS;
    while (low < high) {
      int middle = (low + high) / 2;
      if (colderHalf((double) middle / EXPONENT_STEPS, otherPages) > wanted) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return new Zipf((double) low / EXPONENT_STEPS);
  }

  private static double colderHalf(double exponent, int pages) {
    double end = pages + 0.5;
    double all = 1 + area(exponent, 1.5, end);
    return area(exponent, pages / 2.0 + 0.5, end) / all;
  }

  /** The integral of x^-exponent, which stands for the sum over the ranks between its ends. */
  private static double area(double exponent, double from, double to) {
    double power = 1 - exponent;
    return Math.abs(power) < 1e-8
        ? StrictMath.log(to / from)
        : (StrictMath.pow(to, power) - StrictMath.pow(from, power)) / power;
  }

  @Override
  public String word() {
    return WORD;
  }

  @Override
  public void print(Node node) {
    node.real("exponent", exponent);
  }

  @Override
  public AccessPattern walk(int pages, SplitMix64 random) {
    return new Draw(pages, exponent, random);
  }

  /**
   * h(x) = x^-s is integrated to H, a uniform draw between H's ends is inverted, and the nearest
   * rank is accepted unless the draw lies in the sliver by which the integral exceeds the
   * histogram. At most a few draws an access, whatever P.
   */
  private static final class Draw implements AccessPattern {

    private final int pages;
    private final double exponent;
    private final SplitMix64 random;
    private final double integralAtFirst;
    private final double integralAtLast;
    private final double acceptedDistance;
    private int beforeTable = 2 * SmoothTable.PIECES;
    private @Nullable SmoothTable table;

    Draw(int pages, double exponent, SplitMix64 random) {
      this.pages = pages;
      this.exponent = exponent;
      this.random = random;
      this.integralAtFirst = integral(1.5) - 1;
      this.integralAtLast = integral(pages + 0.5);
      this.acceptedDistance = 2 - inverseIntegral(integral(2.5) - weight(2));
    }

    @Override
    public int next() {
      if (table == null && --beforeTable == 0) {
        table = new SmoothTable(drawn -> inverseIntegral(spread(drawn)));
      }
      while (true) {
        double drawn = random.nextDouble();
        int sure = table == null ? 0 : sureRank(table.near(drawn));
        if (sure > 0) {
          return sure - 1;
        }
        double u = spread(drawn);
        double x = inverseIntegral(u);
        long rank = Math.max(1, Math.min(pages, (long) (x + 0.5)));
        if (rank - x <= acceptedDistance || u >= integral(rank + 0.5) - weight((double) rank)) {
          return (int) (rank - 1);
        }
      }
    }

    private double spread(double drawn) {
      return integralAtLast + drawn * (integralAtFirst - integralAtLast);
    }

    /** The rank that is accepted at once whatever the table's error is; 0 if there is none. */
    private int sureRank(double x) {
      int rank = (int) (x + 0.5);
      double error = x * SmoothTable.ERROR;
      return rank <= pages
              && x + error < rank + 0.5
              && rank - x + error < Math.min(0.5, acceptedDistance)
          ? rank
          : 0;
    }

    // StrictMath, so that a run is the same on every JDK.

    private double weight(double x) {
      return StrictMath.exp(-exponent * StrictMath.log(x));
    }

    /** (x^(1-s) - 1) / (1 - s), which is ln x at s = 1. */
    private double integral(double x) {
      double log = StrictMath.log(x);
      double t = (1 - exponent) * log;
      return nearZero(t) ? log * (1 + t / 2) : log * (StrictMath.expm1(t) / t);
    }

    private double inverseIntegral(double y) {
      double t = Math.max(-1, (1 - exponent) * y);
      return StrictMath.exp(nearZero(t) ? y * (1 - t / 2) : y * (StrictMath.log1p(t) / t));
    }

    private static boolean nearZero(double t) {
      return Math.abs(t) < 1e-8;
    }
  }
}
