package io.faultline.app.catalogue;

import io.faultline.app.console.Progress;
import io.faultline.config.ConfigError;
import io.faultline.study.events.LoggedWindows;
import io.faultline.study.output.ResultDirectory;
import io.faultline.study.output.Terminal;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Tells the life of a task's windows in words. */
@Command(
    name = "explain",
    description = {
      "Explain a task's readahead windows, or a term.",
      "",
      "Says why a task's window grew or shrank, using an event log from 'faultline run --events'. Times count from the start"
          + " of the measured phase, as in report.html."
    },
    sortOptions = false,
    footerHeading = "%nExamples:%n",
    footer = {
      "  faultline run mixed --events mixed.jsonl",
      "  faultline explain mixed.jsonl --task p1.seq",
      "  faultline explain slot"
    })
public final class ExplainCommand implements Callable<Integer> {

  @Parameters(
      arity = "1..*",
      paramLabel = "DIR|FILE|TERM",
      description =
          "An event log, a directory that contains events.jsonl, or a term of the glossary.")
  private List<String> words = new ArrayList<>();

  @Option(
      names = "--task",
      paramLabel = "TASK",
      description =
          "The task (such as p1.seq), swapoff or build to explain. Default: the task that lost its"
              + " readahead for the longest time. Without such a task, the names are listed.")
  private @Nullable String task;

  @Option(names = "--all", description = "Print every readahead decision instead of a summary.")
  private boolean all;

  @Spec private @Nullable CommandSpec spec;

  @Override
  public Integer call() {
    CommandLine commandLine = Objects.requireNonNull(spec).commandLine();
    String events = String.join(" ", words);
    var out = commandLine.getOut();
    if (task == null && !all && !Files.exists(ResultDirectory.path(events))) {
      out.print(Terminal.here().wrap(definition(events)));
      out.flush();
      return CommandLine.ExitCode.OK;
    }
    if (words.size() > 1) {
      throw new ConfigError("explain reads one event log, but got " + words.size());
    }
    LoggedWindows windows = new LoggedWindows(events, task);
    windows.chosen().ifPresent(Progress.listener(commandLine.getErr())::tell);
    if (windows.countsFromBoot()) {
      commandLine
          .getErr()
          .println(
              "faultline: this log does not mark the start of the measured phase, so times"
                  + " count from boot. Run the experiment again to get the times of report.html.");
      commandLine.getErr().flush();
    }
    out.print(windows.text(all, Terminal.here()));
    out.flush();
    return CommandLine.ExitCode.OK;
  }

  private static String definition(String term) {
    try {
      return Glossary.text(Glossary.read().explain(term));
    } catch (ConfigError unknown) {
      throw new ConfigError(
          term + ": there is no such file or directory, and " + unknown.getMessage(), unknown);
    }
  }
}
