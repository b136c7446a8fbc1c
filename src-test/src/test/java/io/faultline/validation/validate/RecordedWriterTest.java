package io.faultline.validation.validate;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class RecordedWriterTest {

  /** On this machine the classic LRU keeps little page cache, so the kernel pauses the copy. */
  @Test
  void theSettingThatPausesACopyIsNotRankedFirst() {
    assertThat(typed("validate", "src/test/resources/recordings/timed/tuning/machine-1007").out())
        .contains("the emulator's first choice is the fastest setting");
  }
}
