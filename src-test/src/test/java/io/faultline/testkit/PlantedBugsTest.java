package io.faultline.testkit;

import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.config.Schedule;
import io.faultline.scenario.planted.PlantedBug;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks without any search that each planted bug exists, and needs the holds that it claims. */
class PlantedBugsTest {
  private static final int SAMPLES = 200;

  static List<PlantedBug> bugs() {
    return PlantedBug.all();
  }

  static Stream<PlantedBug> bugsWithSeveralHolds() {
    return bugs().stream().filter(bug -> bug.holds() > 1);
  }

  @Tag("integration")
  @ParameterizedTest
  @MethodSource("bugs")
  void itPassesWithoutHolds(PlantedBug bug) {
    RunAssert run = assertThatRun(bug.scenario()).keepsInvariants();

    bug.property().accept(run);
    assertThat(run.events())
        .filteredOn(event -> event.point().equals("do_swap_page"))
        .hasSizeGreaterThanOrEqualTo(1000);
  }

  @Tag("integration")
  @ParameterizedTest
  @MethodSource("bugs")
  void itsWitnessFails(PlantedBug bug) {
    assertThatThrownBy(() -> check(bug, bug.witness()))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(bug.symptom());
  }

  @Tag("integration")
  @ParameterizedTest
  @MethodSource("bugsWithSeveralHolds")
  void itsWitnessNeedsEveryHold(PlantedBug bug) {
    for (int i = 0; i < bug.holds(); i++) {
      List<String> holds = new ArrayList<>(List.of(bug.witness().split(" ", -1)));
      holds.remove(i);
      check(bug, String.join(" ", holds));
    }
  }

  @Tag("long-checks")
  @ParameterizedTest
  @MethodSource("bugsWithSeveralHolds")
  void sampledSchedulesWithFewerHoldsPass(PlantedBug bug) {
    List<Schedule> failing =
        bug.scenario().search(bug.property(), trials -> failingSamples(trials, bug.holds() - 1));

    assertThat(failing).isEmpty();
  }

  private static void check(PlantedBug bug, String schedule) {
    Scenario held = bug.scenario().withFastDelivery().withSchedule(schedule);
    bug.property().accept(assertThatRun(held).keepsInvariants());
  }

  /** Adds one hold after the other, and starts again when no more may be added. */
  private static List<Schedule> failingSamples(Trials trials, int mostHolds) {
    Random random = new Random(1);
    List<Schedule> failing = new ArrayList<>();
    Trial start = trials.run(trials.start());
    Trial last = start;
    for (int i = 0; i < SAMPLES; i++) {
      if (last.schedule().holds().size() == mostHolds || last.machine().furtherHolds().isEmpty()) {
        last = start;
      }
      List<Schedule.Hold> further = last.machine().furtherHolds();
      last = trials.run(last.schedule().and(further.get(random.nextInt(further.size()))));
      last.requireFit();
      if (last.failed()) {
        failing.add(last.schedule());
      }
    }
    return failing;
  }
}
