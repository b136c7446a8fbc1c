package io.faultline.determinism;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.virtualtime.SpareRuntimes;
import io.faultline.config.Experiment;
import io.faultline.config.SmallPresets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class SpareRuntimesTest {

  @Test
  void aRunIsTheSameWhateverRanOnItsRuntimeBefore() {
    try (SpareRuntimes spares = new SpareRuntimes()) {
      for (String preset :
          List.of("mixed-threads", "swapoff-under-load", "two-programs", "mixed")) {
        for (String order : List.of("fifo", "shuffled:3", "shuffled:4")) {
          Experiment experiment = SmallPresets.of(preset).set("interleaving=" + order).read();

          assertThat(Figures.of(new Machine(experiment).run(spares)))
              .isEqualTo(Figures.of(new Machine(experiment).run()));
          assertThat(new Machine(experiment).withEventHash().run(spares).eventHash())
              .isNotNull()
              .isEqualTo(new Machine(experiment).withEventHash().run().eventHash());
        }
      }
    }
  }
}
