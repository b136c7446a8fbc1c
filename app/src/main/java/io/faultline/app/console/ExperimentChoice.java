package io.faultline.app.console;

import io.faultline.config.ConfigError;
import io.faultline.config.ExperimentReader;
import io.faultline.config.Interleaving;
import io.faultline.config.Kernel;
import io.faultline.config.Presets;
import io.faultline.config.TraceExperiment;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Which experiment, and what is overridden in it; every command about one has these options. */
public final class ExperimentChoice {

  private static final String KERNEL = "kernel:";

  private static final String MEMORY = "--memory";
  private static final String FROM = "--from";

  @Parameters(
      paramLabel = "PRESET|FILE",
      description =
          "A preset name, an experiment file (HOCON) or a program trace. Use - to read a"
              + " trace from standard input.")
  private String experiment = "";

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Override a configuration key, for example vm.page-cluster=5. May be repeated.")
  private List<String> settings = new ArrayList<>();

  @Option(
      names = MEMORY,
      paramLabel = "SIZE|PERCENT",
      description =
          "For a trace: the program's memory limit, as a size (256MiB) or a share of its"
              + " peak usage (75%%). Default: 50%%.")
  private @Nullable String memory;

  @Option(
      names = FROM,
      paramLabel = "FORMAT",
      description = "For a trace: the file format, if it cannot be detected. See docs/traces.md.")
  private @Nullable String format;

  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec command;

  private final Set<String> told = new HashSet<>();

  /**
   * A reader of the experiment with all that was overridden.
   *
   * @throws ConfigError if there is no such preset or file, or a setting cannot be understood
   */
  public ExperimentReader reader() {
    return reader(experiment);
  }

  /** As {@link #reader()}, of another experiment than the one that was typed. */
  public ExperimentReader reader(String other) {
    return overridden(
        trace(other).map(TraceExperiment::reader).orElseGet(() -> ExperimentReader.of(other)));
  }

  /** An experiment with all that was overridden. */
  public ExperimentReader overridden(ExperimentReader stated) {
    ExperimentReader reader = stated;
    for (String setting : settings) {
      reader = reader.set(setting);
    }
    reader.notes().forEach(this::tell);
    return reader;
  }

  /**
   * The experiment that a trace stands for; empty if something else was typed.
   *
   * @throws ConfigError if an option for traces comes with something else
   */
  private Optional<TraceExperiment> trace(String named) {
    boolean written = Presets.names().contains(named) || named.endsWith(".conf");
    if (TraceExperiment.isTrace(named) || (format != null && !written)) {
      return Optional.of(TraceExperiment.of(named, format, memory));
    }
    if (memory != null || format != null) {
      throw new ConfigError(
          (memory == null ? FROM : MEMORY)
              + " applies only to traces, and "
              + Failures.oneLine(named)
              + " is not a trace"
              + (memory == null
                  ? ""
                  : ". To limit a cgroup, use --set groups.NAME.memory-max=SIZE."));
    }
    return Optional.empty();
  }

  /**
   * Refuses a limit of memory where all limits are tried.
   *
   * @throws ConfigError if there is one
   */
  public void refuseMemory() {
    if (memory != null) {
      throw new ConfigError(
          MEMORY
              + " cannot be used here, because this curve varies the memory limit. Remove it,"
              + " or choose another axis with --x.");
    }
  }

  /**
   * An interleaving that the user typed.
   *
   * @throws ConfigError if it is none
   */
  public static Interleaving interleaving(String typed) {
    try {
      return Interleaving.parse(typed);
    } catch (IllegalArgumentException e) {
      throw new ConfigError("--interleaving: " + e.getMessage(), e);
    }
  }

  private void tell(String note) {
    PrintWriter err = Objects.requireNonNull(command).commandLine().getErr();
    if (told.add(note)) {
      err.println("faultline: " + note);
      err.flush();
    }
  }

  /**
   * Refuses the options of an experiment where something else was named.
   *
   * @throws ConfigError if there is one
   */
  public void refuseOverrides() {
    if (!settings.isEmpty()) {
      throw new ConfigError(experiment + " is not an experiment, so --set does not apply");
    }
    if (memory != null || format != null) {
      throw new ConfigError(
          experiment + " is not a trace, so " + MEMORY + " and " + FROM + " do not apply");
    }
  }

  /** What was typed. */
  public String typed() {
    return experiment;
  }

  /**
   * The kernel generation that was named as {@code kernel:5.6} instead of an experiment.
   *
   * @throws ConfigError if there is no such generation, or a setting comes with it
   */
  public Optional<Kernel> kernel() {
    if (!experiment.startsWith(KERNEL)) {
      return Optional.empty();
    }
    refuseOverrides();
    String release = Failures.oneLine(experiment.substring(KERNEL.length()));
    Kernel kernel = Kernel.named(release);
    Kernel.taken(release).ifPresent(this::tell);
    return Optional.of(kernel);
  }

  /**
   * The text of a preset, or of what a trace stands for, in which nothing is overridden; empty if
   * it is anything else.
   */
  public Optional<String> asWritten() {
    if (!settings.isEmpty()) {
      return Optional.empty();
    }
    Optional<String> ofTrace = trace(experiment).map(TraceExperiment::text);
    return ofTrace.isEmpty()
            && (Presets.names().contains(experiment)
                || (Presets.QUESTIONS.contains(experiment) && !Files.exists(Path.of(experiment))))
        ? Optional.of(Presets.text(experiment))
        : ofTrace;
  }
}
