package io.faultline.app.console;

import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Expands {@code ~} in the options that name files, which a shell omits in {@code --out=~/x}. */
public final class HomeDirectory {

  private HomeDirectory() {}

  /** The words of a command line. Those of a traced program stay as they are. */
  public static String[] expanded(CommandLine program, String[] typed) {
    String[] words = typed.clone();
    CommandSpec command = program.getCommandSpec();
    for (int i = 0; i < words.length && !words[i].equals("--"); i++) {
      String[] parts = words[i].split("=", 2);
      OptionSpec option = command.optionsMap().get(parts[0]);
      CommandLine subcommand = command.subcommands().get(words[i]);
      if (subcommand != null) {
        command = subcommand.getCommandSpec();
      } else if (option == null) {
        if (command.parser().stopAtPositional()) {
          break;
        }
      } else if (parts.length > 1) {
        words[i] = parts[0] + "=" + expanded(option, parts[1]);
      } else if (option.arity().min() > 0 && i + 1 < words.length) {
        i++;
        words[i] = expanded(option, words[i]);
      }
    }
    return words;
  }

  private static String expanded(OptionSpec option, String value) {
    boolean namesFile = option.paramLabel().matches("(.*\\|)?(DIR|FILE|PATH)(\\|.*)?");
    return namesFile && (value.equals("~") || value.startsWith("~/"))
        ? Objects.requireNonNullElse(System.getenv("HOME"), System.getProperty("user.home", "~"))
            + value.substring(1)
        : value;
  }
}
