package io.faultline.study.report;

import static io.faultline.app.Typed.runMixed;
import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import io.faultline.app.Typed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code run} says about pressure and kills. */
class PressureOutputTest {

  private static final String THROTTLED = "src/test/resources/cases/above-high-without-swap.conf";

  @TempDir private Path directory;

  private static Typed run(String... further) {
    List<String> arguments = new ArrayList<>(List.of("run", THROTTLED));
    arguments.addAll(List.of(further));
    Typed typed = typed(arguments.toArray(String[]::new));
    assertThat(typed.exitCode()).as(typed.err()).isZero();
    return typed;
  }

  @Test
  void theSummaryHasThePressureOfTheMachineOfEachCgroupAndOfEachTask() {
    JsonNode summary = run("--format", "json").json();

    long nanos = summary.get("virtualNanos").asLong();
    long some = summary.at("/pressure/someNanos").asLong();
    assertThat(some).isBetween(nanos * 9 / 10, nanos);
    assertThat(summary.at("/pressure/fullNanos").asLong()).isEqualTo(some);
    assertThat(summary.at("/pressure/someShare").asDouble())
        .isCloseTo((double) some / nanos, within(1e-9));
    assertThat(summary.at("/pressure/causeNanos/memoryHigh").asLong()).isEqualTo(some);
    assertThat(summary.at("/tasks/0/stallNanos").asLong()).isEqualTo(some);
    assertThat(summary.at("/pressure/processes/0/stallNanos").asLong()).isEqualTo(some);
    JsonNode unit = summary.at("/pressure/groups/1");
    assertThat(unit.get("parent").asText()).isEqualTo("slice");
    assertThat(unit.get("someNanos").asLong()).isEqualTo(some);
    assertThat(unit.get("currentPages").asLong()).isEqualTo(2816);
    assertThat(unit.at("/events/high").asLong()).isPositive();
    assertThat(summary.get("timeline").findValuesAsText("event"))
        .containsExactly("pressure-rose", "end");
  }

  @Test
  void aRunThatThrashesBeginsWithTheDeepestCgroupAndItsLimit() {
    String out = run().out();

    assertThat(out.lines().skip(2).limit(3))
        .satisfiesExactly(
            title -> assertThat(title).isEqualTo("timeline"),
            rise ->
                assertThat(rise)
                    .contains("rose in cgroup unit", "unit's memory.high of 10 MiB", "no swap"),
            end -> assertThat(end).contains("still high", "No process was killed."));
    assertThat(out).containsPattern("(?m)^ /slice .*\n /slice/unit +11 MiB +9");
  }

  @Test
  void aLimitOfAnAncestorIsNamed() {
    assertThat(
            run("--set", "groups.unit.memory-high=max", "--set", "groups.slice.memory-high=10MiB")
                .out())
        .contains("rose in cgroup unit", "cgroup slice's memory.high of 10 MiB");
  }

  @Test
  void aRunWithLittlePressureHasNoTimeline() {
    assertThat(runMixed().out()).contains("Cluster readahead").doesNotContain("timeline");
  }

  @Test
  void aKillSaysWhyThatProcessWasChosenAndWhoDiedWithIt() {
    Typed typed =
        run(
            "--set",
            "groups.unit={ memory-high = max, memory-max = 8MiB, memory-oom-group = true }",
            "--set",
            "processes.small={ group = unit, oom-score-adj = 1000, vmas.v.pages = 512,"
                + " tasks.t { vma = v, pattern = sequential, write = true } }");

    assertThat(
            typed
                .out()
                .lines()
                .dropWhile(line -> !line.equals("timeline"))
                .skip(1)
                .findFirst()
                .orElseThrow())
        .contains(
            "The OOM killer killed small because cgroup unit was at its limit of 8 MiB",
            "oom_score_adj of 1000",
            "memory.oom.group of cgroup unit also ended service.");
  }

  @Test
  void manyKillsAndCgroupsStillFitInTheTimeline() throws IOException {
    StringBuilder text = new StringBuilder(Files.readString(Path.of(THROTTLED)));
    for (int i = 0; i < 12; i++) {
      text.append(
          """
          groups.g%1$d.memory-max = 256KiB
          processes.p%1$d {
            group = g%1$d, vmas.v.pages = 128
            tasks.t { vma = v, pattern = sequential, write = true }
          }
          """
              .formatted(i));
    }
    Path file = Files.writeString(directory.resolve("many.conf"), text);

    JsonNode summary = typed("run", file.toString(), "--format", "json").json();

    assertThat(summary.at("/memory/killed")).hasSize(12);
    assertThat(summary.get("timeline")).hasSize(Timeline.MOST_ENTRIES);
    List<String> events = summary.get("timeline").findValuesAsText("event");
    long told = events.stream().filter("kill"::equals).count();
    assertThat(summary.at("/timeline/" + events.indexOf("more-kills") + "/text").asText())
        .startsWith((12 - told) + " more processes");
  }

  @Tag("integration")
  @Test
  void thePageBeginsWithTheTimelineAndMarksTheKill() throws IOException {
    run("--set", "groups.unit.memory-max=11000KiB", "--out", directory.toString());

    assertThat(directory.resolve("report.html"))
        .content()
        .containsSubsequence(
            "<h2>Timeline</h2>",
            "killed service",
            "class=\"findings\"",
            "<h2>Memory pressure</h2>",
            "cgroup /slice/unit",
            ">service</text>",
            "<h2>Window size</h2>");
    long some =
        Files.readAllLines(directory.resolve("pressure.csv")).stream()
            .filter(line -> line.startsWith("/slice/unit,"))
            .mapToLong(line -> Long.parseLong(line.split(",", -1)[3]))
            .sum();
    assertThat(directory.resolve("summary.json")).content().contains("\"someNanos\" : " + some);
  }

  @Test
  void anOomdThatKillsNothingSaysWhichConditionWasNotMet() {
    String longer = "processes.service.vmas.heap.pages=3500";
    String unit =
        "groups.unit={ ManagedOOMMemoryPressure = kill, ManagedOOMMemoryPressureLimit = %s, ManagedOOMMemoryPressureDurationSec = %s }";

    assertThat(run("--set", longer, "--set", unit.formatted("100%", "1s")).out())
        .containsPattern(
            "systemd-oomd killed nothing because .* of unit .* peaked at [1-9].*, not above the limit of 100 %");
    assertThat(run("--set", longer, "--set", unit.formatted("1%", "600s")).out())
        .containsPattern("above the limit of 1 % for \\d+ s, less than the required 600 s");
    assertThat(run("--set", longer, "--set", unit.formatted("1%", "1s")).out())
        .contains("because there was no reclaim activity");
    assertThat(run("--set", unit.formatted("1%", "1s")).out())
        .contains("before it could read full avg10");
    assertThat(run("--set", "systemd-oomd.ManagedOOMSwap=kill").out())
        .contains("never both more than 0 % full, and SwapUsedLimit is 90 %");
  }

  @Test
  void aWaitThatPsiDoesNotCountIsShownBesideTheStallTime() {
    JsonNode task = runMixed("--format", "json").json().at("/tasks/0");

    assertThat(task.get("waitNanos").asLong())
        .isGreaterThan(task.get("stallNanos").asLong())
        .isLessThan(task.get("virtualNanos").asLong());
    assertThat(run().out()).containsPattern("stall time \\(PSI\\) +stall share +total wait time");
  }

  @Test
  void oneHitIsSingular() {
    assertThat(Findings.used(1, 1)).startsWith("Of 1 page read ahead, 1 was used.");
    assertThat(Findings.used(4, 2)).startsWith("Of 4 pages read ahead, 2 were used.");
  }

  @Test
  void aVmaWithASizeInsteadOfPagesNamesTheUnknownKey() {
    Typed typed = typed("run", THROTTLED, "--set", "processes.service.vmas.more.size=80MiB");

    assertThat(typed.exitCode()).isEqualTo(2);
    assertThat(typed.err()).contains("unknown key processes.service.vmas.more.size", "with pages");
  }
}
