package io.faultline.validation.validate;

import io.faultline.study.runs.Observation.Stall;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Estimates the errors of a model whose runs have exactly the kernel's distribution. Such a model
 * still has errors, because both sides have few runs. Only the recorded runs are used.
 */
final class PerfectModel {

  /** Every setting gets as many draws, so it has the same weight as in the emulator's figures. */
  private static final int DRAWS = 200;

  private final Random random = new Random(1);
  private final List<TimedOutcome> recorded;
  private final int modelRuns;

  private PerfectModel(List<TimedOutcome> recorded, int modelRuns) {
    this.recorded = recorded;
    this.modelRuns = modelRuns;
  }

  /**
   * Draws the errors of one setting. A single recorded run gives none.
   *
   * @param times the names of the times that are compared
   */
  static SettingErrors errors(List<TimedOutcome> recorded, int modelRuns, List<String> times) {
    if (recorded.size() < 2) {
      return SettingErrors.NONE;
    }
    PerfectModel model = new PerfectModel(recorded, modelRuns);
    List<Double> all = new ArrayList<>();
    List<Double> ofLong = new ArrayList<>();
    for (String name : times) {
      List<Double> errors = model.timeErrors(name).toList();
      all.addAll(errors);
      ofLong.addAll(SettingErrors.isLong(recorded, name) ? errors : List.of());
    }
    return new SettingErrors(
        all, ofLong, model.points(Stall::some), model.points(Stall::full), model.killsAgree());
  }

  /** Either half may stand for the model, so each ratio counts in both directions. */
  private Stream<Double> timeErrors(String name) {
    double[] times = TimedOutcome.values(recorded, run -> run.nanos().get(name));
    return differences(Arrays.stream(times).filter(time -> time > 0).toArray(), Math::log1p)
        .stream()
        .flatMap(log -> Stream.of(Math.expm1(log), -Math.expm1(-log)));
  }

  private List<Double> points(ToDoubleFunction<Stall> kind) {
    return differences(
        PressureComparison.stalls(recorded).stream().mapToDouble(kind).toArray(),
        share -> 100 * share);
  }

  /**
   * The distances between the means of random halves of the values. The variance of a difference of
   * means of a and b runs is proportional to 1/a + 1/b, which converts them to the real numbers of
   * runs. Drawing with replacement would understate the variance of so few runs.
   */
  private List<Double> differences(double[] values, DoubleUnaryOperator scale) {
    if (values.length < 2) {
      return List.of();
    }
    int half = values.length / 2;
    int rest = values.length - half;
    // A killed process has no time, and the model would lose the same share of its runs.
    double modelValues = Math.max(1, (double) modelRuns * values.length / recorded.size());
    double factor = Math.sqrt((1.0 / values.length + 1 / modelValues) / (1.0 / half + 1.0 / rest));
    List<Double> shuffled = new ArrayList<>(Arrays.stream(values).boxed().toList());
    List<Double> differences = new ArrayList<>();
    for (int draw = 0; draw < DRAWS; draw++) {
      Collections.shuffle(shuffled, random);
      double first = scale.applyAsDouble(mean(shuffled.subList(0, half)));
      double second = scale.applyAsDouble(mean(shuffled.subList(half, values.length)));
      differences.add(factor * Math.abs(first - second));
    }
    return differences;
  }

  private static double mean(List<Double> values) {
    return values.stream().mapToDouble(Double::doubleValue).average().orElseThrow();
  }

  /** Agreement cannot be converted like a mean, so both sides are drawn with replacement. */
  private List<Boolean> killsAgree() {
    List<Boolean> agree = new ArrayList<>();
    for (int draw = 0; draw < DRAWS && hasKills(recorded); draw++) {
      List<TimedOutcome> kernel = drawn(recorded.size());
      List<TimedOutcome> model = drawn(modelRuns);
      if (hasKills(kernel) || hasKills(model)) {
        agree.add(KillRates.agree(kernel, model));
      }
    }
    return agree;
  }

  private List<TimedOutcome> drawn(int runs) {
    return Stream.generate(() -> recorded.get(random.nextInt(recorded.size())))
        .limit(runs)
        .toList();
  }

  private static boolean hasKills(List<TimedOutcome> runs) {
    return runs.stream().anyMatch(run -> !run.victims().isEmpty());
  }
}
