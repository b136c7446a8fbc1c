package io.faultline.app.resident;

import io.faultline.app.console.ClassPathOption;
import io.faultline.trace.Pipes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Decides whether a command needs a process of its own. In doubt, it does. */
final class OwnProcess {

  private static final int MOST_FILES = 2000;
  private static final int MOST_LINKS = 40;

  private static final Pattern SPECIAL = Pattern.compile("/proc/.*|/dev/(?!null$|shm(/|$)).*");

  /**
   * Names, in a source or class file, of what uses the process's files or outlasts a class loader.
   * A jar's Class-Path leads to classes that are not examined.
   */
  private static final Pattern PROCESS_WIDE =
      Pattern.compile(
          "Process(Builder|Handle)|FileDescriptor|getRuntime|deleteOnExit|loadLibrary|Class-Path:"
              + "|set(Default|Propert)|clearProperty|getProperties|logback|util.logging|/dev/|/proc/"
              + "|System\\s*\\.\\s*(in\\b|console|load|\\*)|\\x01\\x00(\\x02in|\\x07console)");

  private OwnProcess() {}

  static boolean isNeededBy(List<String> arguments) {
    try {
      String before = "";
      for (String word : arguments) {
        for (String part : word.split("[=,:\"]", -1)) {
          if (isNeededFor(Path.of(part))) {
            return true;
          }
        }
        String[] option = word.split("=", 2);
        if ((ClassPathOption.isName(before) && isNeededByClasses(word))
            || (option.length == 2
                && ClassPathOption.isName(option[0])
                && isNeededByClasses(option[1]))) {
          return true;
        }
        before = word;
      }
      return isNeededByClasses(System.getenv().getOrDefault(ClassPathOption.VARIABLE, ""));
    } catch (IOException | UncheckedIOException | InvalidPathException e) {
      return true;
    }
  }

  /** Whether the file can be read only once, or is a different one for each process. */
  static boolean isNeededFor(Path file) {
    Path path = file.toAbsolutePath();
    try {
      for (int links = 0; links < MOST_LINKS; links++) {
        Path parent = path.getParent();
        if (SPECIAL.matcher(path.normalize().toString()).matches()
            || (parent != null
                && Files.exists(parent)
                && parent.toRealPath().startsWith("/proc"))) {
          return true;
        }
        if (!Files.isSymbolicLink(path)) {
          return Pipes.isPipe(file) && !path.startsWith("/dev/null");
        }
        path = path.resolveSibling(Files.readSymbolicLink(path));
      }
      return true;
    } catch (IOException e) {
      return true;
    }
  }

  private static boolean isNeededByClasses(String classPath) throws IOException {
    for (String entry : classPath.split(":", -1)) {
      if (entry.isEmpty()) {
        continue;
      }
      Path root = Path.of(entry.replaceFirst("\\*$", ""));
      List<Path> files;
      try (Stream<Path> all = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
        files = all.limit(MOST_FILES).toList();
      }
      if (files.size() == MOST_FILES || isNeededFor(root)) {
        return true;
      }
      for (Path file : files) {
        boolean isCode = file.equals(root) || file.toString().matches("(?is).*\\.(class|jar)");
        if (isCode && Files.isRegularFile(file) && isProcessWide(file)) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean isProcessWide(Path file) throws IOException {
    if (file.toString().matches("(?is).*\\.(java|class)")) {
      return isProcessWide(Files.newInputStream(file));
    }
    try (ZipFile jar = new ZipFile(file.toFile())) {
      if (jar.size() >= MOST_FILES) {
        return true;
      }
      for (ZipEntry entry : Collections.list(jar.entries())) {
        if (entry.getName().matches(".*\\.(class|MF)")
            && isProcessWide(jar.getInputStream(entry))) {
          return true;
        }
      }
      return false;
    }
  }

  private static boolean isProcessWide(InputStream code) throws IOException {
    try (code) {
      return PROCESS_WIDE
          .matcher(new String(code.readAllBytes(), StandardCharsets.ISO_8859_1))
          .find();
    }
  }
}
