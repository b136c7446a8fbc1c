package io.faultline.app.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.OwnClasses;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
class ReadaheadSettingsTest {

  private static String shownCounter(ExperimentReader reader) {
    Setting counter = ReadaheadSettings.counter(reader.read());
    return counter.words().apply(counter.stated());
  }

  @Test
  void theMenuHasTheUsersPoliciesAndTheBuiltInOne() {
    OwnClasses.use("test", "../docs/samples/own-readahead-policy/StayAhead.java");
    try {
      assertThat(ReadaheadSettings.algorithm(ExperimentReader.of("mixed").read()).values())
          .contains("StayAhead", "clairvoyant");
    } finally {
      OwnClasses.use("test", "");
    }
  }

  @Test
  void aPolicyHasNeitherAHitCounterNorAPlacement() {
    ExperimentReader reader = ExperimentReader.of("mixed").set("readahead.algorithm=clairvoyant");
    Experiment experiment = reader.read();

    assertThat(shownCounter(reader)).isEqualTo("None (clairvoyant)");
    assertThat(ReadaheadSettings.placement(experiment).values()).hasSize(1);
    assertThat(ReadaheadSettings.whyVmaSwitchIsIdle(experiment)).contains("a policy");
  }

  @Test
  void aChosenHitCounterAppliesToTmpfsUnlikeThatOfLinux() {
    ExperimentReader tmpfs = ExperimentReader.of("src/test/resources/cases/claims/db.conf");
    assertThat(shownCounter(tmpfs)).isEqualTo("Linux default");

    Setting counter = ReadaheadSettings.counter(tmpfs.read());
    for (String scope : List.of("global", "process", "vma", "task")) {
      ExperimentReader chosen = tmpfs;
      for (String setting : counter.assignments().apply(scope)) {
        chosen = chosen.set(setting);
      }
      assertThat(chosen.read().readahead().ofTmpfs().scope().word()).isEqualTo(scope);
      assertThat(ReadaheadSettings.counter(chosen.read()).stated()).isEqualTo(scope);
    }
  }
}
