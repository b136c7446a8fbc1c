package io.faultline.app.console;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The parts of the help that commands share: exit codes, and the grouped list of commands. */
public final class Help {

  private static final String EXIT_CODES = "%nExit codes:%n";

  private Help() {}

  /**
   * Commands that serve one task.
   *
   * @param note a line below the commands, or empty
   */
  public record Group(String heading, List<Class<?>> commands, String note) {
    /** A group without a note. */
    public Group(String heading, List<Class<?>> commands) {
      this(heading, commands, "");
    }
  }

  /** Completes the help of a program and of the commands that it has. */
  public static void complete(CommandLine program, List<Group> groups) {
    program.getSubcommands().values().forEach(Help::addExitCodes);
    addExitCodes(program);
    program.getSubcommands().values().forEach(Help::arrange);
    // Set here and not by annotation, or the commands would inherit them.
    program
        .getCommandSpec()
        .usageMessage()
        .commandListHeading("")
        .optionListHeading("%nOptions:%n")
        .footerHeading("%nExamples:%n")
        .footer(
            "  faultline run trap",
            "  faultline compare mixed --vary readahead=cluster,vma",
            "  faultline sweep page-cluster-sweep --out results",
            "  faultline help run",
            "",
            "To capture the swap-ins of a slow program, run the script faultline-capture",
            "(tools/capture/capture in a clone). Give its file to faultline run.",
            "With FAULTLINE_RESIDENT=1, later commands reuse the JVM.",
            "faultline --stop-resident ends it.");
    program
        .getHelpSectionMap()
        .put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> list(program, groups));
    // Not by the command line's setter, which would replace the order of its commands too.
    UsageMessageSpec usage = program.getCommandSpec().usageMessage();
    usage.sectionKeys(
        afterDescription(usage.sectionKeys(), UsageMessageSpec.SECTION_KEY_COMMAND_LIST));
  }

  private static List<String> afterDescription(List<String> all, String... moved) {
    List<String> sections = new ArrayList<>(all);
    sections.removeAll(List.of(moved));
    sections.addAll(sections.indexOf(UsageMessageSpec.SECTION_KEY_DESCRIPTION) + 1, List.of(moved));
    return sections;
  }

  /** The answer to {@code faultline capture}, which is not a command. */
  public static String captureScript() {
    Path script = Path.of(System.getProperty("faultline.home", ""), "tools", "capture", "capture");
    return "to make a capture, run the script %s as root; the packages install it as faultline-capture"
        .formatted(script);
  }

  /** Puts the examples above the options, and the command's own options above the shared ones. */
  private static void arrange(CommandLine command) {
    List<String> sections =
        afterDescription(
            command.getHelpSectionKeys(),
            UsageMessageSpec.SECTION_KEY_FOOTER_HEADING,
            UsageMessageSpec.SECTION_KEY_FOOTER);
    command.setHelpSectionKeys(sections).setHelpFactory(OwnOptionsFirst::new);
    CommandSpec spec = command.getCommandSpec();
    spec.usageMessage()
        .parameterListHeading("%nArguments:%n")
        .optionListHeading("%nOptions:%n")
        .abbreviateSynopsis(spec.options().stream().noneMatch(OptionSpec::required));
  }

  private static final class OwnOptionsFirst extends CommandLine.Help {
    OwnOptionsFirst(CommandSpec command, CommandLine.Help.ColorScheme colors) {
      super(command, colors);
    }

    @Override
    public Comparator<OptionSpec> createDefaultOptionSort() {
      return Comparator.comparing(
              (OptionSpec option) ->
                  option.inherited() || option.usageHelp() || option.versionHelp())
          .thenComparing(this::isForTraces);
    }

    /** In a comparison, {@code --base} takes a list of settings. */
    private boolean isForTraces(OptionSpec option) {
      return commandSpec().optionsMap().keySet().containsAll(ExperimentChoice.TRACE_FLAGS)
          && ExperimentChoice.TRACE_FLAGS.contains(option.longestName())
          && !option.isMultiValue();
    }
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
      if (!group.note().isEmpty()) {
        text.append("%s%n".formatted(group.note()));
      }
    }
    return text.toString();
  }
}
