package io.faultline.validation.validate;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The emulator kills the processes that real kernels killed. */
class RecordedVictimsTest {

  private static JsonNode summary(String recordings) throws IOException {
    String directory = "src/test/resources/recordings/timed/" + recordings;
    return new ObjectMapper()
        .readTree(typed("validate", directory, "--seeds", "1", "--format", "json").out())
        .get("summary");
  }

  /** These include an OOM group, and min_ttl_ms with no cgroup of 4096 pages. */
  @Test
  void allVictimsOfOneMachineAgree() throws IOException {
    assertThat(summary("near-oom-tuning/machine-001").get("runsWithSameVictims").asInt())
        .isEqualTo(6);
  }

  @Tag("integration")
  @Test
  void nineInTenHeldOutRunsHaveTheSameVictimsOrNone() throws IOException {
    JsonNode summary = summary("near-oom");

    assertThat(summary.get("runs").asInt()).isEqualTo(30);
    assertThat(summary.get("runsWithSameVictims").asInt()).isGreaterThanOrEqualTo(27);
  }
}
