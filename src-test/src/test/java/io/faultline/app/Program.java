package io.faultline.app;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The program in a process of its own. */
public final class Program implements AutoCloseable {

  /** The variable that has the password of key stores, and what it is here. */
  public static final String KEY_STORE_PASSWORD = "KEY_STORE_PASSWORD";

  public static final String PASSWORD = "of-the-tests";

  /** The variable that keeps the user's key out of the real home directory. */
  public static final String CONFIGURATION = "XDG_CONFIG_HOME";

  static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();

  private static final String SECOND_COMPILER = "-XX:TieredStopAtLevel=4";

  /**
   * Options for a JVM that lives for seconds. Few repay the second compiler. Huge pages save a
   * tenth of the time where a host has them.
   */
  public static final List<String> SHORT_LIVED =
      List.of(
          "-XX:+UseSerialGC",
          "-XX:+IgnoreUnrecognizedVMOptions",
          "-Xlog:disable",
          "-XX:+UseTransparentHugePages",
          "-XX:TieredStopAtLevel=1",
          "-XX:C1MaxRecursiveInlineLevel=16"); // The event hash nests method handles.

  /** Options to add for a long run: the second compiler, tuned as pom.xml tunes it for this JVM. */
  public static final List<String> OPTIMIZING =
      Stream.concat(
              Stream.of(SECOND_COMPILER),
              ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                  .filter(
                      option ->
                          option.matches("-XX:[-+]?\\w*(Tier\\d|Trap|Inline|Loop|SuperWord).*")))
          .toList();

  private static final long PATIENCE_SECONDS = 300;

  private final Process process;
  private final Path log;

  private Program(Process process, Path log) {
    this.process = process;
    this.log = log;
  }

  /**
   * Starts it.
   *
   * @param log where it writes what it says
   */
  public static Program start(Path log, String... arguments) {
    return start(log, List.of(), arguments);
  }

  /**
   * Starts it.
   *
   * @param log where it writes what it says
   * @param jvm options of the JVM's
   */
  public static Program start(Path log, List<String> jvm, String... arguments) {
    return start(log, builder(jvm, arguments));
  }

  /** Starts it with a limit on the size of its files, which acts like a full disk. */
  public static Program withFileLimit(Path log, int kibibytes, String... arguments) {
    ProcessBuilder builder = builder(List.of("-XX:-UsePerfData"), arguments);
    builder
        .command()
        .addAll(0, List.of("sh", "-c", "ulimit -f " + 2 * kibibytes + "; exec \"$@\"", "sh"));
    return start(log, builder);
  }

  /** Starts it with a command of the caller's. */
  public static Program start(Path log, ProcessBuilder builder) {
    try {
      return new Program(
          builder
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
              .start(),
          log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** What starts it, for those who read and write its streams themselves. */
  public static ProcessBuilder builder(List<String> jvm, String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(JAVA);
    command.addAll(SHORT_LIVED);
    if (!jvm.contains(SECOND_COMPILER)) { // on JDK 17, an archive slows down optimized code
      command.addAll(LibraryArchive.options());
    }
    command.addAll(jvm);
    command.add("-cp");
    command.add(
        LibraryArchive.classPath()
            .filter(entry -> !entry.endsWith("test-classes")) // it logs as it does for its users
            .collect(Collectors.joining(File.pathSeparator)));
    command.add("io.faultline.app.Main");
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put(KEY_STORE_PASSWORD, PASSWORD);
    builder.environment().put(CONFIGURATION, configuration().toString());
    return builder;
  }

  /** The configuration directory of all programs that the tests start, which so share a key. */
  public static Path configuration() {
    try {
      return Files.createDirectories(
          Path.of("target", "configuration-" + System.getProperty("user.name")).toAbsolutePath());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** What it has said. */
  public String said() {
    try {
      return Files.exists(log) ? Files.readString(log) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** How often it has begun a point, which it says with {@code -v}. */
  public int begun() {
    return (int) said().lines().filter(line -> line.matches(".* started run \\d+")).count();
  }

  /** Waits until it has ended. */
  public int exitCode() throws InterruptedException {
    return exitCode(Duration.ofSeconds(PATIENCE_SECONDS));
  }

  /** Waits until it has ended. After the given time, it counts as hung. */
  public int exitCode(Duration patience) throws InterruptedException {
    if (!process.waitFor(patience.toSeconds(), TimeUnit.SECONDS)) {
      throw new AssertionError("it does not end; it has said\n" + said());
    }
    return process.exitValue();
  }

  /** Waits until something is so, and fails if it ends before. */
  public void until(BooleanSupplier reached) throws InterruptedException {
    long givenUpAt = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
    while (!reached.getAsBoolean()) {
      if (process.waitFor(20, TimeUnit.MILLISECONDS) || System.nanoTime() > givenUpAt) {
        if (reached.getAsBoolean()) {
          return;
        }
        throw new AssertionError("it has ended too early, or hangs; it has said\n" + said());
      }
    }
  }

  /** The CPU time that it has used, in user space and in the kernel. */
  public Duration cpuTime() {
    return process.info().totalCpuDuration().orElseThrow();
  }

  /** {@code kill -9}. */
  public void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  /** Sends a signal, such as {@code STOP}. */
  public void signal(String name) throws IOException, InterruptedException {
    new ProcessBuilder("kill", "-" + name, String.valueOf(process.pid())).start().waitFor();
  }

  @Override
  public void close() throws InterruptedException {
    kill();
  }
}
