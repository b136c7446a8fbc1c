package io.faultline.app.laboratory;

import io.faultline.app.console.Figures;
import io.faultline.app.console.Progress;
import io.faultline.app.console.ResultDirectory;
import io.faultline.app.console.ResultFiles;
import io.faultline.app.console.Terminal;
import io.faultline.app.console.TextTable;
import io.faultline.app.emulate.Emulator;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Finds the workloads on which VMA readahead and cluster readahead differ most. */
@Command(
    name = "search",
    description = {
      "Find where VMA and cluster readahead differ most.",
      "Generates random workloads of 1 to 8 tasks, mutates those with the largest"
          + " difference in either direction, and confirms the best with more seeds.",
      "The workloads vary in access pattern (sequential, strided or random), think"
          + " time (up to 1 ms), VMAs (separate or merged), memory (10 to 90 %% of the"
          + " pages), page-cluster (0 to 5) and setup phase (serial or parallel).",
      "With --out, an interrupted search resumes and produces identical results."
    },
    sortOptions = false,
    footerHeading = "%nExamples:%n",
    footer = {
      "  faultline search --out found",
      "  faultline search --workloads 50 --refinements 20 --seeds 5"
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:Success.",
      "1:Every workload failed.",
      "2:The input is invalid.",
      "130:The command was interrupted."
    })
public final class SearchCommand implements Callable<Integer> {

  private static final String LOG = "search.jsonl";
  private static final String TABLE = "search.txt";
  private static final int BEST = 10;

  @Option(
      names = {"--workloads", "--mixtures"},
      paramLabel = "N",
      description = "Number of random workloads to generate. Default: ${DEFAULT-VALUE}.")
  private int mixtures = 500;

  @Option(
      names = "--refinements",
      paramLabel = "N",
      description = "Number of mutations of the best workloads to try. Default: ${DEFAULT-VALUE}.")
  private int refinements = 200;

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description =
          "Number of seeds for confirming each of the best workloads. The median is"
              + " printed. Default: ${DEFAULT-VALUE}.")
  private int seeds = 10;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Random seed of the search itself. Default: ${DEFAULT-VALUE}.")
  private long seed = 1;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = {
        "Write " + LOG + " (every workload tried) and " + TABLE + " (the tables) to DIR.",
        "The best workloads are saved as experiments: vma-faster-1.conf,"
            + " global-faster-1.conf and so on."
      })
  private @Nullable String out;

  @Spec private @Nullable CommandSpec spec;

  @Override
  public Integer call() throws InterruptedException {
    CommandLine commandLine = Objects.requireNonNull(spec).commandLine();
    Search.Settings settings = new Search.Settings(seed, mixtures, refinements, seeds);
    String directoryName = out;
    ResultDirectory directory =
        directoryName == null ? null : ResultDirectory.at(directoryName, ResultFiles.SEARCH);
    Path file = directoryName == null ? null : ResultDirectory.path(directoryName).resolve(LOG);
    SearchLog log = file == null ? null : SearchLog.open(file, settings);
    if (log != null) {
      log.notice().ifPresent(notice -> commandLine.getErr().println("faultline: " + notice));
      commandLine.getErr().flush();
    }
    Emulator emulator = new Emulator();
    Search search = new Search(settings, emulator, log == null ? List.of() : log.entries());
    List<Search.Entry> tried;
    try (Progress progress =
        Progress.of(commandLine.getErr(), "runs", search.runsLeft(), emulator::runsDone)) {
      tried =
          search.run(
              entries -> {
                if (log != null) {
                  log.append(entries);
                }
              });
    }
    Terminal terminal = Terminal.here();
    commandLine.getOut().print(terminal.wrap(render(settings, tried, terminal)));
    commandLine.getOut().flush();
    if (directory != null) {
      Map<String, String> files = new LinkedHashMap<>();
      files.put(TABLE, render(settings, tried, Terminal.UNBOUNDED));
      addBest(files, tried, true);
      addBest(files, tried, false);
      directory.write(files);
    }
    return tried.stream().allMatch(entry -> entry.failure() != null)
        ? CommandLine.ExitCode.SOFTWARE
        : CommandLine.ExitCode.OK;
  }

  private static String render(
      Search.Settings settings, List<Search.Entry> tried, Terminal terminal) {
    long failed = tried.stream().filter(entry -> entry.failure() != null).count();
    StringBuilder text = new StringBuilder();
    text.append("Tried ")
        .append(settings.mixtures())
        .append(" random workloads and ")
        .append(settings.refinements())
        .append(" mutations of the best ones.\n");
    text.append(failed == 0 ? "" : "Failed workloads: " + failed + ".\n");
    text.append("Times are the elapsed time of the slowest task, as the median of ")
        .append(settings.seeds())
        .append(settings.seeds() == 1 ? " seed" : " seeds")
        .append(".\nEach task has ")
        .append(Mixture.PAGES)
        .append(" pages.\n\nFaster with VMA readahead (one hit counter per VMA)\n");
    text.append(table(tried, true, terminal))
        .append("\nFaster with cluster readahead (one global hit counter)\n");
    return text.append(table(tried, false, terminal)).toString();
  }

  private static String table(List<Search.Entry> tried, boolean globalSlower, Terminal terminal) {
    TextTable table =
        new TextTable()
            .right("speedup")
            .times("cluster")
            .times("VMA")
            .right("memory")
            .right("page-cluster")
            .right("cpus")
            .right("passes")
            .left("init")
            .left("VMAs")
            .left("device")
            .left("tasks and think time (w- = writes)");
    for (Search.Entry entry : Search.confirmed(tried, globalSlower, BEST)) {
      Mixture mixture = entry.mixture();
      table.row(
          ratio(entry, globalSlower),
          entry.globalNanos(),
          entry.vmaNanos(),
          mixture.memoryPercent() + " %",
          mixture.pageCluster(),
          mixture.cpus(),
          mixture.passes(),
          mixture.init(),
          mixture.layout(),
          mixture.device(),
          mixture.tasks());
    }
    return table.isEmpty() ? " none\n" : table.render(terminal);
  }

  private static String ratio(Search.Entry entry, boolean globalSlower) {
    return String.format(
        Locale.ROOT, "%.2f", globalSlower ? entry.globalToVma() : 1 / entry.globalToVma());
  }

  private static void addBest(
      Map<String, String> files, List<Search.Entry> tried, boolean globalSlower) {
    int rank = 1;
    for (Search.Entry entry : Search.confirmed(tried, globalSlower, BEST)) {
      String name = (globalSlower ? "vma-faster-" : "global-faster-") + rank++ + ".conf";
      Mixture mixture = entry.mixture();
      files.put(
          name,
          mixture.text(
              List.of(
                  "The slowest task is "
                      + ratio(entry, globalSlower)
                      + " times as fast with "
                      + (globalSlower
                          ? "VMA readahead as with cluster readahead."
                          : "cluster readahead as with VMA readahead."),
                  "",
                  "Median of "
                      + entry.seeds()
                      + " seeds: "
                      + Figures.duration(entry.globalNanos())
                      + " with cluster readahead, "
                      + Figures.duration(entry.vmaNanos())
                      + " with VMA readahead.",
                  "Memory is "
                      + mixture.memoryPercent()
                      + " % of the pages. The tasks are "
                      + mixture.tasks()
                      + ".",
                  "",
                  "faultline compare "
                      + name
                      + " --vary machine.vma-ra-enabled=false,true --seeds "
                      + Math.max(2, entry.seeds()))));
    }
  }
}
