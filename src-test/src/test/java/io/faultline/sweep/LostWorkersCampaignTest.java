package io.faultline.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Six nodes on hosts of their own, which wait as long as a cluster of 1000 nodes does. */
@Tag("lost-workers")
@Isolated
class LostWorkersCampaignTest {

  private static final int SUBMITTER = 0;
  private static final int COORDINATOR = 1;
  private static final int NODES = 6;
  private static final int KILLED = 4;
  private static final int SECONDS_APART = 3;
  private static final String JOIN = " --join " + Hosts.address(COORDINATOR) + ":2551";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  private Program start(Hosts hosts, int host, String command) {
    return hosts.start(
        host,
        "%s --listen %s:2551 --key cluster.key --akka-config %s%s"
            .formatted(
                command,
                Hosts.address(host),
                directory.resolve("large.conf"),
                host == COORDINATOR ? "" : JOIN));
  }

  private static void awaitJoining(Program node) throws InterruptedException {
    node.until(() -> node.said().contains("faultline: joined the cluster"));
  }

  @Test
  void fourWorkersThatDieOneAfterAnotherLeaveTheCoordinatorUpAndChangeNoByte() throws Exception {
    SmallSweep small = SmallSweep.LASTING;
    Path out = directory.resolve("out");
    Files.writeString(
        directory.resolve("large.conf"),
        "akka.cluster.split-brain-resolver.stable-after = %ds"
            .formatted(StableAfter.forNodes(1000).toSeconds()));
    try (Hosts hosts = new Hosts(directory, Program.builder(List.of()).command())) {
      hosts.create(NODES + 1);
      Program coordinator = start(hosts, COORDINATOR, "node -v --roles coordinator");
      awaitJoining(coordinator);
      List<Program> workers = new ArrayList<>();
      for (int host = 0; host <= NODES; host++) {
        Files.copy(
            hosts.home(COORDINATOR).resolve("cluster.key"),
            hosts.home(host).resolve("cluster.key"),
            StandardCopyOption.COPY_ATTRIBUTES);
        if (host > COORDINATOR) {
          workers.add(start(hosts, host, "node -v --cores 1"));
        }
      }
      for (Program worker : workers) {
        awaitJoining(worker);
      }
      Program sweep = start(hosts, SUBMITTER, "sweep " + small.file(directory) + " --out " + out);
      sweep.until(() -> workers.stream().allMatch(worker -> worker.begun() > 0));

      workers.get(0).kill();
      for (Program next : workers.subList(1, KILLED)) {
        next.until(() -> next.said().contains("UNREACHABLE"));
        long killAt = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS_APART);
        next.until(() -> System.nanoTime() > killAt);
        next.kill();
      }
      assertThat(SmallSweep.done(out)).isLessThan(small.points());

      for (int host = COORDINATOR + 1; host <= COORDINATOR + KILLED; host++) {
        String downed = "is downing \\[[^]]*" + Pattern.quote(Hosts.address(host) + ":2551");
        coordinator.until(() -> Pattern.compile(downed).matcher(coordinator.said()).find());
      }
      assertThat(sweep.exitCode()).as(sweep.said()).isZero();
      assertThat(coordinator.said()).doesNotContain("rejoining");
      assertThat(workers.get(KILLED).said()).doesNotContain("rejoining");
      small.assertUndisturbedResults(out);
    }
  }
}
