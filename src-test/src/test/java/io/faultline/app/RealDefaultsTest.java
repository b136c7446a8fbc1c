package io.faultline.app;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.BusyCpus;
import io.faultline.config.CpuModel.Kind;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.scaling.Scaling;
import io.faultline.config.sweep.SweepReader;
import io.faultline.config.sweep.SweepSpec;
import io.faultline.testkit.RunAssert;
import io.faultline.testkit.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An experiment that states nothing about them has a real drive, kernel and CPU. */
class RealDefaultsTest {

  private static final String CASES = "src/test/resources/cases/defaults/";
  private static final String MANY = CASES + "many.conf";
  private static final String SMALL = " --set processes.writer.vmas.heap.pages=16 --seeds 2";

  @TempDir private Path out;

  private static Typed succeeds(String command) {
    Typed typed = typed(command.split(" ", -1));
    assertThat(typed.exitCode()).as(typed.err()).isZero();
    return typed;
  }

  private static Kind model(Experiment experiment) {
    return experiment.machine().cpu().model().kind();
  }

  /** On a constant drive, the two threads take turns, and the scan takes five times as long. */
  @Tag("integration")
  @Test
  void oneLookupCostsAScanLittle() {
    succeeds("sweep " + CASES + "one-lookup-sweep.conf --out " + out);
    String report = succeeds("report " + out).out();
    Matcher change = Pattern.compile("\\+([0-9.]+) %").matcher(report);

    assertThat(change.find()).as(report).isTrue();
    assertThat(Double.parseDouble(change.group(1))).isBetween(5.0, 60.0);
  }

  @Test
  void theDrivesOfATestAreConstantUnlessItSaysOtherwise() {
    Scenario lookup = Scenario.of(CASES + "one-lookup.conf").set("objects.table.pages=64");
    double plain = RunAssert.assertThatRun(lookup).value("slowest");

    assertThat(RunAssert.assertThatRun(lookup.set("devices.d.spread=0")).value("slowest"))
        .isEqualTo(plain);
    assertThat(RunAssert.assertThatRun(lookup.set("devices.d.spread=1")).value("slowest"))
        .isNotEqualTo(plain);
  }

  @ParameterizedTest
  @CsvSource({
    "32, 32, auto, SERVER",
    "9, 9, auto, SERVER",
    "8, 32, auto, GUEST",
    "32, 8, auto, GUEST",
    "32, 32, guest, GUEST",
    "2, 2, server, SERVER"
  })
  void theCpuModelFollowsTheBusyCpus(int cpus, int tasks, String stated, Kind expected) {
    Experiment experiment =
        ExperimentReader.of(MANY)
            .set("machine.cpus=" + cpus)
            .set("processes.writer.copies=" + tasks)
            .set("machine.cpu.model=" + stated)
            .read();

    assertThat(model(experiment)).isEqualTo(expected);
    assertThat(model(new Scaling(0.25).of(experiment))).isEqualTo(expected);
    assertThat(model(ExperimentReader.text("again", experiment.render()).read()))
        .isEqualTo(expected);
  }

  @Test
  void manyBusyCpusGetTheServerWithoutAKey() {
    ExperimentReader many = ExperimentReader.of(MANY).set("machine.cpu.slowdown=3");

    assertThat(many.read()).isEqualTo(many.set("machine.cpu.model=server").read());
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({"compare, --vary", "curve, --x"})
  void aStudyAcrossTheLimitHasOneModel(String command, String option) {
    String along = command + " " + MANY + SMALL + " " + option + " processes.writer.copies=";
    Typed across = succeeds(along + "8,9");

    assertThat(across.err()).contains(BusyCpus.NOTE);
    assertThat(across.out().lines().findFirst())
        .isEqualTo(
            succeeds(along + "8,9 --set machine.cpu.model=server").out().lines().findFirst());
    assertThat(succeeds(along + "7,8").err()).doesNotContain(BusyCpus.NOTE);
  }

  @ParameterizedTest
  @CsvSource({"'4, 16', SERVER", "'16, 4', SERVER", "'2, 8', GUEST"})
  void soDoesASweepThatCrossesItOnlyAlongTwoAxes(String copies, Kind expected) throws IOException {
    Files.copy(Path.of(MANY), out.resolve("many.conf"));
    String text =
        "experiment = many.conf, set.processes.writer.copies = 1\n"
            + "axes { machine.cpus = [2, 16], processes.writer.copies = [%s] }".formatted(copies);
    Path file = Files.writeString(out.resolve("sweep.conf"), text);
    SweepSpec sweep = SweepSpec.parse(SweepReader.read(file.toString()).text());

    assertThat(IntStream.range(0, 4).mapToObj(i -> model(sweep.experiment(sweep.point(i)))))
        .containsOnly(expected);
  }

  @Tag("integration")
  @Test
  void aPlainVersionHasTheFixesOfItsUpdates() {
    Scenario finding = Scenario.of("../docs/findings/zswap-readahead/experiment.conf");

    assertThat(RunAssert.assertThatRun(finding).value("kills")).isPositive();
    assertThat(RunAssert.assertThatRun(finding.set("kernel=\"7.3\"")).value("kills")).isZero();
  }

  @ParameterizedTest
  @CsvSource({"6.1, 6.1.195", "6.12, 6.12.122", "7.3, 7.3.11"})
  void aPlainVersionHasNoGaps(String plain, String whole) {
    Scenario mglru = Scenario.of(CASES + "mglru.conf").set("processes.p.tasks.t.accesses=4000");

    assertThat(RunAssert.assertThatRun(mglru.set("kernel=\"" + plain + "\"")).value("slowest"))
        .isEqualTo(RunAssert.assertThatRun(mglru.set("kernel=\"" + whole + "\"")).value("slowest"));
    assertThat(succeeds("show kernel:" + plain + ".." + whole).out()).doesNotContain("rules.");
  }
}
