package io.faultline.determinism;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Program;
import io.faultline.config.ExperimentReader;
import io.faultline.determinism.Witnesses.Witness;
import io.faultline.study.runs.WitnessCandidate;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class WitnessesTest {

  private static final String SCAN =
      """
      kernel = "6.12"
      devices.d.model = sata-ssd
      swap.s { device = d, size = 4MiB }
      processes.p { vmas.v.pages = 64, tasks.t { vma = v, pattern = sequential } }
      """;

  @Test
  void aChildProcessOffersEachOfItsRuns(@TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("scan.conf"), SCAN);
    Path offered = Files.createDirectory(directory.resolve("offered"));
    ProcessBuilder compare =
        Program.builder(
            List.of(),
            "compare",
            file.toString(),
            "--vary=kernel=6.1,6.12",
            "--seeds=2",
            "--no-cache");
    compare.environment().put("FAULTLINE_WITNESS_CANDIDATES", offered.toString());

    assertThat(compare.redirectErrorStream(true).redirectOutput(Redirect.DISCARD).start().waitFor())
        .isZero();
    assertThat(Witnesses.candidates(offered))
        .hasSize(4)
        .allSatisfy(
            run -> assertThat(run.counters()).contains("pswpin").doesNotContain("oom_kill"));
  }

  @Test
  void aRareKernelAndARareCounterAreAmongTheWitnesses() throws Exception {
    List<WitnessCandidate> runs = new ArrayList<>(seeds(200, 1));
    runs.add(run("kernel = \"6.1\"", 1));
    runs.add(run("seed = 999", 1, "oom_kill"));

    assertThat(Witnesses.pick(runs))
        .hasSize(Witnesses.MOST)
        .extracting(Witness::experiment)
        .contains(runs.get(200).experiment(), runs.get(201).experiment());
  }

  @Test
  void longRunsGiveFewerWitnessesButAtLeastTheShortestOne() throws Exception {
    assertThat(Witnesses.pick(seeds(30, Witnesses.BUDGET_NANOS / 10))).hasSize(8);

    WitnessCandidate shortest = run("seed = 2", 2 * Witnesses.BUDGET_NANOS);
    assertThat(Witnesses.pick(List.of(run("seed = 1", 3 * Witnesses.BUDGET_NANOS), shortest)))
        .extracting(Witness::experiment)
        .containsExactly(shortest.experiment());
  }

  @Test
  void aRunThatCannotBeRepeatedIsNoWitness() throws Exception {
    String lostTrace = SCAN + "processes.app.trace = \"gone.trace\"";

    assertThat(
            Witnesses.pick(
                List.of(
                    run("interleaving = \"parallel:2\"", 1),
                    new WitnessCandidate(lostTrace, List.of(), 1))))
        .isEmpty();
  }

  @Test
  void aStoredWitnessNoticesAnotherResult(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("a.json.gz");
    Witnesses.write(Witnesses.pick(seeds(1, 1)), file);
    Witness same = Witnesses.read(file).get(0);
    Witness other = new Witness(run("machine.page-cluster = 2", 1).experiment(), same.digest());

    assertThat(Witnesses.changed(List.of(same, other))).containsExactly(other);
  }

  @Test
  void onlyTheFiguresOfASummaryCount() {
    String summary = "{\"messages\": 7, \"tasks\": [{\"note\": \"slow\", \"faults\": 3}]}";
    String digest = Witnesses.digest(summary);

    assertThat(Witnesses.digest(summary.replace("slow", "late").replace("7", "8")))
        .isEqualTo(digest);
    assertThat(Witnesses.digest(summary.replace("3", "4"))).isNotEqualTo(digest);
    assertThat(Witnesses.digest(summary.replace("3", "null"))).isNotEqualTo(digest);
  }

  private static List<WitnessCandidate> seeds(int count, long wallNanos) {
    return IntStream.range(0, count).mapToObj(seed -> run("seed = " + seed, wallNanos)).toList();
  }

  private static WitnessCandidate run(String setting, long wallNanos, String... counters) {
    String text = ExperimentReader.text("scan", SCAN + setting).read().render();
    return new WitnessCandidate(text, List.of(counters), wallNanos);
  }
}
