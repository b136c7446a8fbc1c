package io.faultline.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Program;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Five nodes, and between them a network that is cut. */
@Tag("clusters")
@Isolated
class CutNetworkCampaignTest {

  private static final int NODES = 5;

  @TempDir private Path directory;

  private static String host(int number) {
    return "127.0.0." + (10 + number);
  }

  /** Where a process listens that others reach through a relay. */
  private static InetSocketAddress freeAt(int number) throws IOException {
    InetAddress host = InetAddress.getByName(host(number));
    return new InetSocketAddress(host, Nodes.freePort(host));
  }

  private static String relay(Network network, InetSocketAddress bound) throws IOException {
    return "127.0.0.1:" + network.relayTo(bound).getPort();
  }

  private static String text(InetSocketAddress bound) {
    return bound.getAddress().getHostAddress() + ":" + bound.getPort();
  }

  private static long joined(Program node) {
    return node.said().lines().filter("faultline: joined the cluster"::equals).count();
  }

  /** Settings with which a process calls others from its own host, as relays have to know. */
  private String callingFrom(InetSocketAddress bound) throws IOException {
    String host = bound.getAddress().getHostAddress();
    return Files.writeString(
            directory.resolve("from-" + host + ".conf"),
            "akka.remote.artery.advanced.tcp.outbound-client-hostname = " + host)
        .toString();
  }

  @Test
  void theSideOfTheCoordinatorIsTheSmallerAndTheOtherGoesOn() throws Exception {
    SmallSweep small = SmallSweep.LASTING;
    Path file = small.file(directory);
    Path out = directory.resolve("out");
    String journal = Nodes.emptySharedJournal("cut");
    try (Network network = new Network();
        Nodes nodes = new Nodes(directory)) {
      for (int number = 0; number < NODES; number++) {
        InetSocketAddress bound = freeAt(number);
        nodes.add(
            relay(network, bound),
            "--bind",
            text(bound),
            "--akka-config",
            callingFrom(bound),
            "--journal",
            journal);
      }
      List<Program> all = new ArrayList<>();
      for (int number = 0; number < NODES; number++) {
        all.add(nodes.begin(number));
      }
      for (Program node : all) {
        node.until(() -> joined(node) == 1);
      }
      // not one that both sides reach: then they hear of each other, and nobody is simply cut off
      InetSocketAddress submitter = freeAt(NODES);
      Program sweep =
          nodes.submit(
              file,
              out,
              "--listen",
              relay(network, submitter),
              "--bind",
              text(submitter),
              "--akka-config",
              callingFrom(submitter));
      sweep.until(() -> SmallSweep.done(out) > 20);
      List<Program> coordinators =
          all.stream().filter(node -> node.said().contains("SweepCoordinator: ")).toList();
      assertThat(coordinators).hasSize(1);
      Program coordinator = coordinators.get(0);
      int number = all.indexOf(coordinator);

      network.cut(Set.of(host(number), host((number + 1) % NODES)));
      coordinator.until(() -> coordinator.said().contains("; rejoining"));
      int before = SmallSweep.done(out);
      sweep.until(() -> SmallSweep.done(out) > before + 20);
      assertThat(joined(coordinator)).as("clusters it has been in").isEqualTo(1);
      network.mend();
      coordinator.until(() -> joined(coordinator) == 2);

      assertThat(sweep.exitCode()).as(sweep.said()).isZero();
      small.assertUndisturbedResults(out);
    }
  }
}
