package io.faultline.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Program;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A submitter and three hosts that have only Faultline and the key. The system property {@code
 * faultline.test.installed} names the launcher of the unpacked archive.
 */
@Tag("brought-files")
@Isolated
class BroughtFilesCampaignTest {

  private static final long TRACE_BYTES = 100L << 20;
  private static final int SUBMITTER = 0;
  private static final int NODES = 3;
  private static final int RUNS = 60;
  private static final String JOIN = " --join " + Hosts.address(1) + ":2551";
  private static final String FROM = JOIN + " --listen " + Hosts.address(SUBMITTER) + ":2552";
  private static final String SWEEP = "sweep s.conf --class-path Mine.java --out ";
  private static final String KEY = " --key cluster.key";

  private static final String HEURISTIC =
      """
      import io.faultline.actors.readahead.*;
      public class Mine implements ReadaheadHeuristic {
        public int window(ReadaheadState state, long position, int cluster) { return %d; }
      }
      """;

  /**
   * The axis names the trace by a relative path, and each host has another working directory. A
   * smaller cgroup could be killed while its writes wait in a plug.
   */
  private static final String DEFINITION =
      """
      experiment {
        kernel = "6.12"
        devices.d.model = nvme
        swap.s { device = d, size = 32MiB }
        groups.g.memory-max = 6MiB
        processes.app { trace = "%s", group = g, accesses = 6000 }
        readahead.algorithm = Mine
      }
      axes { groups.g.memory-max = [6MiB, 7MiB], processes.app.trace = [large.trace] }
      seeds = %d
      """;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  /** In libCacheSim's binary format, which is quick to read. */
  private static void writeTrace(Path file) throws IOException {
    ByteBuffer request = ByteBuffer.allocate(24).order(ByteOrder.LITTLE_ENDIAN);
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file), 1 << 16)) {
      for (long i = 0; i * request.capacity() < TRACE_BYTES; i++) {
        out.write(request.clear().putInt(0).putLong(i % 2000).putInt(4096).putLong(-1).array());
      }
    }
  }

  private static Program node(Hosts hosts, int host) {
    return hosts.start(
        host,
        "node -v --cores 1 --accept-files --listen %s:2551%s%s"
            .formatted(Hosts.address(host), KEY, host == 1 ? "" : JOIN));
  }

  private static long joined(Program node) {
    return node.said().lines().filter("faultline: joined the cluster"::equals).count();
  }

  private static boolean isFetchingTrace(Hosts hosts, int host) {
    File[] files = hosts.home(host).resolve("faultline-node/files").toFile().listFiles();
    return files != null
        && Arrays.stream(files)
            .anyMatch(file -> file.getName().endsWith(".part") && file.length() > 1 << 20);
  }

  private static void assertEqualsLocalSweep(Hosts hosts, Program sweep, String out)
      throws InterruptedException {
    assertThat(sweep.exitCode()).as(sweep.said()).isZero();
    Program local = hosts.start(SUBMITTER, SWEEP + out + "-local");
    assertThat(local.exitCode()).as(local.said()).isZero();
    Path home = hosts.home(SUBMITTER);
    for (String name : List.of("results.csv", "results.parquet")) {
      assertThat(home.resolve(out).resolve(name))
          .hasSameBinaryContentAs(home.resolve(out + "-local").resolve(name));
    }
  }

  private static void assertRefused(Program submitter, String sentence)
      throws InterruptedException {
    assertThat(submitter.exitCode()).as(submitter.said()).isEqualTo(2);
    assertThat(submitter.said()).contains(sentence);
  }

  @Test
  void aClassAndALargeTraceReachTheNodesWhateverFails() throws Exception {
    String installed =
        Objects.requireNonNull(
            System.getProperty("faultline.test.installed"),
            "this test needs the archive, which .ci/validate brought-files builds");
    try (Hosts hosts = new Hosts(directory, List.of(installed))) {
      hosts.create(NODES + 1);
      Path home = hosts.home(SUBMITTER);
      Files.writeString(
          home.resolve("s.conf"), DEFINITION.formatted(home.resolve("large.trace"), RUNS / 2));
      Files.writeString(home.resolve("Mine.java"), HEURISTIC.formatted(2));
      writeTrace(home.resolve("large.trace"));
      List<Program> nodes = startNodes(hosts);

      hosts.shell(SUBMITTER, "tc qdisc add dev eth0 root tbf rate 80mbit burst 1mb latency 50ms");
      Program first = hosts.start(SUBMITTER, SWEEP + "first" + FROM + KEY);
      cutDuringTheTransfer(hosts, first, nodes);

      first.until(() -> nodes.stream().mapToInt(Program::begun).sum() >= RUNS / 6);
      nodes.get(0).kill();
      assertThat(nodes.stream().mapToInt(Program::begun).sum()).isLessThan(RUNS);
      Program restarted = node(hosts, 1);
      assertEqualsLocalSweep(hosts, first, "first");
      assertThat(first.said()).contains("sending files to node", "until it has fetched");

      Program plain =
          hosts.start(
              NODES,
              "node -v --cores 1 --dir plain --listen "
                  + Hosts.address(NODES)
                  + ":2553"
                  + JOIN
                  + KEY);
      plain.until(() -> joined(plain) == 1);
      for (Program node : nodes.subList(1, NODES)) {
        node.until(() -> joined(node) >= 2);
      }
      Files.writeString(home.resolve("Mine.java"), HEURISTIC.formatted(8));
      assertRefused(
          hosts.start(SUBMITTER, SWEEP + "first" + FROM + KEY),
          home.resolve("first") + " already has a different sweep");
      Program second = hosts.start(SUBMITTER, SWEEP + "second" + FROM + KEY);
      assertEqualsLocalSweep(hosts, second, "second");
      assertThat(
              Files.mismatch(home.resolve("first/results.csv"), home.resolve("second/results.csv")))
          .isNotNegative();
      nodes.set(0, restarted);
      for (Program node : nodes) {
        assertThat(second.said())
            .contains(" on node " + Hosts.address(nodes.indexOf(node) + 1) + ":2551");
        assertThat(
                node.said()
                    .lines()
                    .filter(line -> line.contains("fetched trace"))
                    .filter(line -> !line.contains("until")))
            .hasSizeLessThan(2);
      }

      assertThat(second.said())
          .containsPattern(
              ":2553 gets no work: class Mine is not on the class path.*--accept-files");
      assertThat(plain.begun()).isZero();
      assertThat(hosts.home(NODES).resolve("plain")).doesNotExist();
      refuseStrangers(hosts);
    }
  }

  private static List<Program> startNodes(Hosts hosts) throws Exception {
    Program first = node(hosts, 1);
    first.until(() -> joined(first) == 1);
    List<Program> nodes = new ArrayList<>(List.of(first));
    for (int host = 0; host <= NODES; host++) {
      if (host != 1) {
        Files.copy(
            hosts.home(1).resolve("cluster.key"),
            hosts.home(host).resolve("cluster.key"),
            StandardCopyOption.COPY_ATTRIBUTES);
      }
      if (host != SUBMITTER) {
        hosts.shell(host, "test -z \"$(ls -A '" + hosts.home(SUBMITTER) + "')\"");
      }
      if (host > 1) {
        nodes.add(node(hosts, host));
      }
    }
    for (Program node : nodes) {
      node.until(() -> joined(node) == 1);
    }
    return nodes;
  }

  private static void cutDuringTheTransfer(Hosts hosts, Program sweep, List<Program> nodes)
      throws Exception {
    for (int host = 1; host <= NODES; host++) {
      int receiver = host;
      sweep.until(() -> isFetchingTrace(hosts, receiver));
    }
    hosts.connect(SUBMITTER, false);
    for (Program node : nodes) {
      node.until(() -> node.said().contains("the transfer of trace"));
    }
    hosts.shell(SUBMITTER, "tc qdisc delete dev eth0 root");
    hosts.connect(SUBMITTER, true);
  }

  private static void refuseStrangers(Hosts hosts) throws Exception {
    Program other = hosts.start(SUBMITTER, "node --key other.key");
    other.until(() -> other.said().contains("created the key"));
    other.kill();
    String sweep = "sweep page-cluster-sweep --out stranger" + FROM;
    Program uncopied = hosts.start(SUBMITTER, sweep);
    assertThat(uncopied.exitCode()).as(uncopied.said()).isEqualTo(2);
    assertThat(uncopied.said())
        .contains("must be a copy of the first node's", "has another key than")
        .contains(hosts.home(SUBMITTER).resolve(".config/faultline/cluster.key").toString());
    assertRefused(hosts.start(SUBMITTER, sweep + " --key other.key"), "has another key");
  }
}
