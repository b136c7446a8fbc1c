package io.faultline.app.serve;

import io.faultline.config.ConfigError;
import io.faultline.config.ExperimentReader;
import io.faultline.config.hocon.HoconFile;
import io.faultline.study.output.Failures;
import io.faultline.trace.Traces;
import io.faultline.validation.record.TimedRecording;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.SoftReference;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The folders that were named: what there is to open in them, and that nothing else is read. */
final class Folders {

  /** What each kind of work has in its directory. */
  enum Work {
    /** It comes first, because a sweep that has grown still has its former results. */
    UNFINISHED(""),
    RUN("summary.json"),
    SWEEP("results.csv"),
    CURVE("curve.json"),
    COMPARISON("compare.json"),
    SUITE("table.json"),
    REPRODUCTION("reproduce.json"),
    RECORDING(TimedRecording.RUNS);
    final String file;

    Work(String file) {
      this.file = file;
    }

    boolean isSweep() {
      return this == SWEEP || this == UNFINISHED;
    }

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Something to pick.
   *
   * @param source as the command line takes it
   */
  record Entry(String kind, String source, String description) {}

  /** The other names that people and their editors give an experiment. */
  private static final Pattern OTHER_ENDING =
      Pattern.compile("(?i)[^.]*|.*\\.(txt|hocon|cfg|config|cnf|ini)");

  private static final int SHORT_BYTES = 256 << 10;
  private static final int DEPTH = 3;
  private static final int MOST_LOOKED_AT = 2000;
  private static final int MOST_SWEEPS_KEPT = 8;

  /** As they were typed, if a request may spell them so. */
  private final List<Path> roots = new ArrayList<>();

  private final Boundary boundary = new Boundary();
  private final EditedTexts edited = new EditedTexts();

  /** The one that was asked for last comes last. */
  private final Map<Path, SoftReference<ServedSweep>> sweeps = new LinkedHashMap<>();

  /** Throws a {@link ConfigError} if one is no folder. */
  Folders(List<Path> named) {
    for (Path folder : named) {
      if (!Files.isDirectory(folder)) {
        throw new ConfigError(
            Failures.oneLine(folder.toString())
                + " is not a directory; give directories that contain experiments, traces or results");
      }
      try {
        boolean asTyped = !climbs(folder) && !Files.isSymbolicLink(folder);
        roots.add(asTyped ? folder : folder.toRealPath());
        boundary.add(folder);
      } catch (IOException e) {
        throw Failures.unreadable(folder, e);
      }
    }
  }

  private static boolean climbs(Path path) {
    return List.of(path.toString().split("/", -1)).contains("..");
  }

  /** The texts that stand in for files of these folders. */
  EditedTexts edited() {
    return edited;
  }

  /** The source of a new file with this name, which belongs in the first folder. */
  String placeFor(String name) {
    return source(roots.isEmpty() ? Path.of(name) : roots.get(0).resolve(name));
  }

  /** The file or directory that a request names. */
  Path path(String source) {
    if (source.indexOf('\0') >= 0 || climbs(Path.of(source))) {
      throw new Refusal(Refusal.FORBIDDEN, "a path with .. or a null character is not allowed");
    }
    return checked(Path.of(source));
  }

  /** A file or directory in a named folder. Whether another exists is not told. */
  Path checked(Path path) {
    if (!isInside(path)) {
      throw new Refusal(
          Refusal.FORBIDDEN,
          Failures.oneLine(path.toString())
              + " does not exist, or is hidden or outside the directories given to faultline serve");
    }
    return path;
  }

  /** Refuses a path that an experiment may not look for. One that is only missing passes. */
  void guard(Path path) {
    if (!isWithinBoundary(path) || Files.exists(path)) {
      checked(path);
    }
  }

  private boolean isWithinBoundary(Path path) {
    return !path.toString().equals("-") && boundary.contains(path);
  }

  boolean isInside(Path path) {
    return isWithinBoundary(path) && (Files.isRegularFile(path) || Files.isDirectory(path));
  }

  /** The kind of work in a directory. A link to a file outside counts as no file. */
  Optional<Work> workIn(Path directory) {
    return Arrays.stream(Work.values())
        .filter(
            work -> {
              if (work == Work.UNFINISHED) {
                return ServedSweep.isUnfinishedIn(directory, this);
              }
              Path file = directory.resolve(work.file);
              return Files.exists(file, LinkOption.NOFOLLOW_LINKS)
                  && isInside(file)
                  && Files.isRegularFile(file);
            })
        .findFirst();
  }

  /** The sweep that a request names. The last few keep their rows while memory allows. */
  synchronized ServedSweep sweep(String source) {
    Path directory = path(source);
    SoftReference<ServedSweep> kept = sweeps.remove(directory);
    ServedSweep sweep = kept == null ? null : kept.get();
    if (sweep == null) {
      sweep = new ServedSweep(directory, this);
    }
    sweeps.put(directory, new SoftReference<>(sweep));
    if (sweeps.size() > MOST_SWEEPS_KEPT) {
      sweeps.remove(sweeps.keySet().iterator().next());
    }
    return sweep;
  }

  /** Experiments, traces and the work of commands, down to three levels. */
  List<Entry> entries() {
    return entries(this::kind);
  }

  /** Only the sweeps among the entries. It opens no experiment and no trace. */
  List<Entry> sweeps() {
    return entries(
        path ->
            Optional.of(path)
                .filter(each -> isInside(each) && Files.isDirectory(each))
                .flatMap(this::workIn)
                .filter(Work::isSweep)
                .map(Work::word));
  }

  /** By source: a text that changes when a file does. It opens no experiment and no trace. */
  Map<String, String> stamps() {
    Map<String, String> stamps = new TreeMap<>();
    for (Path path :
        roots.stream().flatMap(root -> search(root).stream()).filter(this::isInside).toList()) {
      if (Files.isRegularFile(path)) {
        stamps.put(source(path), stamp(path));
      } else {
        // A page follows the rows of a sweep by itself.
        workIn(path)
            .ifPresent(
                work ->
                    stamps.put(
                        source(path),
                        work.isSweep() ? work.word() : stamp(path.resolve(work.file))));
      }
    }
    return stamps;
  }

  private static String stamp(Path file) {
    return file.toFile().lastModified() + " " + file.toFile().length();
  }

  private List<Entry> entries(Function<Path, Optional<String>> kinds) {
    return roots.stream()
        .flatMap(root -> search(root).stream())
        .flatMap(path -> kinds.apply(path).map(kind -> new Entry(kind, source(path), "")).stream())
        .distinct()
        .sorted(Comparator.comparing(Entry::source))
        .toList();
  }

  /** Level by level, so that a large folder does not hide what lies beside it. */
  private List<Path> search(Path root) {
    List<Path> seen = new ArrayList<>(List.of(root));
    List<Path> level = List.of(root);
    for (int depth = 0; depth <= DEPTH; depth++) {
      int first = seen.size();
      level.forEach(folder -> seen.addAll(within(folder, MOST_LOOKED_AT - seen.size())));
      level = seen.stream().skip(first).filter(this::isSearched).toList();
    }
    return seen;
  }

  private boolean isSearched(Path path) {
    return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) && workIn(path).isEmpty();
  }

  /** Without what is hidden; nothing if it cannot be read. */
  private static List<Path> within(Path folder, int most) {
    try (Stream<Path> all = Files.list(folder)) {
      return all.filter(path -> !String.valueOf(path.getFileName()).startsWith("."))
          .limit(most)
          .toList();
    } catch (IOException | UncheckedIOException e) {
      return List.of();
    }
  }

  private Optional<String> kind(Path path) {
    if (!isInside(path)) {
      return Optional.empty();
    }
    if (Files.isDirectory(path)) {
      return workIn(path)
          .map(
              work ->
                  work == Work.CURVE && CurveCells.isMap(path.resolve(work.file))
                      ? FinishedWork.MAP
                      : work.word());
    }
    if (HoconFile.hasExtension(path.toString())) {
      return Optional.of(ServedCurve.isIn(shortText(path)) ? ServedCurve.KIND : "experiment");
    }
    if (OTHER_ENDING.matcher(String.valueOf(path.getFileName())).matches()
        && GuardedReading.looksLikeInput(shortText(path))) {
      return Optional.of("experiment");
    }
    // prose such as "Linux 7.3: readahead" looks like a line of perf script
    return !path.toString().endsWith(".md") && Traces.recognises(path)
        ? Optional.of("trace")
        : Optional.empty();
  }

  /** Empty for a file that is long or is no text. */
  private static String shortText(Path file) {
    try {
      return file.toFile().length() > SHORT_BYTES ? "" : ExperimentReader.textOf(file);
    } catch (ConfigError unreadable) {
      return "";
    }
  }

  /** With a slash, so that it is taken for no preset and no option. */
  private static String source(Path path) {
    String name = path.toString();
    return name.contains("/") && !name.startsWith("-") ? name : "./" + name;
  }
}
