package io.faultline.study.compare;

import io.faultline.actors.machine.Absence;
import io.faultline.study.compare.Statistics.Interval;
import io.faultline.study.compare.WorkloadRuns.Side;
import io.faultline.study.grade.Grade;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Judges what one variant does to one metric of one workload. */
final class PatchEffect {

  static final String UNCHANGED = "unchanged";
  static final String INCONCLUSIVE = "inconclusive";
  static final String WITHIN_MODEL_ERROR = "within model error";
  static final String ONE_SEED = "too few seeds";
  static final String NOT_APPLICABLE = "not applicable";
  static final String FAILED = "failed";
  static final String OOM_KILL = "OOM kill";
  static final String KILL_AVOIDED = "avoids OOM kill";
  static final String KILL_IN_BOTH = "OOM kill in both";
  static final String KILL = "kill";
  static final String NO_VALUE = "no value";

  private final String workload;
  private final int variant;
  private final String measure;
  private final String metric;
  private final Side base;
  private final Side patched;
  private final double before;
  private final double after;
  private final Optional<Obstacle> obstacle;

  /** Why the two sides cannot be compared. */
  private record Obstacle(String result, String note) {}

  PatchEffect(WorkloadRuns runs, int variant, String measure, String metric) {
    this.workload = runs.name();
    this.variant = variant;
    this.measure = measure;
    this.metric = metric;
    this.base = runs.sides().get(0);
    this.patched = runs.sides().get(variant + 1);
    this.before = mean(base, metric);
    this.after = mean(patched, metric);
    this.obstacle =
        Double.isFinite(before) && Double.isFinite(after)
            ? Optional.empty()
            : Optional.of(obstacle(base, patched, metric));
  }

  /** NaN unless every run has the metric: the runs that survive are not a fair sample. */
  private static double mean(Side side, String metric) {
    if (side.runs().isEmpty()
        || !side.failures().isEmpty()
        || !side.runs().stream().allMatch(run -> run.value(metric) != null)) {
      return Double.NaN;
    }
    return side.sample(metric).average();
  }

  private static Obstacle obstacle(Side base, Side patched, String metric) {
    for (Side side : List.of(base, patched)) {
      String refusal = side.refusal();
      if (refusal != null) {
        return new Obstacle(NOT_APPLICABLE, refusal);
      }
    }
    if (!base.failures().isEmpty()) {
      return failure(base, "base");
    }
    if (!patched.failures().isEmpty()) {
      return failure(patched, "patched");
    }
    if (base.kills() + patched.kills() == 0) {
      return new Obstacle(
          NO_VALUE,
          "not every run has the metric " + metric + ", because " + Absence.of(metric).reason());
    }
    String result =
        base.kills() == 0 ? OOM_KILL : patched.kills() == 0 ? KILL_AVOIDED : KILL_IN_BOTH;
    return new Obstacle(
        base.mayHaveSigbus() || patched.mayHaveSigbus() ? result.replace(OOM_KILL, KILL) : result,
        "a process was killed in %d of %d base runs and %d of %d patched runs%s"
            .formatted(
                base.kills(),
                base.runs().size(),
                patched.kills(),
                patched.runs().size(),
                patched.firstKill().or(base::firstKill).map(why -> " (" + why + ")").orElse("")));
  }

  private static Obstacle failure(Side side, String name) {
    List<String> failures = side.failures();
    return new Obstacle(
        FAILED,
        "%d of %d %s runs failed: %s"
            .formatted(failures.size(), side.runs().size(), name, failures.get(0)));
  }

  String measure() {
    return measure;
  }

  /** The difference before the correction for the other rows. */
  Effect effect() {
    return obstacle.isPresent() ? Effect.NONE : patched.effect(base, metric);
  }

  /** The row of the table, given the corrected {@link #effect}. */
  PatchTable.Row row(Effect effect) {
    double change = Effect.relativeChange(before, after);
    boolean counts = effect.counts();
    String doubt =
        effect.isWithinLockError()
            ? LockFindings.WITHIN_ERROR
            : effect.isWithinModelError() ? WITHIN_MODEL_ERROR : INCONCLUSIVE;
    String otherwise =
        effect.basis() == Effect.Basis.TOO_FEW_SEEDS
            ? ONE_SEED
            : effect.isLarge() ? doubt : UNCHANGED;
    Direction direction = Direction.of(metric);
    String result =
        obstacle.map(Obstacle::result).orElse(counts ? direction.word(change) : otherwise);
    Optional<Interval> interval = effect.isDeterministic() ? Optional.empty() : effect.interval();
    return new PatchTable.Row(
        workload,
        variant,
        measure,
        metric,
        Metrics.unit(metric),
        finite(before),
        finite(after),
        finite(change),
        finite(interval.map(Interval::low).orElse(Double.NaN)),
        finite(interval.map(Interval::high).orElse(Double.NaN)),
        finite(effect.p()),
        finite(effect.adjustedP()),
        effect.isSignificant(),
        effect.isDeterministic(),
        result,
        result.equals(OOM_KILL) || result.equals(KILL) || (counts && direction.isLoss(change)),
        obstacle.map(Obstacle::note).orElse(""),
        Double.isFinite(before) ? TwoOutcomes.of(base.sample(metric)) : null,
        Double.isFinite(after) ? TwoOutcomes.of(patched.sample(metric)) : null,
        base.limit(),
        patched.limit(),
        obstacle.isPresent()
            ? List.of()
            : Arrays.stream(patched.changes(base, metric))
                .filter(Double::isFinite)
                .boxed()
                .toList(),
        grade(effect, result));
  }

  private @Nullable Grade grade(Effect effect, String result) {
    SideGrades grades = new SideGrades(base, patched);
    return obstacle.isEmpty()
        ? grades.of(metric, effect)
        : result.endsWith(KILL) ? grades.ofKill() : null;
  }

  private static @Nullable Double finite(double figure) {
    return Double.isFinite(figure) ? figure : null;
  }
}
