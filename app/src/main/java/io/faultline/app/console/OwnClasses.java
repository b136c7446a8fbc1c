package io.faultline.app.console;

import java.io.File;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/**
 * Where classes of the user's are; every command has this option.
 *
 * <p>The launcher has already acted on it: a class path is the JVM's, and nothing but what starts
 * the JVM can add to it. Here it is explained, and refused where no launcher took notice.
 */
public final class OwnClasses {

  private static final String OPTION = "--class-path";

  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = {"-cp", OPTION},
      scope = ScopeType.INHERIT,
      paramLabel = "PATH",
      description =
          "Load your own classes from these jars and directories, separated by colons."
              + " Default: $FAULTLINE_CLASSPATH.")
  @SuppressWarnings("UnusedMethod") // picocli calls it
  void check(String path) {
    Set<String> present =
        new HashSet<>(
            List.of(System.getProperty("java.class.path", "").split(File.pathSeparator, -1)));
    for (String entry : path.split(File.pathSeparator, -1)) {
      boolean pattern = entry.endsWith("*"); // the JVM has put in its place what it stands for
      if (!entry.isEmpty() && !pattern && !present.contains(entry)) {
        throw new ParameterException(
            Objects.requireNonNull(spec).commandLine(),
            entry
                + " is not on the class path. Only the faultline launcher handles --class-path."
                + " If you start java yourself, use its -cp option.");
      }
    }
  }

  /** The user's class path: from the option, before or after the command, or the environment. */
  public static Optional<String> inUse(ParseResult command) {
    for (CommandLine level = command.commandSpec().commandLine();
        level != null;
        level = level.getParent()) {
      OptionSpec option = level.getParseResult().matchedOption(OPTION);
      if (option != null) {
        return Optional.of(String.join(File.pathSeparator, option.originalStringValues()));
      }
    }
    return Optional.ofNullable(System.getenv("FAULTLINE_CLASSPATH"))
        .filter(path -> !path.isEmpty());
  }
}
