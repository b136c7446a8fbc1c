package io.faultline.study.capture;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.CaptureExperiment;
import io.faultline.config.Experiment;
import io.faultline.study.capture.CaptureSummary.Times;
import io.faultline.study.report.ReadaheadHazards;
import io.faultline.trace.Capture;
import io.faultline.trace.CaptureWriter;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules that choose a change, and write its commands. */
class CaptureAdviceTest {
  @TempDir private Path directory;
  private final CaptureWriter writer = new CaptureWriter();

  private Capture scan() {
    IntStream.range(1, 33).forEach(i -> writer.anon(1, i, i, i));
    return writer.read(directory);
  }

  private static Experiment machine(Capture capture) {
    return new CaptureExperiment(capture).asCaptured().read();
  }

  private List<Change> candidates() {
    Capture capture = scan();
    return Change.candidates(capture, machine(capture));
  }

  private Change clearingFlag(String area) {
    writer.fact("area.0", "rotational=1 " + area);
    return candidates().stream()
        .filter(each -> each.keys().get(0).contains("rotational"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void theWindowAndTheKindOfReadaheadAreTriedAloneAndTogether() {
    assertThat(candidates())
        .extracting(each -> String.join(" ", each.keys()))
        .containsExactly(
            "vm.page-cluster=0",
            "vm.page-cluster=5",
            "machine.vma-ra-enabled=false",
            "machine.vma-ra-enabled=false vm.page-cluster=5");
  }

  @Test
  void aRealHardDiskKeepsItsFlag() {
    writer.fact("area.0", "rotational=1").latency(9000);
    assertThat(candidates())
        .flatExtracting(Change::keys)
        .allMatch(key -> key.startsWith("vm.page-cluster"));
  }

  @ParameterizedTest
  @CsvSource({"vda, true", "sdb, false"})
  void anIdleAreaIsJudgedByItsDisk(String disk, boolean tried) {
    writer
        .fact("area.0", "number=0 rotational=1 disk=vda")
        .fact("area.1", "number=1 rotational=1 disk=" + disk);
    assertThat(
            candidates().stream()
                .anyMatch(each -> each.keys().contains("devices.drive1.rotational=false")))
        .isEqualTo(tried);
  }

  @Test
  void anAreaIsReopenedWithItsOptions() {
    Change change =
        clearingFlag("type=file path=/my\\040swap;x disk=vda priority=7 discard=pages used=512");

    assertThat(change.commands())
        .endsWith("set_rotational 0 vda '/my swap;x' -p 7 --discard=pages");
    assertThat(change.undo()).endsWith("set_rotational 1 vda '/my swap;x' -p 7 --discard=pages");
    assertThat(change.cautions()).singleElement().asString().contains("swapoff reads 2 MiB");
  }

  @ParameterizedTest
  @CsvSource({
    "type=partition device=xvda2, xvda, /dev/xvda2",
    "type=partition device=nvme0n1p3, nvme0n1, /dev/nvme0n1p3",
    "type=partition device=dm-1, dm-1, /dev/dm-1",
    "type=file device=sda1, sda, SWAP_AREA",
    "type=partition device=../x disk=$(x) path=-a, DRIVE, SWAP_AREA"
  })
  void namesThatACaptureLacksAreDerivedOrLeftToTheUser(String area, String disk, String path) {
    assertThat(clearingFlag(area).commands()).endsWith("set_rotational 0 " + disk + " " + path);
  }

  /** The case "rotational" of tools/systemd-guest checks the count on a real kernel. */
  @ParameterizedTest
  @ValueSource(strings = {"6.1.0-58-amd64", "6.12.57", "6.18.3", "odd"})
  void aKernelThatCanMiscountNeedsANewCaptureAfterAReboot(String kernel) {
    writer.fact("kernel", kernel);
    Change change = clearingFlag("path=/dev/vda2 disk=vda");

    assertThat(change.cautions()).anyMatch(each -> each.contains("capture again first"));
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0, true, false",
    "1, 1, false, false",
    "0, 1, false, true",
    "0, -1, false, true",
    "1, 2, false, true",
    "1, 0, true, true"
  })
  void theKernelsCountOfRotationalAreasDecidesTheKindOfReadahead(
      int flag, int count, boolean byAddress, boolean miscounted) {
    writer.fact("area.0", "rotational=" + flag).fact("nr-rotate-swap", count);
    Capture capture = scan();

    assertThat(capture.facts().usesVmaReadahead()).isEqualTo(byAddress);
    assertThat(machine(capture).readahead())
        .isEqualTo(machine(capture).kernel().readahead(byAddress, 0));
    assertThat(String.join(" ", new CaptureExperiment(capture).lacks()).contains("Reboot"))
        .isEqualTo(miscounted);
    assertThat(
            Change.candidates(capture, machine(capture)).stream()
                .allMatch(each -> each.keys().get(0).startsWith("vm.page-cluster")))
        .isEqualTo(miscounted);
  }

  @Test
  void aSwapoffThatCannotFitGivesWayToAReboot() {
    writer.fact("before.meminfo.MemAvailable", 1024);
    Change change = clearingFlag("used=512 disk=dm-1 path=/swapfile");

    assertThat(change.cautions().get(0))
        .contains("udev rule and a reboot", "only 1 MiB is available");
    assertThat(change.script()).contains("'After=dev-dm\\x2d1.device'").doesNotContain("swapoff");
  }

  @ParameterizedTest
  @CsvSource({
    "7.3.8, Y, max, 0",
    "7.3.9, Y, max, 5",
    "6.12.30, Y, max, 5",
    "7.3.8, N, 16777216, 3",
    "7.3.8, N, 67108864, 5",
    "6.12.34, N, 16777216, 5",
    "6.12.35, N, 16777216, 3",
    "6.1.0, N, 16777216, 5",
    "6.1.0, N, 524288, 3"
  })
  void knownBugsLimitTheWindow(String kernel, String zswap, String limit, int largest) {
    writer
        .fact("kernel", kernel)
        .fact("/sys/module/zswap/parameters/enabled", zswap)
        .fact("smallest-memory-max", limit);
    Capture capture = scan();
    ReadaheadHazards hazards = new ReadaheadHazards(capture.facts(), machine(capture));

    assertThat(
            Change.candidates(capture, machine(capture)).stream()
                .filter(each -> hazards.against(each).isEmpty())
                .mapToInt(Change::pageCluster)
                .max())
        .hasValue(largest);
  }

  @ParameterizedTest
  @CsvSource({"discard=none, true", "discard=pages, false", "discards=0, false"})
  void discardIsMentionedWhereItChangesTheLayout(String area, boolean mentioned) {
    writer.fact("kernel", "7.3.8").fact("area.0", area);
    Capture capture = scan();

    assertThat(
            CaptureAdvice.onDiscard(
                    capture, machine(capture), List.of(group(0, Verdict.SCATTERED, 1)))
                .isPresent())
        .isEqualTo(mentioned);
    assertThat(
            CaptureAdvice.onDiscard(
                capture, machine(capture), List.of(group(0, Verdict.TRAPPED, 1))))
        .isEmpty();
  }

  private static NamedThreads group(int thread, Verdict verdict, long wait) {
    Times times = new Times(wait, wait);
    return new NamedThreads("t" + thread, verdict, 1, 100, 100, 0, times, times, List.of(thread));
  }

  private static Replay waits(long first, long second) {
    return new Replay(List.of(new Times(first, first), new Times(second, second)), List.of(), 100);
  }

  /** The threads waited 100 and 900 before the change. */
  private static Prediction predicted(int disruption, Verdict ofFirst, Replay... after) {
    Change change =
        new Change(
            List.of("change=" + disruption),
            "",
            3,
            disruption,
            List.of(),
            List.of(),
            false,
            List.of());
    return Prediction.of(
        change,
        List.of(group(0, ofFirst, 100), group(1, Verdict.RANDOM, 900)),
        Collections.nCopies(after.length, waits(100, 900)),
        List.of(after),
        Set.of());
  }

  @ParameterizedTest
  @CsvSource({
    "HEALTHY, 100, 790, true",
    "HEALTHY, 20, 900, false",
    "TRAPPED, 20, 900, true",
    "TRAPPED, 20, 960, false"
  })
  void aChangeMustSaveATenthOrCureAThreadWithoutDelayingTheSlowest(
      Verdict verdict, long first, long second, boolean helps) {
    assertThat(predicted(1, verdict, waits(first, second)).helps()).isEqualTo(helps);
  }

  @Test
  void aChangeThatLosesWithOneSeedIsNotRecommended() {
    CaptureAdvice advice =
        CaptureAdvice.of(
            List.of(predicted(1, Verdict.HEALTHY, waits(100, 300), waits(100, 1000))), List.of());

    assertThat(advice.outcome()).isEqualTo(CaptureAdvice.Outcome.KEEP);
    assertThat(advice.reason()).contains("reliably");
  }

  @ParameterizedTest
  @CsvSource({"120, false", "130, true"})
  void aGainThatNeedsAQuarterMoreReadsIsMarked(long pages, boolean wasteful) {
    Replay after = new Replay(waits(100, 400).times(), List.of(), pages);
    assertThat(predicted(1, Verdict.HEALTHY, after).gainsByWaste()).isEqualTo(wasteful);
  }

  @Test
  void theLoserIsNamed() {
    assertThat(predicted(1, Verdict.HEALTHY, waits(150, 400)).losers())
        .containsExactly(new Prediction.OfGroup("t0", 0.5));
  }

  @ParameterizedTest
  @CsvSource({"450, change=1", "500, change=3"})
  void aMilderChangeWinsWithNearlyTheSameGain(long wait, String chosen) {
    List<Prediction> both =
        List.of(
            predicted(3, Verdict.HEALTHY, waits(100, 400)),
            predicted(1, Verdict.HEALTHY, waits(100, wait)));

    assertThat(
            Objects.requireNonNull(CaptureAdvice.of(both, List.of()).best()).prediction().setting())
        .isEqualTo(chosen);
  }

  @Test
  void errorsOfTwoGroupsDoNotCancelOut() {
    IntStream.range(1, 33).forEach(i -> writer.thread(2).anon(2, 100L * i, 100L * i, 100L * i));
    writer.thread(1);
    Capture capture = scan();
    long each = 32 * 48_000;

    assertThat(ReplayCheck.of(capture, List.of(waits(each / 2, each * 3 / 2))).reason())
        .startsWith("my-task-1 waited");
    assertThat(
            ReplayCheck.of(capture, List.of(waits(each / 2, each), waits(each, each))).faithful())
        .isTrue();
  }
}
