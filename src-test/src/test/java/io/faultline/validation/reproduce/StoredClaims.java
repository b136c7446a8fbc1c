package io.faultline.validation.reproduce;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Baseline;
import io.faultline.study.output.Figures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The verdicts that the campaigns have stored, and the manual's table of them. */
final class StoredClaims {

  private static final Path FILE = Path.of("../docs/claims.tsv");
  private static final Path PAGE = Path.of("../docs/evidence.md");
  private static final String HEADER = "table\tscale\tclaim\temulated\tinterval\tverdict";
  private static final String COLUMNS =
      "| Table | Claim | Published | Emulated | 95 % CI | `--scale` | Verdict |\n";
  private static final String STALE = "%s; -Dfaultline.test.update=true rewrites it";

  private StoredClaims() {}

  record Row(
      String table, int scale, String claim, String emulated, String interval, String verdict) {

    String line() {
      return String.join("\t", table, String.valueOf(scale), claim, emulated, interval, verdict);
    }

    /** 1 if the verdict supports the claim, -1 if it contradicts it, and otherwise 0. */
    int side() {
      return verdict.equals("contradicted") ? -1 : verdict.equals("undecided") ? 0 : 1;
    }
  }

  static List<Row> rows() throws IOException {
    return Files.readAllLines(FILE).stream()
        .skip(1)
        .map(line -> line.split("\t", -1))
        .map(row -> new Row(row[0], Integer.parseInt(row[1]), row[2], row[3], row[4], row[5]))
        .toList();
  }

  /** Checks the rows of one form of a table. An update replaces them. */
  static void has(ReproductionResult result) throws IOException {
    List<Row> measured =
        result.claims().stream()
            .map(
                claim ->
                    new Row(
                        result.name(),
                        result.scale(),
                        claim.claim(),
                        Figures.change(claim.emulated()),
                        claim.intervalText(),
                        claim.verdict().word()))
            .toList();
    if (Baseline.UPDATE) {
      List<Row> rows = new ArrayList<>(rows());
      rows.removeIf(
          row -> row.table.equals(result.name()) && (row.scale == 1) == (result.scale() == 1));
      rows.addAll(measured);
      rows.sort(Comparator.comparing(Row::table).thenComparing(Row::scale));
      Files.write(FILE, Stream.concat(Stream.of(HEADER), rows.stream().map(Row::line)).toList());
    }
    areInTheManual();
    assertThat(rows()).as(STALE, FILE).containsAll(measured);
  }

  /** Checks the manual's table. An update rewrites it. */
  static void areInTheManual() throws IOException {
    Matcher printed =
        Pattern.compile(Pattern.quote(COLUMNS) + "(\\|.*\n)*").matcher(Files.readString(PAGE));
    assertThat(printed.find()).as("%s has the table %s", PAGE, COLUMNS).isTrue();
    if (Baseline.UPDATE) {
      Files.writeString(PAGE, printed.replaceFirst(Matcher.quoteReplacement(markdown())));
    } else {
      assertThat(printed.group()).as(STALE, PAGE).isEqualTo(markdown());
    }
  }

  /** Shows the full form of each claim, or else its quick form. */
  private static String markdown() throws IOException {
    List<Row> rows = rows();
    StringBuilder text = new StringBuilder(COLUMNS).append("|---|---|---:|---:|---:|---:|---|\n");
    for (Reproduction table : Reproductions.withClaims()) {
      for (Claim claim : Claim.of(table)) {
        Optional<Row> largest =
            rows.stream()
                .filter(row -> row.table.equals(table.name()) && row.claim.equals(claim.sentence()))
                .min(Comparator.comparing(Row::scale));
        String result =
            largest
                .map(
                    row ->
                        String.join(
                            " | ",
                            row.emulated,
                            row.interval,
                            String.valueOf(row.scale),
                            row.verdict))
                .orElse("- | - | - | not run");
        text.append(
            "| `%s` | %s | %s | %s%s |\n"
                .formatted(
                    table.name(),
                    claim.sentence(),
                    Figures.change(claim.published(table.cells(Scale.FULL))),
                    result,
                    claim.fitted() ? ", fitted" : ""));
      }
    }
    return text.toString();
  }
}
