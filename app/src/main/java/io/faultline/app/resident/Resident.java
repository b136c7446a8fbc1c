package io.faultline.app.resident;

import io.faultline.app.console.Verbosity;
import io.faultline.config.ConfigError;
import io.faultline.config.OwnClasses;
import io.faultline.study.output.Leftovers;
import io.faultline.trace.Pipes;
import io.faultline.trace.Traces;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import picocli.CommandLine.ExitCode;

/** Runs the commands of one slot, one at a time, on the thread that calls {@link #serve}. */
public final class Resident {

  private static final int IDLE_SECONDS =
      Integer.getInteger("faultline.resident.idle-seconds", 900);

  /** Only a collection releases the temporary files of traces, which are mapped into memory. */
  private static final int SECONDS_BEFORE_COLLECTION = 60;

  private static final long THREAD_END_MILLIS = 1000;

  private final Path slot;
  private final ToIntFunction<String[]> program;
  private final RandomAccessFile replies;
  private final Semaphore requests = new Semaphore(0);
  private final Relay out = new Relay(() -> reply("printed"));
  private final Relay err = new Relay(() -> {});
  private final PrintStream standardOutput = out.printing("stdout.encoding");
  private final PrintStream standardError = err.printing("stderr.encoding");

  /**
   * Opens a slot.
   *
   * @param program runs a command on the standard streams, and returns its exit status
   */
  public Resident(Path slot, ToIntFunction<String[]> program) throws IOException {
    this.slot = slot;
    this.program = program;
    this.replies = new RandomAccessFile(file("replies"), "rw");
  }

  /**
   * Serves until the JVM is idle, outdated or unfit for another command.
   *
   * @param newestBuild a file that changes with each build; it need not exist
   * @return the status with which the JVM must exit
   */
  public int serve(Path newestBuild) throws IOException, InterruptedException {
    URLConnection.setDefaultUseCaches("jar", false);
    Runtime.getRuntime().addShutdownHook(new Thread(Leftovers::delete, "leftovers"));
    Pipes.guardWith(this::giveBackIfNeededFor);
    Thread listener = new Thread(this::listen, "requests");
    listener.setDaemon(true);
    listener.start();
    List<Long> installed = modificationTimes(newestBuild);
    HeapShrinker heap = new HeapShrinker(Runtime.getRuntime()::totalMemory, System::gc);
    int idleSeconds = 0;
    while (true) {
      if (requests.tryAcquire(1, TimeUnit.SECONDS)) {
        idleSeconds = 0;
        OptionalInt last = answer(Request.read(slot.resolve("arguments")));
        if (last.isPresent()) {
          return last.getAsInt();
        }
        heap.shrinkIfGrown();
      } else if (++idleSeconds >= IDLE_SECONDS
          || !installed.equals(modificationTimes(newestBuild))) {
        return ExitCode.OK;
      } else if (idleSeconds == SECONDS_BEFORE_COLLECTION) {
        heap.shrink();
      }
    }
  }

  /** The pipe is opened for writing too, so that it does not end when a client leaves. */
  private void listen() {
    try (RandomAccessFile pipe = new RandomAccessFile(file("requests"), "rw")) {
      while (pipe.read() >= 0) {
        requests.release();
      }
    } catch (IOException e) {
      System.exit(ExitCode.SOFTWARE);
    }
  }

  /** These change with the build, and when the slot is deleted or gets another JVM. */
  private List<Long> modificationTimes(Path newestBuild) {
    String[] jars = System.getProperty("java.class.path", "").split(File.pathSeparator, -1);
    return Stream.concat(
            Stream.of(newestBuild.toFile(), file("pid")), Stream.of(jars).map(File::new))
        .map(File::lastModified)
        .toList();
  }

  /** Returns the command's exit status if the JVM must end with it. */
  private OptionalInt answer(Request request) throws IOException, InterruptedException {
    if (OwnProcess.isNeededBy(request.arguments())) {
      reply("declined");
      return OptionalInt.empty();
    }
    int status;
    try (ClientWatch watch = new ClientWatch(request.client());
        OutputStream toOut = new FileOutputStream(file("out"));
        OutputStream toErr = new FileOutputStream(file("err"))) {
      out.connect(toOut);
      err.connect(request.merged() ? toOut : toErr);
      List<Thread> before = threads();
      reply("accepted");
      status = run(request);
      // A failure, such as an OutOfMemoryError, can leave a class half initialized.
      if (status == ExitCode.SOFTWARE || !endsAllThreadsBut(before) || standardError.checkError()) {
        return OptionalInt.of(status);
      }
      forgetCommand();
    }
    reply("done " + status);
    return OptionalInt.empty();
  }

  private int run(Request request) {
    System.setOut(standardOutput);
    System.setErr(standardError);
    request.properties().forEach(System::setProperty);
    Leftovers.collect();
    try {
      return program.applyAsInt(request.arguments().toArray(String[]::new));
    } catch (RuntimeException | Error e) {
      Thread thread = Thread.currentThread();
      thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
      return ExitCode.SOFTWARE;
    }
  }

  /** Resets all static state that depends on a command or on the user's files. */
  private static void forgetCommand() throws IOException {
    Leftovers.delete();
    Traces.forget();
    OwnClasses.forget();
    Thread.currentThread().setContextClassLoader(OwnClasses.loader());
    Verbosity.reset();
  }

  /** An experiment can name standard input, which the arguments do not show. */
  private void giveBackIfNeededFor(Path input) {
    if (!OwnProcess.isNeededFor(input)) {
      return;
    }
    synchronized (out) {
      synchronized (err) {
        if (out.isWritten() || err.isWritten()) {
          throw new ConfigError(
              "the resident JVM cannot read "
                  + input
                  + ". Run the command with FAULTLINE_RESIDENT=0.");
        }
        Leftovers.delete();
        reply("declined");
        System.exit(ExitCode.OK);
      }
    }
  }

  private static List<Thread> threads() {
    Thread[] threads = new Thread[2 * Thread.activeCount() + 16];
    return Arrays.asList(threads).subList(0, Thread.enumerate(threads));
  }

  private static boolean endsAllThreadsBut(List<Thread> earlier) throws InterruptedException {
    for (Thread thread : threads()) {
      boolean isShared =
          thread instanceof ForkJoinWorkerThread worker
              && worker.getPool().equals(ForkJoinPool.commonPool());
      if (!isShared && !earlier.contains(thread)) {
        thread.join(THREAD_END_MILLIS);
        if (thread.isAlive()) {
          return false;
        }
      }
    }
    return ForkJoinPool.commonPool().isQuiescent();
  }

  private void reply(String line) {
    try {
      replies.write((line + "\n").getBytes(StandardCharsets.US_ASCII));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private File file(String name) {
    return slot.resolve(name).toFile();
  }
}
