package io.faultline.study.capture;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Typed;
import io.faultline.trace.CaptureWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every command and format says that a replay has failed its check. */
@Tag("integration")
class UnfaithfulReplayTest {
  private static final String WARNING = "Do not trust predictions";

  @TempDir private Path directory;
  private String capture = "";

  /** Lookups outside the capture have trapped this scan, so its replay is much faster. */
  @BeforeEach
  void writeCapture() {
    CaptureWriter scan = new CaptureWriter();
    IntStream.range(8, 200).forEach(i -> scan.shmem(1, i, i, i));
    capture = scan.write(directory).toString();
  }

  private Typed on(String command) {
    return typed(
        (command.replace("OUT", directory.resolve("out").toString()) + " " + capture)
            .split(" ", -1));
  }

  private String saved(String file) throws IOException {
    return Files.readString(directory.resolve("out").resolve(file));
  }

  @ParameterizedTest
  @ValueSource(strings = {"run", "why", "advise"})
  void theVerdictStaysButNoAdviceIsGiven(String command) {
    assertThat(on(command).out())
        .startsWith("my-task-1 is trapped")
        .contains("There is no advice")
        .doesNotContain("sysctl");
    assertThat(on(command + " --format json").json().at("/capture/advice/tried")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "compare --seeds 2 --patched vm.page-cluster=0",
        "compare --seeds 2 --vary vm.page-cluster=0,3",
        "curve --seeds 2 --x vm.page-cluster=0,3",
        "bisect --seeds 2 --good 6.1 --bad 6.12",
        "run --bottlenecks --seeds 2"
      })
  void aPredictionBeginsWithTheWarning(String command) {
    assertThat(on(command).out()).startsWith(WARNING);
    assertThat(on(command + " --format json").json().at("/evidence/replays/0/faithful").toString())
        .isEqualTo("false");
  }

  @Test
  void aRunWithOtherSettingsHasTheWarning() throws IOException {
    assertThat(on("run --set vm.page-cluster=0 --out OUT").out()).contains("Do not trust that");
    assertThat(saved("report.html")).contains("Do not trust that");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "compare --patched vm.page-cluster=0",
        "compare --vary vm.page-cluster=0,3",
        "curve --x vm.page-cluster=0,3"
      })
  void everySavedFileHasTheCheck(String command) throws IOException {
    on(command + " --seeds 2 --out OUT");

    try (Stream<Path> files = Files.list(directory.resolve("out"))) {
      assertThat(files.filter(file -> file.toString().matches(".*\\.(csv|json|txt|md|html|svg)")))
          .isNotEmpty()
          .allSatisfy(
              file ->
                  assertThat(file)
                      .content()
                      .as(file.toString())
                      .containsAnyOf(WARNING, "unfaithful replay", CaptureSummary.FAITHFUL));
    }
  }

  @Test
  void aSweepAndItsReportHaveTheCheck() throws IOException {
    Path sweep =
        Files.writeString(
            directory.resolve("sweep.conf"),
            "experiment = \"%s\"\naxes { machine.page-cluster = [0, 3] }\nseeds = 2"
                .formatted(capture));
    String out = directory.resolve("out").toString();
    Typed swept = typed("sweep", sweep.toString(), "--out", out);

    assertThat(swept.out()).as(swept.err()).contains(WARNING);
    assertThat(saved("results.csv")).contains(CaptureSummary.FAITHFUL);
    assertThat(typed("report", out).out()).startsWith(WARNING);
    assertThat(typed("report", out, "--format", "csv").out()).contains(WARNING);
  }

  @Test
  void bisectJudgesByTheWaitsAndOffersNoRecording() {
    assertThat(on("bisect --seeds 2 --good 6.1 --bad 6.12").out())
        .contains("capture.waitNanos")
        .doesNotContain("faultline record " + capture);
  }
}
