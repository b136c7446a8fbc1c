package io.faultline.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Program;
import io.faultline.sweep.run.KeyFile;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** One key file decides who is in a cluster, and whoever is left out learns why. */
@Tag("system")
@Isolated
class KeyedClusterTest {

  @TempDir private Path directory;

  private static Program status(Nodes nodes, String address, String... further) {
    List<String> arguments = new ArrayList<>(List.of("sweep-status", "--join", address));
    arguments.addAll(List.of(further));
    return nodes.start("status", arguments.toArray(String[]::new));
  }

  private static void assertRefused(Program program, String why) throws InterruptedException {
    assertThat(program.exitCode()).as(program.said()).isEqualTo(2);
    assertThat(program.said()).contains(why).hasLineCount(1);
  }

  private String otherKey() {
    Path file = directory.resolve("other.key");
    assertThat(KeyFile.createIfAbsent(file)).isTrue();
    return file.toString();
  }

  private static String freeAddress() throws Exception {
    return "127.0.0.1:" + Nodes.freePort(InetAddress.getLoopbackAddress());
  }

  @Test
  void onlyProcessesWithTheKeyOfTheFirstNodeJoin() throws Exception {
    SmallSweep small = SmallSweep.BRIEF;
    String key = directory.resolve("cluster.key").toString();
    String address = freeAddress();
    Path out = directory.resolve("out");
    try (Nodes nodes = new Nodes(directory)) {
      nodes.add(address);
      Program first = nodes.node(0, "--dir", directory.resolve("journal").toString(), "--key", key);
      Program sweep = nodes.submit(small.file(directory), out, "--key", key);
      assertThat(sweep.exitCode()).as(sweep.said()).isZero();
      small.assertUndisturbedResults(out);
      assertThat(first.said())
          .contains("created the key", "protected by TLS")
          .doesNotContain("refused a peer");

      Program stranger = status(nodes, address, "--key", otherKey());
      Program keyless = status(nodes, address, "--insecure");
      Program worker = nodes.start("worker", "node", "--cores", "1", "--join", address);

      assertRefused(stranger, address + " has another key");
      assertThat(keyless.exitCode()).isEqualTo(2);
      assertThat(keyless.said()).contains(address + " is protected by TLS");
      Path own = Program.configuration().resolve("faultline/cluster.key");
      worker.until(() -> worker.said().contains("has another key than " + own));
      assertThat(worker.said()).doesNotContain("joined", "WARN", "ERROR");
      assertThat(first.said()).containsOnlyOnce("refused a peer").contains("a copy of " + key);
    }
  }

  @Test
  void aProcessWithAKeyDoesNotJoinAnOpenCluster() throws Exception {
    String address = freeAddress();
    try (Nodes nodes = new Nodes(directory)) {
      Program open =
          nodes.start(
              "open",
              "node",
              "--insecure",
              "--listen",
              address,
              "--dir",
              directory.resolve("journal").toString());
      open.until(() -> open.said().contains("joined"));

      assertRefused(status(nodes, address), "does not answer with TLS");
      Program admitted = status(nodes, address, "--insecure");
      assertThat(admitted.exitCode()).as(admitted.said()).isZero();
      assertThat(open.said()).doesNotContain("WARN", "ERROR");
    }
  }
}
