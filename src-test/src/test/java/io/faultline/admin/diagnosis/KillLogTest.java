package io.faultline.admin.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.admin.pasted.PastedFiles;
import io.faultline.app.Typed;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KillLogTest {
  private static final String GLOBAL =
      """
      cron invoked oom-killer: gfp_mask=0x201da, order=0, oom_score_adj=0
      CPU: 1 PID: 9 Comm: cron Kdump: loaded Tainted: G        W      ------------ T 3.10.0-1160.el7.x86_64 #1
      Mem-Info:
      active_anon:240000 inactive_anon:0 isolated_anon:0#012 active_file:10 inactive_file:10 isolated_file:0#012 unevictable:0 dirty:0 writeback:0 unstable:0#012 slab_reclaimable:100 slab_unreclaimable:900#012 mapped:1 shmem:0 pagetables:500 bounce:0#012 free:3000 free_pcp:0 free_cma:0
      Node 0 DMA32: 3000*4kB (U) 0*8kB = 12000kB
      Node 0 hugepages_total=0 hugepages_free=0 hugepages_surp=0 hugepages_size=2048kB
      Free swap  = 0kB
      Total swap = 1200kB
      262144 pages RAM
      6144 pages reserved
      [ pid ]   uid  tgid total_vm      rss nr_ptes swapents oom_score_adj name
      [   20]    27    20   200000   100000     200      100             0 mysqld
      [   31]    48    31    90000    70000     150      100             0 Web Content
      [   32]    48    32    90000    70000     150      100             0 Web Content
      Out of memory: Kill process 20 (mysqld) score 390 or sacrifice child
      Killed process 20 (mysqld), UID 27, total-vm:800000kB, anon-rss:400000kB, file-rss:0kB, shmem-rss:0kB
      """;

  @TempDir Path directory;

  private Diagnosis diagnose(String text) throws IOException {
    return EvidenceFiles.diagnose(directory, text);
  }

  private static String stamped(String stamp, String victim, int pid) {
    return GLOBAL
        .replace("process 20 (mysqld)", "process " + pid + " (" + victim + ")")
        .lines()
        .map(line -> stamp + " host kernel: " + line + "\n")
        .collect(Collectors.joining());
  }

  @ParameterizedTest
  @CsvSource({"Dec 30, Jan  2", "Jan 10, Oct 20", "Oct 20, Jul 10", "Feb 28, Feb 29"})
  void aLogWithoutYearsRunsForward(String first, String second) throws IOException {
    Diagnosis found =
        diagnose(stamped(first + " 10:00:00", "old", 7) + stamped(second + " 09:00:00", "new", 8));

    assertThat(found.kill().orElseThrow().victim()).isEqualTo("new");
  }

  @ParameterizedTest
  @CsvSource({
    "Dec 30 10:00:00, Jan  2 09:00:00",
    "2025-12-30T10:00:00+00:00, Jan  2 09:00:00",
    "Dec 30 10:00:00, 2026-01-02T09:00:00+00:00"
  })
  void logsWithoutYearsAreCloseToTheOthers(String first, String second) throws IOException {
    Path older = Files.writeString(directory.resolve("a"), stamped(first, "old", 7));
    Path newer = Files.writeString(directory.resolve("b"), stamped(second, "new", 8));

    for (List<Path> files : List.of(List.of(older, newer), List.of(newer, older))) {
      assertThat(EvidenceFiles.diagnose(files).kill().orElseThrow().victim()).isEqualTo("new");
    }
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "%s",
        "[   12.345678] %s",
        "<4>[   12.345678][ T618] %s",
        "kern  :warn  : [   12.345678] %s",
        "[Sa Mär  7 12:00:00 2026] %s",
        "[  +0.000004] %s",
        "2026-01-10T12:00:00,123456+01:00 %s",
        "4,512,12345678,-;%s",
        "kernel: %s",
        "[<    0.000004>] %s",
        "[   12.345678                ] host kernel: %s",
        "[   12.345678 <    0.000004*>] host kernel: %s",
        "Jan 10 12:00:00 kernel: %s\nJan 10 12:00:00 app[7]: Out of memory: Killed process 1 (quoted)",
        "   },{\n      \"pri\": 4,\n      \"time\":    12.345678,\n      \"msg\": \"%s\"",
        "{\n\t\"PRIORITY\" : \"4\",\n\t\"MESSAGE\" : \"%s\",\n\t\"_TRANSPORT\" : \"kernel\"\n}",
        "Sat 2026-01-10 12:00:00.123456 UTC [s=1f;i=2]\n    _TRANSPORT=kernel\n    PRIORITY=4\n    MESSAGE=%s",
        "Jan  3 12:00:00 host kernel: [   12.345678] %s",
        "12月 17 10:04:42 host kernel: %s",
        "2026-01-10T12:00:00.123456+01:00 host kernel: %s",
        "Sat 2026-01-10 12:00:00 UTC host kernel: %s",
        "[   12.345678] host kernel: %s",
        "1798365731.677160 host kernel: %s",
        "Sat Jan 10 12:00:00 2026 kern.warn kernel: [   12.345678] %s",
        "/var/log/syslog.1:Jan 10 12:00:00 host kernel: %s",
        "\033[32m[   12.345678] \033[0m%s",
        "Jan 10 12:00:00 host kernel: %s\nJan 10 12:00:00 host app[7]: anon 99999999",
        "{\"MESSAGE\":\"%s\",\"SYSLOG_IDENTIFIER\":\"kernel\",\"__REALTIME_TIMESTAMP\":\"1798365731677160\"}"
      })
  void everyPrefixGivesTheSameFigures(String format) throws IOException {
    for (String incident : List.of("cgroup-oom-swap-max-0", "global-oom-tmpfs")) {
      String log = EvidenceFiles.text("incidents/" + incident + "/dmesg.txt");
      Diagnosis expected = diagnose(log);

      Diagnosis found =
          diagnose(
              log.lines()
                  .map(line -> format.formatted(line.substring(15)) + "\n")
                  .collect(Collectors.joining()));

      assertThat(found.state()).isEqualTo(expected.state());
      assertThat(found.kill().orElseThrow())
          .usingRecursiveComparison()
          .ignoringFields("details.time")
          .isEqualTo(expected.kill().orElseThrow());
    }
  }

  @ParameterizedTest(name = "{2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cron>sshd | EXHAUSTED | Web Content, with 547 MiB in memory and 800 KiB in swap, summed over 2
          0 mysqld>500 mysqld | EXHAUSTED | oom_score_adj of 500
          nr_ptes swapents>cpu oom_adj~20 (mysqld), UID 27,>20, UID 27, (mysqld) | EXHAUSTED | 547 MiB in memory, summed
          *4kB>*64kB~total-vm:800000kB,> | EXHAUSTED | 15.6 GiB of memory
          *4kB>~vm:800000>vm:3200000 | EXHAUSTED | 3.91 GiB of memory
          order=0>order=-1 | OTHER_KILL | SysRq
          order=0>order=3~anon:240000>anon:200000~free:3000>free:43000 | OTHER_KILL | 8 contiguous
          Mem-Info:>oom-kill:constraint=CONSTRAINT_CPUSET,nodemask=0 | OTHER_KILL | NUMA
          Out of memory:>No available memory (MPOL_BIND): | OTHER_KILL | NUMA
          Free swap>~= 1200kB>= 0kB | EXHAUSTED | no swap
          = 0kB>= 1000kB | OTHER_KILL | although swap was free
          anon:240000>anon:40000~anon-rss:400000>anon-rss:100000~  100000     200>   25000     200~ 70000>  7000~total=0>total=390 | HELD_BY_KERNEL | huge pages holds 780 MiB
          anon:240000>anon:40000~unevictable:0>unevictable:200000 | HELD_BY_KERNEL | mlock
          anon:240000>anon:40000~anon-rss:400000>anon-rss:100000~  100000     200>   25000     200~ 70000>  7000~inactive_file:10>inactive_file:200000~dirty:0>dirty:199000 | HELD_BY_DIRTY_PAGES | 777 MiB
          anon:240000>anon:40000~anon-rss:400000>anon-rss:100000~  100000     200>   25000     200~ 70000>  7000~Mem-Info:>Node 0 DMA32 free:9kB zspages:800000kB | HELD_BY_ZRAM | zram or zswap holds 781 MiB
          anon:240000>anon:40000~anon-rss:400000>anon-rss:100000~  100000     200>   25000     200~ 70000>  7000~= 1200kB>= 820000kB | HELD_BY_ZRAM | probably
          = 1200kB>= 4000000kB | HELD_BY_TMPFS | no listed process owns
          """)
  void aReportTellsWhatFilledMemory(String changes, State state, String words) throws IOException {
    String log = GLOBAL;
    for (String change : changes.split("~", -1)) {
      String[] sides = change.split(">", -1);
      log = log.replace(sides[0], sides[1]);
    }

    Diagnosis diagnosis = diagnose(log);

    assertThat(EvidenceFiles.words(diagnosis)).contains(words, "killed mysqld (PID 20)");
    assertThat(diagnosis.state()).isEqualTo(state);
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          DAEMON_KILL | killed /a.scope | Marked /a.scope for killing due to memory pressure for / being 83.52% > 80.00% for > 1min 5s with reclaim activity
          DAEMON_KILL | 95 % of swap | Killed /a.scope due to swap used (950000) / total (1000000) being more than 90.00%
          DAEMON_KILL | 96 % of swap | Swap used (960000) / total (1000000) is more than 90%
          DAEMON_KILL | a cgroup in /u | Memory pressure for /u is greater than 10 for more than 30 seconds and there was reclaim activity
          DAEMON_KILL | oomd killed b.scope | b.scope: systemd-oomd killed some process(es) in this unit.~b.scope: Failed with result 'oom-kill'.
          DAEMON_KILL | 300 MiB of 7.63 GiB | mem avail:   300 of  7812 MiB ( 3.84%), swap free:    0 of    0 MiB ( 0.00%)~sending SIGTERM to process 8 uid 0 "cc1": badness 900, VmRSS 4000 MiB
          DAEMON_KILL | evicted a/web | "Eviction manager: must evict pod(s) to reclaim" resourceName="memory"~"Eviction manager: pod is evicted successfully" pod="a/web"
          DAEMON_KILL | evicted web_a | eviction manager: must evict pod(s) to reclaim memory~eviction manager: pod web_a(12-34) is evicted successfully
          UNDECIDED | no kill | eviction manager: must evict pod(s) to reclaim nodefs~eviction manager: pod web_a(12-34) is evicted successfully
          UNDECIDED | no kill | sending SIGTERM to process 8 uid 0 "cc1": oom_score 900, VmRSS 4000 MiB~dryrun, not actually sending any signal
          DAEMON_KILL | killed cc1 (PID 8) | Killing process: cc1, pid: 8, badness: 900, VmRSS: 4000 MiB
          DAEMON_KILL | limits are 10 % | Low Memory! At or below sigterm limits (mem: 10 %, swap: 10 %)~Killing process 'cc1' with signal 15, pid: 8, badness: 900, VmRSS: 4000 MiB
          UNDECIDED | no kill | Jan 10 12:00:00 host systemd-oomd[7]: Swap used (960000) / total (1000000) is more than 90.00%
          UNDECIDED | kernel or systemd-oomd killed c.service | c.service: Failed with result 'oom-kill'.
          CGROUP_MEMORY_LIMIT | The kernel killed c.service | × c.service - C~Active: failed (Result: oom-kill)~Memory: 1.0M (max: 64.0M)~CGroup: /system.slice/c.service~c.service: A process of this unit has been killed by the OOM killer.
          CGROUP_MEMORY_LIMIT | 64 MiB | × c.service - C~Active: failed (Result: oom-kill)~Memory: 1.0M (low: infinity max: 64.0M)
          CGROUP_MEMORY_LIMIT | 32 MiB | × c.service - C~Active: failed (Result: oom-kill)~Memory: 1.0M (high (startup): 9.0M max: 32.0M)
          DAEMON_KILL | evicted db | 5m Warning Evicted Pod/db The node was low on resource: memory.
          DAEMON_KILL | 338 MiB | Low memory! mem avail: 338 of 5875 MiB (10) % <= min 10 %, swap free: 0 of 0 MiB (0 %) <= min 10 %~Invoking oom killer: done
          CGROUP_MEMORY_LIMIT | A cgroup reached | a invoked oom-killer: order=0~ mem_cgroup_out_of_memory+0x36/0x50
          UNDECIDED | whether the machine or a cgroup | a invoked oom-killer: order=0~ ? mem_cgroup_out_of_memory+0x36/0x50
          UNDECIDED | killed c.service | c.service: The kernel OOM killer killed some processes in this unit.
          UNDECIDED | killed (sd-pam) (PID 5) | Out of memory: Killed process 5 ((sd-pam)) total-vm:9kB, anon-rss:4kB
          UNDECIDED | no kill | [ 1.000000] a: page allocation failure: order:4~Mem-Info:~Free swap  = 0kB~Total swap = 0kB
          HELD_BY_TMPFS | 100 MiB that /pod may | Task in /pod/a killed as a result of limit of /pod~memory: usage 102400kB, limit 102400kB, failcnt 1~Memory cgroup stats for /pod: cache:0KB rss:0KB~Memory cgroup stats for /pod/a: cache:92160KB rss:10240KB inactive_file:0KB active_file:0KB unevictable:0KB
          CGROUP_MEMORY_LIMIT | /pod reached | memory: usage 1024kB, limit 1024kB, failcnt 1~swap: usage 0kB, limit 9007199254740988kB, failcnt 0~oom-kill:constraint=CONSTRAINT_MEMCG,oom_memcg=/pod,task_memcg=/pod/a,task=a,pid=3,uid=0
          """)
  void aFewMessagesAreEnough(State state, String words, String log) throws IOException {
    Diagnosis diagnosis = diagnose(log.replace('~', '\n'));

    assertThat(EvidenceFiles.words(diagnosis)).contains(words);
    assertThat(diagnosis.state()).isEqualTo(state);
  }

  @Test
  void aReversedLogGivesTheSameAnswer() throws IOException {
    for (String log :
        List.of(
            GLOBAL,
            EvidenceFiles.text("incidents/cgroup-oom-swap-max-0/dmesg.txt"),
            EvidenceFiles.text("incidents/global-oom-tmpfs/dmesg.txt"),
            EvidenceFiles.text("pasted/oom-cgroup-v1.log"),
"""
mem avail: 300 of 7812 MiB ( 3.84%), swap free: 0 of 0 MiB ( 0.00%)
low memory! at or below SIGTERM limits: mem 10.00%, swap 10.00%
sending SIGTERM to process 8 uid 0 "cc1": badness 900, VmRSS 4000 MiB
""",
"""
eviction manager: attempting to reclaim memory
eviction manager: must evict pod(s) to reclaim memory
eviction manager: pod web_a(12-34) is evicted successfully
""")) {
      List<String> lines = new ArrayList<>(log.lines().toList());
      Collections.reverse(lines);
      assertThat(diagnose(log.repeat(3)).kill()).isPresent();
      assertThat(diagnose(String.join("\n", lines))).isEqualTo(diagnose(log));
    }
  }

  @Test
  void killsOfOneLineAreReadInEitherOrder() throws IOException {
    String line =
        "2026-01-10T12:0%d:00+0000 host systemd-oomd[7]: Killed /%<d.scope due to swap used (95) / total (100) being more than 90.00%%\n";
    assertThat(diagnose(line.formatted(2) + line.formatted(1)))
        .isEqualTo(diagnose(line.formatted(1) + line.formatted(2)));
  }

  @Test
  void aKillWithoutFiguresDoesNotHideTheReportBeforeIt() throws IOException {
    Diagnosis diagnosis =
        diagnose(
            EvidenceFiles.text("incidents/cgroup-oom-swap-max-0/dmesg.txt")
                + "[  902.000000] Memory cgroup out of memory: Killed process 700 (sh) anon-rss:8kB\n");

    assertThat(diagnosis.state()).isEqualTo(State.CGROUP_SWAP_LIMIT);
    assertThat(EvidenceFiles.words(diagnosis))
        .contains("2 kills")
        .doesNotContain("different cause");
  }

  @Test
  void aKillLongBeforeTheEndOfTheLogYieldsToOtherTrouble() throws IOException {
    String text =
        EvidenceFiles.text("pasted/build-fills-swap.txt")
            + EvidenceFiles.text("incidents/cgroup-oom-swap-max-0/dmesg.txt");

    assertThat(diagnose(text).state()).isEqualTo(State.CGROUP_SWAP_LIMIT);
    assertThat(diagnose(text + "[90000.000000] eth0: up\n").state()).isEqualTo(State.EXHAUSTED);
  }

  @Test
  void aReportIsFoundDeepInACompressedLog() throws IOException {
    Path file = directory.resolve("syslog.2.gz");
    try (Writer out =
        new OutputStreamWriter(
            new GZIPOutputStream(Files.newOutputStream(file)), StandardCharsets.UTF_8)) {
      String noise = "Jan 10 11:00:00 board sshd[5]: Connection closed\n".repeat(50_000);
      out.write(noise + EvidenceFiles.text("pasted/oom-swap-full.log") + noise);
    }

    assertThat(PastedFiles.isPasted(file.toString())).isTrue();
    assertThat(EvidenceFiles.diagnose(List.of(file)).state()).isEqualTo(State.EXHAUSTED);
  }

  @Test
  void aReportDescribesTheMachineOfAnExperiment() throws IOException {
    Typed shown =
        Typed.typed("show", Files.writeString(directory.resolve("log"), GLOBAL).toString());

    assertThat(shown.exitCode()).as(shown.err()).isZero();
    assertThat(shown.out() + shown.err()).contains("machine.memory = 1024000KiB", "3.10.0-1160");
  }
}
