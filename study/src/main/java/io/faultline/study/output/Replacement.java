package io.faultline.study.output;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * New result files for one directory. They are written under hidden names, and replace the old
 * files only when all of them are on the disk. An old file that has changed stops the replacement.
 * One that has no checksum is backed up, because it may have changed.
 */
public final class Replacement implements AutoCloseable {

  private static final Pattern INCOMPLETE = Pattern.compile("\\.(.+)\\.([0-9]{1,18})\\.incomplete");

  private final Path directory;
  private final @Nullable ResultFiles kind;
  private final Set<Path> files = new LinkedHashSet<>();

  /** Without a kind, the caller has checked the old files, and no checksums are recorded. */
  Replacement(Path directory, @Nullable ResultFiles kind) {
    this.directory = directory;
    this.kind = kind;
  }

  public static Replacement in(Path directory, ResultFiles kind) {
    return new Replacement(directory, kind);
  }

  public Path directory() {
    return directory;
  }

  /** Adds a file, and returns the path to which the caller must write its content. */
  public Path add(String name) throws IOException {
    ResultDirectory.createDirectories(directory);
    Path file = directory.resolve(name);
    files.add(file);
    return incomplete(file);
  }

  /** Adds texts by file name. Scripts become executable. */
  public void add(Map<String, String> texts) {
    try {
      for (Map.Entry<String, String> text : texts.entrySet()) {
        Path written = Files.writeString(add(text.getKey()), text.getValue());
        if (text.getValue().startsWith("#!")) {
          written.toFile().setExecutable(true, false);
        }
      }
    } catch (IOException e) {
      throw ResultDirectory.unwritable(directory, e);
    }
  }

  /** Where this process writes a file until it is complete. */
  static Path incomplete(Path file) {
    Path path =
        file.resolveSibling(
            "." + file.getFileName() + "." + ProcessHandle.current().pid() + ".incomplete");
    Leftovers.add(path);
    return path;
  }

  /**
   * Moves the files into place, in the order in which they were added.
   *
   * @param tell gets a line if old files were backed up
   * @throws UnwritableOutput if an old file has changed, or if the new ones cannot be stored
   */
  public void commit(Consumer<String> tell) {
    try {
      for (Path file : files) {
        force(incomplete(file));
      }
      if (kind == null) {
        moveAll();
      } else {
        replace(kind, tell);
      }
    } catch (IOException e) {
      throw ResultDirectory.unwritable(directory, e);
    }
    files.forEach(Replacement::removeAbandoned);
  }

  private void replace(ResultFiles results, Consumer<String> tell) throws IOException {
    Map<Path, Set<String>> after = new LinkedHashMap<>();
    Map<Path, Set<String>> during = new LinkedHashMap<>();
    List<Path> unverified = new ArrayList<>();
    for (Path file : files) {
      String hash = Checksums.sha256(incomplete(file));
      String old = Files.isRegularFile(file) ? Checksums.sha256(file) : "";
      after.put(file, Set.of(hash));
      during.put(file, new TreeSet<>(List.of(hash, old.isEmpty() ? hash : old)));
      if (Files.exists(file) && !old.equals(hash)) {
        ResultFiles.Origin origin = results.origin(file); // It may have changed during the work.
        if (!origin.mayReplace()) {
          throw new UnwritableOutput(
              "nothing was written, because the result" + origin.refusal(file));
        }
        if (origin == ResultFiles.Origin.UNVERIFIED) {
          unverified.add(file);
        }
      }
    }
    if (results == ResultFiles.ADVISE) { // Its files are never replaced, so they need no record.
      moveAll();
      return;
    }
    backUp(unverified, tell);
    Checksums checksums = results.checksums(files.iterator().next());
    store(checksums, during);
    moveAll();
    if (!during.equals(after)) {
      store(checksums, after);
    }
    removeAbandoned(checksums.path());
  }

  /** Backups are named as by {@code cp --backup=numbered}. Those of one result share a number. */
  private static void backUp(List<Path> old, Consumer<String> tell) throws IOException {
    if (old.isEmpty()) {
      return;
    }
    int number = freeNumber(old);
    for (Path file : old) {
      try {
        Files.createLink(backup(file, number), file);
      } catch (IOException | UnsupportedOperationException noHardLinks) {
        force(Files.copy(file, backup(file, number)));
      }
    }
    Path named = old.size() == 1 ? old.get(0) : old.get(0).resolveSibling("*");
    tell.accept(
        Failures.oneLine(
            "kept the earlier results as %s, because no checksum shows whether they were edited"
                .formatted(backup(named, number))));
  }

  /** The first name of a numbered backup that no file has. */
  public static Path nextBackup(Path file) {
    return backup(file, freeNumber(List.of(file)));
  }

  private static int freeNumber(List<Path> old) {
    int number = 1;
    while (hasBackup(old, number)) {
      number++;
    }
    return number;
  }

  private static boolean hasBackup(List<Path> old, int number) {
    return old.stream()
        .anyMatch(file -> Files.exists(backup(file, number), LinkOption.NOFOLLOW_LINKS));
  }

  private static Path backup(Path file, int number) {
    return file.resolveSibling(file.getFileName() + ".~" + number + "~");
  }

  private static void store(Checksums checksums, Map<Path, Set<String>> hashes) throws IOException {
    force(Files.writeString(incomplete(checksums.path()), checksums.with(hashes)));
    move(checksums.path());
  }

  private static void force(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  private void moveAll() throws IOException {
    for (Path file : files) {
      move(file);
    }
  }

  /** Without {@code ATOMIC_MOVE}, Java deletes the old file first. */
  static void move(Path file) throws IOException {
    Files.move(incomplete(file), file, StandardCopyOption.ATOMIC_MOVE);
  }

  /** Removes the incomplete versions of a file that killed processes have left. */
  private static void removeAbandoned(Path file) {
    File[] siblings = file.resolveSibling(".").toFile().listFiles();
    for (File sibling : Objects.requireNonNullElse(siblings, new File[0])) {
      Matcher name = INCOMPLETE.matcher(sibling.getName());
      if (name.matches()
          && name.group(1).equals(String.valueOf(file.getFileName()))
          && ProcessHandle.of(Long.parseLong(name.group(2))).isEmpty()) {
        sibling.delete();
      }
    }
  }

  /** Removes the new files unless they were committed. */
  @Override
  public void close() {
    files.forEach(file -> incomplete(file).toFile().delete());
  }
}
