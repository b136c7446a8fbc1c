package io.faultline.architecture;

import io.faultline.config.OwnClasses;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * A program that was written for a release.
 *
 * @param promised the jar {@code VERSION-COMMIT.jar} with the stable classes of that release
 */
record FrozenClient(Path promised) {

  static final Path PROMISED = Path.of("src/test/resources/released/promised");
  private static final Path CLIENTS = Path.of("src/test/resources/released/clients");

  /** Opening the other libraries would take most of the compiler's time. */
  private static final String CLASS_PATH =
      Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
          .filter(
              entry ->
                  !entry.endsWith(".jar")
                      || String.valueOf(Path.of(entry).getFileName())
                          .matches(
                              "(faultline|akka-actor|scala-library|assertj|jackson|jspecify).*"))
          .collect(Collectors.joining(File.pathSeparator));

  static List<FrozenClient> all() throws IOException {
    try (Stream<Path> jars = Files.list(PROMISED)) {
      return jars.sorted().map(FrozenClient::new).toList();
    }
  }

  /** Checks the programs that need Java 21, and prints their commits. */
  public static void main(String[] scratch) throws IOException {
    for (FrozenClient client : all()) {
      if (Files.exists(client.sources().resolve("Patterns.java"))) {
        client.check("Patterns", Path.of(scratch[0], client.commit()));
        System.out.println("checked " + client.commit());
      }
    }
  }

  private String commit() {
    return promised.toString().replaceAll(".*-|\\.jar$", "");
  }

  private Path sources() {
    return CLIENTS.resolve(commit());
  }

  /**
   * Compiles a program against today's classes, which checks its source. Then it compiles the
   * program against its release, and runs that code on today's classes.
   */
  void check(String program, Path scratch) throws IOException {
    compile(program, CLASS_PATH, scratch.resolve("today"));
    Path old = compile(program, promised + File.pathSeparator + CLASS_PATH, scratch.resolve("old"));
    try (URLClassLoader loader =
        new URLClassLoader(new URL[] {old.toUri().toURL()}, getClass().getClassLoader())) {
      OwnClasses.using(loader, () -> run(loader, program));
    }
  }

  private Path compile(String program, String classPath, Path classes) {
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                errors,
                errors,
                "-proc:none",
                "-cp",
                classPath,
                "-sourcepath",
                sources().toString(),
                "-d",
                classes.toString(),
                sources().resolve(program + ".java").toString());
    if (status != 0) {
      throw new AssertionError(errors.toString(Charset.defaultCharset()));
    }
    return classes;
  }

  private Class<?> run(ClassLoader loader, String program) {
    try {
      Class<?> main = loader.loadClass(program);
      Object arguments = new String[] {CLIENTS.resolve("scan.conf").toString()};
      main.getMethod("main", String[].class).invoke(null, arguments);
      return main;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(program + " of " + commit() + " has failed", e);
    }
  }
}
