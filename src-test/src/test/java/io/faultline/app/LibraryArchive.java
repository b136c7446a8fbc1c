package io.faultline.app;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A class data archive of the jars, which shortens the start of each JVM of the slow tests. It pays
 * only for many starts, so it is created only if {@code -Dfaultline.test.archive} names a
 * directory.
 */
final class LibraryArchive {

  private static final String DIRECTORY = System.getProperty("faultline.test.archive", "");

  private LibraryArchive() {}

  /** The tests' class path. The archived jars must come first. */
  static Stream<String> classPath() {
    return Arrays.stream(System.getProperty("java.class.path", "").split(File.pathSeparator, -1))
        .filter(entry -> !entry.isEmpty())
        .sorted(Comparator.comparing(entry -> !DIRECTORY.isEmpty() && !isJar(entry)));
  }

  static String joined(Stream<String> entries) {
    return entries.collect(Collectors.joining(File.pathSeparator));
  }

  /** The options with which a JVM uses the archive. */
  static synchronized List<String> options() {
    if (DIRECTORY.isEmpty()) {
      return List.of();
    }
    Path archive = Path.of(DIRECTORY, "libraries.jsa").toAbsolutePath();
    if (!Files.exists(archive)) {
      create(archive);
    }
    return List.of("-XX:SharedArchiveFile=" + archive);
  }

  private static void create(Path archive) {
    try {
      Path work = Files.createTempDirectory(Path.of(DIRECTORY), "archive").toAbsolutePath();
      java(
          work,
          "-XX:DumpLoadedClassList=classes",
          "-cp",
          joined(classPath()),
          ArchiveTraining.class.getName());
      java(
          work,
          "-Xshare:dump",
          "-XX:SharedClassListFile=classes",
          "-XX:SharedArchiveFile=" + archive,
          "-cp",
          joined(classPath().filter(LibraryArchive::isJar)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void java(Path work, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(Program.JAVA));
    command.addAll(Program.SHORT_LIVED);
    command.addAll(List.of(arguments));
    Path log = work.resolve("log");
    Process process =
        new ProcessBuilder(command)
            .directory(work.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      if (process.waitFor() != 0) {
        throw new IOException("cannot create the archive: " + Files.readString(log));
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }

  private static boolean isJar(String entry) {
    return entry.endsWith(".jar");
  }
}
