package io.faultline.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** One node that is both coordinator and worker, and a user who edits a class. */
@Tag("killed-sweeps")
@Isolated
class KeptResultsTest {

  private static final String SWEEP =
      """
      experiment {
        kernel = "7.3"
        readahead = cluster
        devices.d { model = nvme, spread = 1 }
        swap.s { device = d, size = 16MiB }
        processes.a { vmas.v.pages = 128, tasks.seq { vma = v, pattern = sequential } }
      }
      axes { readahead.placement = [slots], readahead.algorithm = [hits, Mine] }
      seeds = 2
      metrics = [pgmajfault, swap_ra]
      """;

  @TempDir private Path directory;
  private Nodes nodes;

  @BeforeEach
  void prepare() throws IOException {
    nodes = Nodes.onFreePorts(directory, 1);
  }

  @AfterEach
  void stop() throws InterruptedException {
    nodes.close();
  }

  private String in(String name) {
    return directory.resolve(name).toString();
  }

  private void mine(String body) throws IOException {
    Files.writeString(
        directory.resolve("Mine.java"),
        """
        import io.faultline.actors.readahead.*;
        public class Mine implements ReadaheadHeuristic {
          public int window(ReadaheadState s, long p, int c) { %s }
        }
        """
            .formatted(body));
  }

  private Program node() {
    return nodes.begin(0, "--dir", in("journal"), "--key", in("key"), "--accept-files");
  }

  private Program joinedNode() throws InterruptedException {
    Program node = node();
    node.until(() -> node.said().contains("joined"));
    return node;
  }

  private Program submit(String name, String text, String out) throws IOException {
    Path file = Files.writeString(directory.resolve(name + ".conf"), text);
    return nodes.submit(file, directory.resolve(out), "-cp", in("Mine.java"), "--key", in("key"));
  }

  private static String ends(Program program, int status) throws InterruptedException {
    assertThat(program.exitCode()).as(program.said()).isEqualTo(status);
    return program.said();
  }

  private List<String> rows(String out) throws IOException {
    return Files.readAllLines(directory.resolve(out).resolve("results.csv"));
  }

  @Test
  void aDirectoryKeepsItsResultsWhateverTheClusterHasRunSince() throws Exception {
    joinedNode();
    mine("return 1;");
    ends(submit("mine", SWEEP, "first"), 0);
    List<String> first = rows("first");
    mine("return 8;");
    ends(submit("mine", SWEEP, "second"), 0);

    assertThat(ends(submit("mine", SWEEP, "first"), 2))
        .contains(in("first") + " already has a different sweep: mine (", "class Mine differs");
    assertThat(ends(submit("other", SWEEP.replace("seeds = 2", ""), "first"), 2))
        .contains("already has a different sweep: mine (");
    String longer = SWEEP.replace("128", "160");
    ends(submit("mine", longer, "third"), 0);
    assertThat(ends(submit("mine", longer, "second"), 2))
        .contains("already has a different sweep: mine (", "the experiment has changed");
    assertThat(rows("first")).isEqualTo(first);

    assertThat(ends(submit("mine", SWEEP.replace("seeds = 2", "seeds = 3"), "second"), 0))
        .as("it is not the cluster's latest sweep of that name")
        .contains("keeping 4 runs, and 2 are new");
  }

  @Test
  void aClassThatCallsExitEndsTheNodeThreeTimesAndCanThenBeRemoved() throws Exception {
    mine("if (p >= 0) System.exit(3); return 1;");
    Program node = joinedNode();
    Program submitter = submit("mine", SWEEP, "out");
    List<String> ends = new ArrayList<>(List.of(ends(node, 1)));
    submitter.kill();
    ends.add(ends(node(), 1));
    ends.add(ends(node(), 1));
    assertThat(ends).allMatch(said -> said.contains("System.exit at Mine.java"));

    joinedNode();
    assertThat(ends(submit("mine", SWEEP, "out"), 1)).contains("4 runs, 2 failed", "class Mine");

    mine("return 1;");
    assertThat(ends(submit("mine", SWEEP.replace("hits, Mine", "hits"), "out"), 0))
        .contains("dropping 2 failed runs", "keeping 2 runs, and 0 are new");
  }

  @Test
  void aNodeThatIsStoppedThreeTimesInOneRunDoesNotFailIt() throws Exception {
    String gate = "new java.io.File(\"%s\").exists()".formatted(in("gate"));
    mine(
        "while (!"
            + gate
            + ") java.util.concurrent.locks.LockSupport.parkNanos(1000000); return 1;");
    String oneRun = SWEEP.replace("hits, Mine", "Mine").replace("seeds = 2", "");
    for (int start = 0; start < PointRunner.MOST_ATTEMPTS; start++) {
      Program node = joinedNode();
      try (Program unused = start == 0 ? submit("mine", oneRun, "out") : null) {
        node.until(() -> node.begun() > 0);
        node.signal("TERM");
        node.exitCode();
      }
    }
    Files.createFile(directory.resolve("gate"));

    joinedNode();
    assertThat(ends(submit("mine", oneRun, "out"), 0)).contains("1 run, 0 failed");
    assertThat(SmallSweep.runs(directory.resolve("out")).get(0).get("attempt").asInt()).isOne();
  }
}
