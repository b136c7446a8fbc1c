package io.faultline.lab.host;

import io.faultline.config.ConfigError;
import io.faultline.config.ExperimentReader;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A machine and its workload as an experiment.
 *
 * @param text the experiment, as commented HOCON
 * @param processes one line about each real process that is emulated on its own
 * @param notes what was guessed, left out or could not be read, in complete sentences
 * @param files the machine, or its last copy
 */
public record Snapshot(String text, List<String> processes, List<String> notes, SystemFiles files) {

  /** How long a machine is observed unless the user says otherwise. */
  public static final int USUAL_SECONDS = 5;

  /**
   * Observes the running machine, and only reads.
   *
   * @throws ConfigError if it is not Linux
   */
  public static Snapshot ofRunningMachine(double seconds) throws InterruptedException {
    return ofRunningMachine(seconds, List.of(), List.of(), false);
  }

  public static Snapshot ofRunningMachine(
      double seconds, List<Long> pids, List<String> cgroups, boolean measure)
      throws InterruptedException {
    return of(
        Observer.ofRunningMachine(),
        seconds,
        new Focus(pids, cgroups, ProcessHandle.current().pid()),
        measure);
  }

  static Snapshot of(Observer observer, double seconds, Focus focus, boolean measure)
      throws InterruptedException {
    check(observer.files());
    focus.cgroups(observer.files()); // refuses a wrong path before the wait
    Set<String> notes = new LinkedHashSet<>();
    Observation observation =
        measure ? observer.measure(seconds, focus, notes) : observer.observe(seconds);
    return new SnapshotText(observation, focus, notes).snapshot();
  }

  /**
   * Reads one copy of /proc and /sys, or two that were made some seconds apart.
   *
   * @throws ConfigError if they are not such copies
   */
  public static Snapshot ofCopies(List<Path> roots) {
    return ofCopies(roots, List.of(), List.of());
  }

  public static Snapshot ofCopies(List<Path> roots, List<Long> pids, List<String> cgroups) {
    if (roots.size() > 2) {
      throw new ConfigError("--root can be given once or twice, not " + roots.size() + " times");
    }
    List<Sample> samples =
        roots.stream().map(SystemFiles::new).map(Snapshot::check).map(Sample::read).toList();
    Observation observation =
        new Observation(samples.get(0), samples.get(samples.size() - 1), Map.of());
    if (samples.size() == 2 && observation.seconds() <= 0) {
      throw new ConfigError(
          "--root: both copies need proc/uptime, and the second must be later than the first");
    }
    return new SnapshotText(observation, new Focus(pids, cgroups, 0), new LinkedHashSet<>())
        .snapshot();
  }

  private static SystemFiles check(SystemFiles files) {
    new ThisMachine(files).totalKib();
    return files;
  }

  /** The experiment under a name, which messages about it use too. */
  public ExperimentReader reader(String name) {
    return ExperimentReader.text(name, text);
  }
}
