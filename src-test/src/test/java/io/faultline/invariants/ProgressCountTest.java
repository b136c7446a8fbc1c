package io.faultline.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Machine;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("integration")
class ProgressCountTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "processes.p.tasks.b { vma = v, pattern = random, pages = 2, background = true }",
        "processes.p.tasks.t.warm-up = 100",
        "processes.p.tasks.t { repeat = 3, chunks = all, chunk-pages = 16, prefetch = willneed }",
        "processes.q { trace = \"example:sort\", accesses = 500 }",
        "builds.make { units = 3, pages = 16, revisits = 8, bursts = 2, cpu = 1ms, spread = 1 }"
      })
  void theCountEndsAtItsTotal(String more) {
    Experiment experiment =
        ExperimentReader.text(
                "t",
                """
        devices.d.model = nvme
        swap.s { device = d, size = 64MiB }
        processes.p { vmas.v.pages = 64, tasks.t { vma = v, pattern = sequential } }
        """
                    + more)
            .read();
    Machine machine = new Machine(experiment);
    machine.run();
    assertThat(machine.accessesMade()).isEqualTo(experiment.foregroundAccesses());
  }
}
