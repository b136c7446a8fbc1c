package io.faultline.app.advise;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.faultline.app.console.ExperimentChoice;
import io.faultline.app.console.Printing;
import io.faultline.app.console.Progress;
import io.faultline.app.emulate.Emulator;
import io.faultline.app.laboratory.ScaleChoice;
import io.faultline.app.laboratory.Scales;
import io.faultline.app.record.Recorder;
import io.faultline.app.record.TimedRun;
import io.faultline.app.snapshot.Snapshot;
import io.faultline.app.snapshot.SystemFiles;
import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.Footprint;
import io.faultline.config.Lru;
import io.faultline.config.Observed;
import io.faultline.config.Presets;
import io.faultline.config.ProcessSpec;
import io.faultline.config.TraceExperiment;
import io.faultline.config.scaling.Scaling;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Recommends swap settings. */
@Command(
    name = "advise",
    description = {
      "Recommend swap settings for a workload.",
      "Emulates the workload with zram, zswap, both LRUs, the vm tunables and, where it can, large folios. Prints the best"
          + " settings, the model error, and the commands that try, persist and undo the change."
          + " It does not run these commands. With --goal, it can instead keep one process"
          + " responsive, or find out how little memory it needs.",
      "Without arguments, it takes a snapshot of this machine and writes it to this-machine.conf"
          + " in the current directory. For a snapshot, it first compares the emulation with what"
          + " the machine did. If the machine is not under pressure, it says what happens when the"
          + " load grows. An answer can take a few minutes.",
      "'faultline list' shows the bundled scenarios. If zstd compresses your pages 4 to 1, add"
          + " --set machine.compression-ratio=4. The ratios of the other compressors follow from it."
    },
    sortOptions = false,
    footerHeading = "%nExamples:%n",
    footer = {
      "  faultline advise",
      "  faultline advise sort.trace --this-machine --memory 75%%",
      "  faultline advise database-and-batch --for database --goal responsive --verify"
    })
public final class AdviseCommand implements Callable<Integer> {

  /** An estimate for the progress line. */
  private static final int USUAL_RUNS = 150;

  /** The same for the settings that run on the larger machine with each seed. */
  private static final int USUAL_FINALISTS = 6;

  /** The same for the loads that the search for the headroom tries. */
  private static final int USUAL_LOADS = 16;

  private static final int USUAL_SEEDS = 8;

  /** The runs of a large machine cost more and vary less. */
  private static final int SCALED_SEEDS = 3;

  /** Seeds per setting on the real kernel, where a run takes tens of seconds. */
  private static final int RECORDED_SEEDS = 3;

  /**
   * The JSON output.
   *
   * @param verdict null if the self-check fails, or if no load that was tried needs a change
   * @param adviceLoad the multiple of the current load that the verdict is about
   */
  record Advice(
      @JsonUnwrapped @Nullable Verdict verdict,
      @Nullable Verification verification,
      List<String> premises,
      @Nullable SelfCheck selfCheck,
      @Nullable Headroom headroom,
      double adviceLoad) {

    Advice with(Verdict found, @Nullable Verification verified) {
      return new Advice(found, verified, premises, selfCheck, headroom, adviceLoad);
    }

    /** Everything but the commands. */
    String text() {
      Commands commands = verdict == null ? null : verdict.commands();
      return Stream.of(
              premises.stream().map(premise -> premise + "\n").collect(Collectors.joining()),
              selfCheck == null ? "" : selfCheck.text(),
              headroom == null ? "" : headroom.text(),
              headroom == null || verdict == null
                  ? ""
                  : "The rest of this answer is for " + headroom.at(adviceLoad) + ".\n",
              verdict == null ? "" : new VerdictText(verdict).render(),
              verification == null ? "" : verification.text(),
              commands == null ? "" : commands.introduction())
          .filter(paragraph -> !paragraph.isEmpty())
          .collect(Collectors.joining("\n"));
    }
  }

  @Mixin private final ExperimentChoice choice = new ExperimentChoice();

  @Option(
      names = "--this-machine",
      description =
          "Read the kernel version, memory, swap areas and settings from /proc and /sys. A bundled"
              + " scenario is scaled to this memory. A trace gets no limit unless --memory sets one."
              + " Writes the resulting experiment to this-machine.conf, or to a numbered file if that"
              + " name is taken.")
  private boolean thisMachine;

  @Mixin private final GoalChoice aim = new GoalChoice();

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description =
          "Number of new random seeds on which the result is checked, 2 to 1000. Default:"
              + " "
              + USUAL_SEEDS
              + ", or "
              + SCALED_SEEDS
              + " if the experiment is scaled down.")
  private @Nullable Integer seeds;

  @Mixin private final ScaleChoice scale = new ScaleChoice();

  @Option(
      names = "--verify",
      description =
          "Also run the current and the recommended settings on a real kernel in QEMU, and say"
              + " whether it agrees. Takes minutes, and has the requirements and size limits of"
              + " 'faultline record'.")
  private boolean verify;

  @Option(
      names = "--kernel",
      paramLabel = "KERNEL",
      description =
          "The kernel that --verify boots, as for 'faultline record'. Default: the experiment's"
              + " version.")
  private @Nullable String kernel;

  @Mixin private final Printing printing = new Printing();

  @Spec private @Nullable CommandSpec spec;

  @Override
  public Integer call() throws InterruptedException {
    if (seeds != null && (seeds < 2 || seeds > 1000)) {
      throw new ConfigError("--seeds must be between 2 and 1000, not " + seeds);
    }
    if (kernel != null && !verify) {
      throw new ConfigError(
          "--kernel needs --verify. To emulate another version, use --set kernel=VERSION");
    }
    double bound = aim.bound();
    Subject subject = subject().withCompressorsOfItsRelease();
    Experiment stated = subject.reader().read();
    if (stated.machine().lru() instanceof Lru.UserClass own) {
      throw new ConfigError(
          "advise cannot use the eviction policy "
              + own.word()
              + ", because a real kernel cannot run it; use faultline compare or faultline search");
    }
    Goal goal = aim.goal(isScenario() ? choice.typed() : "", stated);
    Advice advice = examined(subject, goal);
    if ((advice.selfCheck != null && !advice.selfCheck.agrees())
        || (advice.headroom != null && advice.headroom.trouble() == null)) {
      print(advice);
      return CommandLine.ExitCode.OK;
    }
    Subject loaded = subject.loaded(advice.adviceLoad);
    Verdict verdict = search(loaded, goal, bound);
    Verification verification;
    try {
      verification = verify ? verified(loaded.reader(), verdict, goal.counts()).orElse(null) : null;
    } catch (ConfigError notRecorded) {
      print(advice.with(verdict, null)); // the search need not be repeated
      throw notRecorded;
    }
    print(advice.with(verdict, verification));
    return CommandLine.ExitCode.OK;
  }

  private boolean isScenario() {
    return Presets.QUESTIONS.contains(choice.typed()) && !Files.exists(Path.of(choice.typed()));
  }

  private Subject subject() throws InterruptedException {
    // An empty argument, as from an unset variable, is a mistake and not a request for a snapshot.
    if (Objects.requireNonNull(spec)
        .commandLine()
        .getParseResult()
        .matchedPositionals()
        .isEmpty()) {
      return snapshot();
    }
    ExperimentReader reader = choice.reader();
    Experiment stated = reader.read();
    Subject subject = Subject.of(reader);
    Optional<ProcessSpec> traced =
        TraceExperiment.program(stated).filter(program -> choice.namesTrace());
    if (thisMachine) {
      if (traced.isPresent() && !choice.limitsMemory()) {
        subject = subject.unlimited(traced.get());
      }
      subject = subject.on(new SystemFiles(Path.of("/")), choice::overridden);
      if (isScenario() && Subject.hasSizesOf(ExperimentReader.of(choice.typed()).read(), stated)) {
        subject = subject.scaledLike(stated);
      }
      tell(
          "wrote the detected machine configuration to "
              + written(subject.reader().read().render()));
    }
    return traced.isPresent() ? subject.statingLimit() : subject;
  }

  private Subject snapshot() throws InterruptedException {
    choice.refuseTraceFlags();
    tell("observing this machine for " + Snapshot.USUAL_SECONDS + " s");
    Snapshot snapshot = Snapshot.ofRunningMachine(Snapshot.USUAL_SECONDS);
    Path file = written(snapshot.text());
    tell("wrote the snapshot to " + file);
    return Subject.of(choice.overridden(snapshot.reader(file.toString())))
        .running(snapshot.files());
  }

  /** Checks a snapshot, and lets the load grow if the machine has no trouble with it. */
  private Advice examined(Subject subject, Goal goal) throws InterruptedException {
    if (subject.observed().isEmpty()) {
      return new Advice(null, null, subject.premises(), null, null, 1);
    }
    Observed observed = subject.observed().get();
    Rates.Run now = emulated(subject);
    SelfCheck check = observed.seconds() > 0 ? SelfCheck.of(observed, now) : null;
    List<String> premises =
        check != null
            ? subject.premises()
            : subject
                .noting("The snapshot has only one sample, so the emulation cannot be checked.")
                .premises();
    boolean calm =
        check != null
            ? check.agrees() && !(check.underPressure() && now.rates().isUnderPressure())
            : !now.rates().isUnderPressure() && now.kills().isEmpty();
    Experiment current = subject.reader().read();
    if (!calm || goal.kind() == Goal.Kind.SMALL || new Footprint(current).tracedPages() > 0) {
      return new Advice(null, null, premises, check, null, 1);
    }
    tell("the machine is not under pressure; emulating larger loads");
    AtomicLong done = new AtomicLong();
    Headroom headroom;
    try (Progress progress =
        Progress.of(
            err(),
            "loads",
            USUAL_LOADS,
            () -> Math.min(USUAL_LOADS - 1, done.get()),
            () -> " (the total is an estimate)")) {
      headroom =
          Headroom.of(
              current,
              load -> {
                Rates.Run run = load == 1 ? now : emulated(subject.loaded(load));
                done.incrementAndGet();
                return run;
              });
    }
    return new Advice(
        null, null, premises, check, headroom, Objects.requireNonNullElse(headroom.trouble(), 1.0));
  }

  /** One run with the current settings, at the size of a search. */
  private Rates.Run emulated(Subject subject) throws InterruptedException {
    Experiment full = subject.reader().read();
    Scaling smaller = new Scaling(1.0 / scale.scales(List.of(full), note -> {}).search());
    return new Emulator().run(List.of(smaller.of(full)), Rates.Run::of).get(0);
  }

  private Verdict search(Subject subject, Goal goal, double bound) throws InterruptedException {
    ExperimentReader reader = subject.reader();
    Host host = subject.host();
    Units units =
        aim.units(reader.read())
            .knowing(subject.observed().map(Observed::cgroups).orElseGet(TreeMap::new));
    Scales scales = scale.scales(List.of(units.experiment()), this::tell);
    Trials trials = new Trials(reader, new Emulator(), goal, host, scales);
    int checked = seeds != null ? seeds : scales.isFull() ? USUAL_SEEDS : SCALED_SEEDS;
    long total =
        USUAL_RUNS + (scales.isFull() ? 0 : (long) scales.weight() * USUAL_FINALISTS * checked);
    try (Progress progress =
        Progress.of(
            err(),
            "runs",
            total,
            () -> Math.min(total - 1, trials.progress()),
            () ->
                trials.progress() < total
                    ? " (the total is an estimate)"
                    : " (past the estimate: " + trials.progress() + " runs so far)")) {
      return goal.kind() == Goal.Kind.FAST && mayChangeFolios(subject)
          ? fastest(trials, FolioKnob.of(trials.stated, scales), checked)
          : verdict(trials, units, bound, checked);
    }
  }

  /**
   * What large folios gain depends on which pages are neighbors. The workload of a snapshot or a
   * bundled scenario stands in for real programs, and does not have their addresses.
   */
  private boolean mayChangeFolios(Subject subject) {
    return subject.observed().isEmpty()
        && !isScenario()
        && (!thisMachine || new SystemFiles(Path.of("/")).exists(FolioKnob.RECORDED.file()));
  }

  /** The search of the goal {@code fast}, with further knobs after those of the machine. */
  private static Verdict fastest(Trials trials, List<Knob> further, int seeds)
      throws InterruptedException {
    List<Knob> knobs =
        Stream.concat(Stream.<Knob>of(MachineKnob.values()), further.stream()).toList();
    return new Adviser(trials, knobs, ModelError.MEASURED, seeds).verdict();
  }

  /** Runs the search that the goal of the trials needs. */
  static Verdict verdict(Trials trials, Units units, double bound, int seeds)
      throws InterruptedException {
    ModelError error = ModelError.MEASURED;
    return switch (trials.goal.kind()) {
      case FAST -> fastest(trials, List.of(), seeds);
      case RESPONSIVE ->
          new Adviser(trials, ResponsiveKnobs.of(trials.goal, units), error, seeds).verdict();
      case SMALL -> new Squeeze(trials, units, bound, seeds).verdict(error);
    };
  }

  private Optional<Verification> verified(
      ExperimentReader reader, Verdict verdict, Predicate<String> counts) {
    Optional<Verdict.Alternative> subject = Verification.subject(verdict);
    if (subject.isEmpty()) {
      tell("there is nothing to verify, because no setting is a candidate");
      return Optional.empty();
    }
    long first = reader.read().seed() + Descent.SEEDS;
    Map<Boolean, List<TimedRun>> unchanged =
        new Recorder(kernel, Recorder.TIMEOUT, this::tell)
                .record(
                    reader,
                    List.of("", String.join(", ", subject.get().settings())),
                    LongStream.range(0, Math.min(verdict.seeds(), RECORDED_SEEDS))
                        .mapToObj(seed -> first + seed)
                        .toList())
                .runs()
                .stream()
                .collect(Collectors.partitioningBy(run -> run.setting().isEmpty()));
    return Optional.of(
        Verification.of(
            verdict,
            Objects.requireNonNull(unchanged.get(true)),
            Objects.requireNonNull(unchanged.get(false)),
            counts));
  }

  private void print(Advice advice) {
    Commands commands = advice.verdict == null ? null : advice.verdict.commands();
    printing.print(advice, advice.text(), commands == null ? "" : commands.steps());
  }

  private PrintWriter err() {
    return Objects.requireNonNull(spec).commandLine().getErr();
  }

  private void tell(String note) {
    err().println("faultline: " + note);
    err().flush();
  }

  /** Writes to the first name that is free, unless a file already has this text. */
  private static Path written(String experiment) {
    byte[] bytes = experiment.getBytes(StandardCharsets.UTF_8);
    for (int number = 1; ; number++) {
      Path file = Path.of("this-machine" + (number == 1 ? "" : "-" + number) + ".conf");
      try {
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
          return Files.write(file, bytes, StandardOpenOption.CREATE_NEW);
        }
        if (Files.isRegularFile(file) && Arrays.equals(bytes, Files.readAllBytes(file))) {
          return file;
        }
      } catch (IOException e) {
        throw new ConfigError("cannot write " + file + " in the current directory", e);
      }
    }
  }
}
