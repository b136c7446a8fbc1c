package io.faultline.study.report;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.faultline.app.Typed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the commands say about 64 large folios, of which a task uses one page each. */
class FolioOutputTest {

  private static final String SPARSE = "src/test/resources/cases/sparse-folios.conf";

  @TempDir private Path directory;

  @Test
  void theCountersAndTheUnusedPagesAreInEveryOutput() throws IOException {
    Typed typed = typed("run", SPARSE, "--out", directory.toString());

    assertThat(typed.exitCode()).as(typed.err()).isZero();
    assertThat(typed.out())
        .containsPattern("counter +64kB\n +anon_fault_alloc +64\n +swpout +64\n +swpin +64\n")
        .containsPattern("zeroed +960 ")
        .contains("Faults zeroed 960 pages", "Faults read 960 pages")
        .doesNotContain("split_failed");
    JsonNode json = new ObjectMapper().readTree(directory.resolve("summary.json").toFile());
    assertThat(json.get("folios").toString())
        .startsWith("[{\"pages\":16,\"swpin\":64,\"swpinFallback\":0,\"size\":\"64kB\",")
        .contains("\"swpout\":64", "\"nr_anon\":64");
    assertThat(json.get("unusedPages").get("read").asLong()).isEqualTo(960);
    assertThat(Files.readString(directory.resolve("folios.csv")))
        .startsWith("size,pages,anon_fault_alloc,")
        .contains("\n64kB,16,64,0,0,64,");
    assertThat(Files.readString(directory.resolve("report.html")))
        .contains("Faults zeroed 960 pages", "swpout_fallback");

    Path other = directory.resolve("other");
    Typed without =
        typed("run", SPARSE, "--set", "machine.hugepages.64kB=never", "--out", other.toString());
    assertThat(without.exitCode()).as(without.err()).isZero();
    assertThat(without.out()).doesNotContain("large folio");
    assertThat(Files.readString(other.resolve("summary.json")))
        .doesNotContain("\"folios\"", "unusedPages");
    assertThat(other.resolve("folios.csv")).doesNotExist();
  }

  @Test
  void theEventLogCountsSlotsAndTellsOfEachPageWhetherItKeepsItsSlot() throws IOException {
    Path log = directory.resolve("events.jsonl");

    assertThat(typed("run", SPARSE, "--events", log.toString()).exitCode()).isZero();

    int slots = 0;
    int pages = 0;
    ObjectMapper mapper = new ObjectMapper();
    for (String line : Files.readAllLines(log)) {
      JsonNode event = mapper.readTree(line);
      slots += event.get("event").asText().equals("Allocate") ? event.get("slots").asInt() : 0;
      pages +=
          event.get("event").asText().equals("FolioMapped") ? event.get("slotsKept").size() : 0;
    }
    assertThat(slots).isEqualTo(1024);
    assertThat(pages).as("the pages beside the one that faulted").isEqualTo(64 * 15);
  }

  @ParameterizedTest
  @CsvSource({
    "5.8.0, file, 2",
    "6.1, file, 0",
    "6.1, partition, 2",
    "6.12, file, 0",
    "7.3, file, 0",
    "7.3, partition, 2"
  })
  void since59ASwapFileTakesNoWholeFolio(String kernel, String type, int whole) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("e.conf"),
            """
            kernel = "%s"
            machine.hugepages.2048kB = always
            devices.d.model = sata-ssd
            swap.a { device = d, size = 64MiB, type = %s }
            processes.p.vmas.m.pages = 1024
            processes.p.tasks.t.phases = [{ vma = m, pattern = sequential, write = true, give-back = pageout }]
            init = none
            push-out = false
            """
                .formatted(kernel, type));

    JsonNode json = typed("run", file.toString(), "--format", "json").json();

    assertThat(json.at("/folios/0/swpout").asInt()).isEqualTo(whole);
    assertThat(json.at("/folios/0/swpout_fallback").asInt()).isEqualTo(2 - whole);
    assertThat(json.at("/swaps/0/type").asText()).isEqualTo(type);
  }

  @Test
  void fallbacksAreExplained() {
    assertThat(typed("run", SPARSE, "--set", "machine.hugepages.free-block=0").out())
        .contains("tried to get a 64kB folio, 100.0 % fell back to a smaller size.");
    assertThat(
            typed("run", SPARSE, "--set", "groups.g.swap-max=32KiB", "--set", "processes.p.group=g")
                .out())
        .contains("100.0 % were split because they got no range of 16 slots.");
  }

  @Test
  void aCounterWithoutItsPrefixGetsAHint() {
    Typed typed =
        typed(
            "compare",
            SPARSE,
            "--vary",
            "machine.hugepages.64kB=never,always",
            "--seeds",
            "2",
            "--metric",
            "swpout_fallback");

    assertThat(typed.exitCode()).isEqualTo(2);
    assertThat(typed.err()).contains("did you mean hugepages.swpout_fallback?");
  }

  @Test
  void aSizeThatNoVmaCanGetIsPointedOut() {
    String note = "machine.hugepages has no effect";
    assertThat(
            typed(
                    "run",
                    SPARSE,
                    "--set",
                    "processes.p.vmas.v.pages=256",
                    "--set",
                    "machine.hugepages.64kB=never",
                    "--set",
                    "machine.hugepages.2048kB=always")
                .err())
        .contains(note);
    assertThat(typed("run", SPARSE, "--set", "processes.p.vmas.v.madvise=nohugepage").err())
        .contains(note);
    assertThat(typed("run", SPARSE).err()).doesNotContain(note);
  }

  @Test
  void aRunWithoutLargeFoliosIsABaselineForTheirMetrics() throws IOException {
    Typed typed =
        typed(
            "compare",
            SPARSE,
            "--vary",
            "machine.hugepages.64kB=never,always",
            "--seeds",
            "2",
            "--metric",
            "hugepages.64kB.swpout",
            "--metric",
            "hugepages.unused.z*",
            "--metric",
            "*swpin",
            "--out",
            directory.toString());

    assertThat(typed.exitCode()).as(typed.err()).isZero();
    assertThat(typed.out())
        .containsPattern("(?s)hugepages\\.64kB\\.swpout\\b.* 0\\.00 .* 64\\.00 ")
        .contains("hugepages.unused.zeroed")
        .doesNotContain("hugepages.swpin");
    assertThat(Files.readString(directory.resolve("runs.csv"))).doesNotContain("hugepages.32kB");
  }
}
