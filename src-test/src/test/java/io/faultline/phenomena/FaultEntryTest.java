package io.faultline.phenomena;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.config.ExperimentReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a fault takes at least. */
@Tag("integration")
class FaultEntryTest {

  /** A histogram keeps two digits. */
  private static final long ABOUT_THREE_MICROSECONDS = 2_950;

  /** Both shapes come down to nothing. */
  @ParameterizedTest
  @ValueSource(strings = {"exponential", "uniform"})
  void noFaultIsFasterThanEnteringIt(String distribution) {
    MachineReport run =
        new Machine(
                ExperimentReader.preset("mixed")
                    .set("jitter.distribution=" + distribution)
                    .set("jitter.share=1")
                    .set("machine.cpu.costs.fault-entry=3us")
                    .read())
            .run();

    assertThat(run.tasks())
        .isNotEmpty()
        .allSatisfy(
            task ->
                assertThat(task.record().faultLatency().getMinValue())
                    .isGreaterThanOrEqualTo(ABOUT_THREE_MICROSECONDS));
  }
}
