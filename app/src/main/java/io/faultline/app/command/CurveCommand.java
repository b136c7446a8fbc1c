package io.faultline.app.command;

import io.faultline.app.console.BudgetOption;
import io.faultline.app.console.CacheOption;
import io.faultline.app.console.CoresOption;
import io.faultline.app.console.ExperimentChoice;
import io.faultline.app.console.Printing;
import io.faultline.app.console.Progress;
import io.faultline.app.console.ScaleOption;
import io.faultline.app.console.Subcommand;
import io.faultline.study.curve.CurveRequest;
import io.faultline.study.curve.CurveResult;
import io.faultline.study.curve.CurveStudy;
import io.faultline.study.output.ResultDirectory;
import io.faultline.study.output.ResultFiles;
import io.faultline.study.output.Terminal;
import io.faultline.study.runs.ResultCache;
import io.faultline.study.runs.Runner;
import io.faultline.study.sizing.GridStudy;
import io.faultline.study.table.LongTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Plots a metric against one setting for several policies, and finds where they cross. */
@Command(
    name = "curve",
    description = {
      "Plot a metric against one setting, or map it over two.",
      "Takes a bundled curve (see 'faultline list'), a curve file, or any experiment"
          + " with --x. Each --line adds a configuration to compare.",
      "With --y, maps the ratio of the first line to each other one, and says where each loses.",
      "For a trace without --x, plots run time and major faults against the memory"
          + " limit and reports how much memory the program needs.",
      "Each value is a mean over seeds with its 95 %% confidence interval. A"
          + " crossover is reported if the two lines differ significantly on both"
          + " sides of it."
    },
    sortOptions = false,
    footerHeading = "%nExamples:%n",
    footer = {
      "  faultline curve random-share --out share",
      "  faultline curve mixed --x vm.page-cluster=0..5/6 --metric pswpin",
      "  faultline curve interspersed --x vm.page-cluster=1,3,5 --y intersperse=1,8 \\",
      "      --line slots:readahead=cluster --line vma:readahead=vma",
      "  faultline curve sort.trace"
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:Success.",
      "1:A run failed, violated an invariant, or was left out because of a kill.",
      "2:The input is invalid.",
      "130:The command was interrupted."
    })
public final class CurveCommand extends Subcommand {

  @Mixin private final ExperimentChoice choice = new ExperimentChoice();

  @Option(
      names = CurveRequest.X,
      paramLabel = "KEY=VALUES",
      description =
          "The key on the x axis and its values: v1,v2,... or from..to/points. Append"
              + " log to a range for logarithmic spacing. KEY+KEY sets several keys to the"
              + " same value. NAME:VALUE gives a value a name.")
  private @Nullable String x;

  @Option(
      names = CurveRequest.Y,
      paramLabel = "KEY=VALUES",
      description =
          "The key on the y axis of a map and its values, as for --x. Needs at least two lines."
              + " With --budget, further seeds go first to the undecided cells at the boundary.")
  private @Nullable String y;

  @Option(
      names = "--log-x",
      description =
          "Draw the x axis logarithmically. Its values must be above 0. In a curve file, set"
              + " x.logarithmic = true.")
  private boolean logarithmic;

  @Option(
      names = CurveRequest.LINE,
      paramLabel = "NAME:KEY=V,...",
      description =
          "Add a line with this name and these settings. May be repeated. Default: one"
              + " line for the unchanged experiment.")
  private List<String> lines = new ArrayList<>();

  @Option(
      names = "--metric",
      paramLabel = "NAME",
      description =
          "Metric to plot: any number in summary.json, named by its path, or pressure or kills. Default: "
              + CurveRequest.USUAL_METRIC
              + ", the elapsed virtual time of the slowest task, or throughput if a task has a duration.")
  private @Nullable String metric;

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description =
          "Number of random seeds per value, at least 2. Default: "
              + CurveRequest.USUAL_SEEDS
              + ", or 1 for a trace without --x, --line and --metric.")
  private @Nullable Integer seeds;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = {
        "Write "
            + CurveResult.JSON
            + ", "
            + CurveResult.CSV
            + ", "
            + CurveResult.TABLE
            + " (the table) and "
            + CurveResult.CHART
            + " (the chart) to DIR.",
        LongTable.FILE + " has one row per run and metric.",
        "Earlier Faultline results in DIR are replaced. Other files are never overwritten."
      })
  private @Nullable String out;

  @Mixin private final ScaleOption scale = new ScaleOption();

  @Mixin private final BudgetOption budget = new BudgetOption();

  @Mixin private final Printing printing = new Printing();

  @Mixin private final CoresOption cores = new CoresOption();

  @Mixin private final CacheOption caching = new CacheOption();

  @Override
  public Integer call() throws InterruptedException {
    ResultDirectory directory = out == null ? null : ResultDirectory.at(out, ResultFiles.CURVE);
    ResultCache cache = caching.open(stderr());
    choice.inputs().omitKernelNotes();
    choice.inputs().omitNotesOnUnused();
    CurveStudy study =
        new CurveStudy(
            new CurveRequest(choice.inputs(), x, y, logarithmic, lines, metric, seeds),
            scale.choice(),
            budget.budget(),
            Runner.within(cores.count()).caching(cache),
            this::tell);
    GridStudy runs = study.runs();
    CurveResult result;
    try (cache;
        Progress progress =
            Progress.of(stderr(), "runs", runs.work(), runs::workDone, runs::progressNote)) {
      result = study.run();
    }
    printing.print(result.json(), result.text(Terminal.here()));
    if (directory != null) {
      Map<String, String> files = result.files();
      LongTable.writeWith(files, directory, result.runs(), result.scale(), this::tell);
      if (!files.containsKey(CurveResult.CHART)) {
        tell(CurveResult.CHART + " was not written because Java found no fonts");
      }
    }
    return result.toldFailures(stderr()) ? CommandLine.ExitCode.SOFTWARE : CommandLine.ExitCode.OK;
  }
}
