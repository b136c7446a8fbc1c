package io.faultline.validation.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.validation.record.ChangePair.Change;
import io.faultline.validation.record.ChangePair.Source;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChangeRecordingsTest {

  private static final ChangePair PAIR = new ChangePair(1, Source.LARGE, Change.KERNEL, 2);

  @TempDir private Path directory;
  private final List<Integer> tried = new ArrayList<>();

  @Test
  void aFailedPairIsListedAndReplacedAndASecondCallRepeatsNothing() throws IOException {
    completeWithFailuresUpTo(2);
    completeWithFailuresUpTo(2);

    assertThat(tried).containsExactly(2, 7);
    assertThat(directory.resolve("replaced.tsv"))
        .hasContent("pair\treserve\treason\nlarge-kernel-02\tlarge-kernel-07\tpanic");
    assertThat(new ChangeRecordings(directory).current(PAIR)).isEqualTo(PAIR.reserve());
    assertThat(TimedRecording.isIn(directory.resolve("large-kernel-07"))).isTrue();
  }

  @Test
  void theThirdFailureInARowIsAnError() {
    assertThatThrownBy(() -> completeWithFailuresUpTo(99)).hasMessage("panic");
    assertThat(tried).containsExactly(2, 7, 12);
  }

  private void completeWithFailuresUpTo(int number) throws IOException {
    new ChangeRecordings(directory)
        .complete(
            PAIR,
            pair -> {
              tried.add(pair.number());
              if (pair.number() <= number) {
                throw new GuestFailure("panic");
              }
              return TimedRecording.read(Path.of("src/test/resources/recordings/timed/hunt/003"));
            });
  }
}
