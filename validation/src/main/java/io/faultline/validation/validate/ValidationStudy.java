package io.faultline.validation.validate;

import io.faultline.config.ConfigError;
import io.faultline.config.Interleaving;
import io.faultline.study.output.Document;
import io.faultline.study.output.Json;
import io.faultline.study.output.ResultDirectory;
import io.faultline.study.output.ResultFiles;
import io.faultline.study.output.StreamedFile;
import io.faultline.study.runs.Runner;
import io.faultline.study.runs.StudyListener;
import io.faultline.validation.record.TimedRecording;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the kind of a recording, emulates its runs and compares the results. */
public final class ValidationStudy {

  /**
   * The options of {@code faultline validate}.
   *
   * @param recordings empty for the bundled runs.csv
   * @param rows a regular expression that selects runs
   * @param seeds null for one seed, or for the recorded seeds of a timed recording
   * @param interleaving null for fifo, or for the order that a timed recording sets
   * @param traces a directory of readahead traces to compare instead of counters
   * @param out the file that {@link ValidationStudy#save} writes
   */
  public record Request(
      List<String> recordings,
      String rows,
      @Nullable Integer seeds,
      @Nullable Interleaving interleaving,
      boolean emulateSetup,
      @Nullable String traces,
      @Nullable String out) {}

  /**
   * A finished comparison.
   *
   * @param validation the figures, whose type depends on the kind of recording
   * @param wentWell whether no machine failed and no invariant was violated
   */
  public record Result(Record validation, Document document, boolean wentWell) {

    public String json() {
      return Json.text(validation);
    }

    /** The figures as CSV, which requires {@link ValidationStudy#isTimed}. */
    public String csv() {
      return ((TimedValidation) validation).csv();
    }
  }

  private final Request request;
  private final int cores;
  private final StudyListener listener;
  private final RowEmulation.Settings settings;
  private final List<Path> named;
  private final List<Path> timed;

  /** Throws a {@link ConfigError} if the recordings cannot be validated together. */
  public ValidationStudy(Request request, int cores, StudyListener listener) {
    this.cores = cores;
    this.request = request;
    this.listener = listener;
    settings =
        new RowEmulation.Settings(
            Objects.requireNonNullElse(request.seeds(), 1),
            Objects.requireNonNullElse(request.interleaving(), new Interleaving.Fifo()),
            request.emulateSetup());
    named = request.recordings().stream().map(ResultDirectory::path).toList();
    timed = request.traces() == null ? timedRecordings(named) : List.of();
  }

  /** Whether the recordings were written by {@code faultline record}. */
  public boolean isTimed() {
    return !timed.isEmpty();
  }

  /** Checks the recordings and the output file, and then emulates the selected runs. */
  public Result run() throws InterruptedException {
    if (isTimed()) {
      return compareTimes(timed);
    }
    if (request.traces() != null) {
      return compareTraces(ResultDirectory.path(request.traces()));
    }
    Path runs = named.isEmpty() ? Checkout.recordedRuns() : table(named.get(0));
    return ProgramRecording.areIn(runs) ? comparePrograms(runs) : compareCounters(runs);
  }

  /** Writes the output file, if one was requested. */
  public void save(Result result) {
    if (request.out() != null) {
      new StreamedFile("--out", request.out(), ResultFiles.VALIDATE)
          .write(result.json(), listener::tell);
    }
  }

  private static List<Path> timedRecordings(List<Path> named) {
    List<Path> all = new ArrayList<>();
    for (Path path : named) {
      List<Path> found = TimedSetting.directories(path);
      if (found.isEmpty() && named.size() > 1) {
        throw new ConfigError(
            path + " has no timed.csv; only timed recordings can be validated together");
      }
      all.addAll(found);
    }
    return all;
  }

  private static Path table(Path named) {
    if (!Files.isDirectory(named)) {
      return named;
    }
    return Stream.of("runs.csv", "programs.csv")
        .map(named::resolve)
        .filter(Files::exists)
        .findFirst()
        .orElseThrow(
            () ->
                new ConfigError(
                    named + " is not a recording: it has no timed.csv, runs.csv or programs.csv"));
  }

  private Result compareTimes(List<Path> directories) throws InterruptedException {
    String source = String.join(", ", request.recordings());
    List<TimedSetting> selected = select(TimedSetting.read(directories), TimedSetting::id, source);
    TimedEmulation emulation =
        new TimedEmulation(selected, request.seeds(), request.interleaving());
    checkOut(directories.get(0).resolve(TimedRecording.RUNS), List.of());
    TimedSetting.uncheckedClasses(selected).forEach(listener::tell);
    Runner runner = Runner.within(cores);
    List<TimedComparison> compared;
    try (StudyListener.Count count =
        listener.count("runs", emulation.experiments().size(), runner::progress)) {
      compared = emulation.compare(runner);
    }
    TimedValidation validation = TimedValidation.of(compared);
    return new Result(
        validation,
        new TimedTables(validation).document(),
        compared.stream().allMatch(TimedComparison::wasEmulated));
  }

  private Result compareCounters(Path runs) throws InterruptedException {
    List<Recording> selected = select(Recording.read(runs), Recording::runId, runs.toString());
    Companions companions = new Companions(runs);
    List<RowEmulation> emulations =
        selected.stream()
            .map(row -> of(runs, () -> new RowEmulation(row, companions, settings)))
            .toList();
    checkOut(runs, List.of());
    boolean severalSeeds = settings.seeds() > 1;
    Validation validation = Validation.of(emulate(emulations, "runs"), severalSeeds);
    return new Result(
        validation,
        new ValidationTables(validation, severalSeeds).document(),
        emulations.stream().allMatch(Emulation::wentWell));
  }

  private Result comparePrograms(Path table) throws InterruptedException {
    List<ProgramRecording> selected =
        select(ProgramRecording.read(table), ProgramRecording::runId, table.toString());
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
    ProgramValidation validation = ProgramValidation.of(emulate(emulations, "runs"));
    return new Result(
        validation,
        validation.document(settings.seeds() > 1),
        emulations.stream().allMatch(Emulation::wentWell));
  }

  private Result compareTraces(Path directory) throws InterruptedException {
    if (settings.seeds() > 1
        || settings.fromInit()
        || settings.interleaving() instanceof Interleaving.Parallel) {
      throw new ConfigError(
          "--traces cannot be combined with --seeds, --emulate-setup or --interleaving parallel");
    }
    if (named.size() > 1) {
      throw new ConfigError("--traces takes one runs.csv, not " + named.size());
    }
    Path beside = directory.resolveSibling("runs.csv");
    Path runs =
        !named.isEmpty()
            ? table(named.get(0))
            : Files.exists(beside) ? beside : Checkout.recordedRuns();
    List<TraceEmulation> emulations = traceEmulations(directory, runs, settings.interleaving());
    checkOut(runs, TraceFile.in(directory));
    TraceValidation validation = TraceValidation.of(emulate(emulations, "traces"));
    return new Result(
        validation, validation.document(), emulations.stream().allMatch(Emulation::wentWell));
  }

  /** Refuses an output file that is an input or cannot be written. */
  private void checkOut(Path runs, List<Path> traceFiles) {
    String out = request.out();
    if (out == null) {
      return;
    }
    Path target = ResultDirectory.path(out);
    Stream<Path> read =
        Stream.of(List.of(runs), Companions.beside(runs), traceFiles).flatMap(List::stream);
    if (read.anyMatch(input -> ResultDirectory.isSame(input, target))) {
      throw new ConfigError("--out " + out + " would overwrite an input file; choose another name");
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
              + " has no *.trace.gz or *.trace files"
              + (request.rows().isEmpty() ? "" : " whose names match --rows " + request.rows()));
    }
    Map<String, Recording> byName = new HashMap<>();
    for (Recording row : Recording.read(runs)) {
      String name = row.runId().replaceFirst("/smp[0-9]+/", "-");
      Recording other = byName.put(name, row);
      if (other != null && files.stream().anyMatch(trace -> TraceFile.name(trace).equals(name))) {
        throw new ConfigError(
            runs
                + ": the trace "
                + name
                + " matches two runs, "
                + other.runId()
                + " and "
                + row.runId());
      }
    }
    for (Path trace : files) {
      if (!byName.containsKey(TraceFile.name(trace))) {
        throw new ConfigError(
            trace + " matches no run of " + runs + "; a trace must be named KERNEL-RUN.trace.gz");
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

  /** Removes line numbers from an error, because the user never sees a row's experiment. */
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
      return Pattern.compile(request.rows());
    } catch (PatternSyntaxException e) {
      throw new ConfigError(
          "--rows " + request.rows() + " is not a valid regular expression: " + e.getDescription(),
          e);
    }
  }

  private <T> List<T> select(List<T> all, Function<T, String> runId, String source) {
    Pattern wanted = wantedRows();
    List<T> selected = all.stream().filter(row -> wanted.matcher(runId.apply(row)).find()).toList();
    if (selected.isEmpty()) {
      throw new ConfigError(
          request.rows().isEmpty()
              ? source + " has no rows"
              : "--rows "
                  + request.rows()
                  + " matches none of the "
                  + all.size()
                  + " rows of "
                  + source);
    }
    return selected;
  }

  /** One machine per thread; the results are in the order of the rows. */
  private <T> List<T> emulate(List<? extends Emulation<T>> emulations, String unit)
      throws InterruptedException {
    int carriers =
        settings.interleaving() instanceof Interleaving.Parallel parallel ? parallel.carriers() : 1;
    AtomicInteger done = new AtomicInteger();
    Runner runner = Runner.within(Math.max(1, cores / carriers));
    try (StudyListener.Count count =
        listener.count(unit, emulations.size(), () -> done.get() + runner.underWay())) {
      return runner.map(
          emulations,
          emulation -> {
            T comparison = emulation.compareOrFail(runner);
            done.incrementAndGet();
            return comparison;
          });
    }
  }
}
