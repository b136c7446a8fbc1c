package io.faultline.app.recorded;

import io.faultline.app.console.ExperimentChoice;
import io.faultline.app.console.Json;
import io.faultline.app.console.Printing;
import io.faultline.app.console.Progress;
import io.faultline.app.console.ResultDirectory;
import io.faultline.app.console.ResultFiles;
import io.faultline.app.emulate.Emulator;
import io.faultline.config.ConfigError;
import io.faultline.config.Interleaving;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Emulates recorded runs and prints both side by side. */
@Command(
    name = "validate",
    description = {
      "Emulates runs that were recorded on real kernels and prints both side by side.",
      "windows.csv, hits.csv, per_thread.csv and layout.csv are looked for beside RUNS.csv, also packed"
          + " as layout.csv.gz.",
      "Of programs.csv, each program is emulated from its trace beside the table.",
      "With --traces, recorded sequences of readahead decisions are compared one by one."
    },
    sortOptions = false,
    footer = {
      "",
      "An error is |emulated - recorded| / max(recorded, recorded d_pgmajfault, 100); the error of a"
          + " row is the largest of pgmajfault, pswpin, swap_ra and swap_ra_hit. A window distance is"
          + " the total variation distance of the shares of the windows.",
      "",
      "A recorded swapoff also has the errors of its calls and, as shares of all calls, of each"
          + " window. The readahead state at its start was not recorded: the nearest of hot, cold"
          + " and boot is shown. Nor was the order of the processes: the one started last comes"
          + " first, or the one started first where they stored at the same time and that is"
          + " nearer. Nor was where the 4 pages lay that each has besides its region: on the first"
          + " free slots.",
      "",
      "With several seeds a row holds if, for each of pgmajfault, swap_ra and swap_ra_hit, what was"
          + " recorded lies between min and max widened by 5 %% of m, and max - min is at most 40 %%"
          + " of m, where m is the larger of the median and of pgmajfault's median.",
      "",
      "Of programs, all repeats of a run are one, and the error of each counter is how far the"
          + " emulation lies outside what was recorded, over max(mean recorded, mean recorded"
          + " d_pgmajfault, 100). They begin with empty memory, so --from-init changes nothing.",
      "",
      "A trace NAME.trace.gz belongs to the run whose run_id is NAME with /smpN/ for the first dash."
          + " It begins from the recorded layout and from the readahead state of its first decision."
          + " Faults outside the regions are injected where the trace has them. Of several tasks"
          + " the order of the misses is the trace's, and a task's hits come right before its miss."
          + " Where a decision took more hits than its task had, others run on before it; the"
          + " column 'by misses alone' has the share without that. With generations of pages, whether"
          + " the push-out began an odd or an even number of them is chance; the nearer is shown."
          + " Equal are decisions with the same slot, hits and window, in the longest sequence that"
          + " both have in common.",
      "",
      "Ends with 0, with 1 if a run failed or an invariant does not hold, with 2 if the input is"
          + " wrong, with 130 if it was stopped."
    })
public final class ValidateCommand implements Callable<Integer> {

  @Parameters(
      arity = "0..1",
      paramLabel = "RUNS.csv",
      description = "The recorded runs. Default: those that come with Faultline.")
  private @Nullable String file;

  @Option(
      names = "--rows",
      paramLabel = "REGEX",
      description = "Only runs in whose run_id this is found, anywhere.")
  private String rows = "";

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description = "Emulate with the seeds 1 to N and show median, min and max.")
  private int seeds = 1;

  @Option(
      names = "--interleaving",
      paramLabel = "ORDER",
      description = "fifo, shuffled, parallel or parallel:N. Default: ${DEFAULT-VALUE}.")
  private String interleaving = "fifo";

  @Option(
      names = "--from-init",
      description =
          "Populate memory and push it out, instead of starting from the layout recorded.")
  private boolean fromInit;

  @Option(
      names = "--traces",
      paramLabel = "DIR",
      description = {
        "Compare the recorded traces in this directory decision by decision instead. RUNS.csv is"
            + " then by default the one beside the directory, where there is one."
      })
  private @Nullable String traces;

  @Mixin private final Printing printing = new Printing();

  @Option(names = "--out", paramLabel = "FILE", description = "Write the comparison as JSON.")
  private @Nullable String out;

  @Spec private @Nullable CommandSpec spec;

  private final AtomicInteger done = new AtomicInteger();

  @Override
  public Integer call() throws InterruptedException {
    CommandLine commandLine = Objects.requireNonNull(spec).commandLine();
    if (seeds < 1) {
      throw new ConfigError("--seeds is at least 1, not " + seeds);
    }
    RowEmulation.Settings settings =
        new RowEmulation.Settings(seeds, ExperimentChoice.interleaving(interleaving), fromInit);
    if (traces != null) {
      return compareTraces(commandLine, ResultDirectory.path(traces), settings);
    }
    Path named = file == null ? Checkout.recordedRuns() : ResultDirectory.path(file);
    Path runs = Files.isRegularFile(named.resolve("runs.csv")) ? named.resolve("runs.csv") : named;
    if (ProgramRecording.areIn(runs)) {
      return comparePrograms(commandLine, runs, settings);
    }
    List<Recording> selected = select(Recording.read(runs), Recording::runId, runs);
    Companions companions = new Companions(runs);
    List<RowEmulation> emulations =
        selected.stream()
            .map(row -> of(runs, () -> new RowEmulation(row, companions, settings)))
            .toList();
    checkOut(runs, List.of());
    List<Comparison> comparisons;
    try (Progress progress =
        Progress.of(commandLine.getErr(), "rows", emulations.size(), done::get)) {
      comparisons =
          emulate(
              emulations.stream().map(e -> (Supplier<Comparison>) e::compareOrFail).toList(),
              settings.interleaving());
    }
    Validation validation = Validation.of(comparisons, seeds > 1);
    print(validation, new ValidationTables(validation, seeds > 1).render());
    return emulations.stream().allMatch(RowEmulation::wentWell)
        ? CommandLine.ExitCode.OK
        : CommandLine.ExitCode.SOFTWARE;
  }

  private int comparePrograms(CommandLine commandLine, Path table, RowEmulation.Settings settings)
      throws InterruptedException {
    List<ProgramRecording> selected =
        select(ProgramRecording.read(table), ProgramRecording::runId, table);
    boolean emulatedCpu = RecordedGuest.hadEmulatedCpu(table);
    List<ProgramEmulation> emulations =
        ProgramRecording.repeats(selected).stream()
            .map(run -> of(table, () -> new ProgramEmulation(run, emulatedCpu, settings)))
            .toList();
    checkOut(
        table,
        selected.stream()
            .flatMap(row -> row.programs().stream())
            .map(ProgramRecording.Program::trace)
            .toList());
    ProgramValidation validation;
    try (Progress progress =
        Progress.of(commandLine.getErr(), "runs", emulations.size(), done::get)) {
      validation =
          ProgramValidation.of(
              emulate(
                  emulations.stream()
                      .map(e -> (Supplier<ProgramComparison>) e::compareOrFail)
                      .toList(),
                  settings.interleaving()));
    }
    print(validation, validation.render(seeds > 1));
    return emulations.stream().allMatch(ProgramEmulation::wentWell)
        ? CommandLine.ExitCode.OK
        : CommandLine.ExitCode.SOFTWARE;
  }

  private void print(Object validation, String tables) {
    printing.print(validation, tables);
    if (out != null) {
      ResultDirectory.writeFile(ResultDirectory.path(out), Json.text(validation));
    }
  }

  private int compareTraces(CommandLine commandLine, Path directory, RowEmulation.Settings settings)
      throws InterruptedException {
    if (seeds > 1 || fromInit || settings.interleaving() instanceof Interleaving.Parallel) {
      throw new ConfigError(
          "--traces compares one sequence from a recorded layout: without --seeds, --from-init and"
              + " --interleaving parallel");
    }
    Path beside = directory.resolveSibling("runs.csv");
    Path runs =
        file != null
            ? ResultDirectory.path(file)
            : Files.exists(beside) ? beside : Checkout.recordedRuns();
    List<TraceEmulation> emulations = traceEmulations(directory, runs, settings.interleaving());
    checkOut(runs, TraceFile.in(directory));
    TraceValidation validation;
    try (Progress progress =
        Progress.of(commandLine.getErr(), "traces", emulations.size(), done::get)) {
      validation =
          TraceValidation.of(
              emulate(
                  emulations.stream()
                      .map(e -> (Supplier<TraceComparison>) e::compareOrFail)
                      .toList(),
                  settings.interleaving()));
    }
    print(validation, validation.render());
    return emulations.stream().allMatch(TraceEmulation::wentWell)
        ? CommandLine.ExitCode.OK
        : CommandLine.ExitCode.SOFTWARE;
  }

  /** What is read is never replaced by what came of it. */
  private void checkOut(Path runs, List<Path> traceFiles) {
    if (out == null) {
      return;
    }
    Path target = ResultDirectory.path(out);
    Stream<Path> read =
        Stream.of(List.of(runs), Companions.beside(runs), traceFiles).flatMap(List::stream);
    if (read.anyMatch(input -> ResultDirectory.isSame(input, target))) {
      throw new ConfigError("--out " + out + " would replace what is read: name another file");
    }
    ResultDirectory.checkFile("--out", target, ResultFiles.VALIDATE);
  }

  private List<TraceEmulation> traceEmulations(Path directory, Path runs, Interleaving order) {
    Pattern wanted = wantedRows();
    List<Path> files =
        TraceFile.in(directory).stream()
            .filter(trace -> wanted.matcher(TraceFile.name(trace)).find())
            .toList();
    if (files.isEmpty()) {
      throw new ConfigError(
          directory
              + " has no files *.trace.gz or *.trace"
              + (rows.isEmpty() ? "" : " in whose name --rows " + rows + " is found"));
    }
    Map<String, Recording> byName = new HashMap<>();
    for (Recording row : Recording.read(runs)) {
      String name = row.runId().replaceFirst("/smp[0-9]+/", "-");
      Recording other = byName.put(name, row);
      if (other != null && files.stream().anyMatch(trace -> TraceFile.name(trace).equals(name))) {
        throw new ConfigError(
            runs + ": the trace " + name + " is of " + other.runId() + " or of " + row.runId());
      }
    }
    for (Path trace : files) {
      if (!byName.containsKey(TraceFile.name(trace))) {
        throw new ConfigError(
            trace + " belongs to no run of " + runs + ": its name is KERNEL-RUN.trace.gz");
      }
    }
    Companions companions = new Companions(runs);
    return files.stream()
        .map(
            trace -> {
              TraceFile read = TraceFile.read(trace);
              Recording row = Objects.requireNonNull(byName.get(read.name()));
              return of(runs, () -> new TraceEmulation(read, row, companions, order));
            })
        .toList();
  }

  /** The experiment of a row is a text that the user never sees, so its lines say nothing. */
  private static <T> T of(Path runs, Supplier<T> emulation) {
    try {
      return emulation.get();
    } catch (ConfigError e) {
      String what = String.valueOf(e.getMessage()).replaceFirst("^(\\S+) line [0-9]+: ", "$1: ");
      throw new ConfigError(what.startsWith("trace ") ? what : runs + ": " + what, e);
    }
  }

  private Pattern wantedRows() {
    try {
      return Pattern.compile(rows);
    } catch (PatternSyntaxException e) {
      throw new ConfigError(
          "--rows " + rows + " is no regular expression: " + e.getDescription(), e);
    }
  }

  private <T> List<T> select(List<T> all, Function<T, String> runId, Path runs) {
    Pattern wanted = wantedRows();
    List<T> selected = all.stream().filter(row -> wanted.matcher(runId.apply(row)).find()).toList();
    if (selected.isEmpty()) {
      throw new ConfigError(
          rows.isEmpty()
              ? runs + " has no rows"
              : "--rows "
                  + rows
                  + " is found in none of the "
                  + all.size()
                  + " run_ids of "
                  + runs);
    }
    return selected;
  }

  /** One machine a thread; results in the order of the rows. */
  private <T> List<T> emulate(List<Supplier<T>> emulations, Interleaving order)
      throws InterruptedException {
    int carriers = order instanceof Interleaving.Parallel parallel ? parallel.carriers() : 1;
    List<Callable<T>> counted = new ArrayList<>();
    for (Supplier<T> emulation : emulations) {
      counted.add(
          () -> {
            try {
              return emulation.get();
            } finally {
              done.incrementAndGet();
            }
          });
    }
    return Emulator.sideBySide(counted, carriers);
  }
}
