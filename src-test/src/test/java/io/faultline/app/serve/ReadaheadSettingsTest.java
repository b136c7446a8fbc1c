package io.faultline.app.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.ExperimentReader;
import org.junit.jupiter.api.Test;

class ReadaheadSettingsTest {

  private static String shownCounter(ExperimentReader reader) {
    Setting counter = ReadaheadSettings.counter(reader.read());
    return counter.words().apply(counter.stated());
  }

  @Test
  void theHitCounterOfTmpfsIsGlobal() {
    ExperimentReader tmpfs = ExperimentReader.of("src/test/resources/cases/claims/db.conf");

    assertThat(shownCounter(tmpfs)).startsWith("Global");
    assertThat(shownCounter(tmpfs.set("processes.report.vmas.heap.pages=8")))
        .isEqualTo("Per VMA, global for tmpfs");
  }
}
