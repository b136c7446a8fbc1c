package io.faultline.admin.advise;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.Sizes;
import io.faultline.lab.input.Inputs;
import io.faultline.study.output.Json;
import io.faultline.study.runs.Runner;
import io.faultline.study.sizing.ScaleChoice;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Advice for real reports and incidents. evidence/README.md has their true causes. */
class TriageTest {
  private static final String EVIDENCE = "src/test/resources/evidence/";
  private static final GoalChoice FAST = GoalChoice.of(null, null, null);

  @TempDir private Path directory;

  private static Advice advice(
      String folder, String files, GoalChoice aim, @Nullable Integer scale, String... settings)
      throws InterruptedException {
    List<String> names =
        Stream.of(files.split(" ", -1))
            .map(name -> Path.of(EVIDENCE, folder).resolve(name).toString())
            .toList();
    Inputs inputs = new Inputs(names, List.of(settings), Inputs.ForTraces.DEFAULT, note -> {});
    return new Triage(inputs.subject(), inputs.pastedMachine(), "", aim, new ScaleChoice(scale))
        .advice(new Runner(), Follower.NOBODY, null);
  }

  private static Verdict verdict(Advice advice) {
    return Objects.requireNonNull(advice.verdict());
  }

  private static List<RangeAnswer.Emulated> workloads(Advice advice) {
    return ((Advice.Ranged) advice).ranges().workloads();
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      idle-pages-on-swap.txt  | Nothing needs to change now             | grow by about 136 MiB
      cache-and-zram.txt      | Nothing needs to change now             | grow by about 687 MiB
      meminfo-fileserver.txt  | Nothing needs to change now             | grow by about 12.9 GiB
      no-swap-nearly-full.txt | grow by about 76 MiB                    | No swap is free
      oom-kernel-memory.log   | More swap cannot help                   | network buffers
      ../reclaim/clean-cache.log | without MGLRU | 6.10 GiB of clean page cache
      ../reclaim/backup-cgroup.txt | Check whether workingset_refault | 1.92 GiB of clean page cache
      ../reclaim/plug.log | Set vm.page-cluster=0 | known kernel bug
      zswap-parameters.txt    | change nothing until the cause is known | vmstat 1 10
      """)
  void nothingIsEmulatedUnlessASettingCanHelp(String file, String answer, String detail)
      throws Exception {
    Advice advice = advice("pasted", file, FAST, null);

    assertThat(advice.text())
        .contains(answer, detail, "Nothing was emulated")
        .doesNotContain("less time");
    assertThat(advice.screen(false).text()).contains(answer, detail);
    assertThat(advice.scripts()).isEmpty();
    assertThat(verdict(advice).runs()).isZero();
    assertThat(Json.text(advice))
        .contains(
            "\"set\"", "\"effects\"", "\"killedNow\"", "\"lines\"", "\"overall\"", "\"diagnosis\"");
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      pasted | build-fills-swap.txt | 64 | false | swap on drives at 1.09 GiB | add_swap_file 1.11
      pasted | oom-swap-full.log | 128 | true | swap on drives at 2.05 GiB | add_swap_file
      pasted | oomd-swap.log | 2048 | true | swap on drives at | add_swap_file
      pasted | killed-pod.yaml | 32 | true | limits.memory of metrics at 500 MiB | Change its manifest
      pasted | describe-pod.txt | 4 | true | at 60 MiB (currently 30 MiB) | Change its manifest
      pasted | oom-cgroup-v1.log | 64 | true | memory.max of app at 1.50 GiB | Kubernetes manages that cgroup
      incidents/cgroup-oom-swap-max-0 | dmesg.txt | 8 | true | memory.max of api at 128 MiB | MemoryMax=131072K
      incidents/cgroup-oom-swap-max-0 | dmesg.txt terminal-before.txt | 8 | true | memory.swap.max of api | MemorySwapMax=infinity
      incidents/global-oom-tmpfs | dmesg.txt | 32 | true | swap on drives at 464 MiB | Delete the files
      incidents/no-swap-thrash | terminal-during.txt meminfo-during.txt | 32 | false | swap on drives at 232 MiB | wait time falls by
      incidents/oomd-pressure-kill | journalctl-oomd.txt unit.txt terminal-after.txt | 16 | false | memory.max of work at 200 MiB | work.slice.d
      incidents/zram-incompressible-hang | mm_stat.txt terminal-before.txt meminfo-each-second.txt | 32 | false | no compressed swap | turn_off_others zram
      """)
  void theCureFitsTheCause(
      String folder, String files, int scale, boolean killed, String cure, String detail)
      throws Exception {
    Advice advice = advice(folder, files, FAST, scale);

    assertThat(advice.headline()).contains(cure).doesNotContain("zswap");
    assertThat(advice.document(false).text())
        .contains(detail)
        .doesNotContain("95 % CI", "less time", "fits into memory", "prevents the kill");
    assertThat(workloads(advice))
        .hasSize(3)
        .allMatch(each -> each.killedNow().isEmpty() != killed && each.killedThen().isEmpty());
    assertThat(Reply.of(advice).candidates()).isEmpty();
  }

  @Tag("integration")
  @Test
  void theGoalResponsiveAlsoRaisesTheLimitOfAKilledPod() throws Exception {
    assertThat(
            advice("pasted", "killed-pod.yaml", GoalChoice.of("responsive", null, null), 32)
                .headline())
        .contains("at 500 MiB");
  }

  @Tag("integration")
  @Test
  void aSlowDriveGetsZramWithTheRangeOverAllWorkloads() throws Exception {
    Advice advice =
        advice(
            "pasted",
            "swap-on-sd-card.txt",
            FAST,
            64,
            "machine.memory=910MiB",
            "devices.mnt-data-swapfile.model=sd-card",
            "zswap.enabled=true",
            "zswap.compressor=lz4",
            "kernel=6.1");

    // The choice is close: lz4 is the fastest, and zstd keeps the most pages off the card.
    assertThat(advice.headline())
        .contains("only if the machine is slow")
        .containsPattern(": zram with (lz4|zstd)\\b");
    assertThat(verdict(advice).killedNow()).isEmpty();
    Verdict.Shift range = Objects.requireNonNull(verdict(advice).overall());
    assertThat(range.high()).isLessThan(-ModelError.MEASURED.median());
    assertThat(workloads(advice).stream().map(RangeAnswer.Emulated::change).sorted())
        .startsWith(range.low())
        .endsWith(range.high());
  }

  @Tag("integration")
  @Test
  void theGoalSmallTakesTheHighestLimitThatAWorkloadNeeds() throws Exception {
    Path unit =
        Files.writeString(
            directory.resolve("pg@15-main.service"),
            "[Service]\nMemoryMax=8M\nMemoryCurrent=6000000\n");

    Advice advice =
        advice(
            "",
            unit.toString(),
            GoalChoice.of("small", "pg-15-main", "60"),
            null,
            "machine.memory=32MiB",
            "swap.drive.size=32MiB");

    double percent = Double.parseDouble(verdict(advice).set().get(0).advised().replace("%", ""));
    assertThat(advice.text())
        .containsPattern("need these limits: .*, .*, " + Sizes.inWords(Math.round(81.92 * percent)))
        .doesNotContain("95 % CI");
    assertThat(advice.scripts().get("try.sh")).contains("pg@15-main.service");
  }

  @Tag("integration")
  @Test
  void aKillAtTheEndOfALongLogIsFound() throws Exception {
    Path log =
        Files.writeString(
            directory.resolve("kern.log"),
            "[    1.000000] usb 1-1: new device\n".repeat(40_000)
                + Files.readString(Path.of(EVIDENCE, "pasted/oom-kernel-memory.log")));

    assertThat(advice("", log.toString(), FAST, null).text()).contains("killed hostapd");
  }

  /** A kill in a cgroup without swap accounting. Only the table of tasks shows the swap. */
  private Advice ofCgroupKill(String path, long limitKib, long swappedPages) throws Exception {
    String log =
        """
        grower invoked oom-killer: gfp_mask=0xd0, order=0, oom_score_adj=0
        Task in %1$s killed as a result of limit of %1$s
        memory: usage %2$skB, limit %2$skB, failcnt 4152239
        memory+swap: usage 0kB, limit 18014398509481983kB, failcnt 0
        Memory cgroup stats for %1$s: cache:0KB rss:%2$sKB
        [ pid ]   uid  tgid total_vm      rss nr_ptes swapents oom_score_adj name
        [13536]  1000 13536  18389663      %3$s   16  %4$s             0 grower
        Killed process 13536 (grower) total-vm:73558652kB, anon-rss:%2$skB, file-rss:0kB
        """
            .formatted(path, limitKib, limitKib / 4, swappedPages);
    return advice("", Files.writeString(directory.resolve("log"), log).toString(), FAST, null);
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({
    "980, 8324326, 980 KiB of memory and 31.8 GiB of swap, outside the range",
    "2097152, 7864320, 2 GiB of memory and 30 GiB of swap, cannot hold what was in swap",
    "102400, 204800, 100 MiB of memory and 800 MiB of swap, a limit that is high enough"
  })
  void noLimitIsRecommendedBelowWhatWasInUse(
      long limitKib, long swappedPages, String need, String reason) throws Exception {
    Advice advice = ofCgroupKill("/jobs", limitKib, swappedPages);

    assertThat(advice.text()).contains("at least what was in use: " + need, reason);
    assertThat(verdict(advice).set()).isEmpty();
    assertThat(verdict(advice).runs()).isZero();
  }

  @Tag("integration")
  @Test
  void theWorkloadsIncludeTheVictimsSwapAndTheAnswerComesFirst() throws Exception {
    Advice advice = ofCgroupKill("/lxc/39004", 4096, 1024);

    assertThat(advice.text().lines().limit(4))
        .contains(
            "Recommendation: memory.max of lxc-39004 at 16 MiB (currently 4 MiB).",
            "The programs need at least what was in use: 4 MiB of memory and 4 MiB of swap.");
    assertThat(workloads(advice).get(0).description()).contains("grows to 11.2 MiB");
  }

  @Tag("integration")
  @Test
  void theRecommendationHasTheRealNameAndSaysWhatItAssumes() throws Exception {
    String slice = "kubepods-burstable-pod11111111_2222_3333_4444_555555555555.slice";

    Advice advice = ofCgroupKill("/kubepods.slice/" + slice, 4096, 0);

    assertThat(advice.headline()).contains("memory.max of " + slice + " at");
    assertThat(advice.screen(false).text()).contains("follows from that assumed growth", "-Xmx");
  }

  @Tag("integration")
  @Test
  void aLaterReadingDoesNotSizeTheNeedAndOnlyAPipeGetsTheScript() throws Exception {
    Advice advice = advice("../consistency", "kill-lines.log free-after-restart.txt", FAST, 2048);

    assertThat(advice.headline()).contains("swap on drives at");
    assertThat(advice.text())
        .contains(
            "in use: 14.4 GiB of memory.", "at the kill is unknown", "assume that swap was full");
    assertThat(advice.screen(false).text())
        .contains("--all", "--out DIR")
        .doesNotContain("add_swap_file");
    assertThat(advice.document(false).text()).contains("add_swap_file");
    assertThat(Json.text(advice)).contains("add_swap_file");
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({
    "driver-memory-tail.log, More swap cannot help",
    "one-digit-lost.log, change nothing until the cause is known"
  })
  void noSwapIsAddedForADriverOrForFiguresThatContradictEachOther(String file, String answer)
      throws Exception {
    Advice advice = advice("../consistency", file, FAST, null);

    assertThat(advice.headline()).contains(answer);
    assertThat(advice.scripts()).isEmpty();
  }

  @Tag("integration")
  @Test
  void memoryThatNoProcessOwnsGetsNoSwapFile() throws Exception {
    Advice advice = advice("reports", "anonymous-without-owner.log", FAST, null);

    assertThat(advice.text()).contains("No size is recommended", "Nothing was emulated");
    assertThat(advice.scripts()).isEmpty();
  }

  /** These remedies cured the incidents in the guest; see trial/README.md. */
  @Tag("long-checks")
  @ParameterizedTest
  @CsvSource({
    "awk-at-memory-max, memory.max",
    "earlyoom-stops-import, swap on drives",
    "files-left-in-tmp, swap on drives",
    "images-in-zram, no compressed swap",
    "python-at-swap-max, memory.swap.max",
    "redis-outgrows-memory, zswap",
    "sort-fills-small-swap, swap on drives",
    "sqlite-without-cache, swap on drives",
    "xz-under-memory-high, memory.high"
  })
  void theIncidentsOfTheTrialKeepTheirCures(String name, String cure) throws Exception {
    String folder = "../trial/" + name;
    try (Stream<Path> files = Files.list(Path.of(EVIDENCE, folder))) {
      String names =
          String.join(" ", files.map(file -> file.getFileName().toString()).sorted().toList());
      Advice advice = advice(folder, names, FAST, null);

      assertThat(advice.headline()).contains(cure);
      assertThat(advice.scripts()).containsKey("try.sh");
    }
  }
}
