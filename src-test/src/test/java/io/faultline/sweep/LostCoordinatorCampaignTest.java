package io.faultline.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Program;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A submitter without a cluster. It waits for most of its time, so it can run beside other tests.
 */
@Tag("clusters")
@Isolated
class LostCoordinatorCampaignTest {

  @TempDir private Path directory;

  @Test
  void aSubmitterThatLosesTheOnlyCoordinatorPrintsTheCommandThatResumes() throws Exception {
    Path file = SmallSweep.BRIEF.file(directory);
    Path out = directory.resolve("out");
    try (Nodes nodes = Nodes.onFreePorts(directory, 1)) {
      String journal = directory.resolve("journal").toString();
      Program coordinator = nodes.node(0, "--roles", "coordinator", "--dir", journal);
      Program sweep = nodes.submit(file, out, "--fresh");
      sweep.until(() -> sweep.said().contains("waiting for a worker"));

      coordinator.kill();

      assertThat(sweep.exitCode()).as(sweep.said()).isEqualTo(1);
      assertThat(sweep.said())
          .contains("waiting for the coordinator", "resume with: faultline sweep " + file)
          .doesNotContain("--fresh");
    }
  }
}
