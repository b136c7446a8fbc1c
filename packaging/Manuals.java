import io.faultline.app.Main;
import io.faultline.config.Presets;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.codegen.docgen.manpage.ManPageGenerator;

/** Writes what picocli makes of the commands: completion for bash, and man pages as AsciiDoc. */
final class Manuals {

  private Manuals() {}

  /** Takes the file for the completion and the folder for the pages. */
  public static void main(String[] arguments) throws IOException {
    Files.writeString(Path.of(arguments[0]), completion());
    System.exit(
        ManPageGenerator.generateManPage(
            new File(arguments[1]),
            null,
            new boolean[0],
            true,
            Main.commandLine().getCommandSpec()));
  }

  private static String completion() {
    CommandLine program = Main.commandLine();
    for (CommandLine command : program.getSubcommands().values()) {
      if (!command.getCommandName().equals("sweep")) { // its presets are no experiments
        offerPresets(command.getCommandSpec());
      }
    }
    return AutoComplete.bash(program.getCommandName(), program);
  }

  /** Where no preset matches, bash goes on to files. */
  private static void offerPresets(CommandSpec command) {
    for (PositionalParamSpec parameter : List.copyOf(command.positionalParameters())) {
      if (parameter.paramLabel().startsWith("PRESET")) {
        command.remove(parameter);
        command.addPositional(parameter.toBuilder().completionCandidates(Presets.names()).build());
      }
    }
  }
}
