package io.faultline.lab.input;

import io.faultline.admin.advise.Subject;
import io.faultline.admin.advise.workload.PastedMachine;
import io.faultline.admin.diagnosis.Wording;
import io.faultline.admin.pasted.PastedFiles;
import io.faultline.admin.snapshot.SystemFiles;
import io.faultline.config.CaptureExperiment;
import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.InputName;
import io.faultline.config.KernelVersion;
import io.faultline.config.Presets;
import io.faultline.config.Suites;
import io.faultline.config.TraceExperiment;
import io.faultline.config.grid.Workload;
import io.faultline.config.hocon.HoconFile;
import io.faultline.config.hocon.SkippedSetting;
import io.faultline.config.hocon.SysctlNames;
import io.faultline.config.sweep.SuiteReader;
import io.faultline.config.sweep.SweepReader;
import io.faultline.config.sweep.WorkloadName;
import io.faultline.study.curve.CurvePlan;
import io.faultline.study.curve.CurveRequest;
import io.faultline.study.output.Failures;
import io.faultline.trace.TraceColumn;
import io.faultline.trace.TraceOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Resolves the names of presets, experiment files, suites, traces and pasted files. */
public final class Inputs implements CurveRequest.Argument {

  /** The option that limits the memory of a trace. */
  public static final String MEMORY = "--memory";

  private static final String KERNEL = "kernel:";

  /**
   * How traces are read.
   *
   * @param memory the program's limit, as a size or a percentage; null for the default
   * @param notesColumns whether a note says how the columns of a text trace were understood
   */
  public record ForTraces(TraceOptions options, @Nullable String memory, boolean notesColumns) {
    public static final ForTraces DEFAULT = new ForTraces(TraceOptions.NONE, null, true);
  }

  private final List<String> asTyped;
  private final String experiment;
  private final List<String> more;
  private final List<String> typedSettings;
  private final List<String> settings;
  private final List<String> skippedSysctls;
  private final ForTraces traces;
  private final Consumer<String> notes;
  private boolean notesKernel = true;
  private boolean notesUnused = true;

  /** By their names. A large file is parsed only once. */
  private final Map<String, ExperimentReader> experiments = new HashMap<>();

  /** The arguments that are pasted files; null until they have been examined. */
  private @Nullable List<String> pasted;

  /** By the name of the workload. A long log is read and diagnosed only once. */
  private final Map<String, PastedMachine> machines = new HashMap<>();

  /**
   * Reads nothing yet.
   *
   * @param names at least one
   * @param settings assignments that override the inputs, such as {@code vm.page-cluster=0}
   * @param notes gets what was assumed or skipped, possibly more than once
   * @throws ConfigError if a name could mean a file or a bundled workload
   */
  public Inputs(
      List<String> names, List<String> settings, ForTraces traces, Consumer<String> notes) {
    this.asTyped = List.copyOf(names);
    List<String> plain = names.stream().map(Inputs::unique).toList();
    this.experiment = plain.get(0);
    this.more = plain.subList(1, plain.size());
    this.typedSettings = List.copyOf(settings);
    this.settings =
        settings.stream().filter(each -> SysctlNames.notEmulated(each).isEmpty()).toList();
    this.skippedSysctls =
        settings.stream().flatMap(each -> SysctlNames.notEmulated(each).stream()).toList();
    this.traces = traces;
    this.notes = notes;
  }

  /** A curve, a sweep or the reference competes with a file only in a command that takes it. */
  private static String unique(String named) {
    String name = InputName.plain(named);
    return name.equals("reference") || CurvePlan.BUNDLED.has(name) || SweepReader.BUNDLED.has(name)
        ? name
        : InputName.unique(named, Path.of(""), InputName::isBundledWorkload);
  }

  /** Skips with a note what a wildcard has matched beside pasted files, such as a screenshot. */
  public Inputs withoutUnrelatedFiles() {
    if (more.isEmpty() || traceFlag().isPresent() || !hasPastedFiles()) {
      return this;
    }
    List<String> unrelated = notPasted().stream().filter(PastedFiles::isUnrelated).toList();
    if (unrelated.isEmpty()) {
      return this;
    }
    unrelated.forEach(
        name ->
            notes.accept(
                "skipped: "
                    + Wording.printable(name)
                    + " is not recognized"
                    + PastedFiles.encodingAdvice(name)));
    return new Inputs(
        asTyped.stream().filter(name -> !unrelated.contains(name)).toList(),
        typedSettings,
        traces,
        notes);
  }

  /** For a study that may run other kernels than the stated one, and has its own notes on them. */
  public void omitKernelNotes() {
    notesKernel = false;
  }

  /** For a study that prints {@link ExperimentReader#notesOnVariants}. */
  public void omitNotesOnUnused() {
    notesUnused = false;
  }

  /** The name of the bundled scenario; empty if the workload is none. */
  public String scenario() {
    return isScenario(typed()) ? typed() : "";
  }

  /**
   * A reader of the experiment with all that was overridden.
   *
   * @throws ConfigError if there is no such preset or file, or a setting cannot be understood
   */
  public ExperimentReader reader() {
    return reader(typed());
  }

  /** As {@link #reader()}, of another experiment than the one that was typed. */
  @Override
  public ExperimentReader reader(String other) {
    return overridden(hasPastedFiles() ? machine(other).reader() : stated(other));
  }

  /** Whether the arguments are a suite, or more than one experiment or trace. */
  public boolean namesSeveralWorkloads() {
    List<String> named = notPasted();
    return named.size() > 1 || named.stream().anyMatch(SuiteReader::isSuite);
  }

  /**
   * All workloads, each on the machine of the pasted files and with all that was overridden. The
   * options for traces apply to the arguments that are traces.
   *
   * @throws ConfigError if a workload is invalid in itself
   */
  public List<Workload> workloads() {
    if (!namesSeveralWorkloads()) {
      return List.of(workload(typed(), reader()));
    }
    List<Map.Entry<String, List<Workload>>> named = new ArrayList<>();
    boolean anyTrace = false;
    for (String argument : notPasted()) {
      Optional<List<Workload>> suite = SuiteReader.read(argument);
      boolean isTrace = suite.isEmpty() && !isScenario(argument) && isTrace(argument);
      anyTrace |= isTrace;
      named.add(
          Map.entry(
              argument,
              suite.orElseGet(
                  () ->
                      List.of(
                          isTrace
                              ? new Workload(argument, stated(argument))
                              : workload(argument, experiment(argument))))));
    }
    if (!anyTrace) {
      refuseTraceFlags();
    }
    List<Workload> workloads = new ArrayList<>();
    for (Workload workload : Workload.joined(named)) {
      ExperimentReader reader =
          overridden(
              hasPastedFiles()
                  ? machine(Optional.of(workload.reader()), workload.name()).reader()
                  : workload.reader());
      workload.readWithOrWithout(reader);
      workloads.add(workload.with(reader));
    }
    return workloads;
  }

  /** A row that is named by itself stays held out, so that no tuning uses it by mistake. */
  private static Workload workload(String name, ExperimentReader reader) {
    return new Workload(name, reader, SuiteReader.isHeldOut(name), "");
  }

  private List<String> notPasted() {

    return arguments().stream().filter(each -> !pasted().contains(each)).toList();
  }

  @Override
  public void refuseHiddenFile(String bundled) {
    if (asTyped.contains(bundled)) {
      InputName.unique(bundled, Path.of(""), bundled::equals);
    }
  }

  private static boolean isScenario(String named) {
    return Presets.QUESTIONS.contains(named);
  }

  private ExperimentReader stated(String named) {
    WorkloadName.refuseSeveral(named);
    return trace(named).map(TraceExperiment::reader).orElseGet(() -> experiment(named));
  }

  private ExperimentReader experiment(String named) {
    return experiments.computeIfAbsent(named, WorkloadName::open);
  }

  /** Whether an argument is a pasted file, such as /proc/meminfo. */
  public boolean hasPastedFiles() {
    return !pasted().isEmpty();
  }

  private List<String> arguments() {
    return Stream.concat(Stream.of(experiment), more.stream()).toList();
  }

  private List<String> pasted() {
    if (pasted == null) {
      boolean alone = more.isEmpty();
      pasted =
          alone && (experiment.isEmpty() || !traces.options.equals(TraceOptions.NONE))
              ? List.of()
              : arguments().stream()
                  .filter(
                      each -> PastedFiles.isPasted(each) || (!alone && PastedFiles.isBlank(each)))
                  .toList();
    }
    return pasted;
  }

  /** The machine of the pasted files, with the workload of an argument that is not one of them. */
  private PastedMachine machine(String workload) {
    if (!pasted().contains(workload)) {
      return machines.computeIfAbsent(workload, name -> machine(Optional.of(stated(name)), name));
    }
    refuseTraceFlags(workload);
    return machines.computeIfAbsent(workload, name -> machine(Optional.empty(), name));
  }

  private PastedMachine machine(Optional<ExperimentReader> workload, String name) {
    return PastedMachine.of(
        pasted().stream().map(Path::of).toList(), workload, isScenario(name), settings);
  }

  /** The experiment of the pasted files with the source of each value; empty if there are none. */
  public Optional<String> withSources() {
    return pastedMachine().map(machine -> machine.text(overridden(machine.reader())));
  }

  /** Empty if no argument is a pasted file. */
  public Optional<PastedMachine> pastedMachine() {
    return hasPastedFiles() ? Optional.of(machine(typed())) : Optional.empty();
  }

  /** The workload and the machine that the inputs describe, for advice. */
  public Subject subject() {
    ExperimentReader reader =
        pastedMachine()
            .map(machine -> overridden(machine.readerForAdvice()))
            .orElseGet(this::reader);
    return Subject.of(reader).statingLimitIf(namesTrace());
  }

  /** Their workload on the machine that Faultline runs on. */
  public Subject subjectOnThisMachine() {
    Subject subject = Subject.of(reader());
    Experiment stated = subject.reader().read();
    if (namesTrace() && !limitsMemory()) {
      subject = TraceExperiment.program(stated).map(subject::unlimited).orElse(subject);
    }
    subject = subject.on(new SystemFiles(Path.of("/")), this::overridden);
    if (!scenario().isEmpty()
        && Subject.hasSizesOf(ExperimentReader.of(scenario()).read(), stated)) {
      subject = subject.scaledLike(stated);
    }
    return subject.statingLimitIf(namesTrace());
  }

  @Override
  public boolean isPasted() {
    return PastedFiles.isPasted(typed());
  }

  /** An experiment with all that was overridden. */
  @Override
  public ExperimentReader overridden(ExperimentReader stated) {
    ExperimentReader reader = stated.setAll(settings);
    skippedSysctls.stream().map(SkippedSetting::noteOfOverride).forEach(notes);
    List<String> omitted = new ArrayList<>(notesKernel ? List.of() : reader.kernelNotes());
    omitted.addAll(notesUnused ? List.of() : reader.notesOnUnused());
    reader.notes().stream().filter(note -> !omitted.contains(note)).forEach(notes);
    if (traces.notesColumns && arguments().stream().anyMatch(Suites::namesCaptures)) {
      notes.accept(CaptureExperiment.FIXED_LAYOUT);
    }
    return reader;
  }

  /**
   * The experiment that a trace stands for; empty if something else was typed.
   *
   * @throws ConfigError if an option for traces comes with something else
   */
  private Optional<TraceExperiment> trace(String named) {
    if (isTrace(named)) {
      TraceExperiment trace = TraceExperiment.of(named, traces.options, traces.memory, settings);
      if (!trace.columns().isEmpty() && traces.notesColumns) {
        notes.accept("columns of the trace: " + TraceColumn.inWords(trace.columns()));
      }
      if (traces.notesColumns) {
        trace.captureNotes().forEach(notes);
      }
      return Optional.of(trace);
    }
    refuseTraceFlags(named);
    return Optional.empty();
  }

  private boolean isTrace(String named) {
    boolean written = Presets.names().contains(named) || HoconFile.hasExtension(named);
    boolean hasOptions = !traces.options.equals(TraceOptions.NONE);
    return TraceExperiment.isTrace(named)
        || (hasOptions && !written && SuiteReader.row(named).isEmpty());
  }

  private void refuseTraceFlags(String named) {
    if (traces.memory != null && Suites.namesCaptures(named)) {
      throw new ConfigError(MEMORY + ": " + CaptureExperiment.NO_MEMORY);
    }
    Optional<String> flag = traceFlag();
    if (flag.isPresent()) {
      throw new ConfigError(
          flag.get()
              + " applies only to traces, and "
              + Failures.oneLine(named)
              + " is not a trace"
              + (traces.memory == null
                  ? ""
                  : ". To limit a cgroup, use --set groups.NAME.memory-max=SIZE."));
    }
  }

  /** One of the flags for traces that were typed. */
  private Optional<String> traceFlag() {
    return traces.memory != null
        ? Optional.of(MEMORY)
        : traces.options.stated().keySet().stream().findFirst().map(TraceOptions::flag);
  }

  /** Whether the argument is a trace, and not an experiment that replays one. */
  public boolean namesTrace() {
    return TraceExperiment.isTrace(typed()) || !traces.options.equals(TraceOptions.NONE);
  }

  /** Whether the user has given a trace a memory limit. */
  public boolean limitsMemory() {
    return traces.memory != null;
  }

  /**
   * Refuses the options for traces where no argument was typed.
   *
   * @throws ConfigError if there is one
   */
  public void refuseTraceFlags() {
    Optional<String> flag = traceFlag();
    if (flag.isPresent()) {
      throw new ConfigError(flag.get() + " applies only to traces, and no trace was named");
    }
  }

  /**
   * Refuses a limit of memory where all limits are tried.
   *
   * @throws ConfigError if there is one
   */
  @Override
  public void refuseMemory() {
    if (traces.memory != null) {
      throw new ConfigError(
          MEMORY
              + " cannot be used here, because this curve varies the memory limit. Remove it,"
              + " or choose another axis with --x.");
    }
  }

  /**
   * Refuses the options of an experiment where something else was named.
   *
   * @throws ConfigError if there is one
   */
  public void refuseOverrides() {
    if (!more.isEmpty()) {
      throw new ConfigError(typed() + " is not an experiment, so it cannot be combined with files");
    }
    if (!settings.isEmpty() || !skippedSysctls.isEmpty()) {
      throw new ConfigError(experiment + " is not an experiment, so --set does not apply");
    }
    Optional<String> flag = traceFlag();
    if (flag.isPresent()) {
      throw new ConfigError(experiment + " is not a trace, so " + flag.get() + " does not apply");
    }
  }

  /**
   * The argument that names the experiment, or the first one if all are pasted files.
   *
   * @throws ConfigError if two arguments are something else than pasted files
   */
  @Override
  public String typed() {
    List<String> others = notPasted();
    if (others.size() > 1) {
      for (String other : others) {
        if (!Presets.names().contains(other) && !TraceExperiment.isTrace(other)) {
          experiment(other); // says if it is missing, or what it looks like
        }
        String advice = PastedFiles.encodingAdvice(other);
        if (!advice.isEmpty()) {
          throw new ConfigError(Failures.oneLine(other) + " is not recognized" + advice);
        }
      }
      throw new ConfigError(
          "only one argument can be an experiment or a trace, but neither %s nor %s is a pasted file such as /proc/meminfo"
              .formatted(Failures.oneLine(others.get(0)), Failures.oneLine(others.get(1))));
    }
    return others.isEmpty() ? experiment : others.get(0);
  }

  /**
   * The versions of {@code kernel:5.6} or {@code kernel:6.12..7.3}; empty if an experiment was
   * named.
   *
   * @throws ConfigError if there is no such release, or a setting comes with it
   */
  public List<KernelVersion> kernelVersions() {
    if (!experiment.startsWith(KERNEL)) {
      return List.of();
    }
    refuseOverrides();
    List<String> typed =
        List.of(Failures.oneLine(experiment.substring(KERNEL.length())).split("\\.{2,}", -1));
    if (typed.size() > 2) {
      throw new ConfigError("a range has two kernel versions, as in kernel:6.12..7.3");
    }
    List<KernelVersion> versions = typed.stream().map(KernelVersion::named).toList();
    versions.forEach(version -> version.caveats().forEach(notes));
    return versions;
  }

  /**
   * The text of a preset, of a row of a suite, or of what a trace stands for, in which nothing is
   * overridden; empty if it is anything else.
   */
  public Optional<String> asWritten() {
    if (!settings.isEmpty() || !skippedSysctls.isEmpty()) {
      return Optional.empty();
    }
    Optional<String> ofTrace = trace(experiment).map(TraceExperiment::text);
    return ofTrace.isEmpty() && (Presets.names().contains(experiment) || isScenario(experiment))
        ? Optional.of(Presets.text(experiment))
        : ofTrace.or(() -> SuiteReader.row(experiment).map(ExperimentReader::stated));
  }
}
