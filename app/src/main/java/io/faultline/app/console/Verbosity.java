package io.faultline.app.console;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;

/** How much is said on standard error; every command has these options. */
public final class Verbosity {

  private static final String TRACES = "--verbose";

  /** Everything the program and the machine log is below this name. */
  private static final String PROJECT = "io.faultline";

  @Option(
      names = "-v",
      scope = ScopeType.INHERIT,
      description =
          "Log the phases of a run. Use -vv to also log every decision of the emulated kernel.")
  @SuppressWarnings("UnusedMethod") // picocli calls it
  void log(boolean[] times) {
    if (LoggerFactory.getLogger(PROJECT) instanceof Logger logger) {
      logger.setLevel(times.length > 1 ? Level.DEBUG : Level.INFO);
    }
  }

  @Option(
      names = TRACES,
      scope = ScopeType.INHERIT,
      description = "Print the stack trace of a failure.")
  @SuppressWarnings("UnusedVariable") // asked of the parse result: a failure knows no command
  private boolean traces;

  /**
   * Reads the settings of the log. To be called before there are machines on several threads: while
   * one of them does it, the others are told that everything is to be logged.
   */
  public static void beginLogging() {
    LoggerFactory.getILoggerFactory();
  }

  /** Undoes {@code -v}. */
  public static void reset() {
    if (LoggerFactory.getLogger(PROJECT) instanceof Logger logger) {
      logger.setLevel(null);
    }
  }

  /** Whether the user wants stack traces. */
  public static boolean traces(ParseResult parsed) {
    for (ParseResult level = parsed; level != null; level = level.subcommand()) {
      if (level.matchedOptionValue(TRACES, false)) {
        return true;
      }
    }
    return false;
  }

  /** Whether the log is quiet, so that a progress line has standard error for itself. */
  static boolean quiet() {
    return !LoggerFactory.getLogger(PROJECT).isInfoEnabled();
  }
}
