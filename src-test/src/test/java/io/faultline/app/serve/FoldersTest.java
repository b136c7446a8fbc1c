package io.faultline.app.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.study.report.HeuristicUse;
import io.faultline.sweep.results.SweepReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is found in the named folders, and how finished work in them is read. */
class FoldersTest {

  private static FinishedWork work(Path folder, String file, String lines) throws IOException {
    Files.writeString(folder.resolve(file), lines.replace("/", "\r\n"));
    return FinishedWork.read(folder.toString(), new Folders(List.of(folder)));
  }

  private static List<String> findings(Path folder) {
    return new SweepReport(new Folders(List.of(folder)).sweep(folder.toString()).table(), "")
        .findings("x", "pswpin");
  }

  @Tag("integration")
  @Test
  void aLargeFolderHidesNothingBesideIt(@TempDir Path folder) throws IOException {
    for (int i = 0; i < 10; i++) {
      Files.createFile(folder.resolve(i + ".conf"));
      for (int below = 0; below < 400; below++) {
        Files.createDirectories(folder.resolve(i + "/" + below));
      }
    }
    assertThat(new Folders(List.of(folder)).entries()).hasSize(10);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{\"lines\": [{\"map\": {}}], \"map\": null} | curve",
        "{\"lines\": [], \"map\": {}} | map",
        "{\"ma | curve"
      })
  void aSavedMapIsNotListedAsACurve(String text, String kind, @TempDir Path folder)
      throws IOException {
    Files.writeString(folder.resolve("curve.json"), text);
    assertThat(new Folders(List.of(folder)).entries())
        .extracting(Folders.Entry::kind)
        .containsExactly(kind);
  }

  @Test
  void aReadmeIsNoTrace(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("README.md"), "1\n2\n");
    Path trace = Files.writeString(folder.resolve("pages.txt"), "1\n2\n");
    assertThat(new Folders(List.of(folder)).entries())
        .containsExactly(new Folders.Entry("trace", trace.toString(), ""));
  }

  @Test
  void aSweepOfTwoModelsGetsNoVerdictAndNoCommonMean(@TempDir Path folder) throws IOException {
    FinishedWork.Table sweep =
        (FinishedWork.Table)
            work(
                    folder,
                    "results.csv",
                    "run.point,x,run.seed,pswpin,run.results/0,a,1,9,/1,a,2,8,6/2,b,1,1,6/3,b,2,2,6")
                .content();

    assertThat(sweep.axes()).containsExactly("x", "model number");
    assertThat(sweep.rows()).startsWith(List.of("a", "unknown", 9.0), List.of("a", "6", 8.0));
    assertThat(String.join(" ", findings(folder)))
        .contains("1 run of an unknown earlier model, 3 runs of model 6", "--repeat-old")
        .doesNotContain("%");
  }

  @Test
  void aSweepNamesAnIdleHeuristicAndASettingWithoutEffect(@TempDir Path folder) throws IOException {
    HeuristicUse idle = new HeuristicUse(false, List.of(HeuristicUse.Reason.NO_ANON_VMA));
    String header =
        "run.point,x,run.seed,pswpin," + String.join(",", idle.cells().keySet()) + ",run.results";
    work(folder, "results.csv", header + "/0,a,1,9,,6/1,b,1,9,1,6");

    assertThat(findings(folder))
        .contains(idle.note("The selected algorithm (with x=b)"))
        .anyMatch(line -> line.startsWith("Changing x from a to b had no effect"));
  }

  @Test
  void aSweepOfAnotherBuildSaysSo(@TempDir Path folder) throws IOException {
    Files.copy(
        Path.of("src/test/resources/released/0.4.0/status.json"), folder.resolve("status.json"));
    work(folder, "results.csv", "run.point,x,run.seed,pswpin,run.results/0,a,1,9,6/1,b,1,1,6");

    assertThat(String.join(" ", findings(folder))).contains("Another build");
  }

  @Test
  void aSweepThatWasSavedWithDecimalCommasOpens(@TempDir Path folder) throws IOException {
    FinishedWork sweep =
        work(
            folder, "results.csv", "run.point;run.seed;throughput;fault-latency/0;1;3297,54;1,125");
    assertThat(Streams.json(sweep)).contains("[[3297.54,1.125]]");
  }

  @Test
  void aSuiteWithANumberAsTextIsRefused(@TempDir Path folder) {
    String row =
        "{'workload':'w','measure':'time','metric':'slowest','unit':'TIME','result':'slower','base':'12'}";
    assertThatThrownBy(
            () -> work(folder, "table.json", ("{'rows':[" + row + "]}").replace('\'', '"')))
        .hasMessageContaining("base must be a number");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "results.csv | run.point;run.seed;pswpin/0;1;12,063 | without a thousands separator",
        "results.csv | run.point,run.seed,pswpin | has no rows with metrics",
        "summary.json | null | does not contain a JSON object",
        "curve.json | '' | does not contain a JSON object",
        "table.json | {\"rows\": []} | has no rows",
        "table.json | {\"rows\": [1]} | an element of rows has no workload",
        "reproduce.json | {} | has no cells",
        "compare.json | { | is not valid JSON"
      })
  void aDamagedFileIsNamed(String file, String lines, String why, @TempDir Path folder) {
    assertThatThrownBy(() -> work(folder, file, lines)).hasMessageContainingAll(file, why);
  }
}
