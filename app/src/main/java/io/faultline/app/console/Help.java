package io.faultline.app.console;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The parts of the help that commands share: exit codes, and the grouped list of commands. */
public final class Help {

  private static final String EXIT_CODES = "%nExit codes:%n";

  private Help() {}

  /** Commands that serve one task. */
  public record Group(String heading, List<Class<?>> commands) {}

  /** Completes the help of a program and of the commands that it has. */
  public static void complete(CommandLine program, List<Group> groups) {
    program.getSubcommands().values().forEach(Help::addExitCodes);
    addExitCodes(program);
    // Set here and not by annotation, or the commands would inherit them.
    program
        .getCommandSpec()
        .usageMessage()
        .commandListHeading("")
        .footerHeading("%nExamples:%n")
        .footer(
            "  faultline run mixed", "  faultline advise zram-or-zswap", "  faultline help run");
    program
        .getHelpSectionMap()
        .put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> list(program, groups));
  }

  private static void addExitCodes(CommandLine command) {
    UsageMessageSpec usage = command.getCommandSpec().usageMessage();
    usage.exitCodeListHeading(EXIT_CODES);
    if (usage.exitCodeList().isEmpty()) {
      Map<String, String> codes = new LinkedHashMap<>();
      codes.put("0", "Success.");
      codes.put("1", "The command failed, or its output could not be written.");
      codes.put("2", "The command line or an input is invalid.");
      codes.put("130", "Interrupted by Ctrl-C.");
      codes.put("141", "The reader of standard output closed the pipe.");
      usage.exitCodeList(codes);
    }
  }

  private static String list(CommandLine program, List<Group> groups) {
    StringBuilder text = new StringBuilder();
    for (Group group : groups) {
      text.append("%n%s:%n".formatted(group.heading()));
      for (Class<?> type : group.commands()) {
        for (CommandLine command : program.getSubcommands().values()) {
          if (type.isInstance(command.getCommand())) {
            String summary = command.getCommandSpec().usageMessage().description()[0];
            text.append("  %-14s%s%n".formatted(command.getCommandName(), summary));
          }
        }
      }
    }
    return text.toString();
  }
}
