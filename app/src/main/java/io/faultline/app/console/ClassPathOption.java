package io.faultline.app.console;

import io.faultline.config.ConfigError;
import io.faultline.config.OwnClasses;
import io.faultline.config.StuckCalls;
import java.io.File;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;

/** The option that says where the user's own classes are. Every command has it. */
public final class ClassPathOption {

  private static final String SHORT = "-cp";
  private static final String LONG = "--class-path";
  private static final Map<String, String> LONG_LIVED = Map.of("node", "node", "serve", "server");

  /** The environment variable that applies without the option. */
  public static final String VARIABLE = "FAULTLINE_CLASSPATH";

  @Option(
      names = {SHORT, LONG},
      scope = ScopeType.INHERIT,
      paramLabel = "PATH",
      description =
          "Load your own classes from these .java files, jars and directories, separated by colons."
              + " Default: $FAULTLINE_CLASSPATH.")
  @SuppressWarnings("UnusedVariable") // read from the parse result, which has both occurrences
  private @Nullable String path;

  /**
   * Passes the user's class path to {@link OwnClasses}, and to the libraries that this thread
   * starts.
   *
   * @throws ConfigError if an entry cannot be used
   */
  public static void apply(ParseResult command) {
    boolean isShort =
        command.originalArgs().stream()
            .anyMatch(word -> word.equals(SHORT) || word.startsWith(SHORT + "="));
    String option = isShort ? SHORT : LONG;
    OwnClasses.use(typed(command).isPresent() ? option : VARIABLE, inUse(command).orElse(""));
    Thread.currentThread().setContextClassLoader(OwnClasses.loader());
    StuckCalls.reportTo(call -> askForRestart(command, call));
  }

  /** Any other command ends a stuck thread by ending itself. */
  private static void askForRestart(ParseResult command, String call) {
    String process = LONG_LIVED.get(command.commandSpec().name());
    if (process != null) {
      PrintWriter err = command.commandSpec().commandLine().getErr();
      err.println("faultline: " + call + ". The " + process + " needs a restart to end it.");
      err.flush();
    }
  }

  /** The user's class path: from the option, before and after the command, or the environment. */
  public static Optional<String> inUse(ParseResult command) {
    return typed(command)
        .or(() -> Optional.ofNullable(System.getenv(VARIABLE)).filter(path -> !path.isEmpty()));
  }

  /** The option as it was typed, for another command; empty if it was not. */
  public static List<String> words(ParseResult command) {
    return typed(command).map(path -> List.of(LONG, path)).orElse(List.of());
  }

  /** Whether the word is a name of this option. */
  public static boolean isName(String word) {
    return word.equals(SHORT) || word.equals(LONG);
  }

  private static Optional<String> typed(ParseResult command) {
    List<String> paths = new ArrayList<>();
    for (CommandLine level = command.commandSpec().commandLine();
        level != null;
        level = level.getParent()) {
      OptionSpec option = level.getParseResult().matchedOption(LONG);
      if (option != null) {
        paths.addAll(0, option.originalStringValues());
      }
    }
    return paths.isEmpty() ? Optional.empty() : Optional.of(String.join(File.pathSeparator, paths));
  }
}
