package io.faultline.study.report;

import io.faultline.actors.machine.MachineReport;
import io.faultline.config.Experiment;
import io.faultline.config.MachineSpec;
import io.faultline.config.Sizes;
import io.faultline.study.output.Block;
import io.faultline.study.output.Block.Listing;
import io.faultline.study.output.Block.Notes;
import io.faultline.study.output.Block.Section;
import io.faultline.study.output.Block.Sentences;
import io.faultline.study.output.Document;
import io.faultline.study.output.Figure;
import io.faultline.study.output.Figures;
import io.faultline.study.output.Html;
import io.faultline.study.output.TextTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A run as one page that needs nothing from elsewhere: what was run, what came of it in words,
 * tables and charts. The same bytes for the same run; how long it really took is not in it.
 */
public final class ReportPage {

  private static final String NAME = "report.html";

  private final Summary summary;
  private final Experiment experiment;
  private final String command;
  private final List<Figure> figures;
  private final RunTables tables;
  private final Document bottlenecks;

  /** The page of a run that mapped its slots, and of the command that gives this run. */
  public ReportPage(MachineReport report, Summary summary, String command) {
    this(report, summary, command, null);
  }

  /** The same with the bottlenecks of the experiment, unless they are null. */
  public ReportPage(
      MachineReport report, Summary summary, String command, @Nullable BottleneckSummary found) {
    this.bottlenecks = found == null ? Document.of() : new BottleneckText(found).document();
    this.experiment = report.experiment();
    this.command = command;
    this.summary = summary;
    this.figures = RunFigures.of(report, !summary.timeline().isEmpty());
    this.tables = new RunTables(summary, 0, report.experiment().hibernation().isPresent(), true);
  }

  /** The page and the data of its charts, text by file name. */
  public Map<String, String> files() {
    Map<String, String> files = new LinkedHashMap<>();
    figures.forEach(figure -> files.put(figure.source().file(), figure.source().csv()));
    files.put(NAME, html());
    return files;
  }

  /** The page alone. */
  public String html() {
    return new Html(summary.experiment(), style()).render(document());
  }

  private Document document() {
    List<Block> blocks = new ArrayList<>(bottlenecks.blocks());
    blocks.addAll(tables.opening().blocks());
    blocks.add(
        Section.of(
            new Section(
                Timeline.TITLE, "timeline", false, List.of(Timeline.table(summary.timeline()))),
            new Notes(tables.notInHeadline(Findings.afterTimeline(summary))),
            summary.evidence().block(),
            new Listing(command, true)));
    figures.forEach(figure -> blocks.add(new Block.Chart(figure, remarks(figure))));
    tables.results().stream().filter(section -> !isCharted(section)).forEach(blocks::add);
    Section settings = Section.of("All settings", new Listing(experiment.render(), true)).fold();
    blocks.add(new Section("Configuration", "run", false, List.of(limits(pin()), settings)));
    return new Document(blocks);
  }

  private Sentences remarks(Figure figure) {
    return Sentences.of(
        figure.id().equals("ledger") ? new LedgerTable(summary, Set.of(), true).inWords() : "");
  }

  private TextTable limits(TextTable table) {
    MachineSpec machine = experiment.machine();
    table.row("CPUs", machine.cpus()).row("memory", Sizes.inWords(machine.memoryPages()));
    experiment
        .groups()
        .forEach(
            group ->
                table.row(
                    "limit of cgroup " + group.name(), Sizes.inWords(group.memoryMaxPages())));
    experiment
        .swapAreas()
        .forEach(
            area ->
                table.row(
                    "swap area " + area.name(),
                    Sizes.inWords(area.pages())
                        + " on "
                        + experiment.device(area.device()).model().word()));
    return table
        .row(
            "zswap",
            experiment
                .zswap()
                .map(
                    zswap ->
                        zswap.compressor().word()
                            + ", at most "
                            + zswap.maxPoolPercent()
                            + " % of memory")
                .orElse("off"))
        .row("readahead", readahead())
        .row("vm.page-cluster", machine.pageCluster())
        .row("vm.swappiness", machine.swappiness())
        .row("LRU", machine.lru().word());
  }

  private String readahead() {
    String tmpfs = summary.readaheadInUse().tmpfs();
    return summary.readahead() + (tmpfs == null ? "" : "; on tmpfs: " + tmpfs);
  }

  private TextTable pin() {
    return tables
        .pin(summary.experimentSha256())
        .row("virtual time", Figures.duration(summary.virtualNanos()))
        .row("messages", summary.messages())
        .row("swap faults", summary.swapFaults() + " (major faults and swap cache hits)");
  }

  private boolean isCharted(Section section) {
    return figures.stream().anyMatch(figure -> figure.title().equalsIgnoreCase(section.title()));
  }

  /** The style sheet of all saved pages. */
  public static String style() {
    return Html.styleSheet(ReportPage.class, "palette.css")
        + Html.styleSheet(ReportPage.class, "report.css");
  }
}
