package io.faultline.validation.validate;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.faultline.app.Typed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Recorded programs, emulated from their traces and held against what the kernel counted. */
@Tag("integration")
class ValidateProgramsTest {

  private static final Path RECORDED = Path.of("src/test/resources/recordings/programs");
  private static final String TABLE = RECORDED.resolve("programs.csv").toString();

  private static final String HEADER =
      "run_id,kernel,smp,rotational,vma_ra_enabled,page_cluster,lru_gen,swappiness,zswap,"
          + "swap_device,swap_areas,program,trace,program2,trace2,kernel_peak,memory_max,status,"
          + "d_pgmajfault,d_pswpin,d_pswpout,d_swap_ra,d_swap_ra_hit\n";

  /** Touches 600 pages twice under a limit of 256 and 2 for the kernel. */
  private static final String TWICE =
      "lab/twice,6.1.0-59-amd64,1,0,true,3,0x0000,60,N,virtio-blk,1,twice,twice.trace,,,8192,"
          + "1056768,ok,0,600,100000,0,0\n";

  @TempDir private Path directory;
  private Path table = Path.of("");

  @BeforeEach
  void aProgramWithItsTrace() throws IOException {
    table = directory.resolve("programs.csv");
    StringBuilder trace = new StringBuilder();
    for (int access = 0; access < 1200; access++) {
      trace.append(String.format(" S %08x,8%n", 0x10000000 + access % 600 * 4096));
    }
    Files.writeString(directory.resolve("twice.trace"), trace);
    Files.writeString(table, HEADER + TWICE);
  }

  /** Of six programs these two have traces that are small enough to lie here. */
  @Test
  void anArrayWalkedBackwardsAndADictionaryAreMetAtHalfTheirMemory() throws IOException {
    JsonNode rows = compared(TABLE, "--rows", "(mawk-reverse|python-dict)-50");

    assertThat(rows).hasSize(4);
    for (JsonNode row : rows) {
      for (JsonNode counter : row.get("counters")) {
        assertThat(counter.get("error").asDouble()).as(row.toPrettyString()).isLessThan(0.15);
      }
    }
  }

  @Test
  void vmaReadaheadCostsAnArrayWalkedBackwardsMoreFaultsAndADictionaryFewer() throws IOException {
    JsonNode rows = compared(TABLE, "--rows", "(mawk-reverse|python-dict)-50");

    assertThat(faults(rows, "vma-pc3-mawk") / faults(rows, "cluster_ssd-pc3-mawk"))
        .isBetween(2.0, 2.8);
    assertThat(faults(rows, "vma-pc3-python") / faults(rows, "cluster_ssd-pc3-python"))
        .isBetween(0.6, 0.8);
  }

  @Test
  void repeatsAreOneRunWhoseErrorIsTheDistanceFromTheirRange() throws IOException {
    Files.writeString(
        table,
        HEADER
            + TWICE
            + TWICE.replace("twice,6.1", "twice-rep2,6.1").replace("ok,0,600", "ok,1000,1000"));

    JsonNode row = compared(table.toString()).get(0);

    assertThat(row.get("repeats").asInt()).isEqualTo(2);
    JsonNode faults = row.get("counters").get("pgmajfault");
    assertThat(faults.get("recordedMin").asLong()).isZero();
    assertThat(faults.get("recordedMax").asLong()).isEqualTo(1000);
    assertThat(faults.get("emulated").asLong()).isBetween(75L, 600L);
    assertThat(faults.get("error").asDouble()).isZero();
    assertThat(faults.get("relativeError").asDouble())
        .isEqualTo(Math.abs(faults.get("emulated").asLong() - 500) / 500.0);
    JsonNode written = row.get("counters").get("pswpout");
    assertThat(written.get("error").asDouble())
        .isEqualTo((100_000 - written.get("emulated").asLong()) / 100_000.0);
  }

  @Test
  void whatCannotBeEmulatedIsListedWithItsReason() throws IOException {
    Files.writeString(
        table,
        HEADER
            + TWICE.replace("lab/twice", "lab/failed").replace(",ok,", ",FAILED program ended,")
            + TWICE.replace("lab/twice", "lab/new").replace("6.1.0-59", "2.6.32")
            + TWICE.replace("lab/twice", "lab/untraced").replace("twice.trace", "other.trace")
            + TWICE.replace("lab/twice", "lab/zswap").replace(",60,N,", ",60,Y,"));

    Typed typed = typed("validate", table.toString());

    assertThat(typed.exitCode()).isZero();
    assertThat(typed.out())
        .containsPattern("(?m)^ lab/failed +its status is FAILED program ended$")
        .containsPattern("(?m)^ lab/new +kernel 2.6.32-amd64 is not emulated$")
        .containsPattern(
            "(?m)^ lab/untraced +the trace other.trace is not in the table's directory$")
        .containsPattern("(?m)^ lab/zswap +zswap was on, ")
        .endsWith("Emulated 0 of 4 runs.\n");
  }

  @Test
  void whatIsWrongWithATraceOrALimitIsToldBeforeAnythingRuns() throws IOException {
    Files.writeString(table, HEADER + TWICE.replace(",1056768,", ",8192,"));
    assertThat(typed("validate", table.toString()))
        .isEqualTo(
            new Typed(
                2,
                "",
                "faultline: "
                    + table
                    + ": lab/twice: memory_max must be at least one page more than kernel_peak (8192"
                    + " bytes), not 8192\n"));

    Files.writeString(table, HEADER + TWICE);
    Files.writeString(directory.resolve("twice.trace"), "no trace at all\n");
    Typed typed = typed("validate", table.toString());
    assertThat(typed.exitCode()).isEqualTo(2);
    assertThat(typed.err()).contains("lab/twice").contains("twice.trace");
  }

  @Test
  void theTraceIsNotReplacedByTheComparison() {
    Path trace = directory.resolve("twice.trace");

    Typed typed = typed("validate", table.toString(), "--out", trace.toString());

    assertThat(typed.exitCode()).isEqualTo(2);
    assertThat(typed.err()).contains("would overwrite an input file");
  }

  private static double faults(JsonNode rows, String run) {
    for (JsonNode row : rows) {
      if (row.get("run_id").asText().contains(run)) {
        return row.get("counters").get("pgmajfault").get("emulated").asDouble();
      }
    }
    throw new AssertionError("there is no run " + run);
  }

  private static JsonNode compared(String... arguments) throws IOException {
    String[] words = new String[arguments.length + 3];
    words[0] = "validate";
    System.arraycopy(arguments, 0, words, 1, arguments.length);
    words[words.length - 2] = "--format";
    words[words.length - 1] = "json";
    Typed typed = typed(words);
    assertThat(typed.exitCode()).as(typed.err()).isZero();
    return new ObjectMapper().readTree(typed.out()).get("rows");
  }
}
