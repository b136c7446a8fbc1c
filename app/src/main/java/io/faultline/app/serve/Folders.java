package io.faultline.app.serve;

import io.faultline.app.console.Failures;
import io.faultline.config.ConfigError;
import io.faultline.trace.Traces;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The folders that were named: what there is to open in them, and that nothing else is read. */
final class Folders {

  /** What each kind of finished work has in its directory. */
  enum Work {
    RUN("summary.json"),
    SWEEP("results.csv"),
    CURVE("curve.json"),
    COMPARISON("compare.json"),
    REPRODUCTION("reproduce.json");
    final String file;

    Work(String file) {
      this.file = file;
    }

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    static Optional<Work> in(Path directory) {
      return Arrays.stream(values())
          .filter(work -> Files.isRegularFile(directory.resolve(work.file)))
          .findFirst();
    }
  }

  /**
   * Something to pick.
   *
   * @param source as the command line takes it
   */
  record Entry(String kind, String source, String description) {}

  private static final int DEPTH = 3;
  private static final int MOST_LOOKED_AT = 2000;

  /** As they were typed, and where they really are. */
  private final Map<Path, Path> roots = new LinkedHashMap<>();

  /** Throws a {@link ConfigError} if one is no folder. */
  Folders(List<Path> named) {
    for (Path folder : named) {
      if (!Files.isDirectory(folder)) {
        throw new ConfigError(
            Failures.oneLine(folder.toString())
                + " is no folder; name folders with experiments, traces or results");
      }
      try {
        Path real = folder.toRealPath();
        boolean asTyped = !climbs(folder) && !Files.isSymbolicLink(folder);
        roots.put(asTyped ? folder : real, real);
      } catch (IOException e) {
        throw Failures.unreadable(folder, e);
      }
    }
  }

  private static boolean climbs(Path path) {
    return List.of(path.toString().split("/", -1)).contains("..");
  }

  /** The file or directory that a request names. */
  Path path(String source) {
    if (source.indexOf('\0') >= 0 || climbs(Path.of(source))) {
      throw new Refusal(Refusal.FORBIDDEN, "a path with .. or a null character is not followed");
    }
    return checked(Path.of(source));
  }

  /** A path that leads into a named folder, links followed. Whether another exists is not told. */
  Path checked(Path path) {
    if (!isInside(path)) {
      throw new Refusal(
          Refusal.FORBIDDEN,
          Failures.oneLine(path.toString())
              + " is in none of the folders that faultline serve was started with");
    }
    return path;
  }

  private boolean isInside(Path path) {
    try {
      Path real = path.toRealPath();
      return !path.toString().equals("-")
          && roots.values().stream().anyMatch(real::startsWith)
          && (Files.isRegularFile(real) || Files.isDirectory(real));
    } catch (IOException e) {
      return false;
    }
  }

  /** Experiments, traces and finished work, down to three levels. */
  List<Entry> entries() throws IOException {
    List<Entry> found = new ArrayList<>();
    for (Path root : roots.keySet()) {
      Files.walkFileTree(root, Set.of(), DEPTH + 1, new Search(root, found));
    }
    return found.stream().distinct().sorted(Comparator.comparing(Entry::source)).toList();
  }

  private final class Search extends SimpleFileVisitor<Path> {
    private final Path root;
    private final List<Entry> found;
    private int lookedAt;

    Search(Path root, List<Entry> found) {
      this.root = root;
      this.found = found;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
      boolean below = !directory.equals(root);
      if (below && String.valueOf(directory.getFileName()).startsWith(".")) {
        return FileVisitResult.SKIP_SUBTREE;
      }
      Optional<Work> work = Work.in(directory);
      work.ifPresent(kind -> add(kind.word(), directory));
      return below && work.isPresent() ? FileVisitResult.SKIP_SUBTREE : next();
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
      if (isInside(file) && Files.isRegularFile(file)) {
        if (file.toString().endsWith(".conf")) {
          add("experiment", file);
        } else if (Traces.recognises(file)) {
          add("trace", file);
        }
      }
      return next();
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException e) {
      return next();
    }

    /** With a slash, so that it is taken for no preset and no option. */
    private void add(String kind, Path path) {
      String name = path.toString();
      found.add(new Entry(kind, name.matches("[^-].*/.*|/.*") ? name : "./" + name, ""));
    }

    private FileVisitResult next() {
      return ++lookedAt < MOST_LOOKED_AT ? FileVisitResult.CONTINUE : FileVisitResult.TERMINATE;
    }
  }
}
