package io.faultline.sweep;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Program;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A sweep that cannot write ends with one line, and resumes later. */
@Tag("killed-sweeps")
@Isolated
class FullDiskTest {

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"--cores=1, 4, 128", "--part=1/1, 4, 20"})
  void itEndsAtTheStartMidwayAndWhileResuming(String option, int atStart, int midway)
      throws Exception {
    String file = new SmallSweep(64, 10).file(directory).toString();
    Path out = directory.resolve("out");
    Path whole = directory.resolve("whole");
    String[] command = {"sweep", file, "--out", out.toString(), option};

    int attempt = 0;
    for (int limit : new int[] {atStart, midway, midway}) {
      try (Program limited =
          Program.withFileLimit(directory.resolve(++attempt + ".log"), limit, command)) {
        assertThat(limited.exitCode()).as(limited.said()).isOne();
        assertThat(
                limited
                    .said()
                    .lines()
                    // JDK 24 and later warn about Akka. The launcher turns that off for users.
                    .filter(line -> !line.matches("WARNING: .*\\.Unsafe.*"))
                    .filter(line -> !line.matches("faultline: .*\\d+ (of \\d+|completed) runs.*")))
            .singleElement()
            .asString()
            .contains(
                "cannot write to ", out.toString(), "File too large", "the same command resumes");
      }
    }

    assertThat(typed(command).exitCode()).isZero();
    assertThat(typed("report", out.toString()).exitCode()).isZero();
    typed("sweep", file, "--out", whole.toString());
    Stream.of("results.csv", "results.parquet")
        .forEach(name -> assertThat(out.resolve(name)).hasSameBinaryContentAs(whole.resolve(name)));
  }
}
