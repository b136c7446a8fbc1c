package io.faultline.actors.cpu;

import io.faultline.actors.cpu.PressureReport.Causes;
import io.faultline.actors.cpu.PressureReport.Sample;
import io.faultline.actors.cpu.PsiCollector.Growth;
import io.faultline.protocol.Pressure;
import io.faultline.protocol.Stall;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The pressure of the machine or of one cgroup, as {@code struct psi_group} keeps it. */
final class PsiGroup {

  private static final int CAUSES = Stall.values().length;

  final int index;
  private @Nullable PsiGroupCpu[] byCpu = {};
  private final List<PsiGroupCpu> used = new ArrayList<>();
  private final PsiCollector totals = new PsiCollector();
  private final PsiAverages someAverages = new PsiAverages();
  private final PsiAverages fullAverages = new PsiAverages();
  private long someNanos;
  private long fullNanos;

  /** The sum of the ends of stalls less the sum of their starts, by cause. */
  private final long[] causeNanos = new long[CAUSES];

  private final int[] stalledNow = new int[CAUSES];
  private final PsiCollector sampler = new PsiCollector();
  private final List<Sample> samples = new ArrayList<>();
  private long[] causesAtStart = new long[CAUSES];
  private long[] causesAtSample = causesAtStart;

  PsiGroup(int index) {
    this.index = index;
  }

  PsiGroupCpu on(int cpu) {
    if (cpu >= byCpu.length) {
      byCpu = Arrays.copyOf(byCpu, cpu + 1);
    }
    PsiGroupCpu state = byCpu[cpu];
    if (state == null) {
      state = new PsiGroupCpu();
      byCpu[cpu] = state;
      used.add(state);
    }
    return state;
  }

  void stallBegins(Stall cause, long at) {
    causeNanos[cause.ordinal()] -= at;
    stalledNow[cause.ordinal()]++;
  }

  void stallEnds(Stall cause, long at) {
    causeNanos[cause.ordinal()] += at;
    stalledNow[cause.ordinal()]--;
  }

  /** Leaves out everything before the measured phase. */
  void measureFrom(long now) {
    totals.collect(used, now);
    sampler.collect(used, now);
    causesAtStart = causesUpTo(now);
    causesAtSample = causesAtStart;
  }

  /** A read of {@code memory.pressure}. */
  Pressure read(long now) {
    collect(now);
    return new Pressure(index, someAverages.line(someNanos), fullAverages.line(fullNanos));
  }

  /** {@code psi_avgs_work}. */
  void updateAverages(long now) {
    collect(now);
    someAverages.update(someNanos);
    fullAverages.update(fullNanos);
  }

  private void collect(long now) {
    Growth growth = totals.collect(used, now);
    someNanos += growth.someNanos();
    fullNanos += growth.fullNanos();
  }

  /** The totals up to now. Unlike a read, this does not change how the CPUs are weighted. */
  Growth peek(long now) {
    Growth open = totals.peek(used, now);
    return new Growth(someNanos + open.someNanos(), fullNanos + open.fullNanos());
  }

  void endSample(long now) {
    samples.add(sample(sampler.collect(used, now), now));
    causesAtSample = causesUpTo(now);
  }

  /** Makes one sample of every two. */
  void mergeSamples() {
    int merged = samples.size() / 2;
    for (int i = 0; i < merged; i++) {
      samples.set(i, samples.get(2 * i).plus(samples.get(2 * i + 1)));
    }
    samples.subList(merged, samples.size()).clear();
  }

  private Sample sample(Growth growth, long now) {
    return growth.someNanos() == 0
        ? Sample.NONE
        : new Sample(growth.someNanos(), growth.fullNanos(), causesSince(causesAtSample, now));
  }

  private long[] causesUpTo(long now) {
    long[] nanos = new long[CAUSES];
    for (int i = 0; i < CAUSES; i++) {
      nanos[i] = causeNanos[i] + stalledNow[i] * now;
    }
    return nanos;
  }

  private Causes causesSince(long[] before, long now) {
    long[] after = causesUpTo(now);
    Long[] nanos = new Long[CAUSES];
    for (int i = 0; i < CAUSES; i++) {
      nanos[i] = after[i] - before[i];
    }
    return new Causes(List.of(nanos));
  }

  /** The figures up to now, with the sample that is under way if it has begun. */
  PressureReport.Scope report(long now, boolean sampleBegun) {
    Growth open = totals.peek(used, now);
    List<Sample> all = new ArrayList<>(samples);
    if (sampleBegun) {
      all.add(sample(sampler.peek(used, now), now));
    }
    return new PressureReport.Scope(
        someAverages.line(someNanos + open.someNanos()),
        fullAverages.line(fullNanos + open.fullNanos()),
        causesSince(causesAtStart, now),
        List.copyOf(all));
  }
}
