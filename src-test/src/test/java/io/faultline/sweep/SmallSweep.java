package io.faultline.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.faultline.app.Typed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** A sweep of small machines: of 1024 pages each takes about a tenth of a second. */
record SmallSweep(int pages, int seeds) {

  /** Lasts for some seconds. */
  static final SmallSweep BRIEF = new SmallSweep(1024, 100);

  /** Keeps two workers busy for longer than the half minute in which a node is taken for lost. */
  static final SmallSweep LASTING = new SmallSweep(4096, 200);

  private static final ObjectMapper MAPPER = new ObjectMapper();

  private static final List<String> RESULTS = List.of("results.csv", "results.parquet");

  /** The bytes of {@link #RESULTS} of each sweep that has run undisturbed. */
  private static final Map<SmallSweep, List<byte[]>> UNDISTURBED = new ConcurrentHashMap<>();

  int points() {
    return 4 * seeds;
  }

  Path file(Path directory) throws IOException {
    return Files.writeString(
        directory.resolve("small.conf"),
        """
        experiment = mixed
        set {
          groups.t.memory-max = %1$dKiB
          swap.a.size = %2$dKiB
          processes { p1.vmas.v.pages = %3$d, p2.vmas.v.pages = %3$d }
        }
        axes { machine.page-cluster = [0, 3], readahead = [cluster, vma] }
        seeds = %4$d
        """
            .formatted(pages * 4, pages * 32, pages, seeds));
  }

  /** How many points a sweep has done, as its directory says; 0 before it says so. */
  static int done(Path out) {
    try {
      Path status = out.resolve("status.json");
      return Files.exists(status)
          ? MAPPER.readTree(Files.readString(status)).path("done").asInt()
          : 0;
    } catch (IOException e) {
      return 0;
    }
  }

  /**
   * The results of this sweep in one process. It runs once, in the JVM of the tests, where the
   * emulator is already compiled.
   */
  private List<byte[]> undisturbed(Path directory) throws IOException {
    List<byte[]> results = UNDISTURBED.get(this);
    if (results == null) {
      Path out = directory.resolve("reference");
      Typed whole = Typed.typed("sweep", file(directory).toString(), "--out", out.toString());
      assertThat(whole.exitCode()).as(whole.err()).isZero();
      results = new ArrayList<>();
      for (String name : RESULTS) {
        results.add(Files.readAllBytes(out.resolve(name)));
      }
      UNDISTURBED.put(this, results);
    }
    return results;
  }

  /** Every point is there once, and the results are those of an undisturbed run, byte for byte. */
  void assertUndisturbedResults(Path out) throws IOException {
    List<byte[]> expected = undisturbed(out.resolveSibling("."));
    for (int i = 0; i < RESULTS.size(); i++) {
      assertThat(out.resolve(RESULTS.get(i))).hasBinaryContent(expected.get(i));
    }
    Map<Integer, Integer> recorded = new TreeMap<>();
    for (JsonNode run : runs(out)) {
      if (!run.get("outcome").asText().equals("dropped")) {
        recorded.merge(run.get("point").asInt(), 1, Integer::sum);
      }
    }
    assertThat(recorded.values()).containsOnly(1);
    assertThat(recorded).hasSize(Files.readAllLines(out.resolve("results.csv")).size() - 1);
  }

  /** The lines of {@code runs.jsonl}. */
  static List<JsonNode> runs(Path out) throws IOException {
    return Files.readAllLines(out.resolve("runs.jsonl")).stream()
        .map(
            line -> {
              try {
                return MAPPER.readTree(line);
              } catch (IOException e) {
                throw new java.io.UncheckedIOException(e);
              }
            })
        .toList();
  }
}
