package io.faultline.actors.cpu;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.cpu.PressureReport.Sample;
import io.faultline.protocol.CpusMessage.Reason;
import io.faultline.protocol.Pressure;
import io.faultline.protocol.Stall;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The arithmetic of kernel/sched/psi.c. Cgroup 1 has the children 2 and 3. */
class PsiTest {

  private static final long SECOND = 1_000_000_000;
  private static final int IN_2 = 0;
  private static final int ALSO_IN_2 = 1;
  private static final int IN_3 = 2;

  private final Psi psi = new Psi(new int[] {0, 0, 1, 1}, new int[] {2, 2, 3});

  @BeforeEach
  void measure() {
    psi.measureFrom(0);
  }

  private void sleepsOnRefault(int thread, int cpu) {
    psi.runs(thread, cpu, 0);
    psi.sleeps(thread, Reason.SWAP_REFAULT, 0);
  }

  private void assertFirstSecond(int group, int somePercent, int fullPercent) {
    Pressure pressure = psi.read(group, SECOND);
    assertThat(pressure.some().totalNanos()).isEqualTo(SECOND / 100 * somePercent);
    assertThat(pressure.full().totalNanos()).isEqualTo(SECOND / 100 * fullPercent);
  }

  @Test
  void aStallCountsForTheAncestorsAndNotForASibling() {
    sleepsOnRefault(IN_2, 5);

    assertFirstSecond(2, 100, 100);
    assertFirstSecond(1, 100, 100);
    assertFirstSecond(0, 100, 100);
    assertFirstSecond(3, 0, 0);
  }

  @Test
  void aBusyTaskOnAnotherCpuHalvesBothLines() {
    sleepsOnRefault(IN_2, 0);
    psi.runs(IN_3, 1, 0);

    assertFirstSecond(1, 50, 50);
    assertFirstSecond(2, 100, 100);
  }

  @Test
  void aBusyTaskOnTheSameCpuEndsFullPressure() {
    sleepsOnRefault(IN_2, 0);
    psi.runs(ALSO_IN_2, 0, 0);

    assertFirstSecond(2, 100, 0);
  }

  @Test
  void aTaskThatReclaimsOnTheCpuIsFullPressureAlthoughAnotherWaits() {
    psi.runs(IN_2, 0, 0);
    psi.stallBegins(IN_2, Stall.MEMORY_MAX, 0);
    psi.waits(ALSO_IN_2, 0, 0);

    assertFirstSecond(2, 100, 100);
  }

  @Test
  void aColdReadIsNoStallButKeepsItsCpuFromCountingAsIdle() {
    sleepsOnRefault(IN_2, 0);
    psi.runs(IN_3, 1, 0);
    psi.sleeps(IN_3, Reason.IO, 0);

    assertFirstSecond(3, 0, 0);
    assertFirstSecond(1, 50, 50);
  }

  @Test
  void aRefaultStallsUntilTheTaskRunsAgain() {
    sleepsOnRefault(IN_2, 0);
    psi.waits(IN_2, 0, SECOND / 10);
    psi.runs(IN_2, 0, SECOND / 4);

    assertFirstSecond(2, 25, 25);
    assertThat(psi.report(SECOND).taskStallNanos()).containsExactly(SECOND / 4, 0L, 0L);
  }

  @Test
  void decompressionAddsOnlyTheTimeThatHasNotCountedYet() {
    sleepsOnRefault(IN_3, 0);
    psi.runs(IN_2, 0, 0);
    psi.ranStalled(IN_2, Stall.SWAP_REFAULT, SECOND / 5, SECOND / 2);

    assertFirstSecond(2, 20, 20);
    assertFirstSecond(1, 100, 20);
  }

  @Test
  void theAverageRisesAsTheKernelPrintsIt() {
    sleepsOnRefault(IN_2, 0);

    List<Double> averages = new ArrayList<>();
    for (int period = 1; period <= 6; period++) {
      averages.add(psi.read(0, period * PsiAverages.PERIOD_NANOS).some().avg10());
    }

    assertThat(averages).containsExactly(18.11, 32.94, 45.09, 55.04, 63.18, 69.85);
  }

  @Test
  void lessThanOnePercentOfAPeriodLeavesTheAveragesAtZero() {
    sleepsOnRefault(IN_2, 0);
    psi.runs(IN_2, 0, 19_000_000);

    assertThat(psi.read(0, 3 * SECOND).some()).isEqualTo(new Pressure.Line(19_000_000, 0, 0, 0));
  }

  @Test
  void theSamplesOfALongRunAreFewAndAddUpToTheTotalOnOneCpu() {
    sleepsOnRefault(IN_2, 0);
    psi.runs(IN_2, 0, 100 * SECOND);

    PressureReport report = psi.report(1000 * SECOND);

    List<Sample> samples = report.machine().samples();
    assertThat(samples).hasSizeBetween(64, 128);
    assertThat(samples.size() * report.sampleNanos()).isGreaterThanOrEqualTo(1000 * SECOND);
    assertThat(samples.stream().mapToLong(Sample::someNanos).sum()).isEqualTo(100 * SECOND);
    assertThat(report.machine().causes().of(Stall.SWAP_REFAULT)).isEqualTo(100 * SECOND);
  }

  @Test
  void eachLineHasItsOwnAverages() {
    sleepsOnRefault(IN_2, 0);
    psi.runs(ALSO_IN_2, 0, 0);

    Pressure pressure = psi.read(2, PsiAverages.PERIOD_NANOS);

    assertThat(pressure.some().avg10()).isEqualTo(18.11);
    assertThat(pressure.full().avg10()).isZero();
  }
}
