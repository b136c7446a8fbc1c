package io.faultline.admin.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.admin.advise.workload.Symptom;
import io.faultline.config.Gauge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The evidence that tools/incidents/try has saved. */
class TrialEvidenceTest {
  private static final Path CASES = Path.of("../tools/incidents/cases");

  static List<String> cases() throws IOException {
    try (Stream<Path> files = Files.list(CASES)) {
      return files.map(file -> file.getFileName().toString().replace(".sh", "")).sorted().toList();
    }
  }

  private static Diagnosis diagnose(String name) throws IOException {
    return EvidenceFiles.diagnose(EvidenceFiles.named("../trial/" + name));
  }

  @Tag("integration")
  @ParameterizedTest
  @MethodSource("cases")
  void theStateIsTheOneThatTheCaseStates(String name) throws IOException {
    assertThat(Files.readAllLines(CASES.resolve(name + ".sh")))
        .contains("# States: " + diagnose(name).json().get("state"));
  }

  @Test
  void zramThatHasShrunkAfterTheKillNeedsNoFurtherEvidence() throws IOException {
    Diagnosis found = diagnose("images-in-zram");

    assertThat(found.command()).isEmpty();
    assertThat(Symptom.isTreatable(found)).isTrue();
    assertThat(found.machine().get(Gauge.ZRAM).orElseThrow()).isBetween(380e6, 420e6);
  }
}
