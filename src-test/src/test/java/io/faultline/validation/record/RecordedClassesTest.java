package io.faultline.validation.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Typed;
import io.faultline.config.OwnClasses;
import io.faultline.study.output.ResultDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("integration")
@Isolated
class RecordedClassesTest {

  private static final Path STORED =
      Path.of("src/test/resources/recordings/timed/readahead-changes/01-class");

  private static String source(Path directory, int pages) throws IOException {
    return Files.writeString(
            directory.resolve("HitRatioAimd.java"),
            """
            package io.faultline.readahead.blind;
            import io.faultline.actors.readahead.*;
            public class HitRatioAimd implements ReadaheadHeuristic {
              public int window(ReadaheadState state, long position, int cluster) { return %d; }
            }
            """
                .formatted(pages))
        .toString();
  }

  private static Typed validate(Path recording, String source) {
    return Typed.typed("validate", recording.toString(), "--class-path", source, "--seeds", "1");
  }

  @Test
  void onlyTheRecordedClassIsCompared(@TempDir Path directory) throws IOException {
    Path recording = directory.resolve("real");
    OwnClasses.using(
            OwnClasses.loaderOf("test", List.of(source(directory, 8))),
            () -> TimedRecording.read(STORED).withOwnClasses())
        .write(ResultDirectory.at(recording.toString()));

    Typed same = validate(recording, source(directory, 8));
    Typed edited = validate(recording, source(directory, 1));

    assertThat(same.exitCode()).isZero();
    assertThat(same.err()).doesNotContain("unchecked");
    assertThat(edited.exitCode()).isEqualTo(2);
    assertThat(edited.err()).contains("HitRatioAimd differs from the one that was recorded");
  }

  @Test
  void aStoredRecordingKnowsItsClass(@TempDir Path directory) throws IOException {
    String recorded = "src/test/java/io/faultline/readahead/blind/HitRatioAimd.java";

    assertThat(validate(STORED, recorded).exitCode()).isZero();
    assertThat(validate(STORED, source(directory, 8)).err()).contains("differs from the one");
  }

  @Test
  void aRecordingWithoutAChecksumSaysThatItsClassIsUnchecked(@TempDir Path directory)
      throws IOException {
    TimedRecording stored = TimedRecording.read(STORED);
    Path recording = directory.resolve("real");
    new TimedRecording(stored.experiment(), stored.runs(), "", GuestTrace.NONE)
        .write(ResultDirectory.at(recording.toString()));

    Typed old = validate(recording, source(directory, 8));

    assertThat(old.exitCode()).isZero();
    assertThat(old.err()).containsOnlyOnce("HitRatioAimd is unchecked");
  }
}
