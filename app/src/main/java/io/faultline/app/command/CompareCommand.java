package io.faultline.app.command;

import io.faultline.actors.machine.FolioMetrics;
import io.faultline.app.command.ConfirmingCommand.Proposal;
import io.faultline.app.console.BudgetOption;
import io.faultline.app.console.CacheOption;
import io.faultline.app.console.ClassPathOption;
import io.faultline.app.console.CoresOption;
import io.faultline.app.console.ExperimentChoice;
import io.faultline.app.console.Invocation;
import io.faultline.app.console.PatchOrAddressBase;
import io.faultline.app.console.Progress;
import io.faultline.app.console.Subcommand;
import io.faultline.config.ConfigError;
import io.faultline.config.grid.Grid;
import io.faultline.config.sweep.LeagueFile;
import io.faultline.config.sweep.SweepReader;
import io.faultline.study.grid.AxisReader;
import io.faultline.study.grid.Cells;
import io.faultline.study.grid.ComparisonRequest;
import io.faultline.study.grid.LeagueRequest;
import io.faultline.study.league.LeagueCsv;
import io.faultline.study.league.LeagueFigure;
import io.faultline.study.measure.FailedRuns;
import io.faultline.study.measure.Measurements;
import io.faultline.study.metrics.Metrics;
import io.faultline.study.output.Block.Sentences;
import io.faultline.study.output.Document;
import io.faultline.study.output.ResultDirectory;
import io.faultline.study.output.ResultFiles;
import io.faultline.study.output.Terminal;
import io.faultline.study.runs.ResultCache;
import io.faultline.study.runs.Runner;
import io.faultline.study.sizing.GridStudy;
import io.faultline.study.sizing.ScaleChoice;
import io.faultline.study.sizing.TimeBudget;
import io.faultline.study.table.ComparedRow;
import io.faultline.study.table.ComparisonPage;
import io.faultline.study.table.LongTable;
import io.faultline.study.table.RunsCsv;
import io.faultline.study.table.TableQuestion;
import io.faultline.study.view.Audience;
import io.faultline.study.view.ByMetric;
import io.faultline.study.view.ByWorkload;
import io.faultline.study.view.Format;
import io.faultline.study.view.Layout;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs variants of an experiment and tests which differences are statistically significant. */
@Command(
    name = "compare",
    description = {
      "Compare settings and test the differences.",
      "Runs every combination of the --vary values with the same seeds, in parallel,"
          + " and reports which differences are statistically significant.",
      "With several workloads or with --patched, it prints one table of base against"
          + " patched and marks the regressions. --vary then varies the patched side, or else"
          + " its first value is the base. For a text trace, --base 10 or --base 16 gives the"
          + " base of its addresses.",
      "With several workloads, a table that ranks the variants comes first. The league"
          + " named league has the known readahead policies, and those of --class-path join it."
          + " So do the settings of --patched and --vary. See docs/league.md.",
      "Seeds vary the workload and the device and CPU times. Interleavings vary the"
          + " order of events that occur at the same virtual time."
    },
    sortOptions = false,
    footerHeading = "%nExamples:%n",
    footer = {
      "  faultline compare mixed --vary readahead.scope=global,vma --seeds 5",
      "  faultline compare mixed --vary vm.page-cluster=0,3 --metric pswpin",
      "  faultline compare mixed-large --vary machine.lru=classic,mglru --budget 2m",
      "  faultline compare standard --patched machine.lru=mglru --format mail",
      "  faultline compare league -cp Mine.java --out mine"
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:Success.",
      "1:A run failed, violated an invariant, or was left out because of a kill.",
      "2:The input is invalid.",
      "130:The command was interrupted."
    })
public final class CompareCommand extends Subcommand {

  private static final String VARY = ComparisonRequest.VARY;
  private static final String BASELINE = ComparisonRequest.BASELINE;

  private final PatchOrAddressBase patch = new PatchOrAddressBase();

  @Mixin private final ExperimentChoice choice = new ExperimentChoice(patch);

  @Option(
      names = VARY,
      paramLabel = "KEY=A,B",
      description =
          "Try each of these values for a key. Repeat the option to run every"
              + " combination of several keys. NAME:A gives a value a name.")
  private List<String> variations = new ArrayList<>();

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description =
          "Number of random seeds per combination, at least 2. Default: 20, or 10 with several"
              + " workloads, or 2 for a trace with no jitter and constant drives.")
  private @Nullable Integer seeds;

  @Mixin private final BudgetOption budget = new BudgetOption();

  @Option(
      names = "--scale",
      paramLabel = "N",
      description =
          "Emulate at 1/N of the size, and check the result at up to four times that size."
              + " Default: the full size, or chosen by --budget.")
  private @Nullable Integer scale;

  @Option(
      names = "--interleavings",
      paramLabel = "N",
      description = {
        "Number of shuffled event orders per seed. Use it to separate variation caused"
            + " by event order from variation caused by the seed.",
        "Default: only the experiment's own order."
      })
  private int interleavings = 1;

  @Option(
      names = BASELINE,
      paramLabel = "KEY=A,...",
      description =
          "The combination of --vary values to compare the others with. Unlike --base, it sets no key. An omitted key takes its first"
              + " value. In a league, give the name of a variant. Default: the first combination.")
  private @Nullable String baseline;

  @Option(
      names = "--metric",
      paramLabel = "NAME",
      description =
          "Metric to compare: a counter of /proc/vmstat, slowest, pressure, kills, or the path of"
              + " any number in summary.json, such as tasks.p1.seq.pgmajfault. * is a wildcard."
              + " May be repeated."
              + " Default with several workloads: the time of the swapoff, build or slowest task.")
  private List<String> metrics = new ArrayList<>();

  @Option(
      names = "--distribution",
      paramLabel = "NAME",
      description =
          "Print a histogram of a metric over all runs, and split it into two parts."
              + " May be repeated.")
  private List<String> distributions = new ArrayList<>();

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = {
        "Write "
            + ByMetric.JSON
            + ", "
            + ByMetric.TABLE
            + " (the tables) and "
            + RunsCsv.FILE
            + " (one row per run) to DIR.",
        "A table of base against patched is saved in every format as table.*, with "
            + RunsCsv.FILE
            + ".",
        "The ranking of several workloads is saved as "
            + LeagueCsv.FILE
            + " and "
            + LeagueFigure.FILE
            + ".",
        "Histograms are saved as distribution.svg, numbered if there are several.",
        LongTable.FILE + " has one row per run and metric.",
        ComparisonPage.FILE + " has the tables and a diagram of each side.",
        "Different results in DIR are kept as NAME.~1~. Your own files are never overwritten."
      })
  private @Nullable String out;

  @Option(
      names = "--all",
      description =
          "Print a table for each metric, or a row for each workload, instead of one screen. Also print metrics that do not"
              + " differ, all per-task metrics, and the"
              + " confidence interval and coefficient of variation of each mean.")
  private boolean all;

  @Option(names = "--format", paramLabel = "FORMAT", description = Format.HELP)
  private Format format = Format.TABLE;

  @Mixin private final CoresOption cores = new CoresOption();

  @Mixin private final CacheOption caching = new CacheOption();

  @Override
  public Integer call() throws InterruptedException {
    choice.inputs().omitKernelNotes();
    choice.inputs().omitNotesOnUnused();
    LeagueFile league = SweepReader.league(choice.arguments().get(0)).orElse(null);
    boolean several = league != null || choice.inputs().namesSeveralWorkloads();
    boolean byWorkload = several || patch.isGiven() || format.needsVariant();
    if (byWorkload && !distributions.isEmpty()) {
      throw new ConfigError(
          "--distribution needs one workload and --vary, without --base, --patched or --format");
    }
    ComparisonRequest request = request(league);
    Grid grid = league == null ? request.grid() : new LeagueRequest(league, request).grid();
    if (byWorkload && grid.axes().size() < 2) {
      throw new ConfigError(
          league == null
              ? "there is nothing to compare the base with; add --patched KEY=VALUE or --vary KEY=A,B"
              : "the league has only one variant; list another, or add a class with -cp FILE.java");
    }
    Cells cells = new Cells(grid);
    cells.notes().forEach(choice::tell);
    ResultDirectory directory =
        out == null
            ? null
            : ResultDirectory.at(out, byWorkload ? ResultFiles.TABLE : ResultFiles.COMPARE);
    // The time series of a suite would give runs.csv more columns than a spreadsheet can open.
    // All metrics of a league would take over 100 MB.
    Predicate<String> saved =
        metric ->
            directory != null
                && (league == null || ComparisonPage.needs(metric))
                && !FolioMetrics.includes(metric)
                && !Metrics.isOfCause(metric)
                && !(byWorkload && Metrics.isOfTimeSeries(metric));
    Measurements result;
    TimeBudget allowed = budget.budget();
    try (ResultCache cache = caching.open(stderr())) {
      GridStudy study =
          new GridStudy(
              cells,
              TableQuestion.of(cells, metrics, distributions, saved),
              allowed == null && scale == null ? ScaleChoice.FULL : new ScaleChoice(scale),
              allowed,
              Runner.reportingRefusals(cores.count()).caching(cache),
              choice::tell);
      // The runs of two sizes differ in length, so they are not counted.
      long units = scale == null || scale == 1 ? study.work() : 1;
      try (Progress progress =
          Progress.of(stderr(), "runs", units, () -> study.workDone() * units / study.work())) {
        result = study.run();
      }
    }
    Layout layout = byWorkload ? new ByWorkload(null) : new ByMetric(all, distributions);
    Supplier<Optional<Proposal>> proposal =
        () ->
            format == Format.TABLE && league == null ? proposal(request, result) : Optional.empty();
    Measurements named =
        result.named(league == null ? request.shown() : new LeagueRequest(league, request).shown());
    Layout.Printout printout =
        layout.of(
            named, audience(proposal, result, byWorkload, league == null && (!several || all)));
    Consumer<String> tell = listener()::tell;
    printout.print(stdout(), tell);
    if (directory != null) {
      Map<String, String> files = printout.files().get();
      if (directory.hasForeign(ComparisonPage.FILE)) {
        files.remove(ComparisonPage.FILE);
        tell.accept(
            "the page was not saved, because Faultline did not write " + ComparisonPage.FILE);
      }
      LongTable.writeWith(files, directory, named, result.scale(), tell);
    }
    boolean failed =
        byWorkload
            ? FailedRuns.told(result.workloads(), stderr())
            : FailedRuns.told(result.first(), stderr());
    return failed ? CommandLine.ExitCode.SOFTWARE : CommandLine.ExitCode.OK;
  }

  /** The text for a terminal ends with the commands that help most next. */
  private Audience audience(
      Supplier<Optional<Proposal>> confirming,
      Measurements result,
      boolean byWorkload,
      boolean counters) {
    List<String> words = Invocation.words(commandLine());
    boolean oneScreen = Terminal.isScreen() && !all;
    UnaryOperator<Document> closing =
        document -> {
          Optional<Proposal> proposal = confirming.get();
          return oneScreen && !byWorkload
              ? new NextComparison(
                      words, result.first(), ComparedRow.mainDifferences(result), proposal)
                  .after(document)
              : document.and(
                  new Sentences(proposal.map(NextComparison::recording).orElse(List.of())));
        };
    return new Audience(format, words, Terminal.here(), oneScreen, all, counters, closing);
  }

  private Optional<Proposal> proposal(ComparisonRequest request, Measurements result) {
    List<String> options = new ArrayList<>(ClassPathOption.words(commandLine().getParseResult()));
    options.addAll(choice.overrides());
    return new ConfirmingCommand(choice.arguments(), options, request.workloads(), result)
        .proposal();
  }

  private ComparisonRequest request(@Nullable LeagueFile league) {
    return new ComparisonRequest(
        league == null ? choice.inputs().workloads() : choice.workloadsOf(league),
        variations.stream().map(typed -> AxisReader.listed(VARY, typed)).toList(),
        patch.base(),
        patch.patched(),
        baseline,
        seeds == null && league != null ? league.seeds() : seeds,
        interleavings);
  }
}
