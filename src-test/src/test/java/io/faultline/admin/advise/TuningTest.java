package io.faultline.admin.advise;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.Presets;
import io.faultline.config.ProcessSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The web UI, which has a control for each {@link Tuning}, can set all that advise varies. */
class TuningTest {

  private static final List<Experiment> EXPERIMENTS =
      List.of(
          Presets.read("pod-with-swap"),
          ExperimentReader.preset("desktop-and-leak")
              .set("groups.user={ ManagedOOMMemoryPressure = kill, ManagedOOMSwap = kill }")
              .set("groups.user={ memory-high = 24MiB, swap-max = 8MiB }")
              .read());

  private static List<Knob> offered(Experiment experiment) {
    return Stream.concat(
            Tuning.ofKernel(experiment).stream(), Tuning.ofUserSpace(experiment).stream())
        .map(tuning -> tuning.knob)
        .toList();
  }

  @Test
  void everyKindOfKnobIsOffered() {
    List<Class<?>> kinds = new ArrayList<>();
    EXPERIMENTS.forEach(each -> offered(each).forEach(knob -> kinds.add(knob.getClass())));
    assertThat(kinds)
        .contains(
            Stream.of(Knob.class.getPermittedSubclasses())
                .filter(type -> type != CapacityKnob.class) // It only gives another knob its sizes.
                .toArray(Class<?>[]::new));
  }

  @Tag("integration")
  @Test
  void everyValueThatIsTriedForAProcessIsOffered() {
    for (Experiment experiment : EXPERIMENTS) {
      for (ProcessSpec process : experiment.processes()) {
        Goal goal = new Goal(Goal.Kind.RESPONSIVE, process.name(), process.name()::equals);
        for (Knob tried : ResponsiveKnobs.of(goal, new Units(experiment, Map.of()))) {
          assertThat(offered(experiment))
              .filteredOn(knob -> knob.word().equals(tried.word()))
              .as(tried.word())
              .singleElement()
              .matches(
                  knob ->
                      knob.values(experiment, experiment)
                          .containsAll(tried.values(experiment, experiment)));
        }
      }
    }
  }
}
