package io.faultline.sweep.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.config.ConfigError;
import io.faultline.sweep.SweepPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which plan is submitted when a journal already has one. */
class SweepRequestTest {

  @TempDir private Path directory;

  private SweepRequest request(String text) throws IOException, InterruptedException {
    return SweepRequest.read(Files.writeString(directory.resolve("s.conf"), text).toString(), true);
  }

  @Test
  void anotherVersionWithTheSameResultsResumesWithoutANotice() throws Exception {
    SweepRequest request = request("experiment = mixed");
    SweepPlan plan = request.started().plan();

    assertThat(request.resumed(new SweepPlan(plan.id(), "s", "0.0", 1, plan.text())))
        .contains(request.started());
    assertThat(request("experiment = mixed, seeds = 2").resumed(plan)).isEmpty();
  }

  @Test
  void aSweepThatIsInvalidWithTheCurrentPresetIsStillResumed() throws Exception {
    // The image of the stored righi fits into 2 GiB, and that of the current one does not.
    SweepPlan large = request("experiment = righi, set.machine.memory = 4001MiB").started().plan();
    String text = large.text().replace("3520MiB", "1GiB").replace("4001MiB", "2001MiB");
    SweepPlan stored = new SweepPlan("other-results", "s", "0.0", 1, text);
    SweepRequest request = request("experiment = righi, set.machine.memory = 2001MiB");

    SweepRequest.Choice choice = request.resumed(stored).orElseThrow();

    assertThat(choice.plan()).isEqualTo(stored);
    assertThat(choice.notices()).singleElement().asString().contains("as it was then");
    assertThatThrownBy(request::started)
        .isInstanceOf(ConfigError.class)
        .hasMessageContaining("hibernation.image");
  }
}
