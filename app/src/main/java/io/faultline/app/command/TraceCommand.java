package io.faultline.app.command;

import io.faultline.config.ConfigError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Records a program with {@code tools/trace/trace}.
 *
 * <p>The launcher normally executes that script directly, because a JVM in between would change the
 * program's locale, signals and open files. This class supplies the help and the completion, and
 * starts the script when Faultline is run without the launcher.
 */
@Command(
    name = TraceCommand.NAME,
    description = {
      "Record the memory accesses of a program.",
      "",
      "Runs the program under Valgrind and writes a trace for 'run', 'curve' and"
          + " 'advise'. Threads and child processes are included. Standard input, standard"
          + " output and signals are passed through. Requires x86-64 Linux, valgrind and"
          + " gcc. See docs/trace.md.",
      "",
      "The program runs once, unless you pass --twice. Without --seconds or --twice, the system"
          + " time is measured and the user time is estimated."
    },
    sortOptions = false,
    showEndOfOptionsDelimiterInUsageHelp = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:The program was recorded and exited with status 0.",
      "2:The program could not be recorded, or it exited with status 2.",
      "other:The exit status of the program, or 128 plus the number of the signal"
          + " that killed it."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  faultline trace -- sort -n numbers.txt",
      "  faultline trace --out build.trace --seconds 1.5 -- gcc -c main.c"
    })
public final class TraceCommand implements Callable<Integer> {

  static final String NAME = "trace";

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description =
          "Write the trace to FILE, which must not exist. Default: PROGRAM.trace in the"
              + " current directory.")
  private @Nullable String out;

  @Option(
      names = "--seconds",
      paramLabel = "SECONDS",
      description = "Scale the trace to this CPU time (user plus sys of an untraced run).")
  private @Nullable String seconds;

  @Option(
      names = "--twice",
      description =
          "If the program succeeds, run it again without Valgrind to measure its CPU time. All of"
              + " its output and its changes to files happen twice. The exit status is that of the"
              + " last run.")
  private boolean twice;

  @Option(names = "--once", description = "Run the program once. This is the default.")
  private boolean once;

  @Option(
      names = "--cached-files",
      description =
          "Treat all files as already cached, so that the replay neither reads them nor"
              + " charges them.")
  private boolean cachedFiles;

  @Option(
      names = "--every",
      description = "Record every page access. The trace is 3 to 50 times larger.")
  private boolean every;

  @Option(
      names = "--small",
      description =
          "Record fewer accesses. The trace is smaller, and counters can be off by a few"
              + " percent, or by a third if the program thrashes.")
  private boolean small;

  @Parameters(
      arity = "1..*",
      paramLabel = "COMMAND",
      description = "The program and its arguments.")
  private List<String> command = new ArrayList<>();

  /** Leaves everything after the traced program's name to that program. */
  public static void passOptionsToProgram(CommandLine program) {
    CommandLine trace = program.getSubcommands().get(NAME);
    if (trace != null) {
      trace.setStopAtPositional(true);
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path script = Path.of(System.getProperty("faultline.home", "."), "tools", "trace", "trace");
    if (!Files.isRegularFile(script)) {
      throw new ConfigError("cannot find " + script + ". Start Faultline with its launcher.");
    }
    List<String> words = new ArrayList<>(List.of("sh", script.toString()));
    if (out != null) {
      Collections.addAll(words, "--out", out);
    }
    if (seconds != null) {
      Collections.addAll(words, "--seconds", seconds);
    }
    if (twice) {
      words.add("--twice");
    }
    if (once) {
      words.add("--once");
    }
    if (cachedFiles) {
      words.add("--cached-files");
    }
    if (every) {
      words.add("--every");
    }
    if (small) {
      words.add("--small");
    }
    words.add("--");
    words.addAll(command);
    Process recorder = new ProcessBuilder(words).inheritIO().start();
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> {
                  recorder.destroy();
                  recorder.onExit().join();
                }));
    return recorder.waitFor();
  }
}
