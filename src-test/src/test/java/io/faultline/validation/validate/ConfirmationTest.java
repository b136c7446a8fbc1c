package io.faultline.validation.validate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.config.ExperimentReader;
import io.faultline.protocol.OomMessage.Killer;
import io.faultline.study.measure.Difference;
import io.faultline.study.measure.WorkloadRuns.Side;
import io.faultline.study.metrics.Reading;
import io.faultline.study.runs.Runner;
import io.faultline.validation.record.GuestTrace;
import io.faultline.validation.record.TimedRecording;
import io.faultline.validation.record.TimedRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Made-up recordings of a task that thinks for 1 s. */
@Tag("integration")
class ConfirmationTest {
  private static final ExperimentReader THINKER =
      ExperimentReader.text(
          "thinker",
          """
          kernel = "7.3.8"
          machine { cpus = 1, memory = 16MiB }
          groups.g {}
          push-out = false
          processes.p {
            group = g, vmas.v.pages = 100
            tasks.t { vma = v, pattern = sequential, write = true, think = 10ms }
          }
          """);
  private static final String QUICK = "processes.p.tasks.t.think=5ms";
  private static final String TIGHT = "groups.g.memory-max=64KiB";
  private static final long KILLED = 0;

  private String kernel = "7.3.8+deb13-amd64";
  private List<String> caveats = List.of();
  private int seeds = 2;
  private long millisPerSeed;

  @ParameterizedTest
  @CsvSource({"600, confirmed, -40.0", "970, not confirmed, -3.0", "1200, contradicted, +20.0"})
  void itEndsWithThePredictedChangeBesideTheRecordedOne(long millis, String word, String change)
      throws InterruptedException {
    assertThat(text(null, QUICK, millis))
        .containsPattern("predicted +8 +1.00 s +500 ms +-50.0 %")
        .containsPattern("recorded +2 +1.00 s ")
        .doesNotContain("translation into C", "for the guest")
        .endsWith(
            "\nThe decrease is "
                + word
                + ": compare predicts -50.0 %, and Linux 7.3.8 recorded "
                + change
                + " %.\n");
  }

  @Test
  void anUnchangedPredictionClaimsOnlyThatThereIsNoLargeChange() throws InterruptedException {
    assertThat(text(null, "vm.swappiness=1", 900))
        .contains("The absence of a large change is confirmed: compare predicts 0.0 %");
  }

  @Test
  void oneSeedIsTooFewForAnyOutcome() throws InterruptedException {
    seeds = 1;
    assertThat(text(null, QUICK, 500))
        .contains("Too few seeds to be sure. With 1 seed, the decrease seems confirmed: ");
  }

  @Test
  void seedsAreTooFewWhileTheIntervalAllowsAnotherOutcome() throws InterruptedException {
    millisPerSeed = 1;
    assertThat(text(null, QUICK, 500)).contains("The decrease is confirmed: ");
    millisPerSeed = 100;
    assertThat(text(null, QUICK, 500)).contains("Too few seeds to be sure. With 2 seeds, ");
  }

  @Test
  void anotherMetricIsJudgedInsteadOfTheTime() throws InterruptedException {
    assertThat(text("tasks.*.throughput", QUICK, 800))
        .contains(
            "p.t throughput", "The increase is confirmed: compare predicts +", "recorded +25.0 %.");
  }

  @Test
  void theTimeAndTheKillsCanBeNamed() throws InterruptedException {
    assertThat(text("time", QUICK, 600)).isEqualTo(text(null, QUICK, 600));
    assertThat(text("kills", TIGHT, KILLED))
        .contains("is confirmed: compare predicts a rise from 0");
    assertThat(text("kills", TIGHT, 1000)).contains("is not confirmed: ");
  }

  @Test
  void aKillIsConfirmedOnlyByAKill() throws InterruptedException {
    assertThat(text(null, TIGHT, KILLED))
        .contains(
            "The change in kills is confirmed: compare predicts a kill in 8 of 8 runs instead of 0");
    assertThat(text(null, TIGHT, 1000)).contains("is not confirmed: compare predicts a kill");
    assertThat(text(null, QUICK, KILLED))
        .contains("is not confirmed: ", "recorded a kill in 2 of 2");
  }

  @Test
  void theVerdictForAnotherKernelIsNotConfirmedInPlaceOfThatOfCompare()
      throws InterruptedException {
    ExperimentReader zeros =
        THINKER
            .set("push-out=true")
            .set("devices.d.model=sata-ssd")
            .set("swap.a={device=d,size=1MiB}")
            .set("processes.p.tasks.t.think=0us")
            .set("processes.p.vmas.v.zero-filled=1");
    String text =
        new Confirmation(zeros, recording(zeros, "kernel=\"6.1\"", 1000), null)
            .run(Runner.within(1))
            .text();

    assertThat(text)
        .contains("is not confirmed: compare predicts +", "predicted for the guest")
        .contains("For the guest, the prediction is 0.0 % (confirmed)");
  }

  @Test
  void anEmulationThatFailsLeavesTheRecordedChangeWithoutAVerdict() throws InterruptedException {
    ExperimentReader swapped =
        THINKER.set("push-out=true").set("devices.d.model=nvme").set("swap.a={device=d,size=1MiB}");
    String failing = "readahead.algorithm=io.faultline.app.FailingHeuristic";

    assertThat(
            new Confirmation(swapped, recording(swapped, failing, 500), null)
                .run(Runner.reportingRefusals(1))
                .text())
        .contains("No verdict: compare predicts no value", "runs failed", "recorded -50.0 %");
  }

  @Test
  void anUpdateWithOtherRulesIsEmulatedToo() {
    assertThat(confirmation(null, QUICK, 500).emulations()).isEqualTo(16);
    kernel = "7.3.11+deb13-amd64";
    assertThat(confirmation(null, QUICK, 500).emulations()).isEqualTo(32);
  }

  @Test
  void itSaysWhatReadaheadOnTheHostDoesNotTest() throws InterruptedException {
    caveats = List.of(TimedRun.ON_HOST);
    assertThat(text(null, QUICK, 500))
        .containsOnlyOnce("translation into C")
        .contains("Linux lacks the baseline's readahead too");
  }

  @Test
  void theTimeOfATaskIncludesTheWaitForItsFirstCpuButNotItsDelay() {
    RecordedMetrics metrics =
        new RecordedMetrics(THINKER.set("processes.p.tasks.t.start=2ms").read());

    assertThat(metrics.of(run("", 1, 10, 5_000_000), List.of("slowest", "fault-latency")))
        .isEqualTo(Map.of("slowest", 13e6));
  }

  @Test
  void aMetricThatIsNotRecordedIsRefused() {
    RecordedMetrics metrics = new RecordedMetrics(THINKER.read());
    List.of("time", "pswpin", "vmstat.swap_ra", "tasks.*.pgmajfault").forEach(metrics::require);

    for (String name : List.of("fault-latency", "tasks.q.t.virtualNanos", "pswpim")) {
      assertThatThrownBy(() -> metrics.require(name)).hasMessageContaining("is not recorded");
    }
  }

  @Test
  void aSmallerChangeOrAWiderSpreadNeedsMoreSeeds() {
    assertThat(seeds(50, 5)).isEqualTo(5);
    assertThat(seeds(90, 5)).isEqualTo(12);
    assertThat(seeds(90, 3)).isEqualTo(5);
    assertThat(seeds(93, 5)).isEqualTo(20);
    assertThat(seeds(100, 5)).isEqualTo(5);
  }

  /** For a time of 100 that becomes {@code after}. */
  private static int seeds(double after, double spread) {
    return Confirmation.seedsFor(Difference.of(side(100, spread), side(after, spread), "slowest"));
  }

  private static Side side(double mean, double spread) {
    return new Side(
        Map.of(),
        null,
        IntStream.range(0, 20)
            .mapToObj(
                i ->
                    new Reading(
                        i,
                        "",
                        Map.of("slowest", mean + (i % 2 == 0 ? spread : -spread)),
                        null,
                        false))
            .toList(),
        null);
  }

  private String text(@Nullable String metric, String setting, long millis)
      throws InterruptedException {
    return confirmation(metric, setting, millis).run(Runner.within(1)).text();
  }

  private Confirmation confirmation(@Nullable String metric, String setting, long millis) {
    return new Confirmation(THINKER, recording(THINKER, setting, millis), metric);
  }

  private TimedRecording recording(ExperimentReader experiment, String setting, long millis) {
    List<TimedRun> runs = new ArrayList<>();
    for (long seed = 1; seed <= seeds; seed++) {
      runs.addAll(
          List.of(run("", seed, 1000, 0), run(setting, seed, millis + seed * millisPerSeed, 0)));
    }
    return new TimedRecording(experiment, runs, "", GuestTrace.NONE);
  }

  private TimedRun run(String setting, long seed, long millis, long startNanos) {
    long nanos = millis * 1_000_000;
    boolean killed = millis == KILLED;
    return new TimedRun(
        setting + seed,
        setting,
        seed,
        kernel,
        TimedRun.Mode.ONE,
        6,
        caveats,
        Map.of(),
        List.of(new TimedRun.ProcessTime("p", nanos, nanos, 0, killed)),
        killed
            ? List.of(new TimedRun.Kill("p", OptionalLong.of(1), Killer.CGROUP, "g"))
            : List.of(),
        List.of(),
        List.of(),
        List.of(
            new TimedRun.TaskTime(
                "p.t", OptionalLong.of(startNanos), nanos, nanos, 0, 100, OptionalLong.empty())),
        List.of());
  }
}
