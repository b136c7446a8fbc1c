package io.faultline.config;

import com.typesafe.config.Config;
import io.faultline.config.CpuModel.Kind;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** How many CPUs a workload can keep busy, and the CPU model that suits that number. */
public final class BusyCpus {

  /** The most that a timed recording has. */
  public static final int RECORDED = 8;

  private static final String MODEL = "machine.cpu.model";

  private static final String OF_MANY = MODEL + "=" + Kind.SERVER.word();

  /** What to say if {@link #withOneModel} has changed an experiment. */
  public static final String NOTE =
      "all runs have %s, because some keep more than %s CPUs busy".formatted(OF_MANY, RECORDED);

  /** Of two experiments with equally many, the larger is nearer to having more. */
  private static final Comparator<Experiment> BY_SIZE =
      Comparator.comparingLong(BusyCpus::of)
          .thenComparingLong(each -> each.machine().cpus() + concurrentTasks(each));

  private BusyCpus() {}

  /** Whether an experiment can keep more CPUs busy than any timed recording has. */
  public static boolean areMany(Experiment experiment) {
    return experiment.machine().cpus() > RECORDED && of(experiment) > RECORDED;
  }

  /** The model that {@code auto} stands for. */
  static Kind model(Experiment experiment) {
    return areMany(experiment) ? Kind.SERVER : Kind.GUEST;
  }

  /**
   * The base of a study. If its variants would choose different CPU models, it states the one for
   * many CPUs, because the study would show the change of model as an effect of its axes.
   *
   * @param axes the variants of each axis, as values by key
   */
  public static ExperimentReader withOneModel(
      ExperimentReader base, List<List<Map<String, String>>> axes) {
    if (!leavesModelOpen(base.layered())) {
      return base;
    }
    Set<Kind> chosen = EnumSet.noneOf(Kind.class);
    ExperimentReader largest = base;
    for (List<Map<String, String>> axis : axes) {
      if (axis.stream().flatMap(each -> each.keySet().stream()).noneMatch(BusyCpus::mayCount)) {
        continue;
      }
      ExperimentReader before = largest;
      Experiment most = null;
      for (Map<String, String> values : axis) {
        try {
          ExperimentReader variant = before.with(values);
          Experiment experiment = variant.readToFirstError();
          if (leavesModelOpen(variant.layered())) {
            chosen.add(experiment.machine().cpu().model().kind());
          }
          if (most == null || BY_SIZE.compare(experiment, most) > 0) {
            most = experiment;
            largest = variant;
          }
        } catch (ConfigError reportedByItsRuns) {
          // The other variants decide.
        }
      }
    }
    return chosen.size() > 1 ? base.set(OF_MANY) : base;
  }

  /** Whether a key can change the number of CPUs or of tasks. */
  private static boolean mayCount(String key) {
    return key.matches("machine(\\.cpus)?|(processes|builds|swapoff)(\\..*)?")
        && !key.matches(".*\\.(vmas\\..*|think|pattern|pages|seed|write|stride|[a-z]+-share)");
  }

  private static boolean leavesModelOpen(Config keys) {
    return !keys.hasPath(MODEL) || keys.getAnyRef(MODEL).equals(CpuModel.AUTO);
  }

  private static long of(Experiment experiment) {
    return Math.min(experiment.machine().cpus(), concurrentTasks(experiment));
  }

  /** A task that starts after another one takes its place. Kernel threads are not counted. */
  private static long concurrentTasks(Experiment experiment) {
    List<TaskSpec> tasks =
        experiment.processes().stream()
            .flatMap(process -> process.tasks().stream())
            .filter(task -> task.openEnded() || task.accesses() > 0)
            .toList();

    long awaited = tasks.stream().flatMap(task -> task.life().after().stream()).distinct().count();
    return tasks.size()
        - awaited
        + experiment.swapoffs().size()
        + experiment.builds().stream()
            .mapToLong(build -> Math.min(build.jobs(), build.units()))
            .sum();
  }
}
