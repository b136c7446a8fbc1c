package io.faultline.study.compare;

import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.study.report.BottleneckSummary;
import io.faultline.study.report.BottleneckSummary.Round;
import io.faultline.study.report.BottleneckSummary.Row;
import io.faultline.study.runs.CheckedReplays;
import io.faultline.study.runs.JsonReduction;
import io.faultline.study.runs.Plan;
import io.faultline.study.runs.Results;
import io.faultline.study.runs.RunResult;
import io.faultline.study.runs.Runner;
import io.faultline.study.runs.SingleRun;
import io.faultline.study.runs.StudyListener;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds what limits an experiment, by repeating it with each shared resource made free in turn. */
public final class BottleneckStudy {

  /** The default number of seeds. */
  public static final int SEEDS = 5;

  private static final Predicate<String> TIMES = Metrics.meantBy(ElapsedTime.NEEDS);

  /** What is kept of a run. If it has a problem, its time means nothing. */
  private record Trial(Reading reading, List<SharedResource> used, @Nullable String problem) {

    static Trial of(RunResult run) {
      Reading reading = Metrics.reading(run, TIMES);
      String failure =
          ElapsedTime.swapoffGaveUp(reading.figures())
              ? "swapoff stopped before its area was empty"
              : reading.failure();
      if (failure != null) {
        return failed(reading, failure);
      }
      double nanos = time(reading, ElapsedTime.metric(reading.figures()));
      return nanos > 0
          ? new Trial(reading, SharedResource.usedBy(run.reportOrThrow(), nanos), null)
          : failed(reading, "the run took no time");
    }

    private static Trial failed(Reading reading, String why) {
      return new Trial(
          reading, List.of(), "Seed " + reading.seed() + ": " + why.replaceFirst("\\.$", ""));
    }
  }

  private final int divisor;
  private final Sampling sampling;
  private final Runner runner;
  private final StudyListener listener;

  /**
   * Prepares a study at 1/divisor of the size.
   *
   * @throws ConfigError if the number of seeds is out of range
   */
  public BottleneckStudy(int divisor, int seeds, Runner runner, StudyListener listener) {
    this.divisor = divisor;
    this.sampling = Sampling.of(seeds, 1, 1);
    this.runner = runner;
    this.listener = listener;
  }

  /** Runs the base and up to two rounds of reruns. */
  public BottleneckSummary run(ExperimentReader reader) throws InterruptedException {
    return runner.reusingRuntimes(() -> study(reader));
  }

  private BottleneckSummary study(ExperimentReader reader) throws InterruptedException {
    Experiment experiment = scaled(reader);
    List<Trial> all =
        measure("base runs", Plan.of(Stream.of(0), only -> sampling.of(experiment))).of(0);
    List<Trial> base = all.stream().filter(trial -> trial.problem() == null).toList();
    if (base.size() < 2) {
      return new BottleneckSummary(
          null,
          base.size(),
          List.of(),
          problem(all),
          CheckedReplays.evidence(List.of(experiment), all.size()));
    }
    String metric = ElapsedTime.metric(base.get(0).reading().figures());
    Results<SharedResource, Trial> reruns = freeEach(reader, base, null);
    Round first = ranked(null, metric, base, reruns);
    List<Round> rounds = new ArrayList<>(List.of(first));
    Optional<Row> leader = leader(first, base);
    if (leader.isPresent()) {
      Row row = leader.get();
      SharedResource freed = new SharedResource(row.name(), row.description(), row.set());
      List<Trial> relieved = reruns.of(freed);
      rounds.add(
          ranked(
              freed.name(),
              metric,
              relieved,
              freeEach(freed.freedIn(reader), relieved, freed.name())));
    }
    return new BottleneckSummary(
        metric,
        base.size(),
        rounds,
        problem(all),
        CheckedReplays.evidence(List.of(experiment), base.size()));
  }

  /**
   * The resource that is free in the second round. Two saturated resources hide each other, so that
   * round is useful even without a limit.
   */
  private static Optional<Row> leader(Round round, List<Trial> base) {
    LockLimit contended = LockLimit.among(base.stream().map(Trial::reading).toList());
    return round.limits().stream()
        .findFirst()
        .or(() -> round.row(contended == null ? null : contended.lock()))
        .or(() -> round.resources().stream().findFirst())
        .filter(row -> row.problem() == null);
  }

  private Results<SharedResource, Trial> freeEach(
      ExperimentReader reader, List<Trial> base, @Nullable String freed)
      throws InterruptedException {
    return measure(
        freed == null ? "reruns" : "reruns with " + freed + " free",
        Plan.of(
            base.stream()
                .flatMap(trial -> trial.used().stream())
                .filter(resource -> !resource.name().equals(freed)),
            resource -> {
              Experiment free = scaled(resource.freedIn(reader));
              return base.stream().map(trial -> free.reseeded(trial.reading().seed())).toList();
            }));
  }

  private Experiment scaled(ExperimentReader reader) {
    return new SingleRun(reader.read(), divisor).experiment();
  }

  private <K> Results<K, Trial> measure(String what, Plan<K> plan) throws InterruptedException {
    long before = runner.runsDone();
    StudyListener.Count count =
        listener.count(what, plan.runs().size(), () -> runner.runsDone() - before);
    try (count) {
      return runner.run(plan, new JsonReduction<>("bottlenecks", Trial.class, Trial::of));
    }
  }

  private static Round ranked(
      @Nullable String freed,
      String metric,
      List<Trial> base,
      Results<SharedResource, Trial> reruns) {
    Sample before = sample(base, metric);
    Iterator<Effect> effects =
        Effect.corrected(
                reruns.cases().values().stream()
                    .map(
                        trials ->
                            problem(trials) == null
                                ? Effect.between(before, sample(trials, metric), Rule.COMPARE)
                                : Effect.NONE)
                    .toList())
            .iterator();
    List<Row> rows = new ArrayList<>();
    reruns
        .cases()
        .forEach((resource, trials) -> rows.add(row(resource, trials, metric, effects.next())));
    rows.sort(
        Comparator.comparingDouble(
            row -> Objects.requireNonNullElse(row.nanos(), Double.POSITIVE_INFINITY)));
    return new Round(freed, before.average(), List.copyOf(rows));
  }

  private static Row row(
      SharedResource resource, List<Trial> trials, String metric, Effect effect) {
    String problem = problem(trials);
    Optional<Statistics.Interval> change = effect.interval();
    return new Row(
        resource.name(),
        resource.description(),
        resource.settings(),
        problem == null ? sample(trials, metric).average() : null,
        problem == null ? saving(effect.change()) : null,
        change.map(interval -> saving(interval.high())).orElse(null),
        change.map(interval -> saving(interval.low())).orElse(null),
        problem);
  }

  /** Avoids -0.0, which would be printed with its sign. */
  private static double saving(double change) {
    return change == 0 ? 0 : -change;
  }

  private static @Nullable String problem(List<Trial> trials) {
    return trials.stream()
        .flatMap(trial -> Stream.ofNullable(trial.problem()))
        .findFirst()
        .orElse(null);
  }

  private static Sample sample(List<Trial> trials, String metric) {
    return Sample.of(
        Unit.TIME, trials.stream().mapToDouble(trial -> time(trial.reading(), metric)).toArray());
  }

  private static double time(Reading reading, String metric) {
    return reading.figures().getOrDefault(metric, Double.NaN);
  }
}
