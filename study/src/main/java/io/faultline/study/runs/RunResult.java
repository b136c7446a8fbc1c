package io.faultline.study.runs;

import io.faultline.actors.machine.Invariant;
import io.faultline.actors.machine.MachineReport;
import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.study.output.Failures;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** How one run ended. Every study takes this decision from here. */
public sealed interface RunResult {

  Experiment experiment();

  /** The report, if the machine ran to its end. */
  Optional<MachineReport> report();

  /** Why the run did not complete, on one line; empty if it did. */
  String problem();

  /** Classifies a run that reached its end. A violated invariant takes precedence over a kill. */
  static RunResult of(MachineReport report) {
    List<Invariant> violated = report.invariants().stream().filter(each -> !each.holds()).toList();
    if (!violated.isEmpty()) {
      Invariant first = violated.get(0);
      Throwable cause =
          new IllegalStateException(
              "an invariant does not hold: " + first.name() + ": " + first.detail());
      return new Failed(report.experiment(), Optional.of(report), cause, violated);
    }
    return report.killed().isEmpty()
        ? new Completed(report)
        : new Killed(
            report.experiment(), Optional.of(report), Ending.problem(report.killed().get(0)));
  }

  /** Classifies a run that ended with an exception. */
  static RunResult of(Experiment experiment, Throwable thrown) {
    if (thrown instanceof ConfigError error) {
      return new Refused(experiment, error);
    }
    return Failures.isOutOfMemory(thrown)
        ? new Killed(experiment, Optional.empty(), Failures.describe(thrown))
        : new Failed(experiment, Optional.empty(), thrown, List.of());
  }

  /** Whether the run describes the emulated machine, which holds if it completed or had a kill. */
  default boolean isValid() {
    return this instanceof Completed || this instanceof Killed;
  }

  /** Whether another JVM might complete the run, because it has more memory or a missing class. */
  default boolean dependsOnJvm() {
    if (this instanceof Failed failed) {
      return failed.cause() instanceof LinkageError
          || Stream.iterate(failed.cause(), Objects::nonNull, Throwable::getCause)
              .anyMatch(
                  cause ->
                      cause instanceof OutOfMemoryError || cause instanceof StackOverflowError);
    }
    return this instanceof Refused;
  }

  /** The problem as an exception, for a study that cannot continue without this run. */
  default RuntimeException asException() {
    return new IllegalStateException(
        problem(), this instanceof Failed failed ? failed.cause() : null);
  }

  /** The report of a completed run. Any other result throws {@link #asException()}. */
  default MachineReport reportOrThrow() {
    if (this instanceof Completed completed) {
      return completed.measured();
    }
    throw asException();
  }

  /** Every process finished its work. */
  record Completed(MachineReport measured) implements RunResult {
    @Override
    public Experiment experiment() {
      return measured.experiment();
    }

    @Override
    public Optional<MachineReport> report() {
      return Optional.of(measured);
    }

    @Override
    public String problem() {
      return "";
    }
  }

  /**
   * A process was killed for lack of memory, or by SIGBUS.
   *
   * @param report empty if the machine stopped because no process was left to kill
   */
  record Killed(Experiment experiment, Optional<MachineReport> report, String problem)
      implements RunResult {}

  /** The machine does not accept the experiment. */
  record Refused(Experiment experiment, ConfigError error) implements RunResult {
    @Override
    public Optional<MachineReport> report() {
      return Optional.empty();
    }

    @Override
    public String problem() {
      return Failures.describe(error);
    }
  }

  /**
   * The emulator or a user's class failed.
   *
   * @param violated the invariants that do not hold; empty if the run ended with an exception
   */
  record Failed(
      Experiment experiment,
      Optional<MachineReport> report,
      Throwable cause,
      List<Invariant> violated)
      implements RunResult {
    @Override
    public String problem() {
      return Failures.describe(cause);
    }
  }
}
