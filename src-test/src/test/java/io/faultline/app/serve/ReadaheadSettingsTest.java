package io.faultline.app.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.ExperimentReader;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadaheadSettingsTest {

  private static String shownCounter(ExperimentReader reader) {
    Setting counter = ReadaheadSettings.counter(reader.read());
    return counter.words().apply(counter.stated());
  }

  @Test
  void aChosenHitCounterAppliesToTmpfsUnlikeThatOfLinux() {
    ExperimentReader tmpfs = ExperimentReader.of("src/test/resources/cases/claims/db.conf");
    assertThat(shownCounter(tmpfs)).isEqualTo("Linux (vma, global for tmpfs)");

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
