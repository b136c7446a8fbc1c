package io.faultline.study.bisect;

import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.study.compare.ElapsedTime;
import io.faultline.study.compare.MeasuredRun;
import io.faultline.study.compare.Metrics;
import io.faultline.study.compare.MetricsReduction;
import io.faultline.study.compare.Reading;
import io.faultline.study.compare.WorkloadRuns.Side;
import io.faultline.study.output.Failures;
import io.faultline.study.runs.Runner;
import io.faultline.study.runs.StudyListener;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs one workload on any kernel. No run is made twice. */
public final class KernelRuns {

  /** Consecutive seeds, counted from that of the experiment. */
  public record Seeds(int first, int count) {

    /** As many seeds again, none of which is among these. */
    Seeds following() {
      return new Seeds(first + count, count);
    }
  }

  private record Run(Kernel kernel, int seed) {}

  private final ExperimentReader workload;
  private final long firstSeed;
  private final Predicate<String> kept;
  private final Runner runner;
  private final Map<Kernel, Experiment> experiments = new HashMap<>();
  private final Map<Run, Reading> readings = new LinkedHashMap<>();

  public KernelRuns(
      ExperimentReader workload, long firstSeed, List<String> metrics, Runner runner) {
    this.workload = workload;
    this.firstSeed = firstSeed;
    this.kept = Metrics.meantBy(metrics);
    this.runner = runner;
  }

  /** Makes the runs that are missing in parallel, and shows their progress. */
  void run(Collection<Kernel> kernels, Seeds seeds, String what, StudyListener listener)
      throws InterruptedException {
    Map<Run, Experiment> missing = new LinkedHashMap<>();
    for (Kernel kernel : kernels) {
      List<Run> runs = runs(kernel, seeds).filter(run -> !readings.containsKey(run)).toList();
      if (runs.isEmpty()) {
        continue;
      }
      try {
        Experiment experiment = experiments.computeIfAbsent(kernel, this::on);
        runs.forEach(run -> missing.put(run, experiment.reseeded(firstSeed + run.seed())));
      } catch (ConfigError refused) {
        runs.forEach(
            run ->
                readings.put(
                    run,
                    new Reading(
                        firstSeed + run.seed(), "", Map.of(), Failures.describe(refused), false)));
      }
    }
    int before = runner.runsDone();
    try (var progress = listener.count(what, missing.size(), () -> runner.runsDone() - before)) {
      Iterator<Reading> results =
          runner
              .run(List.copyOf(missing.values()), new MetricsReduction<>(kept, KernelRuns::reading))
              .iterator();
      missing.keySet().forEach(run -> readings.put(run, results.next()));
    }
  }

  /** The runs on a kernel. One that was refused or has failed has no values. */
  public Side side(Kernel kernel, Seeds seeds) throws InterruptedException {
    run(List.of(kernel), seeds, "runs", note -> {});
    return new Side(
        Map.of(),
        null,
        runs(kernel, seeds).map(run -> Objects.requireNonNull(readings.get(run))).toList(),
        null);
  }

  /** Whether the workload is valid on a kernel. */
  public boolean accepts(Kernel kernel) {
    try {
      experiments.computeIfAbsent(kernel, this::on);
      return true;
    } catch (ConfigError lacksFeature) {
      return false;
    }
  }

  int count() {
    return readings.size();
  }

  /** The messages of all runs that have no values. */
  public List<String> failures() {
    return readings.values().stream().flatMap(run -> Stream.ofNullable(run.failure())).toList();
  }

  private static Reading reading(MeasuredRun run) {
    Reading reading = run.acceptingKills();
    return ElapsedTime.swapoffGaveUp(reading.figures())
        ? new Reading(
            reading.seed(), reading.interleaving(), Map.of(), ElapsedTime.SWAPOFF_GAVE_UP, false)
        : reading;
  }

  private static Stream<Run> runs(Kernel kernel, Seeds seeds) {
    return IntStream.range(0, seeds.count()).mapToObj(i -> new Run(kernel, seeds.first() + i));
  }

  /** Many keys take their default from a rule, so the experiment is read again. */
  private Experiment on(Kernel kernel) {
    Predicate<String> stated = workload.layered()::hasPath;
    ExperimentReader reader = workload.set("kernel=\"" + kernel.release() + "\"");
    for (KernelRule<?> rule : KernelRule.all()) {
      if (kernel.overrides().containsKey(rule) || stated.test(rule.key())) {
        reader = reader.set(rule.setting(kernel));
      }
    }
    return reader.read();
  }
}
