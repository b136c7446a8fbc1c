package io.faultline.validation.validate;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.study.runs.Plan;
import io.faultline.study.runs.Results;
import io.faultline.study.runs.Runner;
import io.faultline.validation.record.TimedRecording;
import io.faultline.validation.record.TimedRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class RecordedStridesTest {

  @Test
  void aStridedReaderTakesItsRecordedTime() throws IOException, InterruptedException {
    try (KnownErrors errors = KnownErrors.of("strides")) {
      for (String name : List.of("releases", "revert", "fix", "built", "built-revert")) {
        compare(errors, name);
      }
    }
  }

  private static void compare(KnownErrors errors, String name)
      throws IOException, InterruptedException {
    TimedRecording recording =
        TimedRecording.read(Path.of("src/test/resources/recordings/timed/strided-reads", name));
    List<TimedRun> runs = recording.runs();

    Results<TimedRun, Long> emulated =
        new Runner()
            .run(
                Plan.of(runs.stream(), run -> List.of(recording.experiment(run))),
                run -> run.reportOrThrow().virtualNanos());

    assertThat(runs).isNotEmpty();
    for (TimedRun run : runs) {
      errors.within(
          0.05,
          KnownErrors.caseOf("strided-reads/" + name, run),
          "time in ms",
          run.slowestNanos() / 1e6,
          emulated.of(run).get(0) / 1e6);
    }
  }

  @Test
  void bisectNamesTheCommitThatTheRevertConfirms() {
    String experiment = "../docs/findings/strided-reads/experiment.conf";

    assertThat(typed("bisect", experiment, "--good", "6.1", "--bad", "6.12").out())
        .contains("8051b82a0be0", "--set rules.file-miss-continues-window=true");
  }
}
