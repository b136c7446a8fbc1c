package io.faultline.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Program;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** An endless loop in a submitted class costs a node one thread, and both users learn of it. */
@Tag("killed-sweeps")
@Isolated
class StuckNodeTest {

  private static final String SOURCE =
      """
      import io.faultline.actors.readahead.*;
      public class Mine implements ReadaheadHeuristic {
        public int window(ReadaheadState s, long p, int c) { %s return 1; }
      }
      """;

  @TempDir private Path directory;

  private Program start(String log, String arguments) {
    return Program.start(
        directory.resolve(log),
        Program.builder(List.of(), arguments.split(" ", -1)).directory(directory.toFile()));
  }

  private Program submit(String body, String address, String out) throws IOException {
    Files.writeString(directory.resolve("Mine.java"), SOURCE.formatted(body));
    return start(out + ".log", "sweep s.conf -cp Mine.java --join " + address + " --out " + out);
  }

  @Test
  void fourRunsLeaveOneThreadAndTheCorrectedClassRuns() throws Exception {
    Files.copy(
        Path.of("src/test/resources/cases/user-actors/two.conf"), directory.resolve("two.conf"));
    Files.writeString(
        directory.resolve("s.conf"),
        "experiment = two.conf, axes.readahead.algorithm = [Mine], seeds = 4");
    String address = "127.0.0.1:" + Nodes.freePort(InetAddress.getLoopbackAddress());
    try (Program node = start("node.log", "node --cores 1 --accept-files --listen " + address)) {
      node.until(() -> node.said().contains("joined"));

      try (Program sweep = submit("while (p >= 0) { }", address, "stuck")) {
        assertThat(sweep.exitCode(Duration.ofMinutes(5))).as(sweep.said()).isEqualTo(1);
        assertThat(sweep.said()).contains("Mine.java:3", "The node needs a restart");
      }
      assertThat(Files.readAllLines(directory.resolve("stuck/results.csv")))
          .filteredOn(row -> row.contains("not run, because earlier Mine.window"))
          .hasSize(3);
      assertThat(node.said()).containsOnlyOnce("its thread still spins. The node needs a restart");

      try (Program sweep = submit("", address, "corrected")) {
        assertThat(sweep.exitCode()).as(sweep.said()).isZero();
      }
    }
  }
}
