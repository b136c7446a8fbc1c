package io.faultline.study.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.virtualtime.SpareRuntimes;
import io.faultline.config.CaptureExperiment;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.trace.CaptureFacts;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The script's captures of a known workload on three kernels. The README beside them describes it.
 */
@Tag("integration")
class KnownWorkloadTest {
  private static final SpareRuntimes SPARES = new SpareRuntimes();

  @AfterAll
  static void closeRuntimes() {
    SPARES.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "6.1-drive",
        "6.12-drive",
        "7.3-drive",
        "6.1-zswap",
        "6.12-zswap",
        "7.3-zswap",
        "7.3-zram"
      })
  void theReplayHasTheKernelsCounters(String name) {
    Experiment experiment =
        ExperimentReader.of("src/test/resources/captures/" + name + ".capture").read();
    CaptureFacts facts = CaptureExperiment.in(experiment).orElseThrow().facts();
    MachineReport replay = new Machine(experiment).run(SPARES);

    assertThat(replay.invariantsHold()).isTrue();
    for (VmstatItem counter :
        List.of(VmstatItem.PSWPIN, VmstatItem.ZSWPIN, VmstatItem.SWAP_RA_HIT)) {
      assertThat(replay.vmstat().get(counter))
          .isCloseTo(
              facts.growth("vmstat." + counter.kernelName()).orElseThrow(), withinPercentage(1));
    }
    assertThat(CaptureSummary.of(replay).orElseThrow().threads())
        .hasSize(4)
        .allSatisfy(
            thread ->
                assertThat(thread.verdict())
                    .isEqualTo(
                        thread.name().startsWith("random") ? Verdict.RANDOM : Verdict.HEALTHY));
  }
}
