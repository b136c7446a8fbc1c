package io.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.FormerDefaults;
import io.faultline.testkit.Event;
import io.faultline.testkit.RunAssert;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.SteppedMachine;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Release 0.4.0 had no points in tmpfs. Its holds must still stop at the same faults. */
@Tag("integration")
class StoredScheduleTest {

  private static final String TIMES = "times \\[[^]]*]";

  static final Scenario MIXED = Scenario.of("src/test/resources/released/0.4.0/schedules.conf");

  @ParameterizedTest
  @CsvFileSource(resources = "/released/0.4.0/schedules.tsv", delimiter = '\t')
  void holdsStopAtTheFaultsOfTheRelease(String setting, String how, String holds, String result) {
    // In 0.4.0, a hold also lasted until a drive's timer for plugs had expired.
    assertThat(replay(setting, how, holds).replaceFirst(TIMES, ""))
        .isEqualTo(result.replaceFirst(TIMES, ""));
  }

  @ParameterizedTest
  @CsvFileSource(resources = "/released/0.5.0/schedules.tsv", delimiter = '\t')
  void holdsGiveTheResultsOfTheRelease(String setting, String how, String holds, String result) {
    assertThat(replay(setting, how, holds)).isEqualTo(result);
  }

  static String replay(String setting, String how, String holds) {
    Scenario scenario = MIXED.set(setting);
    boolean stepped = how.equals("runUntil");
    try (SteppedMachine machine =
        (stepped
                ? scenario.set("order=names").set(FormerDefaults.SELECTED)
                : scenario.withSchedule(holds))
            .start()) {
      if (stepped) {
        String[] hold = holds.split("/", -1);
        machine.runUntil(hold[0], hold[1], Integer.parseInt(hold[2])).hold(hold[0]).runOthers();
      }
      RunAssert run = machine.finish().keepsInvariants();
      return "held at %s, times %s, counters %s"
          .formatted(
              machine.events().stream().filter(Event::held).map(Event::nanos).toList(),
              Stream.of("p.both", "p.private", "p.shared")
                  .map(task -> run.nanos(task).actual())
                  .toList(),
              Stream.of("pgmajfault", "swap_ra", "swap_ra_hit")
                  .map(name -> run.counter(name).actual())
                  .toList());
    }
  }
}
