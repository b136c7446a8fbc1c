package io.faultline.sweep.results;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Typed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An edited table gives the report of the sweep, or a line that says why it does not. */
@Tag("integration")
class EditedTableTest {

  private static final Path RELEASED = Path.of("src/test/resources/released/0.5.0/sweep");
  private static final String CSV = "results.csv";
  private static final String STATUS = "status.json";
  private static final String ALONG = "--along machine.page-cluster --format csv";

  @TempDir private static Path original;
  @TempDir private Path copy;

  @BeforeAll
  static void sweep() throws IOException {
    Path file =
        Files.writeString(
            original.resolve("kernels.conf"),
            """
            experiment {
              machine.vma-ra-enabled = false
              devices.d { model = sata-ssd, spread = 1 }
              swap.s { device = d, size = 4MiB }
              processes.p { vmas.v.pages = 128, tasks.t { vma = v, pattern = sequential } }
            }
            axes { kernel = [6.1, 6.10, 6.12], machine.page-cluster = [0, 3] }
            seeds = 5
            metrics = [slowest, pgmajfault, fault-latency]
            """);
    Typed sweep = typed("sweep", file.toString(), "--out", original.resolve("k").toString());
    assertThat(sweep.exitCode()).as(sweep.err()).isZero();
  }

  @BeforeEach
  void copyTheResults() throws IOException {
    copy(original.resolve("k"), CSV, STATUS, ".faultline.sha256");
  }

  private void copy(Path from, String... names) throws IOException {
    for (String name : names) {
      Files.copy(from.resolve(name), copy.resolve(name), StandardCopyOption.REPLACE_EXISTING);
    }
  }

  private Typed report(String options) {
    return typed(("report " + copy + " " + options).strip().split(" ", -1));
  }

  private void editText(UnaryOperator<String> edit) throws IOException {
    Files.writeString(copy.resolve(CSV), edit.apply(Files.readString(copy.resolve(CSV))));
  }

  /** The first row is the header. */
  private void editRows(String separator, Consumer<List<List<String>>> edit) throws IOException {
    List<List<String>> rows = new ArrayList<>();
    for (String line : Files.readAllLines(copy.resolve(CSV))) {
      rows.add(new ArrayList<>(List.of(line.split(",", -1))));
    }
    edit.accept(rows);
    Files.writeString(
        copy.resolve(CSV),
        rows.stream().map(row -> String.join(separator, row) + "\n").collect(Collectors.joining()));
  }

  private void assertRefused(String... parts) {
    Typed report = report("");
    assertThat(report.exitCode()).as(report.out()).isEqualTo(2);
    assertThat(report.err()).contains(CSV).contains(parts);
  }

  @Test
  void anIntactTableHasNoNotes() {
    Typed report = report("");
    assertThat(report.out()).contains("6 combinations", "firm", "not validated");
    assertThat(report.err()).isEmpty();
  }

  @Test
  void aKernelThatWasSavedAsANumberIsRefused() throws IOException {
    editText(text -> text.replace(",6.10,", ",6.1,"));
    assertRefused(":12: kernel is '6.1', but run 10 of this sweep has 6.10", "as text");

    Files.delete(copy.resolve(STATUS));
    assertRefused(":12: this row repeats the combination, seed and interleaving of line 2");
  }

  @Test
  void itIsAlsoRefusedIfNoOtherKernelHasThatNumber() throws IOException {
    editText(text -> text.replaceAll("(?m)^[0-9],.*\n", "").replace(",6.10,", ",6.1,"));
    assertRefused("has 6.10");

    copy(RELEASED, CSV, STATUS);
    editText(text -> text.replace(",6.10,", ",6.1,"));
    assertRefused("has the kernel 6.1, but the sweep ran 6.10");
  }

  @Test
  void exchangedValuesOfAnAxisAreRefused() throws IOException {
    editRows(
        ",",
        rows ->
            rows.stream().skip(1).forEach(row -> row.set(2, row.get(2).equals("0") ? "3" : "0")));
    assertRefused("machine.page-cluster is '3', but run 0 of this sweep has 0");
  }

  @Test
  void theStatusOfAnotherSweepGradesNothing() throws IOException {
    copy(RELEASED, STATUS);
    assertThat(report("").err()).contains("status.json belongs to another sweep");
    assertThat(report("").out()).contains("not validated").doesNotContain(" firm");

    editRows(",", rows -> rows.forEach(row -> row.remove(7)));
    assertThat(report("").err()).contains("status.json may belong to another sweep");
    assertThat(report("").out()).doesNotContain(" firm");
  }

  @Test
  void sortedRowsAndMovedColumnsChangeNothing() throws IOException {
    String expected = report(ALONG).out();
    editRows(
        ",",
        rows -> {
          int time = rows.get(0).indexOf("slowest");
          rows.subList(1, rows.size())
              .sort(Comparator.comparingLong(row -> Long.parseLong(row.get(time))));
        });
    assertThat(report(ALONG).out()).contains("faster").isEqualTo(expected);

    editRows(",", rows -> rows.forEach(row -> row.add(1, row.remove(11))));
    editRows(",", rows -> rows.forEach(row -> Collections.swap(row, 2, 3)));
    editRows(",", rows -> rows.forEach(row -> row.add(row.remove(2))));
    assertThat(report(ALONG).out()).isEqualTo(expected);
  }

  @Test
  void reversedColumnsChangeOnlyTheOrderOfTheMetrics() throws IOException {
    String expected = report(ALONG).out();
    editRows(",", rows -> rows.forEach(Collections::reverse));
    assertThat(report(ALONG).out().lines())
        .containsExactlyInAnyOrderElementsOf(expected.lines().toList());

    Files.delete(copy.resolve(STATUS));
    assertRefused("the axes must stand between run.point and run.seed");
  }

  @Test
  void aHeaderAloneIsRefused() throws IOException {
    editRows(",", rows -> rows.subList(1, rows.size()).clear());
    assertRefused("has no rows");
  }

  @Test
  void aWholeNumberWithAFractionOfZeroChangesNothing() throws IOException {
    List<String> expected = List.of(report("").out(), report(ALONG).out());
    editRows(",", rows -> rows.stream().skip(1).forEach(row -> row.set(2, row.get(2) + ".0")));
    assertThat(List.of(report("").out(), report(ALONG).out())).isEqualTo(expected);
  }

  @Test
  void aKernelThatWasSavedAsAnotherNumberIsRefused() throws IOException {
    editText(text -> text.replace(",6.12,", ",12.0,"));
    assertRefused("kernel is '12.0', but run 20 of this sweep has 6.12");
  }

  @Test
  void decimalCommasChangeNothing() throws IOException {
    String expected = report(ALONG).out();
    editText(text -> text.replace(',', ';').replaceAll("(?<=[0-9])\\.(?=[0-9]+;)", ","));
    assertThat(report(ALONG).out()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "slowest | 101.076 | whole number",
        "slowest | 101,076 | whole number",
        "slowest | 101.000 | whole number",
        "slowest | 10.107.638 | thousands separator",
        "slowest | 1.01E+07 | rounded",
        "slowest | 12d | a number",
        "run.interleaving | fifo. | an interleaving",
        "pgmajfault | 12.5 | whole number",
        "fault-latency | 78,123 | thousands separator"
      })
  void aCellThatMayMeanSomethingElseIsRefused(String metric, String cell, String why)
      throws IOException {
    editRows(";", rows -> rows.get(3).set(rows.get(0).indexOf(metric), cell));
    assertRefused(":4: " + metric + " must be", why, cell);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2, 5, 16})
  void aColumnOfRemarksIsSkipped(int place) throws IOException {
    List<String> expected = List.of(report("").out(), report(ALONG).out());
    editRows(
        ",",
        rows -> {
          rows.forEach(row -> row.add(place, ""));
          rows.get(0).set(place, "Remarks");
          rows.get(2).set(place, "slow?");
        });
    assertThat(List.of(report("").out(), report(ALONG).out())).isEqualTo(expected);
    assertThat(report("").err()).contains("not metrics: Remarks");
  }

  @Test
  void deletedRowsAreCounted() throws IOException {
    editRows(",", rows -> rows.subList(3, 5).clear());
    assertThat(report("").err()).contains("only 28 of the sweep's 30 runs");
  }

  @Test
  void aCopiedRowIsRefused() throws IOException {
    editRows(",", rows -> rows.add(rows.get(1)));
    assertRefused(":32: this row repeats", "line 2");

    editRows(",", rows -> rows.get(31).set(3, "6"));
    assertRefused(":32: this row repeats the run.point of line 2");
  }

  @Test
  void aRowOfAnotherSweepIsRefused() throws IOException {
    editRows(",", rows -> rows.get(30).set(7, "0123abcd"));
    assertRefused(":31: this row belongs to another sweep");
  }

  @Test
  void aDeletedAxisIsRefused() throws IOException {
    editRows(",", rows -> rows.forEach(row -> row.remove(1)));
    assertRefused("missing the column kernel");
  }

  @Test
  void twoColumnsOfOneNameAreRefused() throws IOException {
    editText(text -> text.replace("pgmajfault", "slowest"));
    assertRefused("two columns slowest");
  }
}
