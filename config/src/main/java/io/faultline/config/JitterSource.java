package io.faultline.config;

import io.faultline.config.pattern.SplitMix64;

/** Stretches the times of one actor. Stateful, for that actor alone. */
public abstract sealed class JitterSource {

  /** How many times can be known beforehand. */
  public static final int AHEAD = 16;

  /** The share by which {@link #nearLognormal} is off at most. */
  static final double NEAR = 1e-11;

  private static final JitterSource STEADY = new Steady();

  private JitterSource() {}

  /**
   * The time something takes this time.
   *
   * @param nowNanos present virtual time, at least 0
   * @param nanos what it takes on average, at least 0
   * @return {@code nanos} times the factor, rounded, at least 0; 0 stays 0
   */
  public abstract long apply(long nowNanos, long nanos);

  /**
   * What {@link #apply} will say once it has been asked so many other times above 0.
   *
   * @param others below {@link #AHEAD}
   */
  public abstract long ahead(int others, long nowNanos, long nanos);

  /** The virtual time from which on times are stretched by another drift than now. */
  public long driftsAfter(long nowNanos) {
    return Long.MAX_VALUE;
  }

  static JitterSource of(JitterSpec spec, long seed) {
    boolean varies = spec.share() > 0;
    boolean drifts = spec.drift() > 0;
    if (spec.distribution() == JitterSpec.Distribution.NONE || (!varies && !drifts)) {
      return STEADY;
    }
    JitterSource eachTime = varies ? new EachTime(spec, seed) : STEADY;
    return drifts ? new EachPeriod(spec, seed, eachTime) : eachTime;
  }

  // StrictMath, so that a run is the same on every JDK.
  private static double factor(
      JitterSpec.Distribution distribution, double spread, SplitMix64 random) {
    return switch (distribution) {
      case NONE -> 1;
      case UNIFORM -> 1 + spread * (2 * random.nextDouble() - 1);
      case EXPONENTIAL -> 1 - spread - spread * StrictMath.log(1 - random.nextDouble());
      case LOGNORMAL -> lognormal(spread, random.nextDouble(), random.nextDouble());
    };
  }

  /** A standard normal variate by the method of Box and Muller. */
  private static double lognormal(double spread, double u, double v) {
    double normal = Math.sqrt(-2 * StrictMath.log(1 - u)) * StrictMath.cos(2 * Math.PI * v);
    return StrictMath.exp(spread * normal - spread * spread / 2);
  }

  /** The same more quickly, and nearly. */
  static double nearLognormal(double spread, double u, double v) {
    double normal = Math.sqrt(-2 * NearMath.log(1 - u)) * NearMath.cosOfTurn(v);
    return NearMath.exp(spread * normal - spread * spread / 2);
  }

  private static final class Steady extends JitterSource {
    @Override
    public long apply(long nowNanos, long nanos) {
      return nanos;
    }

    @Override
    public long ahead(int others, long nowNanos, long nanos) {
      return nanos;
    }
  }

  /** Draws its factors several at a time, which the processor overlaps. */
  private static final class EachTime extends JitterSource {

    private final JitterSpec spec;
    private final long seed;
    private final boolean lognormal;
    private final SplitMix64 random;
    private final double[] factors = new double[AHEAD];
    private long drawn;
    private long used;

    EachTime(JitterSpec spec, long seed) {
      this.spec = spec;
      this.seed = seed;
      this.lognormal = spec.distribution() == JitterSpec.Distribution.LOGNORMAL;
      this.random = new SplitMix64(seed);
    }

    @Override
    public long apply(long nowNanos, long nanos) {
      long time = ahead(0, nowNanos, nanos);
      used += nanos == 0 ? 0 : 1;
      return time;
    }

    @Override
    public long ahead(int others, long nowNanos, long nanos) {
      if (nanos == 0) {
        return 0;
      }
      long number = used + others;
      if (number >= drawn) {
        draw();
      }
      double near = nanos * factors[(int) number & (AHEAD - 1)];
      long rounded = NearMath.round(near);
      boolean sure = !lognormal || Math.abs(near - (double) rounded) + near * NEAR < 0.5;
      return sure ? rounded : Math.round(nanos * exactLognormal(number));
    }

    private void draw() {
      for (; drawn < used + AHEAD; drawn++) {
        factors[(int) drawn & (AHEAD - 1)] =
            lognormal
                ? nearLognormal(spec.share(), random.nextDouble(), random.nextDouble())
                : factor(spec.distribution(), spec.share(), random);
      }
    }

    /** For when the last bits could round the other way. */
    private double exactLognormal(long number) {
      return factor(spec.distribution(), spec.share(), SplitMix64.after(seed, 2 * number));
    }
  }

  /** The factor of a period depends on the seed and the period alone, not on what came before. */
  private static final class EachPeriod extends JitterSource {
    private final JitterSpec spec;
    private final long seed;
    private final JitterSource eachTime;
    private long from;
    private long until;
    private double factor = 1;

    EachPeriod(JitterSpec spec, long seed, JitterSource eachTime) {
      this.spec = spec;
      this.seed = seed;
      this.eachTime = eachTime;
    }

    @Override
    public long apply(long nowNanos, long nanos) {
      return NearMath.round(eachTime.apply(nowNanos, nanos) * factorAt(nowNanos));
    }

    @Override
    public long ahead(int others, long nowNanos, long nanos) {
      return NearMath.round(eachTime.ahead(others, nowNanos, nanos) * factorAt(nowNanos));
    }

    @Override
    public long driftsAfter(long nowNanos) {
      factorAt(nowNanos);
      return until;
    }

    private double factorAt(long nowNanos) {
      if (nowNanos < from || nowNanos >= until) {
        long current = nowNanos / spec.periodNanos();
        from = current * spec.periodNanos();
        until = from + spec.periodNanos();
        SplitMix64 random = new SplitMix64(SplitMix64.mix(seed + current) ^ seed);
        factor = factor(spec.distribution(), spec.drift(), random);
      }
      return factor;
    }
  }
}
