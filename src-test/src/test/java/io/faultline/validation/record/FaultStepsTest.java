package io.faultline.validation.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.workload.TaskRecord;
import io.faultline.config.CpuCosts;
import io.faultline.study.output.ResultDirectory;
import io.faultline.validation.record.FaultSteps.Step;
import io.faultline.validation.record.GuestTrace.Access;
import io.faultline.validation.record.GuestTrace.Counts;
import io.faultline.validation.record.GuestTrace.Request;
import io.faultline.validation.validate.KnownErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The default CPU costs against the trace that tools/record/fault-steps has recorded. */
class FaultStepsTest {

  private static final Path STORED = Path.of("src/test/resources/recordings/fault-steps");
  private static final TimedRecording RECORDING = TimedRecording.read(STORED);
  private static final GuestTrace TRACE = GuestTrace.read(STORED);
  private static final CpuCosts COSTS = RECORDING.experiment().read().machine().cpu().costs();

  /** What an access without a fault takes in the trace. */
  private static final long CLOCK_NANOS = 20;

  private static List<TimedRun> runs(String setting) {
    return RECORDING.runs().stream().filter(run -> run.setting().equals(setting)).toList();
  }

  private static double measured(String setting, String name, int pages) {
    return FaultSteps.of(TRACE, runs(setting)).stream()
            .filter(step -> step.name().startsWith(name) && step.pages() == pages)
            .findAny()
            .orElseThrow()
            .meanNanos()
        - CLOCK_NANOS;
  }

  @Test
  void aHitTakesAsLongAsInTheGuest() {
    assertThat((double) COSTS.faultEntryNanos() + COSTS.mapNanos())
        .isCloseTo(measured("", "swap cache hit", 0), withinPercentage(2));
  }

  @Test
  void every64thFreedSlotPaysForTheWholeBatch() {
    TimedRun run = runs("processes.p.tasks.t.write=true").get(0);
    long[] traced =
        TRACE.accesses().stream()
            .filter(access -> access.run().equals(run.id()))
            .mapToLong(Access::nanos)
            .toArray();
    var emulated =
        new Machine(RECORDING.experiment(run)).run().tasks().get(0).record().faultLatency();

    assertThat(emulated.getValueAtPercentile(50))
        .isCloseTo(traced[65] - CLOCK_NANOS, withinPercentage(2));
    assertThat(emulated.getValueAtPercentile(99))
        .isCloseTo(traced[64] - CLOCK_NANOS, withinPercentage(2));
  }

  @ParameterizedTest
  @CsvSource({"'', 8", "machine.page-cluster=0, 1"})
  void aMissTakesAsLongBeforeAndAfterItsRead(String setting, int pages) {
    long before = COSTS.faultEntryNanos() + COSTS.missNanos() + pages * COSTS.allocateNanos();
    long after = COSTS.wakeUpNanos() + pages * COSTS.endReadNanos() + COSTS.mapNanos();

    assertThat((double) before).isCloseTo(measured(setting, "miss", pages), withinPercentage(2));
    assertThat((double) after).isCloseTo(measured(setting, "wake-up", pages), withinPercentage(2));
  }

  /** Single faults are compared, because the emulator does not charge the completion of a write. */
  @Test
  void reclaimTakesAsLongToWriteAPageAndToFreeIt() {
    TimedRun run =
        RECORDING.runs().stream()
            .filter(r -> r.counter("drive_writes") > 0)
            .findAny()
            .orElseThrow();
    double[] ratios =
        TRACE.accesses().stream()
            .filter(access -> access.run().equals(run.id()) && access.counts().swappedOut() > 0)
            .mapToDouble(access -> (double) reclaimNanos(access.counts()) / access.nanos())
            .sorted()
            .toArray();

    assertThat(ratios[ratios.length / 2]).isCloseTo(1, withinPercentage(5));
  }

  private static long reclaimNanos(Counts counts) {
    return counts.scanned() * COSTS.reclaimScanNanos()
        + counts.reclaimed() * COSTS.reclaimPageNanos()
        + counts.swappedOut()
            * (COSTS.reclaimPageNanos() + COSTS.unmapNanos() + COSTS.pageoutNanos());
  }

  @Tag("integration")
  @Test
  void theEmulatedFaultsTakeTheTracedCpuTime() throws IOException {
    try (KnownErrors errors = KnownErrors.of("fault-steps")) {
      for (TimedRun run : RECORDING.runs()) {
        compareCpuTime(errors, run);
      }
    }
  }

  /** The drive's time is left out, because it would hide an error in the costs. */
  private static void compareCpuTime(KnownErrors errors, TimedRun run) throws IOException {
    long traced =
        TRACE.accesses().stream()
            .filter(access -> access.run().equals(run.id()))
            .mapToLong(access -> access.nanos() - (access.counts().faults() > 0 ? CLOCK_NANOS : 0))
            .sum();
    long drive =
        TRACE.requests().stream()
            .filter(request -> request.run().equals(run.id()) && !request.write())
            .mapToLong(Request::nanos)
            .sum();

    TaskRecord task = new Machine(RECORDING.experiment(run)).run().tasks().get(0).record();

    errors.within(
        0.05,
        KnownErrors.caseOf("fault-steps", run),
        "CPU time in ms",
        (traced - drive) / 1e6,
        (task.virtualNanos() - task.thinkNanos() - drive) / 1e6);
  }

  @Test
  void anAccessIsNotMeasuredIfAnotherTaskHadItsCpuBefore() {
    List<Access> hits =
        List.of(
            hit("p.a", 0, 900),
            hit("p.a", 1000, 400),
            hit("p.b", 2000, 900),
            hit("p.a", 3000, 900));

    assertThat(FaultSteps.of(new GuestTrace(hits, List.of(), List.of(), List.of()), runs("")))
        .containsExactly(new Step("read", "swap cache hit", 0, 1, 400, 400));
  }

  @Test
  void theEndOfAnEarlierReadIsNoFaultOnZram() {
    Counts read = new Counts(1, 1, 0, 1, 1, 0, 0, 0, 0, 0, 0);
    List<Access> accesses =
        List.of(hit("p.a", 0, 900), new Access("1", "p.a", 0, "p.v", 0, 1, false, 1000, 400, read));
    var earlier = new Request("1", "d", 0, 5, 1, false, 100, 850);

    assertThat(
            FaultSteps.of(
                new GuestTrace(accesses, List.of(earlier), List.of(), List.of()), runs("")))
        .isEmpty();
    assertThat(FaultSteps.of(new GuestTrace(accesses, List.of(), List.of(), List.of()), runs("")))
        .extracting(Step::name)
        .containsExactly("fault on zram");
  }

  private static Access hit(String task, long start, long nanos) {
    return new Access(
        "1",
        task,
        0,
        "p.v",
        0,
        1,
        false,
        start,
        nanos,
        new Counts(1, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0));
  }

  @Tag("integration")
  @Test
  void theTraceAndTheTasksAreReadAsTheyWereWritten(@TempDir Path copy) {
    new TimedRecording(RECORDING.experiment(), RECORDING.runs(), "", TRACE)
        .write(ResultDirectory.at(copy.toString()));

    assertThat(GuestTrace.read(copy)).isEqualTo(TRACE);
    assertThat(TimedRecording.read(copy).runs())
        .isEqualTo(RECORDING.runs())
        .allSatisfy(run -> assertThat(run.tasks()).hasSize(1));
  }
}
