package io.faultline.validation.validate;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.app.Typed;
import io.faultline.study.output.Figures;
import io.faultline.study.output.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** What README.md shows is what the program prints now, and what was recorded. */
@Isolated
class ReadmeTest {

  private static final Path README = Path.of("../README.md");
  private static final Path RUNS = Path.of("src/test/resources/recordings/runs.csv");

  /** One task of a run: its calls by window, the hits that they took. */
  private record Share(SortedMap<Integer, Long> windows, long hits) {

    String callsFrom(int window) {
      return Figures.percent(sum(windows.tailMap(window)), sum(windows));
    }

    private static long sum(Map<Integer, Long> calls) {
      return calls.values().stream().mapToLong(Long::longValue).sum();
    }
  }

  @Test
  void theOutputShownIsWhatTheProgramPrints() throws IOException {
    Typed run;
    System.setProperty(Terminal.SCREEN, "true");
    try {
      run = typed(block("sh").strip().replace("./faultline ", "").split(" "));
    } finally {
      System.clearProperty(Terminal.SCREEN);
    }

    assertThat(run.exitCode()).isZero();
    assertThat(run.out().lines().map(String::stripTrailing))
        .as("what the first command prints; README.md shows what it printed once")
        .containsSubsequence(lines(block("text")));
  }

  private static String block(String language) throws IOException {
    return Files.readString(README).split("```" + language, -1)[1].split("```", -1)[0];
  }

  @Tag("integration")
  @Test
  void theNumbersInTheValidationNotesAreThoseOfTheRunAndOfTheRecordings() throws IOException {
    MarkdownTable table =
        new MarkdownTable(
            RUNS.resolveSibling("validation.md"),
            "### The preset mixed",
            Boolean.getBoolean("faultline.test.update"));

    table.hasRow(names().toArray());
    table.hasRow(emulated().toArray());
    table.hasRow(cells("Linux 6.1", recorded("6.1/smp2/b-cluster_hdd-pc3-p1s1r-r")).toArray());
    table.hasRow(cells("Linux 6.12", recorded("6.12/smp2/b-cluster_hdd-pc3-p1s1r-r")).toArray());
  }

  private static List<String> lines(String block) {
    return block.lines().filter(line -> !line.isBlank()).map(String::stripTrailing).toList();
  }

  private static List<String> names() {
    return List.of(
        "Source",
        "`pgmajfault`",
        "`pswpin`",
        "`swap_ra`",
        "`swap_ra_hit`",
        "p1.seq: windows of 8",
        "p2.rnd: windows of 2 or more",
        "p2.rnd: hits spent");
  }

  private static List<String> cells(
      String title, Function<VmstatItem, Long> counter, Share sequential, Share random) {
    List<String> cells = new ArrayList<>(List.of(title));
    for (VmstatItem item :
        List.of(
            VmstatItem.PGMAJFAULT, VmstatItem.PSWPIN, VmstatItem.SWAP_RA, VmstatItem.SWAP_RA_HIT)) {
      cells.add(String.valueOf(counter.apply(item)));
    }
    cells.addAll(
        List.of(sequential.callsFrom(8), random.callsFrom(2), String.valueOf(random.hits())));
    return cells;
  }

  private static List<String> emulated() {
    JsonNode summary = typed("run", "mixed", "--format", "json").json();
    return cells(
        "Faultline",
        item -> summary.at("/vmstat/" + item.kernelName()).longValue(),
        share(summary.at("/tasks/0")),
        share(summary.at("/tasks/1")));
  }

  private static Share share(JsonNode task) {
    SortedMap<Integer, Long> windows = new TreeMap<>();
    task.get("windows")
        .properties()
        .forEach(
            window -> windows.put(Integer.valueOf(window.getKey()), window.getValue().longValue()));
    return new Share(windows, task.get("hitsSpent").longValue());
  }

  private static Recording recorded(String run) {
    return Recording.read(RUNS).stream()
        .filter(row -> row.runId().equals(run))
        .findFirst()
        .orElseThrow();
  }

  private static List<String> cells(String title, Recording row) {
    Companions companions = new Companions(RUNS);
    return cells(title, row::counter, share(row, companions, 0), share(row, companions, 1));
  }

  private static Share share(Recording row, Companions companions, int actor) {
    return new Share(
        companions.windows(row, actor).orElseThrow(), companions.hits(row, actor).orElseThrow());
  }
}
