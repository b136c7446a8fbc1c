package io.faultline.admin.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.app.Typed;
import io.faultline.config.Gauge;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AwkwardLayoutsTest {
  private static final String GLOBAL = "incidents/global-oom-tmpfs/dmesg.txt";

  @TempDir Path directory;

  private Diagnosis diagnose(String text) throws IOException {
    return EvidenceFiles.diagnose(directory, text);
  }

  private static String text(String names) throws IOException {
    StringBuilder text = new StringBuilder();
    for (String name : names.split(" ", -1)) {
      text.append(EvidenceFiles.text("../awkward/" + name));
    }
    return text.toString();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          grafana.txt | CGROUP_SWAP_LIMIT | killed api (PID 618) at 2026-12-27 10:01:52~64 MiB
          grafana-newest-first.txt | HELD_BY_TMPFS | killed api~2 kills
          kern.log kern.log.1 | CGROUP_SWAP_LIMIT | killed api~2 kills, of testrun and api
          oomd-newest-first.log | DAEMON_KILL | killed /system.slice/today.service
          two-boots.log | CGROUP_SWAP_LIMIT | killed api
          oomd-wrapped.log | DAEMON_KILL | killed /work.slice/browser.service~51.5 %
          cgroup-wrapped.log | CGROUP_SWAP_LIMIT | killed api (PID 618)
          nightly.log | UNDECIDED | 5 kills~Dec 25
          kern.log.1 nightly.log | UNDECIDED | 6 kills~backup.service at Dec 25
          filtered-journal.log | UNDECIDED | The machine ran out~killed modelsrv~14:48
          android-kill.log | DAEMON_KILL | (lmkd) killed org.example.camera (PID 26943) at 03-02 10:12:07~100 MiB
          oomd-rule.log | DAEMON_KILL | killed /system.slice/batch.service~"heavy"
          """)
  void theLatestKillIsExplained(String files, State state, String words) throws IOException {
    Diagnosis found = diagnose(text(files));

    assertThat(EvidenceFiles.words(found))
        .contains(words.split("~", -1))
        .doesNotContain("not understood");
    assertThat(found.state()).isEqualTo(state);
  }

  @Test
  void datesThatBeginWithTheDayOrderTheKills() throws IOException {
    Diagnosis found =
        diagnose(text("kern.log kern.log.1").replaceAll("(?m)^Dec (..)", "$1.12.2026"));

    assertThat(found.kill().orElseThrow().victim()).isEqualTo("api");
  }

  @Test
  void theYoungestEvictionOfKubectlIsExplained() throws IOException {
    String row = "%s  Warning  Evicted  pod/%s  The node was low on resource: memory.\n";
    Diagnosis found =
        diagnose(
            "LAST SEEN  TYPE  REASON  OBJECT  MESSAGE\n"
                + row.formatted("55m", "new")
                + row.formatted("3h5m", "old"));

    assertThat(found.kill().orElseThrow().victim()).isEqualTo("new");
  }

  @Test
  void anEvictionAfterThePressureHasEndedIsNotBlamedOnMemory() throws IOException {
    String start = "I1227 10:00:00.000000 900 eviction_manager.go:366] \"Eviction manager: ";
    Diagnosis found =
        diagnose(
            start
                + "attempting to reclaim\" resourceName=\"memory\"\n"
                + start
                + "able to reduce resource pressure without evicting pods.\"\n"
                + start
                + "pod is evicted successfully\" pod=\"default/disk\"\n");

    assertThat(found.kill()).isEmpty();
  }

  @Test
  void anImpossibleFigureOfOomdIsRefused() {
    assertThatThrownBy(
            () ->
                diagnose(
                    "Dec 20 10:02:31 web systemd-oomd[187]: Killed /a.service due to memory used (38000) / total (4000) and swap used (19) / total (20) being more than 90.00%\n"))
        .hasMessageContaining("line 1: the used amount exceeds");
  }

  @Test
  void aPanicDoesNotMoveTheKillBeforeIt() throws IOException {
    assertThat(EvidenceFiles.words(diagnose(EvidenceFiles.text("reports/balloon.log"))))
        .contains("msgbus (PID 569) at 101 s");
  }

  @Test
  void rotatedFilesAreOrderedAcrossTheNewYear() throws IOException {
    Diagnosis found = diagnose(text("kern.log kern.log.1").replace("Dec 27", "Jan  2"));

    assertThat(found.kill().orElseThrow().victim()).isEqualTo("api");
  }

  @Tag("integration")
  @Test
  void theNewestReportOfALongLogIsWholeInEitherDirection() throws IOException {
    String log = text("kern.log.1").repeat(700) + text("kern.log");
    List<String> lines = new ArrayList<>(log.lines().toList());
    Collections.reverse(lines);

    for (String form :
        List.of(log, String.join("\n", lines), text("kern.log") + text("kern.log.1").repeat(60))) {
      assertThat(diagnose(form).kill()).isEqualTo(diagnose(text("kern.log")).kill());
    }
  }

  @Test
  void theVictimOfAGroupIsTheProcessThatTheKernelChose() throws IOException {
    Diagnosis found =
        diagnose(
            """
            Memory cgroup out of memory: Killed process 7 (solver) total-vm:9000kB, anon-rss:8000kB
            Tasks in /job are going to be killed due to memory.oom.group set
            Memory cgroup out of memory: Killed process 5 (sh) total-vm:90kB, anon-rss:8kB
            """);

    assertThat(found.kill().orElseThrow().victim()).isEqualTo("solver");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "$ dmesg | grep 'invoked oom-killer:'",
        "root@web:~# echo Out of memory: Killed process 5 (java)",
        "java invoked oom-killer last week, I think.",
        "I saw \"java invoked oom-killer: gfp_mask=0xcc0, order=0\" in a blog.",
        "There is no line like Out of memory: Killed process 5 (java) in my log.",
        "There is no line like kernel: Out of memory: Killed process 5 (java) in my log.",
        "At 10:00:00 I expected to see a.service: Failed with result 'oom-kill'.",
        "It never says Killed /a.scope due to memory pressure.",
        "It never says The node was low on resource: memory."
      })
  void promptsAndProseAreNoEvidence(String line) throws IOException {
    Diagnosis found = diagnose(line + "\n" + text("empty-grep.txt"));

    assertThat(found.kill()).isEmpty();
    assertThat(found.state()).isEqualTo(State.HEALTHY);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          evicted a pod. | The node was low on resource: memory. Threshold quantity: 100Mi, available: 9Mi.
          container db used 2 GiB | The node was low on resource: memory. Container db was using 2Gi, request is 0.
          killed java | root@web:~# [  12.000000] Out of memory: Killed process 5 (java) anon-rss:8kB
          killed java | Warning  OOMKilling  5m  kernel-monitor  Memory cgroup out of memory: Killed process 5 (java) anon-rss:8kB
          killed a.b (PID 9) | <6>[30.931727]  (4)[106:kswapd0]lowmemorykiller: Killing 'a.b' (9), adj 18, score_adj 1000,
          "low swap" | 02-15 14:25:06.702   106   106 I lowmemorykiller: Kill 'a.b' (9), uid 1, oom_score_adj 0 to free 8kB rss, 0kB swap; reason: low swap
          a cgroup in /a | Rule 'r' conditions met for cgroup /a, taking action kill-by-swap
          """)
  void oneMessageShowsAKill(String words, String line) throws IOException {
    assertThat(EvidenceFiles.words(diagnose(line))).contains(words);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a\u0085b", "a\u2028b", "a\\x0ab", "a#012b", "a) (b", "VM thread 2"})
  void aProcessMayHaveAnyName(String name) throws IOException {
    KillReport kill =
        diagnose(text("kern.log").replaceAll("api(?!\\.)", "NAME").replace("NAME", name))
            .kill()
            .orElseThrow();

    assertThat(List.of(kill.victim(), kill.details().invoker(), kill.occupants().get(0).name()))
        .containsOnly(name);
  }

  @ParameterizedTest
  @CsvSource({"swap: usage 0kB, swap: usage 0 KiB", "anon 66859008, anon 66.8M", "17768, 17k"})
  void aLineThatIsNotUnderstoodLowersTheCertainty(String from, String to) throws IOException {
    String log = text("kern.log");
    Diagnosis found = diagnose(log.replace(from, to));

    assertThat(EvidenceFiles.words(found))
        .contains(
            "Line "
                + log.substring(0, log.indexOf(from)).lines().count()
                + " belongs to the report but was not understood");
    assertThat(found.command()).isPresent();
  }

  @Test
  void otherMessagesAndDoubledLinesChangeNothing() throws IOException {
    String log = EvidenceFiles.text(GLOBAL);

    assertThat(diagnose(log.replaceAll("(?m)^(\\[.*?]).*", "$1 eth0: dropped:3 len 60\n$0")))
        .isEqualTo(diagnose(log));
    assertThat(diagnose(log.replaceAll("(?m)^.+", "$0\n$0"))).isEqualTo(diagnose(log));
  }

  @Test
  void aTimeBeforeEachRowOfVmstatShiftsNoColumn() throws IOException {
    Diagnosis found = diagnose(text("vmstat-with-times.txt"));

    assertThat(found.machine().get(Gauge.SWAP_IN)).hasValue(0);
    assertThat(found.machine().get(Gauge.FREE).orElseThrow()).isBetween(6.00e9, 6.01e9);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          vmstat-with-times.txt | 10:15:02 | 1798365731 | line 5: the row does not fit
          vmstat-with-times.txt | 175  271 | 175 | line 5: the row does not fit
          vmstat-with-times.txt | 1  1 98 | 1 71 98 | line 5: the shares of CPU time
          empty-grep.txt | 5000 | 50000 | line 4: the free memory
          kern.log.1 | = 0kB | = 900000kB | line 4: the free swap exceeds
          grafana-newest-first.txt | shmem:84580 | shmem:845800 | shmem exceeds the pages of RAM
          ../evidence/incidents/no-swap-thrash/sar.txt | 10:08:16 | 10:08:16 7 | does not fit the header of sar
          """)
  void aRowThatCannotBeRightIsRefused(String file, String from, String to, String error)
      throws IOException {
    String changed = text(file).replace(from, to);

    assertThatThrownBy(() -> diagnose(changed)).hasMessageContaining(error);
  }

  @Test
  void zramIsRecognizedInAnyDirectory() {
    Typed shown = Typed.typed("show", "src/test/resources/awkward/zram-by-another-path.txt");

    assertThat(shown.out() + shown.err()).containsPattern("model = \"?zram").doesNotContain("SATA");
  }
}
