package io.faultline.study.table;

import io.faultline.config.sweep.Variants;
import io.faultline.study.grade.Grade;
import io.faultline.study.league.LeagueText;
import io.faultline.study.output.Block;
import io.faultline.study.output.Block.Notes;
import io.faultline.study.output.Block.Section;
import io.faultline.study.output.Block.Sentences;
import io.faultline.study.output.ChangeText;
import io.faultline.study.output.Document;
import io.faultline.study.output.Failures;
import io.faultline.study.output.Figures;
import io.faultline.study.output.Mail;
import io.faultline.study.output.Markdown;
import io.faultline.study.output.Screen;
import io.faultline.study.output.Terminal;
import io.faultline.study.output.TextTable;
import io.faultline.study.table.PatchTable.Row;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A {@link PatchTable} as a document. */
public final class PatchText {

  private final PatchTable table;
  private final PatchFindings findings;
  private final @Nullable LeagueText league;
  private final boolean brief;

  public PatchText(PatchTable table) {
    this(table, false);
  }

  /** A {@code brief} text for other readers has only the league, if there is one. */
  public PatchText(PatchTable table, boolean brief) {
    this.table = table;
    this.findings = new PatchFindings(table);
    this.league = table.league() == null ? null : new LeagueText(table.league());
    this.brief = brief && league != null;
  }

  /**
   * The league, and as much of the rest as a screen has room for.
   *
   * @param last the command's own last lines
   */
  public Document leagueScreen(Terminal terminal, Document last) {
    LeagueText text = Objects.requireNonNull(league);
    Block more = Sentences.of("--all shows each workload. With --out, league.svg is the figure.");
    Screen screen =
        new Screen()
            .always(answer())
            .gap()
            .always(new Block.Listing(text.table(terminal).render(terminal), false))
            .gap()
            .always(text.legend())
            .always(table.evidence().block());
    if (!table.base().containsKey(Variants.AXIS)) { // Among many variants, some always agree.
      table.notes().forEach(note -> screen.ifRoom(Sentences.of(note)));
    }
    Block rows =
        Section.of(rows(Row::workload, false, true), new Notes(printable(findings.obstacles())));
    screen.gap().ifRoom(rows).gap().always(more);
    last.blocks().forEach(screen::always);
    return screen.document();
  }

  private Block answer() {
    List<String> lines = table.headline();
    return new Sentences(printable(lines.subList(0, lines.size() - table.notes().size())));
  }

  /** The headline and the league; empty without one. */
  private Document lead(boolean narrow) {
    return league == null
        ? Document.of()
        : Document.of(answer())
            .and(narrow ? league.inMail() : Document.of(league.table()))
            .and(league.legend());
  }

  /** For the user who ran the command. */
  public Document document() {
    return document(true);
  }

  /** The same without a column of grades, if the line below the table has that of every row. */
  public Document screen() {
    int levels = Grade.levels(Grade.of(table.rows().stream(), Row::grade)).size();
    return document(levels > 1 || table.grades().isEmpty());
  }

  private Document document(boolean graded) {
    return lead(false)
        .and(
            new Sentences(printable(findings.answer())),
            rows(Row::workload, false, graded),
            new Notes(printable(findings.obstacles())),
            new Notes(printable(findings.outcomes())),
            method(
                List.of(),
                "Means are taken over %s%s. CI is the confidence interval of the change."
                    .formatted(
                        table.evidence().unfinished() == null ? "" : "up to ",
                        Figures.count(table.seeds(), "seed"))));
  }

  /** For other readers, who need to know what was run and where the numbers come from. */
  public Document withOrigin() {
    return withOrigin(false);
  }

  public String markdown() {
    return new Markdown().render(withOrigin());
  }

  public String mail() {
    return new Mail().render(withOrigin(true));
  }

  /** In a {@code narrow} table, one column must do for the confidence interval and the p-value. */
  private Document withOrigin(boolean narrow) {
    if (brief) {
      return lead(narrow)
          .and(
              Section.of(table.evidence().block(), Sentences.of(findings.origin())),
              new Block.Command(table.command()));
    }
    SetupText setups = new SetupText(table.setups());
    Function<Row, String> name = row -> setups.marked(row.workload());
    List<String> legend = new ArrayList<>(setups.legend());
    if (narrow) {
      legend.add(
          "+/- is the margin of the 95 % confidence interval of the change, on the side toward 0. A result is firm unless it has ? (tentative) or ?? (not validated).");
    }
    return lead(narrow)
        .and(
            new Sentences(printable(findings.answer())),
            rows(name, narrow, !narrow),
            new Notes(printable(legend)),
            new Notes(printable(findings.obstacles())),
            new Notes(printable(findings.outcomes())))
        .and(counters(name))
        .and(setups.table())
        .and(method(setups.remarks(), findings.origin()))
        .and(new Block.Command(table.command()));
  }

  private Block method(List<String> remarks, String last) {
    return Section.of(
        new Notes(
            printable(
                Stream.of(table.grades(), findings.method(), remarks)
                    .flatMap(List::stream)
                    .toList())),
        table.evidence().block(),
        Sentences.of(last));
  }

  private static List<String> printable(List<String> lines) {
    return lines.stream().map(Failures::oneLine).toList();
  }

  /** The columns that name a row, by their headers. */
  private Map<String, Function<Row, String>> names(Function<Row, String> workload) {
    Map<String, Function<Row, String>> names = new LinkedHashMap<>();
    names.put("workload", workload);
    if (table.rows().stream().map(Row::measure).distinct().count() > 1) {
      names.put("metric", Row::measure);
    }
    if (table.variants().size() > 1) {
      names.put("variant", row -> findings.label(row.variant()));
    }
    return names;
  }

  private TextTable rows(Function<Row, String> workload, boolean narrow, boolean graded) {
    Map<String, Function<Row, String>> names = names(workload);
    TextTable rows = new TextTable();
    names.keySet().forEach(rows::left);
    rows.right("base").right("patched").right("change");
    if (narrow) {
      rows.right("+/-").left("result");
    } else {
      rows.right("95 % CI").right("p").left("result");
    }
    if (graded) {
      rows.left("grade");
    }
    for (Row row : table.rows()) {
      List<Object> cells = new ArrayList<>();
      names.values().forEach(name -> cells.add(Failures.oneLine(name.apply(row))));
      cells.addAll(
          List.of(mean(row, row.base()), mean(row, row.patched()), PatchFindings.change(row)));
      cells.addAll(narrow ? List.of(margin(row)) : List.of(interval(row), p(row)));
      String result = result(row) + (narrow ? mark(row.grade()) : "");
      cells.add(row.regression() ? new TextTable.Strong(result) : result);
      cells.addAll(graded ? List.of(Grade.cell(row.grade())) : List.of());
      rows.row(cells.toArray());
    }
    return rows;
  }

  /** A mail has no room for a column of grades. */
  private static String mark(@Nullable Grade grade) {
    return grade == null
        ? ""
        : switch (grade.level()) {
          case FIRM -> "";
          case TENTATIVE -> "?";
          case NOT_VALIDATED -> "??";
        };
  }

  /** The change of each counter, in a column of its own. */
  private Document counters(Function<Row, String> workload) {
    if (table.counters().stream().allMatch(row -> row.base() == null)) {
      return Document.of();
    }
    Map<String, Function<Row, String>> names = names(workload);
    TextTable counters = new TextTable();
    names.keySet().forEach(counters::left);
    table.counters().stream().map(Row::metric).distinct().forEach(counters::right);
    for (Row row : table.rows()) {
      counters.row(
          Stream.concat(
                  names.values().stream().map(name -> Failures.oneLine(name.apply(row))),
                  table.counters().stream()
                      .filter(counter -> counter.workload().equals(row.workload()))
                      .filter(counter -> counter.variant() == row.variant())
                      .map(PatchFindings::change))
              .toArray());
    }
    return Document.of(Sentences.of("The means of these counters changed as follows:"), counters);
  }

  /** The interval is not symmetric. Its side toward 0 decides the result. */
  private static String margin(Row row) {
    Double low = row.low();
    Double high = row.high();
    Double change = row.change();
    return low == null || high == null || change == null
        ? "-"
        : ChangeText.signed(change < 0 ? high - change : change - low).replace("+", "");
  }

  /** Both means of a row are in one unit. */
  private static String mean(Row row, @Nullable Double mean) {
    List<Double> both = Stream.of(row.base(), row.patched()).filter(Objects::nonNull).toList();
    return mean == null ? "-" : row.unit().column(both).apply(mean);
  }

  private static String interval(Row row) {
    return row.low() == null
        ? (row.p() != null && row.change() != null ? ComparedTables.TOO_WIDE : "-")
        : ChangeText.signed(row.low()).replace(" %", "") + " to " + ChangeText.signed(row.high());
  }

  private static String p(Row row) {
    Double p = row.adjustedP();
    if (p == null) {
      return row.note().isEmpty() ? "untested" : "-";
    }
    return p < 0.001 ? "<0.001" : String.format(Locale.ROOT, "%.3f", p);
  }

  private static String result(Row row) {
    return !row.regression()
        ? row.shown()
        : row.note().isEmpty() ? "REGRESSION" : row.shown().toUpperCase(Locale.ROOT);
  }
}
