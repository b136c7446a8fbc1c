package io.faultline.config;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringTokenizer;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The user's class path as files from which another process loads the same classes and resources. A
 * jar stays as it is, a directory becomes a jar of only the {@link NeededFiles}, and all source
 * files become one file with their text and their compiled classes. The same input always gives the
 * same bytes.
 */
public final class ClassPathCopy {

  private static final LocalDateTime NO_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

  /** Writes a file, and leaves the stream open. */
  @FunctionalInterface
  public interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  /**
   * One file of the copy.
   *
   * @param name what the user calls its origin
   * @param isJar false for the source files
   */
  public record Part(String name, boolean isJar, Content content) {}

  private ClassPathCopy() {}

  /**
   * The parts of this process's class path, in the order in which they are searched.
   *
   * @param classNames the classes that the other process will select
   * @param withheld what is not copied from a directory even if a class declares it
   */
  public static List<Part> parts(Collection<String> classNames, Predicate<Path> withheld)
      throws IOException {
    if (!(OwnClasses.loader() instanceof OwnClassLoader own)) {
      return List.of();
    }
    List<Part> parts = new ArrayList<>();
    if (!own.compiled.isEmpty()) {
      String names =
          own.compiled.values().stream()
              .map(each -> nameOf(each.source()))
              .distinct()
              .collect(Collectors.joining(", "));
      parts.add(new Part(names, false, out -> writeSources(own.compiled, out)));
    }
    Set<Path> libraries = new LinkedHashSet<>();
    for (URL library : own.getURLs()) {
      try {
        addWithReferences(Path.of(library.toURI()), libraries);
      } catch (URISyntaxException e) {
        throw new IOException(e);
      }
    }
    List<String> roots = new ArrayList<>(classNames);
    roots.addAll(own.compiled.keySet()); // An older Java compiles all of them again.
    NeededFiles needed = new NeededFiles(own, roots);
    for (Path library : libraries) {
      Content content =
          Files.isDirectory(library)
              ? contentOf(library, needed, withheld)
              : out -> Files.copy(library, out);
      parts.add(new Part(library.toString(), true, content));
    }
    return parts;
  }

  private static String nameOf(SourceFile source) {
    return String.valueOf(source.path().getFileName());
  }

  /** A jar's manifest can extend the class path. */
  private static void addWithReferences(Path library, Set<Path> libraries) throws IOException {
    if (!Files.exists(library) || !libraries.add(library) || Files.isDirectory(library)) {
      return;
    }
    String references;
    try (JarFile jar = new JarFile(library.toFile())) {
      Manifest manifest = jar.getManifest();
      references =
          manifest == null
              ? null
              : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
    }
    StringTokenizer each = new StringTokenizer(references == null ? "" : references);
    while (each.hasMoreTokens()) {
      String reference = each.nextToken();
      Path file;
      try {
        file = Path.of(library.toUri().resolve(reference));
      } catch (RuntimeException notAFileUri) {
        file = library.resolveSibling(reference);
      }
      if (Files.isDirectory(file) == (reference.endsWith("/") || reference.equals("."))) {
        addWithReferences(file.normalize(), libraries);
      }
    }
  }

  private static Content contentOf(Path directory, NeededFiles needed, Predicate<Path> withheld)
      throws IOException {
    Selection selection = new Selection(needed, withheld);
    selection.add(directory, "");
    return out -> {
      try (ZipOutputStream zip =
          new ZipOutputStream(out) {
            @Override
            public void close() throws IOException {
              finish();
              def.end();
            }
          }) {
        begin(zip, LeftOutFiles.ENTRY);
        zip.write(LeftOutFiles.entry(selection.leftOut));
        for (Map.Entry<String, Path> each : selection.entries.entrySet()) {
          begin(zip, each.getKey());
          if (!each.getKey().endsWith("/")) {
            Files.copy(each.getValue(), zip);
          }
        }
      }
    };
  }

  private static void begin(ZipOutputStream zip, String name) throws IOException {
    ZipEntry entry = new ZipEntry(name);
    entry.setTimeLocal(NO_TIME);
    zip.putNextEntry(entry);
  }

  /** Divides a directory. It enters only those directories below which something is needed. */
  private static final class Selection {
    private final SortedMap<String, Path> entries = new TreeMap<>();
    private final List<String> leftOut = new ArrayList<>();
    private final NeededFiles needed;
    private final Predicate<Path> withheld;

    Selection(NeededFiles needed, Predicate<Path> withheld) {
      this.needed = needed;
      this.withheld = withheld;
    }

    void add(Path directory, String prefix) throws IOException {
      List<Path> files;
      try (Stream<Path> all = Files.list(directory)) {
        files = all.filter(Files::isReadable).toList();
      }
      for (Path file : files) {
        boolean isDirectory = Files.isDirectory(file);
        String name = prefix + file.getFileName() + (isDirectory ? "/" : "");
        boolean wanted =
            isDirectory ? needed.hasBelow(name) : needed.has(name) && Files.isRegularFile(file);
        if (!wanted || withheld.test(file)) {
          leftOut.add(name);
        } else {
          entries.put(name, file);
          if (isDirectory) {
            add(file, name);
          }
        }
      }
    }
  }

  /** The text goes along because a fingerprint is computed from it. */
  private static void writeSources(Map<String, OwnClassLoader.Compiled> classes, OutputStream to)
      throws IOException {
    Map<SourceFile, Map<String, byte[]>> sources = new LinkedHashMap<>();
    classes.forEach(
        (name, each) ->
            sources
                .computeIfAbsent(each.source(), first -> new TreeMap<>())
                .put(name, each.code()));
    DataOutputStream out = new DataOutputStream(to);
    out.writeInt(Runtime.version().feature());
    out.writeInt(sources.size());
    for (Map.Entry<SourceFile, Map<String, byte[]>> source : sources.entrySet()) {
      out.writeUTF(nameOf(source.getKey()));
      write(source.getKey().text().getBytes(StandardCharsets.UTF_8), out);
      out.writeInt(source.getValue().size());
      for (Map.Entry<String, byte[]> each : source.getValue().entrySet()) {
        out.writeUTF(each.getKey());
        write(each.getValue(), out);
      }
    }
    out.flush();
  }

  private static void write(byte[] bytes, DataOutputStream out) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  /**
   * A new loader for the parts of another process's class path.
   *
   * @param behind this process's own loader, whose class path is searched after those parts
   * @throws ConfigError if the classes need a newer Java
   */
  public static URLClassLoader loader(Optional<Path> sources, List<Path> jars, ClassLoader behind)
      throws IOException {
    SortedMap<String, OwnClassLoader.Compiled> classes =
        sources.isPresent() ? readSources(sources.get(), jars) : new TreeMap<>();
    List<URL> urls = new ArrayList<>();
    for (Path jar : jars) {
      urls.add(jar.toUri().toURL());
    }
    if (!(behind instanceof OwnClassLoader own)) {
      return new OwnClassLoader("", urls, classes, behind, LeftOutFiles.of(jars));
    }
    try (URLClassLoader copied = new URLClassLoader(urls.toArray(URL[]::new), null)) {
      own.compiled.forEach(
          (name, code) -> {
            if (copied.findResource(OwnClassLoader.fileOf(name)) == null) {
              classes.putIfAbsent(name, code);
            }
          });
    }
    urls.addAll(List.of(own.getURLs()));
    return new OwnClassLoader(own.classPath, urls, classes, own.getParent(), LeftOutFiles.of(jars));
  }

  private static SortedMap<String, OwnClassLoader.Compiled> readSources(Path file, List<Path> jars)
      throws IOException {
    SortedMap<String, OwnClassLoader.Compiled> classes = new TreeMap<>();
    List<SourceFile> sources = new ArrayList<>();
    int java;
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
      java = in.readInt();
      for (int files = in.readInt(); files > 0; files--) {
        SourceFile source =
            new SourceFile(
                Path.of(in.readUTF()),
                new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8));
        sources.add(source);
        for (int left = in.readInt(); left > 0; left--) {
          classes.put(
              in.readUTF(), new OwnClassLoader.Compiled(in.readNBytes(in.readInt()), source));
        }
      }
    }
    if (java <= Runtime.version().feature()) {
      return classes;
    }
    if (ModuleLayer.boot().findModule("jdk.compiler").isEmpty()) {
      throw new ConfigError(
          "Java %d compiled the classes, but this is Java %d without a compiler"
              .formatted(java, Runtime.version().feature()));
    }
    return SourceCompiler.compile(sources, jars);
  }
}
