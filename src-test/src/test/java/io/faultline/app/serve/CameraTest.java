package io.faultline.app.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.Presets;
import io.faultline.config.SmallPresets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A film says what the report says, and watching changes nothing. */
class CameraTest {

  static List<String> presets() {
    return Presets.names();
  }

  @ParameterizedTest
  @MethodSource("presets")
  void theLastFrameHasTheSumsOfTheReport(String preset) {
    Experiment experiment = SmallPresets.of(preset).read();
    List<Camera.Film> films = new ArrayList<>();
    MachineReport report =
        new Machine(experiment).withEventHash().watchedBy(new Camera(experiment, films::add)).run();

    assertThat(report.eventHash())
        .isEqualTo(new Machine(experiment).withEventHash().run().eventHash());
    List<Camera.Frame> frames = films.get(films.size() - 1).frames();
    Camera.Frame last = frames.get(frames.size() - 1);
    assertThat(frames)
        .hasSizeBetween(2, Camera.MOST_FRAMES)
        .extracting(Camera.Frame::nanos)
        .isSorted();
    assertThat(last.nanos()).isEqualTo(report.virtualNanos());
    assertThat(Arrays.stream(last.calls()).sum())
        .isEqualTo(report.windows().values().stream().mapToLong(Long::longValue).sum());
    assertThat(Arrays.stream(last.spent()).flatMapToLong(Arrays::stream).sum())
        .isEqualTo(report.ledger().spent());
    assertThat(Arrays.stream(last.where().memory()).sum())
        .isEqualTo(experiment.machine().memoryPages() - report.memory().free());
    assertThat(frames)
        .allMatch(frame -> Arrays.stream(frame.where().memory()).allMatch(pages -> pages >= 0));
  }

  @Test
  void decisionsGoOnWhereTheyWereLeft() {
    Experiment mixed = Presets.read("mixed");
    List<Decisions.Decision> first = Decisions.after(-1, mixed);
    assertThat(Decisions.after(first.get(499).nanos(), mixed).subList(0, 500))
        .isEqualTo(first.subList(500, 1000));
  }

  @Test
  void withoutReadaheadThereIsNoDecisionToStepTo() {
    assertThat(
            Decisions.after(
                -1, ExperimentReader.preset("sequential").set("machine.page-cluster=0").read()))
        .isEmpty();
  }
}
