package io.faultline.admin.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.admin.advise.workload.Symptom;
import io.faultline.config.Gauge;
import io.faultline.config.Occupant;
import io.faultline.config.Reading;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiagnosisRulesTest {
  /** Sizes and rates are in MiB, and pressure is a share. */
  private static Reading reading(String cgroup, String figures) {
    Reading reading = Reading.of(cgroup);
    for (String figure : figures.split(" ", -1)) {
      String[] parts = figure.split("=", -1);
      int unit = parts[0].matches("pressure.*|major_faults|io_wait") ? 1 : 1 << 20;
      reading =
          reading.with(
              Gauge.valueOf(parts[0].toUpperCase(Locale.ROOT)),
              unit * Double.parseDouble(parts[1]));
    }
    return reading;
  }

  private static Signs machine(String... rows) {
    Signs signs = new Signs();
    signs.addSeries(Stream.of(rows).map(row -> reading("", "total=1000 " + row)).toList());
    return signs;
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource(
      textBlock =
          """
          HEALTHY, available=700 free=10 cache=700 reads=400 reclaimed=400 major_faults=1 swap_in=0
          HEALTHY, available=700 free=10 cache=700 dirty=450 pressure_some=0.03
          HEALTHY, available=700 free=10 refaults=300 pressure_some=0.02
          HEALTHY, available=400 shmem=500 swap_total=0
          HEALTHY, available=500 swap_total=100 swap_used=100
          HEALTHY, available=60 swap_total=900 swap_used=400 swap_in=0
          HEALTHY, available=700 free=600 swap_used=100 swap_in=5 swap_out=0
          HEALTHY, available=150 hugetlb=700
          HEALTHY, available=200 swap_total=900 swap_used=1
          HEALTHY, available=700 swap_total=0 io_wait=0.75
          HEALTHY, available=30 swap_total=0 pressure_some=0
          UNDECIDED, available=30 swap_total=0
          UNDECIDED, available=30 swap_total=0 swap_in=0
          UNDECIDED, available=60 swap_total=900 swap_used=400 swap_in=0 zswap=100
          HEALTHY, available=60 swap_total=900 swap_used=400 swap_in=0 zswap=100 zswap_in=0
          UNDECIDED, available=60 swap_total=16 swap_used=4
          UNDECIDED, available=60 swap_total=0 io_wait=0.75
          UNDECIDED, available=60 swap_total=900 swap_used=400
          UNDECIDED, available=700 free=10 cache=700 pressure_some=0.2
          SWAPPING, available=60 swap_total=900 swap_used=400 swap_in=5 swap_out=5
          SWAPPING, available=60 zram=420 zram_stored=1400 swap_in=50 swap_out=50
          CACHE_THRASHING, available=800 free=10 refaults=30 pressure_some=0.3
          HELD_BY_DIRTY_PAGES, available=700 cache=700 dirty=600 pressure_some=0.4
          HELD_BY_KERNEL, available=60 hugetlb=700 swap_in=5
          HELD_BY_KERNEL, available=60 anonymous=800 unevictable=750 pressure_some=0.4
          HELD_BY_KERNEL, available=20 used=980 anonymous=50 shmem=0 kernel=30 swap_used=40
          """)
  void theFiguresOfAMachineGiveItsState(State state, String figures) {
    assertThat(Diagnosis.of(machine(figures)).state()).isEqualTo(state);
  }

  @ParameterizedTest(name = "{1}, {2}")
  @CsvSource(
      textBlock =
          """
          HEALTHY, swap_total=0, limit=100 used=100 cache=90
          UNDECIDED, swap_total=0, limit=100 used=99 cache=1
          CGROUP_MEMORY_LIMIT, swap_total=0, high=100 used=110 cache=0
          CGROUP_MEMORY_LIMIT, swap_total=9, limit=100 used=100 cache=90 anonymous=9 swap_limit=0 pressure_some=0.3
          CGROUP_MEMORY_LIMIT, swap_total=0, limit=100 used=100 anonymous=95 swap_limit=0 pressure_some=0.3
          CGROUP_SWAP_LIMIT, swap_total=500, limit=100 used=100 anonymous=95 swap_limit=0 pressure_some=0.3
          CGROUP_MEMORY_LIMIT, swap_in=2 swap_out=2, limit=100
          HELD_BY_TMPFS, swap_total=0, limit=100 used=100 shmem=90 pressure_some=0.3
          """)
  void aCgroupAtItsLimitIsTroubleOnlyIfItSuffers(State state, String machine, String cgroup) {
    Signs signs = machine("available=700 free=600 " + machine);
    signs.add(reading("/a", cgroup));

    assertThat(Diagnosis.of(signs).state()).isEqualTo(state);
  }

  @ParameterizedTest
  @CsvSource({
    "high=100 used=99 pressure_some=0.06, swapping at its memory.high of 100 MiB",
    "limit=100 used=99 pressure_some=0.002 swap_used=50, swapping at its memory limit",
    "high=100 used=50 pressure_some=0.06, Find that cgroup",
    "high=100 used=99 pressure_some=0, Find that cgroup",
    "high=100 used=99 pressure_some=0.06 swap_in=0, Find that cgroup",
    "high=100 used=99 pressure_some=0.06 swap_used=0, Find that cgroup",
    "high=100 used=99 pressure_some=0.06 swap_limit=0, Find that cgroup",
    "high=100 used=99 pressure_some=0.06 cache=95, Find that cgroup"
  })
  void theCgroupThatMakesARoomyMachineSwapIsNamedAtALowPressure(String cgroup, String words) {
    Signs signs = machine("available=700 free=600 swap_in=5 swap_out=5");
    signs.add(reading("/a", cgroup));

    assertThat(EvidenceFiles.words(Diagnosis.of(signs))).contains(words);
  }

  @ParameterizedTest
  @CsvSource({
    "free=600, cache=90, false, Check whether workingset_refault",
    "free=600, cache=90 refaults=0 reclaimed=50, false, Little of the evicted cache",
    "free=600, cache=90 refaults=10 reclaimed=50, false, without MGLRU",
    "free=600, cache=90 refaults=0 swap_in=2, false, Lower vm.swappiness",
    "free=600, cache=90 refaults=45 reclaimed=50, true, working set",
    "free=600, cache=90 refaults=10 reclaimed=50 major_faults=900, true, working set",
    "free=600, cache=30 anonymous=70 swap_in=2, true, Raise memory.high",
    "free=600, cache=90 unevictable=85, false, Locked pages",
    "free=600, cache=90 dirty=85, false, Dirty pages",
    "refaults=0, cache=90, false, Little of the evicted cache",
    "refaults=45, cache=90, true, working set",
    "refaults=45, cache=90 refaults=0, false, Little of the evicted cache"
  })
  void aLimitFullOfCacheIsRaisedOnlyIfTheWorkingSetExceedsIt(
      String machine, String cgroup, boolean raised, String words) {
    Signs signs = machine("available=700 " + machine);
    signs.add(reading("/a", "high=100 used=100 pressure_some=0.5 " + cgroup));
    Diagnosis diagnosis = Diagnosis.of(signs);

    assertThat(EvidenceFiles.words(diagnosis)).contains(words);
    assertThat(EvidenceFiles.words(diagnosis).contains("Raise")).isEqualTo(raised);
    assertThat(Symptom.isTreatable(diagnosis)).isEqualTo(raised);
  }

  @ParameterizedTest
  @CsvSource({"KERNEL_FOR_CGROUP, OOM report", "OOMD_FOR_PRESSURE, workingset_refault"})
  void cacheAtAnotherMomentLeavesTheRemedyForAKillOpen(KillReport.By by, String check) {
    Signs signs = machine("available=700");
    signs.add(reading("/a", "limit=100 used=100 cache=90"));
    signs.add(new KillReport(by, "tar", 7, List.of(reading("/a", "limit=100")), List.of()));
    Diagnosis diagnosis = Diagnosis.of(signs);

    assertThat(EvidenceFiles.words(diagnosis))
        .contains(check, "another moment")
        .doesNotContain("Raise", "Give");
    assertThat(diagnosis.command()).isPresent();
  }

  @Test
  void aVictimWithoutATableOfTasksIsNotCalledTheLargestConsumer() {
    Signs signs = new Signs();
    signs.add(
        new KillReport(
            KillReport.By.KERNEL_FOR_CGROUP,
            "sh",
            7,
            List.of(reading("/a", "limit=100")),
            List.of(new Occupant("sh", 7, 1 << 20, 0))));

    assertThat(Diagnosis.of(signs).culprit()).isEmpty();
    assertThat(Diagnosis.of(signs).sentences()).contains("The victim had 1 MiB in memory.");
  }

  @ParameterizedTest
  @CsvSource({"500, CGROUP_MEMORY_LIMIT", "2000, UNDECIDED"})
  void aLimitAboveTheMemoryDoesNotExplainAKill(int limit, State state) {
    Signs signs = machine("available=700");
    signs.add(
        new KillReport(
            KillReport.By.KERNEL, "a/b", 0, List.of(reading("a/b", "limit=" + limit)), List.of()));

    assertThat(Diagnosis.of(signs).state()).isEqualTo(state);
  }

  @Test
  void vmstatGivesTheAvailableMemoryOnlyWithATotal() {
    assertThat(reading("", "total=9 free=1 cache=2").available()).hasValue(3 << 20);
    assertThat(reading("", "free=1 cache=2").available()).isEmpty();
  }

  @Test
  void onlyASustainedRateCounts() {
    String calm = "available=80 swap_in=0 major_faults=0";
    String busy = "available=70 swap_in=9";

    assertThat(Diagnosis.of(machine(calm, calm, busy, calm, calm, calm)).state())
        .isEqualTo(State.HEALTHY);
    assertThat(Diagnosis.of(machine(calm, busy, busy, busy, calm, calm, calm, calm)).state())
        .isEqualTo(State.SWAPPING);
  }

  @ParameterizedTest
  @CsvSource({
    "5, 0, DAEMON_KILL, 5 min ago",
    "5, 9, SWAPPING, 5 min ago",
    "4400, 0, HEALTHY, 3 days ago"
  })
  void aKillDoesNotHideThePresentState(int minutes, int swapIn, State state, String age) {
    KillReport kill = new KillReport(KillReport.By.EARLYOOM, "make", 7, List.of(), List.of());

    Diagnosis diagnosis =
        LiveDiagnosis.of(
            machine("available=200 swap_in=" + swapIn),
            List.of(kill),
            time -> Duration.ofMinutes(minutes));

    assertThat(diagnosis.state()).isEqualTo(state);
    assertThat(EvidenceFiles.words(diagnosis)).contains(age, "earlyoom killed make");
  }
}
