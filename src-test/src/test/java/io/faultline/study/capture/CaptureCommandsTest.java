package io.faultline.study.capture;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import io.faultline.actors.machine.Machine;
import io.faultline.app.Typed;
import io.faultline.config.ExperimentReader;
import io.faultline.config.InitialReadahead;
import io.faultline.config.TaskSpec;
import io.faultline.lab.Lab;
import io.faultline.study.output.Screen;
import io.faultline.study.report.RunTables;
import io.faultline.study.runs.SingleRun;
import io.faultline.trace.CaptureWriter;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands that take a capture. The files are the plain text of tracefs on Debian's 7.3.8. */
class CaptureCommandsTest {
  private static final String CAPTURES = "src/test/resources/captures/tracefs/";
  private static final String SCATTERED = CAPTURES + "tmpfs-tar-limit-0-2.txt.xz";

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({
    "tmpfs-tar-3-4, tar-385, trapped",
    "tmpfs-tar-limit-0-2, tar-983, scattered",
    "postgres-alone-0-4, postgres-157, trapped",
    "postgres-beside-4-2, postgres-157, healthy"
  })
  void runJudgesTheScanAndReplaysItsTime(String file, String name, String verdict) {
    JsonNode threads =
        typed("run", CAPTURES + file + ".txt.xz", "--format", "json").json().at("/capture/threads");
    assertThat(threads)
        .filteredOn(thread -> thread.get("name").asText().equals(name))
        .singleElement()
        .satisfies(
            scan -> {
              assertThat(scan.get("verdict").asText()).isEqualTo(verdict);
              assertThat(medianWait(CAPTURES + file + ".txt.xz", name))
                  .isCloseTo(scan.at("/captured/waitNanos").asLong(), withinPercentage(15));
            });
  }

  /** A trap can begin or end by chance in a single replay. */
  private static long medianWait(String file, String thread) {
    ExperimentReader reader = ExperimentReader.of(file);
    int index =
        reader.read().processes().get(0).tasks().stream()
            .map(TaskSpec::name)
            .toList()
            .indexOf(thread);
    return LongStream.rangeClosed(1, 5)
        .mapToObj(seed -> new Machine(reader.seed(seed).read()).run().tasks().get(index).record())
        .mapToLong(replay -> replay.virtualNanos() - replay.sleptNanos())
        .sorted()
        .toArray()[2];
  }

  @Tag("integration")
  @Test
  void aRunWithOtherSettingsKeepsTheVerdictAndTheCheck() {
    assertThat(typed("run", SCATTERED, "--set", "devices.drive0.model=sd-card").out())
        .startsWith("tar-983 is scattered")
        .contains("With your settings", ", faithful replay")
        .doesNotContain("Best change");
  }

  @Tag("integration")
  @Test
  void whyAndAdviseGiveTheAnswerOfRun(@TempDir Path directory) {
    String file = CAPTURES + "../busy/grep-pc0.capture";
    String answer = typed("why", file).out();

    assertThat(typed("run", file).out())
        .startsWith(answer.substring(0, answer.indexOf("Evidence:")));
    assertThat(typed("advise", file, "--out", directory.toString()).out()).isEqualTo(answer);
    assertThat(directory.resolve("try.sh")).content().contains("sysctl -w vm.page-cluster=3");
    assertThat(directory.resolve("undo.sh")).content().contains("sysctl -w vm.page-cluster=0");
  }

  @Tag("integration")
  @Test
  void theAnswerFitsOnOneScreen() {
    SingleRun run = new SingleRun(ExperimentReader.of(CAPTURES + "../busy/virtio.capture").read());
    String screen =
        Screen.STANDARD.render(new RunTables(run.run().summary(), 0, false, false).screen());

    assertThat(screen.lines()).hasSizeLessThan(24);
    assertThat(screen)
        .contains(
            "is trapped",
            "Best change",
            "Tentative: real kernels",
            "swapoff reads",
            "try.sh",
            "undo.sh",
            "perl (2 threads)");
  }

  @Tag("integration")
  @Test
  void compareJudgesByTheWaits() {
    Typed compared =
        typed("compare", SCATTERED, "--patched", "devices.drive0.model=zram", "--seeds", "2");
    assertThat(compared.out()).contains("Patched: faster", "capture.waitNanos");
    assertThat(compared.err()).contains("starts from the captured layout");
  }

  @Tag("integration")
  @Test
  void bisectFindsTheCommitThatAddedVmaReadahead(@TempDir Path directory) {
    CaptureWriter scan = new CaptureWriter();
    IntStream.range(1, 128).forEach(i -> scan.anon(1, i, 40L * i, 40L * i));
    assertThat(
            typed(
                    "bisect",
                    scan.write(directory).toString(),
                    "--good",
                    "4.13",
                    "--bad",
                    "4.14",
                    "--seeds",
                    "3")
                .out())
        .contains("ec560175c0b6");
  }

  @ParameterizedTest
  @CsvSource({"48, nvme-pcie4, 0", "82, sata-ssd, 0", "700, cloud-disk, 1", "9000, hard-disk, 1"})
  void theDriveFollowsFromTheWaits(
      int micros, String model, int rotational, @TempDir Path directory) {
    Path file =
        new CaptureWriter()
            .fact("area.0", "rotational=" + rotational)
            .latency(micros)
            .shmem(1, 0, 8, 8)
            .write(directory);
    assertThat(ExperimentReader.of(file.toString()).read().device("drive0").model().word())
        .isEqualTo(model);
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({
    "run --memory 50%, memory size",
    "run --scale 2, scale",
    "curve, choose another axis",
    "advise --goal responsive, does not apply",
    "advise --set vm.page-cluster=0, does not apply",
    "why pom.xml, no other file",
    "run --set swap.area0.discard=pages, discard",
    "run --set swap.area0.priority=5, priorities",
    "run --set vm.watermark_scale_factor=200, watermark",
    "run --set vm.min_free_kbytes=9000, watermark",
    "run --set groups.tmpfs-tar-limit-0-2.memory-low=1MiB, memory size",
    "run --set groups.tmpfs-tar-limit-0-2.zswap-max=1MiB, their limits",
    "run --set processes.tmpfs-tar-limit-0-2.slowdown=2, slower or faster",
    "run --set groups.tmpfs-tar-limit-0-2.memory-high=1MiB, memory size",
    "run --set init=serial, start state",
    "compare --patched machine.memory=2GiB, memory size",
    "compare --patched machine.lru=mglru, another LRU",
    "compare --patched zswap.enabled=true, where its pages lie",
    "bisect --good 6.12 --bad 7.3 --set machine.memory=2GiB, memory size"
  })
  void aQuestionThatACaptureCannotAnswerIsRefused(String command, String reason) {
    Typed refused = typed((command + " " + SCATTERED).split(" ", -1));
    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(refused.err()).contains("capture", reason);
  }

  @ParameterizedTest
  @CsvSource({"1, COLD", "4, BOOT"})
  void theFirstWindowShowsTheStateOfTheGlobalCounter(
      int pages, InitialReadahead state, @TempDir Path directory) {
    Path file =
        new CaptureWriter()
            .shmem(1, 0, 8, LongStream.range(8, 8 + pages).toArray())
            .write(directory);
    assertThat(ExperimentReader.of(file.toString()).read().machine().initialReadahead())
        .isEqualTo(state);
  }

  @ParameterizedTest
  @CsvSource({
    "zswap, zswap.max-pool-percent=5",
    "zswap, zswap.shrinker-enabled=true",
    "zram, devices.drive0.mem-limit=1MiB"
  })
  void theLimitsOfAPoolAreRefused(String pool, String setting) {
    assertThat(typed("run", CAPTURES + "../7.3-" + pool + ".capture", "--set", setting).err())
        .contains("cannot predict their limits");
  }

  @Test
  void theLibrarysAdviceLeadsToTheRun() {
    assertThatThrownBy(() -> new Lab(1).open(SCATTERED).advise())
        .hasMessageContaining("run the capture");
  }

  @Test
  void aBundledCaptureIsTreatedLikeAFile() {
    assertThat(typed("run", "servers/redis", "--memory", "50%").err())
        .contains("another memory size");
    assertThat(typed("curve", "servers/redis").err())
        .contains("starts from the captured layout", "choose another axis");
  }

  @ParameterizedTest
  @CsvSource({
    "kernel, 99.1.0, does not know the captured kernel",
    "kernel, odd, does not know the captured kernel",
    "cpus, 256, the replay has 64"
  })
  void runSaysWhereItsMachineIsNotTheCapturedOne(
      String fact, String value, String note, @TempDir Path directory) {
    Path file =
        new CaptureWriter()
            .fact(fact, value)
            .fact("area.1", "priority=-3")
            .shmem(1, 0, 8, 8)
            .write(directory);
    Typed run = typed("run", file.toString());

    assertThat(run.out()).contains(note);
    assertThat(run.err()).isEmpty();
  }
}
