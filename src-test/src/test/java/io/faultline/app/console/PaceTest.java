package io.faultline.app.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What is said of a run that goes on. */
class PaceTest {

  private static final long SECOND = 1_000_000_000;

  private long cpuNanos = 60 * SECOND;
  private final Pace pace = new Pace("runs", 100, 0, () -> cpuNanos);

  @Test
  void beforeTheFirstItSaysWhatIsToCome() {
    assertThat(pace.after(2 * SECOND, 0)).isEqualTo("preparing 100 runs");
  }

  @Test
  void theFirstSecondsPromiseNothing() {
    assertThat(pace.after(SECOND, 50)).isEqualTo("100 runs, 50.0 % done");
  }

  @Test
  void aSlowStartGivesNoEstimateUntilItHasLasted() {
    assertThat(pace.after(5 * SECOND, 2)).isEqualTo("100 runs, 2.0 % done");
    assertThat(pace.after(25 * SECOND, 10)).endsWith("left");
  }

  @Test
  void partsOfRunsSoonGiveALowerLimit() {
    for (int second = 1; second < 4; second++) {
      assertThat(pace.after(second * SECOND, 0.1 * second)).doesNotContain("left");
    }

    // At this rate it would take 16 minutes.
    assertThat(pace.after(4 * SECOND, 0.4))
        .isEqualTo("100 runs, 0.40 % done, at least 11 min left");
  }

  @Test
  void aBusyHostDoesNotTurnTheFirstSlowRunsIntoHours() {
    cpuNanos = 7 * SECOND;
    Pace afterPreparing = new Pace("runs", 864, 0, () -> cpuNanos);
    for (int second = 1; second <= 25; second++) {
      cpuNanos += SECOND / 10;
      assertThat(afterPreparing.after(second * SECOND, 0.05 * second)).doesNotContain("left");
    }
  }

  @Test
  void onABusyHostTheCpuTimeEndsTheColdStartAndNotTheClock() {
    cpuNanos = 8 * SECOND;
    Pace busy = new Pace("runs", 5000, 0, () -> cpuNanos);
    List<String> lines = new ArrayList<>();
    for (int second = 1; second <= 200; second++) {
      cpuNanos += SECOND / 5;
      lines.add(busy.after(second * SECOND, second));
    }

    assertThat(lines.subList(0, 69)).noneMatch(line -> line.contains("left"));
    assertThat(lines.subList(69, 199)).allMatch(line -> line.contains("at least"));
    assertThat(lines.get(199)).endsWith("about 80 min left");
  }

  @Test
  void theColdStartGivesNoEstimateAndIsNoPartOfALaterOne() {
    cpuNanos = 4 * SECOND;
    Pace busy = new Pace("runs", 100, 0, () -> cpuNanos);
    for (int second = 1; second < 70; second++) {
      cpuNanos += SECOND / 5;
      double done = second < 35 ? second / 34.0 : second - 33;
      assertThat(busy.after(second * SECOND, done)).doesNotContain("left");
    }
    cpuNanos += SECOND / 5;

    assertThat(busy.after(70 * SECOND, 37)).endsWith("about 65 s left");
  }

  @Test
  void shortRunsGiveNoLowerLimitWhileTheirCodeIsCompiled() {
    cpuNanos = 3 * SECOND;
    Pace small = new Pace("runs", 864, 0, () -> cpuNanos);
    for (int second = 1; second < 7; second++) {
      cpuNanos += 2 * SECOND;
      assertThat(small.after(second * SECOND, second * second)).doesNotContain("left");
    }
    cpuNanos += 2 * SECOND;
    assertThat(small.after(7 * SECOND, 100)).contains("left");
  }

  @Test
  void aJvmThatHasHardlyRunGivesNoEstimateAtFirst() {
    cpuNanos = 2 * SECOND;
    for (int second = 1; second < 20; second++) {
      assertThat(pace.after(second * SECOND, 2 * second)).doesNotContain("left");
    }

    assertThat(pace.after(20 * SECOND, 40)).endsWith("about 30 s left");
  }

  @Test
  void aLowerLimitGoesByTheBestRate() {
    for (int second = 1; second <= 4; second++) {
      pace.after(second * SECOND, 0.01 * second);
    }

    assertThat(pace.after(6 * SECOND, 2.04)).endsWith("at least 65 s left");
  }

  @Test
  void oneRunIsEstimatedOnceAFifthOfItIsDone() {
    Pace run = new Pace("runs", 1, 0, () -> cpuNanos);
    for (int second = 1; second < 30; second++) {
      run.after(second * SECOND, second / 400.0);
    }

    assertThat(run.after(30 * SECOND, 0.075)).isEqualTo("7.5 % done, at least 4 min left");
    assertThat(run.after(100 * SECOND, 0.25)).isEqualTo("25.0 % done, about 5 min left");
  }

  @Test
  void workThatHasNotEndedIsNeverAtAHundredPercent() {
    assertThat(pace.after(SECOND, 99.99)).isEqualTo("100 runs, 99.9 % done");
    assertThat(pace.after(5 * SECOND, 100)).isEqualTo("finishing");
    assertThat(pace.after(9 * SECOND, 130.5)).isEqualTo("130 runs");
    assertThat(pace.left()).isEmpty();
  }

  @Test
  void aRunThatHasEndedButIsNotCountedYetDoesNotLowerTheShare() {
    pace.after(SECOND, 3.9);

    assertThat(pace.after(2 * SECOND, 3)).isEqualTo("100 runs, 3.9 % done");
  }

  @Test
  void theSetupPhaseIsNoPartOfTheRate() {
    Pace accesses = new Pace("accesses", 101_000, 0, () -> cpuNanos);
    accesses.after(59 * SECOND, 0);

    assertThat(accesses.after(60 * SECOND, 1000)).doesNotContain("left");
    assertThat(accesses.after(70 * SECOND, 51_000)).endsWith(" about 10 s left");
  }

  @Test
  void whatGoesSlowlyNowIsExpectedToGoOnSo() {
    pace.after(2 * SECOND, 80);
    for (int second = 3; second <= 30; second++) {
      pace.after(second * SECOND, 80 + second / 3);
    }

    assertThat(pace.after(30 * SECOND, 90)).endsWith(" per second, about 25 s left");
  }

  @Test
  void oneLongRunAmongHundredsDoesNotPromiseADay() {
    Pace search = new Pace("runs", 4400, 0, () -> cpuNanos);
    for (int second = 1; second < 120; second++) {
      search.after(second * SECOND, second <= 100 ? 12 * second : 1200 + second / 1000.0);
    }

    assertThat(search.after(120 * SECOND, 1200.12)).endsWith("about 20 min left");
  }

  @Test
  void runsThatTakeLongStillGiveAnEstimate() {
    for (int second = 1; second < 40; second++) {
      pace.after(second * SECOND, second < 20 ? 0 : 80);
    }

    assertThat(pace.after(40 * SECOND, 80)).endsWith("about 10 s left");
  }

  @Test
  void whatWasDoneBeforeASweepWentOnIsNoPartOfItsRate() {
    Pace pace = new Pace("points", 400, 250, () -> cpuNanos);

    assertThat(pace.after(5_000_000_000L, 250)).doesNotContain("left");
    assertThat(pace.after(6_000_000_000L, 280)).endsWith("about 25 s left");
  }
}
