package io.faultline.app.console;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/** A command as one types it. */
public final class ShellWords {
  private ShellWords() {}

  /** The words with which a command was started. */
  public static List<String> typed(CommandLine command) {
    CommandLine program = command.getCommandSpec().root().commandLine();
    return Stream.concat(Stream.of("faultline"), program.getParseResult().originalArgs().stream())
        .toList();
  }

  /** The words in a line, each quoted if a shell would make something else of it. */
  public static String line(List<String> words) {
    return words.stream()
        .map(
            word -> word.matches("[\\w./:=,%@+-]+") ? word : "'" + word.replace("'", "'\\''") + "'")
        .collect(Collectors.joining(" "));
  }
}
