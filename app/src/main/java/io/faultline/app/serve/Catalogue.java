package io.faultline.app.serve;

import io.faultline.app.serve.Folders.Entry;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.Presets;
import io.faultline.config.Sizes;
import io.faultline.study.curve.CurvePlan;
import io.faultline.validation.record.TimedRecording;
import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * What the menu offers: saved results, and the experiments and recordings that the server will run.
 * A file that cannot be opened is listed apart, with the reason. These are read in the background,
 * and again only when their file has changed.
 */
final class Catalogue implements AutoCloseable {

  /** Files that take longer to read are offered unchecked until they have been read. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  /** A larger trace is not read before somebody asks for it. */
  private static final long LARGEST_CHECKED = 16 << 20;

  private static final int LONGEST_DESCRIPTION = 200;

  /** The description of a file as it was at some time. It fails if the file cannot be run. */
  private record Check(long modified, long bytes, Future<String> description) {}

  private final Folders folders;
  private final Limits limits;
  private final Map<Entry, Future<?>> bundled = new LinkedHashMap<>();
  private final Map<String, Check> files = new ConcurrentHashMap<>();
  private final ExecutorService reader =
      Executors.newSingleThreadExecutor(
          work -> {
            Thread thread = new Thread(work, "catalogue");
            thread.setDaemon(true);
            return thread;
          });

  Catalogue(Folders folders, Limits limits) {
    this.folders = folders;
    this.limits = limits;
    for (String name :
        Stream.concat(Presets.names().stream(), Presets.QUESTIONS.stream()).toList()) {
      String kind = Presets.QUESTIONS.contains(name) ? "question" : "preset";
      bundled.put(
          new Entry(kind, name, Presets.description(name)),
          reader.submit(() -> limits.check(Presets.read(name))));
    }
    for (String name : ServedCurve.BUNDLED_MAPS) {
      bundled.put(
          new Entry(FinishedWork.MAP, name, CurvePlan.BUNDLED.description(name)),
          CompletableFuture.completedFuture(name));
    }
    SuiteRows.all()
        .forEach(
            source ->
                bundled.put(
                    new Entry(
                        "row",
                        source,
                        "'faultline show %s' describes this workload."
                            .formatted(source.substring(0, source.indexOf('/')))),
                    SuiteRows.replaysTrace(source)
                        ? CompletableFuture.completedFuture(source)
                        : reader.submit(() -> limits.check(SuiteRows.reader(source).read()))));
  }

  List<Entry> entries() throws InterruptedException {
    List<Entry> runnable = new ArrayList<>();
    for (Map.Entry<Entry, Future<?>> each : bundled.entrySet()) {
      if (succeeds(each.getValue())) {
        runnable.add(each.getKey());
      }
    }
    List<Entry> found = folders.entries();
    Map<Entry, Future<String>> checks = new LinkedHashMap<>();
    found.stream().filter(Catalogue::isChecked).forEach(file -> checks.put(file, check(file)));
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    List<Entry> entries = new ArrayList<>();
    for (Entry entry : found) {
      Future<String> check = checks.get(entry);
      (check == null ? Optional.of(with(entry, unread(entry))) : described(entry, check, deadline))
          .ifPresent(entries::add);
    }
    entries.addAll(runnable);
    return entries;
  }

  private static boolean succeeds(Future<?> check) throws InterruptedException {
    try {
      check.get();
      return true;
    } catch (ExecutionException refused) {
      return false;
    }
  }

  private static boolean isChecked(Entry entry) {
    File file = file(entry);
    return file.isFile()
        && isInput(entry)
        && (file.length() <= LARGEST_CHECKED || entry.kind().equals("experiment"));
  }

  private static boolean isInput(Entry entry) {
    return List.of("experiment", "trace", "recording", ServedCurve.KIND).contains(entry.kind());
  }

  private static boolean isRecording(Entry entry) {
    return entry.kind().equals("recording");
  }

  private static File file(Entry entry) {
    return isRecording(entry)
        ? new File(entry.source(), TimedRecording.RUNS)
        : new File(entry.source());
  }

  private Future<String> check(Entry entry) {
    File file = file(entry);
    long modified = file.lastModified();
    long bytes = file.length();
    return files.compute(
            entry.source(),
            (source, known) ->
                known != null && known.modified == modified && known.bytes == bytes
                    ? known
                    : new Check(modified, bytes, reader.submit(() -> description(entry))))
        .description;
  }

  private static Entry with(Entry entry, String description) {
    return new Entry(entry.kind(), entry.source(), description);
  }

  private Optional<Entry> described(Entry entry, Future<String> check, long deadline)
      throws InterruptedException {
    try {
      return Optional.of(
          with(entry, check.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)));
    } catch (TimeoutException slow) {
      return Optional.of(with(entry, unread(entry)));
    } catch (ExecutionException refused) {
      if (!entry.kind().equals("trace")) {
        files.remove(entry.source()); // The mistake may be in a file that it includes.
      }
      Throwable why = Objects.requireNonNullElse(refused.getCause(), refused);
      // Any text may look like a trace, but only a real one exceeds a limit.
      return entry.kind().equals("trace")
              && !(why instanceof Refusal)
              && !GuardedReading.isInput(file(entry).toPath())
          ? Optional.empty()
          : Optional.of(new Entry("invalid", entry.source(), reason(why)));
    }
  }

  /** The menu names no hidden file, even if a served one does. */
  private static String reason(Throwable why) {
    return why instanceof Refusal refusal && refusal.status == Refusal.FORBIDDEN
        ? "it uses a file that is missing, hidden or outside the served directories"
        : String.valueOf(why.getMessage());
  }

  /** The comment that an experiment begins with, or else what it consists of. */
  private String description(Entry entry) {
    if (isRecording(entry)) {
      Recordings.validation(entry.source(), folders, limits); // Only its refusal matters here.
      return unread(entry);
    }
    if (entry.kind().equals(ServedCurve.KIND)) {
      ServedCurve curve = ServedCurve.of(entry.source(), folders);
      curve.check();
      return curve.plan().title().isEmpty() ? unread(entry) : curve.plan().title();
    }
    Experiment experiment = Choice.reader(entry.source(), folders).read();
    limits.check(experiment);
    String first =
        entry.kind().equals("trace")
            ? ""
            : ExperimentReader.textOf(folders.path(entry.source())).lines().findFirst().orElse("");
    String comment = first.replaceFirst("^(#+|//)\\s*", "");
    if (!comment.equals(first) && !comment.isBlank() && comment.length() <= LONGEST_DESCRIPTION) {
      return comment;
    }
    int processes = experiment.processes().size() + experiment.builds().size();
    return "%s on Linux %s with %s of RAM."
        .formatted(
            entry.kind().equals("trace")
                ? "A recorded program"
                : processes + (processes == 1 ? " process" : " processes"),
            experiment.kernel().release(),
            Sizes.inWords(experiment.machine().memoryPages()));
  }

  private static String unread(Entry entry) {
    if (!entry.description().isEmpty()) {
      return entry.description();
    }
    return switch (entry.kind()) {
      case "trace" -> "A recorded program.";
      case "experiment" -> "An experiment.";
      case ServedCurve.KIND -> "A curve file. Its runs are made when you open it.";
      case "recording" -> "A recording of a real kernel.";
      case "unfinished" -> "A sweep that is running or was interrupted.";
      default -> "A saved " + entry.kind() + ".";
    };
  }

  @Override
  public void close() {
    reader.shutdownNow();
  }
}
