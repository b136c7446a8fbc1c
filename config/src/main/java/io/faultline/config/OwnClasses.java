package io.faultline.config;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.ZipException;

/**
 * Loads the user's own classes and resources, such as a heuristic that an experiment names. Like
 * the JVM's class path, this one belongs to the process and is set before any machine starts.
 */
public final class OwnClasses {

  private static final ClassLoader BUNDLED =
      Objects.requireNonNull(OwnClasses.class.getClassLoader());
  private static final AtomicReference<ClassLoader> LOADER = new AtomicReference<>(BUNDLED);

  private OwnClasses() {}

  /** Looks in the JVM's class path first, and then in the user's. */
  public static ClassLoader loader() {
    return Objects.requireNonNull(LOADER.get());
  }

  /**
   * Checks the user's class path and makes {@link #loader} use it.
   *
   * @param source the option or variable that gave the class path, for messages
   * @param classPath jars, directories and wildcards, as for {@code java -cp}; may be empty
   * @throws ConfigError if an entry cannot be used, which a class loader would silently ignore
   */
  public static void use(String source, String classPath) {
    List<URL> urls = new ArrayList<>();
    for (String entry : classPath.split(File.pathSeparator, -1)) {
      try {
        for (Path file : files(source, entry)) {
          urls.add(file.toFile().getCanonicalFile().toURI().toURL());
        }
      } catch (ZipException e) {
        throw new ConfigError(neitherJarNorDirectory(source, entry), e);
      } catch (IOException | InvalidPathException e) {
        throw new ConfigError(source + ": cannot read " + entry + ": " + e.getMessage(), e);
      }
    }
    LOADER.set(urls.isEmpty() ? BUNDLED : new URLClassLoader(urls.toArray(URL[]::new), BUNDLED));
  }

  private static List<Path> files(String source, String entry) throws IOException {
    if (entry.isEmpty()) {
      return List.of();
    }
    if (entry.equals("*") || entry.endsWith("/*")) {
      return jarsIn(source, entry.substring(0, entry.length() - 1));
    }
    Path file = Path.of(entry);
    if (!Files.exists(file)) {
      throw new ConfigError(source + ": no such file or directory: " + entry);
    }
    checkReadable(source, file);
    if (Files.isRegularFile(file)) {
      new JarFile(file.toFile()).close();
    } else if (!Files.isDirectory(file)) {
      throw new ConfigError(neitherJarNorDirectory(source, entry));
    }
    return List.of(file);
  }

  private static List<Path> jarsIn(String source, String name) throws IOException {
    Path directory = Path.of(name);
    if (!Files.isDirectory(directory)) {
      throw new ConfigError(source + ": no such directory: " + name);
    }
    checkReadable(source, directory);
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().matches("(?s).*\\.(jar|JAR)")).sorted().toList();
    }
  }

  private static void checkReadable(String source, Path file) {
    if (!Files.isReadable(file)) {
      throw new ConfigError(source + ": permission denied: " + file);
    }
  }

  private static String neitherJarNorDirectory(String source, String entry) {
    return source + ": " + entry + " is neither a jar nor a directory";
  }
}
