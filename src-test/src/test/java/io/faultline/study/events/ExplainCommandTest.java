package io.faultline.study.events;

import static io.faultline.app.Typed.runMixed;
import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.faultline.app.Typed;
import io.faultline.protocol.SwapEntry;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The events of a run, and what tells of them. */
class ExplainCommandTest {

  @TempDir private Path directory;

  private String events(String name, String... further) {
    String file = directory.resolve(name).toString();
    String[] arguments = new String[further.length + 2];
    arguments[0] = "--events";
    arguments[1] = file;
    System.arraycopy(further, 0, arguments, 2, further.length);
    assertThat(runMixed(arguments).exitCode()).isZero();
    return file;
  }

  @Tag("integration")
  @Test
  void everyLineIsAnEventWithItsTimeAndItsNumber() throws IOException {
    Path file = Path.of(events("events.jsonl"));
    List<String> lines = Files.readAllLines(file);
    ObjectMapper mapper = new ObjectMapper();
    long before = 0;
    long number = 1;
    long hits = 0;
    for (String line : lines) {
      JsonNode event = mapper.readTree(line);
      assertThat(event.get("seq").longValue()).isEqualTo(number++);
      assertThat(event.get("ns").longValue()).isGreaterThanOrEqualTo(before);
      before = event.get("ns").longValue();
      assertThat(event.get("actor").textValue()).isNotEmpty();
      hits += event.get("event").textValue().equals("hit") ? 1 : 0;
    }
    JsonNode summary = runMixed("--format", "json").json();
    assertThat(hits).isEqualTo(summary.at("/vmstat/swap_ra_hit").longValue());
    String name = file.getFileName().toString();
    assertThat(directory.toFile().list())
        .containsExactlyInAnyOrder(name, "." + name + ".faultline.sha256");
  }

  /** Entries of the second area are above 2^58; a browser or jq rounds them to their neighbours. */
  @Test
  void anEntrysAreaAndSlotAreFieldsOfTheirOwn() throws IOException {
    Path file = directory.resolve("two-areas.jsonl");
    runMixed(
        "--set=swap.a.size=4MiB",
        "--set=swap.b.size=16MiB",
        "--set=swap.b.device=virtio0",
        "--events",
        file.toString());
    ObjectMapper mapper = new ObjectMapper().enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
    Set<Integer> areas = new HashSet<>();
    int several = 0;
    for (String line : Files.readAllLines(file)) {
      JsonNode event = mapper.readTree(line);
      for (JsonNode parent : event.findParents("entry")) {
        int area = parent.get("area").intValue();
        areas.add(area);
        assertThat(SwapEntry.of(area, parent.get("slot").intValue()))
            .isEqualTo(parent.get("entry").longValue());
      }
      for (int i = 0; i < event.path("entries").size(); i++) {
        assertThat(
                SwapEntry.of(
                    event.get("areas").get(i).intValue(), event.get("slots").get(i).intValue()))
            .isEqualTo(event.get("entries").get(i).longValue());
        several++;
      }
    }
    assertThat(areas).containsExactlyInAnyOrder(0, 1);
    assertThat(several).isPositive();
  }

  @Tag("integration")
  @Test
  void eventsAreReadAsPeopleKeepThem() throws IOException {
    Path plain = Path.of(events("events.jsonl"));
    String text = Files.readString(plain);
    Path packed = directory.resolve("packed.jsonl.gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
      out.write(text.getBytes(StandardCharsets.UTF_8));
    }
    Path edited = directory.resolve("edited.jsonl");
    Files.writeString(edited, "\uFEFF" + text.replace("\n", "\r\n") + "\r\n\r\n");

    for (Path form : List.of(packed, edited)) {
      assertThat(typed("diff", plain.toString(), form.toString()).out())
          .startsWith("The runs are identical");
      assertThat(typed("explain", form.toString(), "--task", "p1.seq"))
          .isEqualTo(typed("explain", plain.toString(), "--task", "p1.seq"));
    }
  }

  @Test
  void aTasksLifeIsToldFromTheFileOrItsDirectory() {
    String file = events("events.jsonl");

    Typed told = typed("explain", directory.toString(), "--task", "p1.seq");

    assertThat(told.exitCode()).isZero();
    assertThat(told.out())
        .containsPattern(
            "(?m)^p1.seq made [0-9]+ readahead decisions, with a mean window of [0-9.]+")
        .containsPattern("p2.rnd spent [0-9]+")
        .containsPattern("(?m)^The window grew [0-9]+ times: [0-9]+ from its own hits")
        .containsPattern("(?m): wide windows \\([0-9]+ decisions, mean [0-9.]+ pages\\). It spent");
    assertThat(typed("explain", file, "--task", "p2.rnd", "--all").out())
        .containsPattern("(?m) ms  window [0-9]+.*: it spent [0-9]+ hits? earned by p1.seq")
        .containsPattern("(?m) ms  window 1.*: no hits");
  }

  @Tag("integration")
  @Test
  void timesCountFromTheStartOfTheMeasuredPhaseAsInTheReport() throws IOException {
    String file = events("events.jsonl", "--out", directory.toString());
    List<String[]> ranges =
        Files.readAllLines(directory.resolve("window.csv")).stream()
            .filter(row -> row.startsWith("p1.seq,"))
            .map(row -> row.split(",", -1))
            .toList();

    Typed typed = typed("explain", file, "--task", "p1.seq", "--all");

    List<Long> times =
        typed
            .out()
            .lines()
            .map(
                line ->
                    Math.round(1e6 * Double.parseDouble(line.substring(0, line.indexOf(" ms")))))
            .toList();
    assertThat(typed.err()).isEmpty();
    assertThat(ranges).hasSizeGreaterThan(10);
    for (String[] range : ranges) {
      assertThat(times)
          .filteredOn(ns -> ns >= Long.parseLong(range[1]) && ns < Long.parseLong(range[2]))
          .hasSize(Integer.parseInt(range[3]));
    }
  }

  @Test
  void aLogOfAnEarlierVersionIsExplainedWithANoteOnItsTimes() {
    Typed typed =
        typed("explain", "src/test/resources/released/events.jsonl.gz", "--task", "p.rnd");

    assertThat(typed.exitCode()).isZero();
    assertThat(typed.err()).contains("times count from boot").hasLineCount(1);
  }

  @Tag("integration")
  @Test
  void aLogWithKindsOfMessagesThatNoLongerExistIsStillRead() throws IOException {
    String retired =
        """
        {"ns":9,"seq":2,"actor":"memory","event":"Replace","vma":0,"group":1,"cpu":0,"pages":[3],"from":0,"frames":[-1]}
        {"ns":9,"seq":3,"actor":"vma-p.v","event":"Replaced","accesses":1,"frames":[8],"evicted":[4],"entries":[5],"areas":[0],"slots":[5]}
        {"ns":9,"seq":4,"actor":"swap-cache","event":"Exchange","cpu":0,"group":1,"written":[5],"contents":[7],"read":[6]}
        {"ns":9,"seq":5,"actor":"swap-areas","event":"FreeAll","cpu":0,"entries":[6],"areas":[0],"slots":[6]}
        {"ns":9,"seq":6,"actor":"vma-p.v","event":"Exchanged","contents":[9]}
        """;
    String file = events("events.jsonl");
    Path old = directory.resolve("old.jsonl");
    Files.writeString(old, Files.readString(Path.of(file)).replaceFirst("\n", "\n" + retired));

    assertThat(typed("explain", old.toString(), "--task", "p1.seq"))
        .isEqualTo(typed("explain", file, "--task", "p1.seq"));
    assertThat(typed("diff", old.toString(), file).out()).contains("\"event\":\"Replace\"");
  }

  @Tag("integration")
  @Test
  void whatIsNoTaskOrNoEventIsRefusedInOneLine() throws IOException {
    String file = events("events.jsonl");
    Path other = Files.writeString(directory.resolve("other"), "no event\n");

    assertThat(typed("explain", file, "--task", "p9.x"))
        .satisfies(typed -> assertThat(typed.exitCode()).isEqualTo(2))
        .satisfies(
            typed ->
                assertThat(typed.err())
                    .contains("no readahead decision for p9.x", "p1.seq, p2.rnd")
                    .hasLineCount(1));
    assertThat(typed("explain", events("no-loss.jsonl", "--set=readahead.scope=task")))
        .satisfies(typed -> assertThat(typed.exitCode()).isEqualTo(2))
        .satisfies(
            typed ->
                assertThat(typed.err())
                    .contains("choose a task with --task", "p1.seq, p2.rnd")
                    .hasLineCount(1));
    assertThat(typed("explain", other.toString(), "--task", "p1.seq").err())
        .contains("line 1 is not an event")
        .hasLineCount(1);
    assertThat(typed("explain", directory.resolve("nowhere").toString(), "--task", "t").err())
        .contains("there is no such file");
    assertThat(typed("diff", file, other.toString()).exitCode()).isEqualTo(2);
  }

  @Tag("integration")
  @Test
  void withoutATaskItExplainsTheOneThatLostItsReadahead() {
    String file = directory.resolve("trap.jsonl").toString();
    typed("run", "src/test/resources/cases/explain/trap.conf", "--events", file);

    Typed chosen = typed("explain", file);

    assertThat(chosen.exitCode()).isZero();
    assertThat(chosen.out())
        .startsWith("The readahead of scan.t collapsed")
        .isEqualTo(typed("explain", file, "--task", "scan.t").out());
    assertThat(chosen.err())
        .contains("explaining scan.t", "another task: lookup.t")
        .hasLineCount(1);
  }

  @Tag("integration")
  @Test
  void theOnlyTaskNeedsNoName() {
    String file = events("alone.jsonl", "--set=processes.p2.copies=0");

    assertThat(typed("explain", file)).isEqualTo(typed("explain", file, "--task", "p1.seq"));
  }

  /** Two of them would be the same run. */
  @Test
  void anEmptyFileIsNoRun() throws IOException {
    String empty = Files.createFile(directory.resolve("empty.jsonl")).toString();

    assertThat(typed("diff", empty, empty))
        .isEqualTo(new Typed(2, "", "faultline: " + empty + ": the event log is empty\n"));
  }

  @Tag("integration")
  @Test
  void theFirstEventInWhichTwoRunsDifferIsNamed() {
    String one = events("one");
    String same = events("same");
    String other = events("other", "--set", "processes.p2.tasks.rnd.seed=101");

    assertThat(typed("diff", one, same))
        .satisfies(typed -> assertThat(typed.exitCode()).isZero())
        .satisfies(typed -> assertThat(typed.out()).startsWith("The runs are identical"));
    assertThat(typed("diff", one, other))
        .satisfies(typed -> assertThat(typed.exitCode()).isEqualTo(1))
        .satisfies(
            typed ->
                assertThat(typed.out())
                    .containsPattern("^The runs differ after [0-9]+ identical events")
                    .containsPattern("(?m)^  both +\\{\"ns\":.*")
                    .containsPattern("(?m)^  first +\\{\"ns\":.*")
                    .containsPattern("(?m)^  second +\\{\"ns\":.*"));
  }
}
