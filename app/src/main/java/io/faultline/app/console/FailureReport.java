package io.faultline.app.console;

import io.faultline.config.ConfigError;
import io.faultline.config.Printable;
import io.faultline.study.output.Failures;
import io.faultline.study.output.UnwritableOutput;
import java.io.PrintWriter;
import picocli.CommandLine;

/** Prints an exception, and chooses the exit status. */
public final class FailureReport {

  private FailureReport() {}

  /**
   * Tells it on standard error.
   *
   * @param traces whether to print the stack trace as well
   * @return the exit code: 2 for an input that cannot be used, else 1
   */
  public static int report(Exception e, CommandLine commandLine, boolean traces) {
    PrintWriter err = commandLine.getErr();
    int exitCode = CommandLine.ExitCode.SOFTWARE;
    if (e instanceof ConfigError) {
      // Each further error of a list starts with its place.
      ("faultline: " + e.getMessage())
          .replaceAll("\n(?=(--\\w+ \\S+=.*|\\S.* line \\d+): )", "\nfaultline: ")
          .lines()
          .map(Printable::of)
          .forEach(err::println);
      exitCode = CommandLine.ExitCode.USAGE;
    } else if (e instanceof UnwritableOutput) {
      err.println("faultline: " + Failures.oneLine(e.getMessage()));
    } else {
      err.println("faultline: the run failed: " + Failures.describe(e));
    }
    if (traces) {
      e.printStackTrace(err);
    }
    err.flush();
    return exitCode;
  }

  /** Tells that the JVM's heap is too small. */
  public static int report(OutOfMemoryError e, CommandLine commandLine) {
    commandLine.getErr().println("faultline: the run failed: " + Failures.describe(e));
    commandLine.getErr().flush();
    return CommandLine.ExitCode.SOFTWARE;
  }
}
