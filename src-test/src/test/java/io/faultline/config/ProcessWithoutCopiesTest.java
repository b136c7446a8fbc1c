package io.faultline.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts for release 0.4.0 change {@code processes.tree} of Pham's presets, which is now off. */
class ProcessWithoutCopiesTest {

  private static final String OVERRIDE = "processes.tree.tasks.read.repeat=2";
  private static final String NOTE =
      "processes.tree has copies = 0, so its settings have no effect; set processes.tree.copies=1 to run it";

  @ParameterizedTest
  @ValueSource(strings = {"pham-2g", "pham-3g-cold"})
  void anOverrideIsAcceptedWithANote(String name) {
    ExperimentReader preset = ExperimentReader.preset(name);

    assertThat(preset.set(OVERRIDE).read()).isEqualTo(preset.read());
    assertThat(preset.set(OVERRIDE).notes()).contains(NOTE);
    assertThat(preset.notes()).doesNotContain(NOTE);
  }

  @Test
  void aFileThatIncludesThePresetGetsTheNoteToo() {
    String include = "include required(classpath(\"io/faultline/config/presets/pham-2g.conf\"))\n";

    assertThat(ExperimentReader.text("it", include + OVERRIDE).notes()).contains(NOTE);
    assertThat(ExperimentReader.text("it", include).notes()).doesNotContain(NOTE);
  }

  @Test
  void whoeverStatesTheCopiesNeedsNoNote() {
    ExperimentReader changed = ExperimentReader.preset("pham-2g").set(OVERRIDE);
    ExperimentReader on = changed.set("processes.tree.copies=1");

    assertThat(on.read().process("tree-1").tasks().get(0).accesses()).isEqualTo(2 * 256);
    assertThat(on.notes()).doesNotContain(NOTE);
    assertThat(changed.set("processes.tree.copies=0").notes()).doesNotContain(NOTE);
  }
}
