package io.faultline.validation.reproduce;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Holds the table of docs/findings/swapoff/README.md to the recordings of a kernel with and without
 * the fix.
 */
class SwapoffFixTest {

  @Tag("integration")
  @Test
  void ourOwnRecordingsAreNotCalledPublished() {
    assertThat(typed("reproduce", "swapoff-2025", "--scale", "64").out())
        .containsPattern("recorded +emulated")
        .doesNotContain("published");
  }

  @ParameterizedTest
  @CsvSource({"vma, vma, 3", "cluster, cluster_hdd, 3", "cluster, cluster_hdd, 5"})
  void theDocumentedReadsAreTheRecordedAndTheEmulatedOnes(
      String readahead, String mode, int pageCluster) throws IOException {
    String job = mode + "-pc" + pageCluster + "-swapoff";
    long patched = medianReads("patched", job);
    var vmstat =
        typed(
                "run",
                "swapoff-2025",
                "--set=swapoff.s.variant=lookup-correct",
                "--set=machine.vma-ra-enabled=" + readahead.equals("vma"),
                "--set=machine.page-cluster=" + pageCluster,
                "--format=json")
            .json()
            .get("vmstat");
    long predicted = vmstat.get("pswpin").asLong() - vmstat.get("swap_ra").asLong();

    assertThat(Files.readString(Path.of("../docs/findings/swapoff/README.md")))
        .containsIgnoringCase(
            "| %s | %d | %d | %d | %d |"
                .formatted(readahead, pageCluster, medianReads("base", job), predicted, patched));
    assertThat(PublishedTable.rows("swapoff-2025.csv"))
        .extracting(row -> String.join(",", row))
        .contains("7.3,true," + readahead + "," + pageCluster + "," + patched);
  }

  @ParameterizedTest
  @CsvSource({"NVMe, 0", "a hard disk, 3"})
  void theDocumentedTimesAreTheRecordedOnes(String drive, int firstRun) throws IOException {
    String claim =
        "from %d to %d ms on %s"
            .formatted(medianMillis("base", firstRun), medianMillis("patched", firstRun), drive);

    for (String page :
        List.of("docs/findings/swapoff/README.md", "docs/findings/swapoff/report.txt")) {
      assertThat(Files.readString(Path.of("..", page))).containsIgnoringWhitespaces(claim);
    }
  }

  private static long medianMillis(String kernel, int firstRun) throws IOException {
    Path recording = Path.of("src/test/resources/recordings/swapoff-fix/timed/pushed-out", kernel);
    String runs = Files.readString(recording.resolve("processes.csv"));
    try (CSVParser rows = CSVParser.parse(runs, CSVFormat.RFC4180.builder().setHeader().get())) {
      return rows.getRecords().subList(firstRun, firstRun + 3).stream()
          .map(row -> Math.round(Double.parseDouble(row.get("elapsed_ns")) / 1e6))
          .sorted()
          .toList()
          .get(1);
    }
  }

  private static long medianReads(String kernel, String job) throws IOException {
    String runs =
        Files.readString(Path.of("src/test/resources/recordings/swapoff-fix", kernel, "runs.csv"));
    try (CSVParser rows = CSVParser.parse(runs, CSVFormat.RFC4180.builder().setHeader().get())) {
      List<Long> reads =
          rows.stream()
              .filter(row -> row.get("run_id").matches(".*-" + job + "(-rep.)?"))
              .map(
                  row -> Long.parseLong(row.get("d_pswpin")) - Long.parseLong(row.get("d_swap_ra")))
              .sorted()
              .toList();
      assertThat(reads).hasSize(3);
      return reads.get(1);
    }
  }
}
