package io.faultline.determinism;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.console.Version;
import io.faultline.config.SmallPresets;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@link Version#RESULTS} tells whether the rows of two versions can be compared. */
class ResultsNumberTest {

  /** Presets that have each part of the machine between them. */
  private static final List<String> PRESETS =
      List.of(
          "huang-2017",
          "khlebnikov-2012",
          "li-2012",
          "mixed",
          "mixed-threads",
          "mixed-vma",
          "pham-2g",
          "striping",
          "swapoff-under-load",
          "two-programs");

  /** The number, and the SHA-256 of the figures of these presets at their test size. */
  private static final String RESULTS =
      "3 a2e1036ca43cc50291325965f0b3495af6b7c2f8b80cf6bce768d3d5d45957e9";

  @Test
  void otherResultsHaveAnotherNumber() throws NoSuchAlgorithmException {
    MessageDigest figures = MessageDigest.getInstance("SHA-256");
    for (String name : PRESETS) {
      String text = Figures.of(SmallPresets.of(name).read());
      figures.update((name + "\n" + text + "\n").getBytes(StandardCharsets.UTF_8));
    }
    assertThat(Version.RESULTS + " " + HexFormat.of().formatHex(figures.digest()))
        .as("results differ: Version.RESULTS is one more than in the last release, and this here")
        .isEqualTo(RESULTS);
  }
}
