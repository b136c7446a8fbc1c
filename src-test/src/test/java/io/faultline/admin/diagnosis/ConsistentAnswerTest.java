package io.faultline.admin.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.admin.advise.workload.ObservedUse;
import io.faultline.admin.pasted.PastedEvidence;
import io.faultline.admin.pasted.PastedSigns;
import io.faultline.app.Typed;
import io.faultline.config.Gauge;
import io.faultline.config.Occupant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An answer uses the figures of one moment, and only if they agree with each other. */
class ConsistentAnswerTest {
  private static final String FREE =
      """
                     total        used        free      shared  buff/cache   available
      Mem:            15Gi        12Gi       387Mi        15Mi       3.6Gi       3.6Gi
      Swap:          2.0Gi       205Mi       1.8Gi
      """;

  private static String text(String name) throws IOException {
    return Files.readString(Path.of("src/test/resources/consistency", name));
  }

  private static String whole() throws IOException {
    return changed(text("one-digit-lost.log"), "active_anon:199942 >active_anon:1999425 ");
  }

  private static String changed(String text, String changes) {
    String result = text;
    for (String change : changes.split("~", -1)) {
      String[] sides = change.split(">", -1);
      assertThat(result).contains(sides[0]);
      result = result.replace(sides[0], sides[1]);
    }
    return result;
  }

  private static String without(String text, String regex) {
    return text.replaceAll("(?m)^.*(?:" + regex + ").*\n", "");
  }

  private static Diagnosis diagnose(String first, String... second) {
    Map<Path, String> texts =
        second.length == 0
            ? Map.of(Path.of("a"), first)
            : Map.of(Path.of("a"), first, Path.of("b"), second[0]);
    return Diagnosis.of(PastedEvidence.ofTexts(texts).signs());
  }

  @ParameterizedTest
  @ValueSource(strings = {"free-after-restart.txt", "free-later.txt"})
  void anotherReadingGivesOnlyTheSizesOfTheMachine(String name) throws IOException {
    String kill = text("kill-lines.log");
    String free = text(name);

    for (Diagnosis found :
        List.of(
            diagnose(kill, free),
            diagnose(free, kill),
            diagnose(kill + free),
            diagnose(free + kill))) {
      assertThat(found.state()).isEqualTo(State.EXHAUSTED);
      assertThat(EvidenceFiles.words(found))
          .contains(
              "One process filled the 15 GiB",
              "swap at the kill is unknown",
              "another moment",
              "Add more swap")
          .doesNotContain("swap was free", "swap was full", "page cache", "cannot help");
      assertThat(found.machine().values()).containsOnlyKeys(Gauge.TOTAL, Gauge.SWAP_TOTAL);
      assertThat(found.json()).containsKey("otherMoment").doesNotContainKey("account");
      assertThat(ObservedUse.of(found).sentence())
          .hasValue("The programs need at least what was in use: 14.4 GiB of memory.");
    }
  }

  @Test
  void laterFilesInTmpfsDoNotExplainAKill() throws IOException {
    String later = changed(FREE, "15Mi       3.6Gi       3.6Gi>11Gi        12Gi       1.0Gi");

    assertThat(diagnose(text("kill-lines.log"), later).state()).isEqualTo(State.EXHAUSTED);
  }

  @Test
  void theSwapOfAProcessIsNullIfOnlyItsKillLineIsKnown() {
    String log = "src/test/resources/consistency/kill-lines.log";
    String free = "src/test/resources/consistency/free-later.txt";

    assertThat(
            Typed.typed("why", log, free, "--format", "json")
                .json()
                .at("/culprit/swapBytes")
                .isNull())
        .isTrue();
  }

  @Test
  void aMachineThatIsSmallerThanTheVictimGivesNoSize() throws IOException {
    Diagnosis found = diagnose(changed(text("kill-lines.log"), "15096608>45096608"), FREE);

    assertThat(found.state()).isEqualTo(State.UNDECIDED);
    assertThat(found.machine().values()).isEmpty();
  }

  @Test
  void theMachineOfALaterReadingOnlySizesTheRemedyForACgroup() throws IOException {
    Diagnosis found = diagnose(text("locked-file.log"), FREE);

    assertThat(found.machine().values()).containsOnlyKeys(Gauge.TOTAL, Gauge.SWAP_TOTAL);
    assertThat(found.background().available()).isPresent();
    assertThat(EvidenceFiles.words(found)).contains("At another moment, 205 MiB");
  }

  @Test
  void anOldStatusOfEarlyoomDoesNotDescribeItsKill() throws IOException {
    Diagnosis found =
        diagnose(
            text("earlyoom-waits.log")
                + "Mar 27 20:30:00 laptop earlyoom[1460]: sending SIGTERM to process 8 uid 0 \"cc1\": badness 900, VmRSS 9000 MiB\n");

    assertThat(found.state()).isEqualTo(State.DAEMON_KILL);
    assertThat(found.machine().values()).containsOnlyKeys(Gauge.TOTAL, Gauge.SWAP_TOTAL);
    assertThat(EvidenceFiles.words(found)).doesNotContain("did not kill");
  }

  @ParameterizedTest
  @ValueSource(strings = {"driver-memory.log", "driver-memory-tail.log"})
  void fileRssBeyondThePageCacheIsOfADriver(String name) throws IOException {
    Diagnosis found = diagnose(text(name));

    assertThat(found.state()).isEqualTo(State.HELD_BY_KERNEL);
    assertThat(EvidenceFiles.words(found))
        .contains("victim maps a driver's memory", "9.52 GiB", "244 MiB", "Swap cannot take those")
        .doesNotContain("Processes filled", "Add more swap");
  }

  @ParameterizedTest
  @ValueSource(strings = {"pagecache", "Killed process"})
  void theColumnRssAloneDoesNotBlameProcesses(String lost) throws IOException {
    assertThat(diagnose(without(text("driver-memory-tail.log"), lost)).state())
        .isEqualTo(State.UNDECIDED);
  }

  @ParameterizedTest
  @CsvSource({
    "driver-memory.log, 16766607360, 10580561920",
    "locked-shmem.log, 8377466880, 24576000",
    "locked-file.log, 1073741824, 0"
  })
  void thePartsInJsonAddUp(String name, long total, long uncounted) throws IOException {
    assertThat(diagnose(text(name)).json().get("account"))
        .asInstanceOf(InstanceOfAssertFactories.map(String.class, Long.class))
        .containsEntry("total", total)
        .containsEntry("uncounted", uncounted)
        .matches(parts -> parts.values().stream().mapToLong(bytes -> bytes).sum() == 2 * total);
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          NOTHING                | lines of nodes and zones  | anon:1999425>anon:199942
          Node 0 active          | lines of nodes and zones  | anon:1999425>anon:999425
          Node 0                 | anonymous memory of       | anon:1999425>anon:199942
          Node 0.*kB;Killed      | anonymous memory of       | anon:1999425>anon:199942
          Node 0;\\[ +1\\d\\d] | anonymous memory of  | anon:1999425>anon:199942
          NOTHING                | table of tasks            | 1995298>199529
          NOTHING                | table of tasks            | 1995157>199515
          Node 0                 | the page cache            | 8810 total>881000 total
          NOTHING                | for all zones             | 2097022 pages>20970220 pages
          NOTHING                | for the LRU lists         | inactive_anon:0 isolated>inactive_anon:900000 isolated
          NOTHING                | the used swap             | 16052224        0>16052224   900000
          NOTHING                | gives pages of 4 KiB      | 8810 total>Node 0 DMA: 1*16kB 0*32kB = 16kB;8810 total
          """)
  void figuresThatContradictEachOtherDecideNothing(String lost, String reason, String change)
      throws IOException {
    Diagnosis found =
        diagnose(without(changed(whole(), change.replace(';', '\n')), lost.replace(';', '|')));

    assertThat(found.state()).isEqualTo(State.UNDECIDED);
    assertThat(EvidenceFiles.words(found)).contains("contradict", reason).doesNotContain("Drivers");
    assertThat(found.machine().values()).isEmpty();
    assertThat(found.culprit()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "] anon 692060160>] anon 69206016",
        "usage 1048576>usage 104857",
        "limit 1048576>limit 104857"
      })
  void theSameHoldsForACgroup(String change) throws IOException {
    Diagnosis found = diagnose(changed(text("locked-file.log"), change));

    assertThat(found.state()).isEqualTo(State.UNDECIDED);
    assertThat(EvidenceFiles.words(found)).contains("contradict");
  }

  @Test
  void aProcessCannotMapMoreThanTheMemory() throws IOException {
    String log = changed(text("driver-memory-tail.log"), "4174296 pages>417429 pages");

    assertThat(EvidenceFiles.words(diagnose(log))).contains("contradict", "file-rss");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Node 0 Normal", "Node 0 DMA", "Node 0 active"})
  void aMissingZoneIsNoContradiction(String lost) throws IOException {
    assertThat(diagnose(without(whole(), lost)).state()).isEqualTo(State.EXHAUSTED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1270759  1074110>9270759  9074110",
        "1270759  1075110>9270759  9075110~5083036kB>37083036kB~file-rss:0kB, shmem-rss:3445804kB>file-rss:35445804kB",
        "1270759  1075110>9270759  9075110~5083036kB>37083036kB~shmem-rss:3445804kB>shmem-rss:35445804kB"
      })
  void aProcessMayMapItsSharedMemoryThreeTimes(String change) throws IOException {
    String log =
        changed(
            Files.readString(Path.of("src/test/resources/evidence/reports/shared-buffers.log")),
            "mapped:900300 shmem:1127599>mapped:3000000 shmem:3000000");

    assertThat(diagnose(changed(log, change)).state())
        .isNotEqualTo(State.UNDECIDED)
        .isEqualTo(diagnose(log).state());
  }

  @Test
  void pagesThatAgeBetweenTwoLinesAreNoContradiction() throws IOException {
    String aged =
        changed(
            whole(), "active_anon:1999425 inactive_anon:0 >active_anon:0 inactive_anon:1999425 ");

    assertThat(diagnose(aged).state()).isEqualTo(State.EXHAUSTED);
  }

  @ParameterizedTest
  @CsvSource({
    "4, NOTHING",
    "16, NOTHING",
    "64, NOTHING",
    "16, Killed",
    "64, Killed|pages RAM",
    "16, Node 0"
  })
  void anyTwoUnitsGiveThePageSize(int kib, String lost) throws IOException {
    String log =
        Pattern.compile("(\\d+)kB")
            .matcher(whole())
            .replaceAll(size -> Long.parseLong(size.group(1)) * kib / 4 + "kB");
    Diagnosis found = diagnose(without(log, lost));

    assertThat(EvidenceFiles.words(found)).doesNotContain("contradict");
    assertThat(found.machine().get(Gauge.SHMEM)).hasValue(4157 * 1024.0 * kib);
  }

  @Test
  void lockedSharedMemoryIsNotTakenFromTheProcesses() throws IOException {
    Diagnosis found = diagnose(text("locked-shmem.log"));

    assertThat(found.state()).isEqualTo(State.EXHAUSTED);
    assertThat(EvidenceFiles.words(found))
        .contains("4.50 GiB of anonymous memory", "Swap cannot take the locked pages")
        .containsOnlyOnce(" 3 GiB")
        .doesNotContain("tmpfs");
  }

  @Test
  void lockedFilesAreNeitherCacheNorAnonymous() throws IOException {
    Diagnosis found = diagnose(text("locked-file.log"));

    assertThat(found.state()).isEqualTo(State.CGROUP_SWAP_LIMIT);
    assertThat(EvidenceFiles.words(found))
        .contains("660 MiB of anonymous memory, 0 B of page cache and 360 MiB of locked pages")
        .doesNotContain("No swap setting");
  }

  @Test
  void lockedAnonymousMemoryIsStillAnonymous() throws IOException {
    Diagnosis found =
        diagnose(
            changed(
                without(text("locked-shmem.log"), "Node 0"),
                "active_anon:1178648>active_anon:178648~unevictable:786432>unevictable:1786432"));

    assertThat(found.state()).isEqualTo(State.HELD_BY_KERNEL);
    assertThat(EvidenceFiles.words(found))
        .contains("4.50 GiB of anonymous memory (3.81 GiB of it among the locked pages)");
  }

  @Test
  void meminfoShowsLockedSharedMemoryToo() {
    Diagnosis found =
        diagnose(
            """
            MemTotal: 8000000 kB
            MemFree: 100000 kB
            MemAvailable: 100000 kB
            Cached: 4000000 kB
            Active(anon): 3500000 kB
            Inactive(anon): 0 kB
            Active(file): 0 kB
            Inactive(file): 0 kB
            Unevictable: 4000000 kB
            AnonPages: 3500000 kB
            Shmem: 4000000 kB
            SReclaimable: 50000 kB
            SUnreclaim: 100000 kB
            """);

    assertThat(found.sentences().get(0)).startsWith("Locked pages");
    assertThat(found.json().get("account"))
        .asInstanceOf(InstanceOfAssertFactories.map(String.class, Long.class))
        .containsEntry("reclaimable", 1024 * 50_000L)
        .containsEntry("uncounted", 1024 * 250_000L)
        .doesNotContainKey("shmem");
  }

  @Test
  void cutRowsNameNoConsumer() throws IOException {
    Diagnosis found = diagnose(text("cut-at-100.log"));

    assertThat(found.state()).isEqualTo(State.EXHAUSTED);
    assertThat(found.culprit()).isEmpty();
    assertThat(EvidenceFiles.words(found))
        .contains("rows of the table of tasks are cut")
        .doesNotContain("The largest consumer is");
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(strings = {"", ">"})
  void noColumnGivesAFalseNameOrFigure(String mark) throws IOException {
    for (String log : List.of(whole(), text("driver-memory.log"))) {
      Diagnosis expected = diagnose(log);
      for (int column = 70 + mark.length(); column < 140; column += 3) {
        int last = column;
        Diagnosis found =
            diagnose(
                log.lines()
                    .map(
                        line ->
                            line.length() > last
                                ? line.substring(0, last - mark.length()) + mark
                                : line)
                    .collect(Collectors.joining("\n")));

        assertThat(found.state()).as("column %d", column).isIn(expected.state(), State.UNDECIDED);
        assertThat(found.culprit().map(Occupant::name).stream())
            .isSubsetOf(expected.culprit().orElseThrow().name());
        assertThat(found.machine().get(Gauge.SHMEM).stream().boxed())
            .isSubsetOf(expected.machine().get(Gauge.SHMEM).orElseThrow());
      }
    }
  }

  @Test
  void wordsAfterTheHeaderDoNotCutTheRows() throws IOException {
    Diagnosis found =
        diagnose(changed(whole(), "oom_score_adj name>oom_score_adj name (see below)"));

    assertThat(found.culprit().map(Occupant::name)).hasValue("allocator");
  }

  @Test
  void aWholeRowMayHaveANumberAsItsName() throws IOException {
    assertThat(diagnose(changed(whole(), "1000 allocator>1000 6")).culprit().orElseThrow().name())
        .isEqualTo("6");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          v1.6.2>v1.6.2 | 4 % of available memory and 10 % of free swap.
          when mem <=  4.00% and swap <= 10>when mem avail <=  5.00% and swap free <= 20 | 5 % of available memory and 20 % of free swap.
          sending SIGTERM>cut | 10 % of free swap by default.
          """)
  void earlyoomWaitsForBothLimits(String change, String limits) throws IOException {
    String log = changed(text("earlyoom-waits.log"), change);

    assertThat(EvidenceFiles.words(diagnose(log)))
        .contains(
            "Memory is full",
            "did not kill",
            "62.4 % of swap was free",
            "both of its limits",
            limits)
        .doesNotContain("too few figures");
  }

  @Test
  void earlyoomDoesNotWaitIfMemoryIsAvailable() throws IOException {
    Diagnosis found = diagnose(without(text("earlyoom-waits.log"), "19:46"));

    assertThat(found.state()).isEqualTo(State.HEALTHY);
    assertThat(EvidenceFiles.words(found)).doesNotContain("earlyoom");
  }

  @ParameterizedTest
  @CsvSource({
    "eviction manager: attempting to reclaim memory, without evicting a pod",
    "'dryrun, not actually sending any signal', --dryrun"
  })
  void aDaemonThatKilledNothingGetsANote(String message, String note, @TempDir Path directory)
      throws IOException {
    Path log = Files.writeString(directory.resolve("log"), message + "\n");

    assertThat(PastedSigns.of(List.of(log), file -> new Signs()).notes())
        .anyMatch(text -> text.contains(note));
  }
}
