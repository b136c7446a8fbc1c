package io.faultline.app;

import static io.faultline.app.DocumentedPage.CHECKOUT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's picture and output of the bundled map. An update rewrites both. */
class BreakdownCampaignTest {

  @TempDir private Path directory;

  @Tag("breakdown")
  @Test
  void theFindingShowsTheMapBreakdown() throws IOException {
    Path out = directory.resolve("breakdown");
    Path picture = CHECKOUT.resolve("docs/breakdown.svg");
    Typed map = Typed.typed("curve", "breakdown", "--out", out.toString());
    assertThat(map.exitCode()).isZero();
    String drawn = Files.readString(out.resolve("curve.svg"));
    if (Baseline.UPDATE) {
      Files.writeString(picture, drawn);
    }

    assertThat(picture).usingCharset(StandardCharsets.UTF_8).hasContent(drawn);
    DocumentedCommandsCampaignTest.isShown(
        "docs/findings/readahead-trap/README.md", "breakdown", map.out());
  }
}
