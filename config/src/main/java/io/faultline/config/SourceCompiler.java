package io.faultline.config;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/** Compiles the source files of the user's class path in memory, with the JDK's compiler. */
final class SourceCompiler {

  private static final int MOST_ERRORS = 10;

  /** Without {@code --release}, which needs a file that Java runtimes do not have. */
  private static final List<String> OPTIONS = List.of("-g", "-proc:none", "-nowarn");

  private SourceCompiler() {}

  /**
   * The classes by their binary names.
   *
   * @param libraries jars and directories that the sources may use besides Faultline
   * @throws ConfigError with one line for each error of the compiler
   */
  static SortedMap<String, OwnClassLoader.Compiled> compile(
      List<SourceFile> files, List<Path> libraries) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
    SortedMap<String, OwnClassLoader.Compiled> classes = new TreeMap<>();
    boolean succeeded;
    try (StandardJavaFileManager standard =
        compiler.getStandardFileManager(diagnostics, Locale.ROOT, StandardCharsets.UTF_8)) {
      standard.setLocation(StandardLocation.CLASS_PATH, classPath(libraries));
      standard.setLocation(StandardLocation.SOURCE_PATH, List.of());
      List<Source> sources = files.stream().map(Source::new).toList();
      succeeded =
          compiler
              .getTask(
                  Writer.nullWriter(),
                  new InMemory(standard, classes),
                  diagnostics,
                  OPTIONS,
                  null,
                  sources)
              .call();
    } catch (IOException | RuntimeException e) {
      throw new ConfigError(crashed(files), e);
    }
    if (!succeeded) {
      throw new ConfigError(errors(files, diagnostics));
    }
    for (SourceFile file : files) {
      if (classes.values().stream().noneMatch(each -> each.source().equals(file))) {
        throw new ConfigError(file.path() + " declares no class");
      }
    }
    return classes;
  }

  private static List<File> classPath(List<Path> libraries) {
    List<File> entries = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path", "").split(File.pathSeparator, -1)) {
      if (!entry.isEmpty()) {
        entries.add(new File(entry));
      }
    }
    libraries.forEach(library -> entries.add(library.toFile()));
    return entries;
  }

  private static String errors(
      List<SourceFile> files, DiagnosticCollector<JavaFileObject> diagnostics) {
    List<String> lines =
        diagnostics.getDiagnostics().stream()
            .filter(each -> each.getKind() == Diagnostic.Kind.ERROR)
            .map(SourceCompiler::line)
            .distinct()
            .toList();
    if (lines.isEmpty()) {
      return crashed(files);
    }
    return lines.stream().limit(MOST_ERRORS).collect(Collectors.joining("\n"))
        + (lines.size() > MOST_ERRORS ? "\nFurther errors are not shown." : "");
  }

  private static String line(Diagnostic<? extends JavaFileObject> error) {
    String place = error.getSource() == null ? "" : error.getSource().getName();
    String line = error.getLineNumber() > 0 ? ":" + error.getLineNumber() : "";
    String message =
        error
            .getMessage(Locale.ROOT)
            .strip()
            .replaceAll("\\s*\\R\\s*", "; ")
            .replaceAll("\\s+", " ");
    return ((place.isEmpty() ? "" : place + line + ": ") + message).replaceAll("\\p{Cntrl}", "?");
  }

  private static String crashed(List<SourceFile> files) {
    return "the Java compiler failed on "
        + files.stream().map(file -> file.path().toString()).collect(Collectors.joining(", "))
        + "; run javac to see why";
  }

  private static final class Source extends SimpleJavaFileObject {

    private final SourceFile file;

    Source(SourceFile file) {
      super(file.path().toUri(), Kind.SOURCE);
      this.file = file;
    }

    @Override
    public String getName() {
      return file.path().toString();
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
      return file.text();
    }

    /** Any public class may be in any file, as with {@code java Mine.java}. */
    @Override
    public boolean isNameCompatible(String simpleName, Kind wanted) {
      return wanted == Kind.SOURCE && !simpleName.endsWith("-info");
    }
  }

  private static final class InMemory extends ForwardingJavaFileManager<JavaFileManager> {

    private final Map<String, OwnClassLoader.Compiled> classes;

    InMemory(JavaFileManager standard, Map<String, OwnClassLoader.Compiled> classes) {
      super(standard);
      this.classes = classes;
    }

    @Override
    public JavaFileObject getJavaFileForOutput(
        Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
      SourceFile source = ((Source) sibling).file;
      return new SimpleJavaFileObject(URI.create("memory:/class"), kind) {
        @Override
        public OutputStream openOutputStream() {
          return new ByteArrayOutputStream() {
            @Override
            public void close() {
              classes.put(className, new OwnClassLoader.Compiled(toByteArray(), source));
            }
          };
        }
      };
    }
  }
}
