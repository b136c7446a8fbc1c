package io.faultline.study.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.virtualtime.SpareRuntimes;
import io.faultline.config.CaptureExperiment;
import io.faultline.config.ExperimentReader;
import io.faultline.trace.Capture;
import io.faultline.trace.SwapIn;
import io.faultline.trace.Traces;
import io.faultline.validation.validate.KnownErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares replays of busy machines with their captures, and with the guests' control runs. */
@Tag("integration")
class ReplayedControlsTest {
  private static final Path DIRECTORY = Path.of("src/test/resources/captures");
  private static final SpareRuntimes SPARES = new SpareRuntimes();
  private static final Map<String, String> CONTROLS =
      Map.of(
          "pc0",
          "vm.page-cluster=0",
          "pc3",
          "vm.page-cluster=3",
          "pc5",
          "vm.page-cluster=5",
          "novma",
          "machine.vma-ra-enabled=false",
          "norot",
          "devices.drive0.rotational=false",
          "sata",
          "devices.drive0.model=sata-ssd");

  @AfterAll
  static void closeRuntimes() {
    SPARES.close();
  }

  private static Capture capture(String name) {
    return (Capture) Traces.read(DIRECTORY.resolve(name + ".capture"), null);
  }

  private static MachineReport replay(String name, String... settings) {
    ExperimentReader reader = new CaptureExperiment(capture(name)).asCaptured();
    for (String setting : settings) {
      reader = reader.set(setting);
    }
    MachineReport report = new Machine(reader.read()).run(SPARES);
    assertThat(report.invariantsHold()).isTrue();
    return report;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "busy/files",
        "busy/grep-cloud",
        "busy/grep-pc0",
        "busy/huge-tmpfs",
        "busy/many-files",
        "busy/neighbor",
        "busy/perl-mthp-zram",
        "busy/perl-swapfile",
        "busy/prefork4-sata",
        "busy/python-limit",
        "busy/quiet",
        "busy/removed",
        "busy/removed-area",
        "busy/requests",
        "busy/three",
        "busy/virtio",
        "busy/zram-and-nvme",
        "busy/zswap",
        "noisy/cycle",
        "noisy/lookup",
        "noisy/requests",
        "noisy/full-zswap"
      })
  void theReplayWaitsReadsAndWritesAsCaptured(String name) {
    Capture capture = capture(name);
    MachineReport replay = replay(name);

    assertThat(capture.doubts()).isEmpty();
    assertThat(
            replay.tasks().stream()
                .mapToLong(task -> task.record().virtualNanos() - task.record().sleptNanos())
                .sum())
        .isCloseTo(capture.swapIns().stream().mapToLong(SwapIn::nanos).sum(), withinPercentage(20));
    assertThat(replay.vmstat().get(VmstatItem.PSWPIN))
        .isCloseTo(capture.facts().growth("vmstat.pswpin").orElseThrow(), withinPercentage(10));
    assertThat(replay.vmstat().get(VmstatItem.PSWPOUT))
        .isCloseTo(capture.facts().growth("vmstat.pswpout").orElseThrow(), withinPercentage(10));
  }

  @Test
  void eachControlIsPredictedWithin15Percent() throws IOException {
    try (KnownErrors errors = KnownErrors.of("controls")) {
      for (String name :
          List.of(
              "busy/files",
              "busy/grep-cloud",
              "busy/grep-pc0",
              "busy/perl-swapfile",
              "busy/prefork4-sata",
              "busy/python-limit",
              "busy/removed-area",
              "busy/requests",
              "busy/virtio",
              "busy/zram-and-nvme",
              "busy/zswap",
              "noisy/cycle",
              "noisy/lookup",
              "noisy/requests",
              "noisy/full-zswap")) {
        compareControls(errors, name);
      }
    }
  }

  /** The runs with the captured settings differ, so the true ratio is a range. */
  private static void compareControls(KnownErrors errors, String name) throws IOException {
    List<String[]> rows =
        Files.readAllLines(DIRECTORY.resolve(name).resolveSibling("truth.csv")).stream()
            .map(line -> line.split(",", -1))
            .filter(row -> name.endsWith("/" + row[2]))
            .toList();
    DoubleSummaryStatistics unchanged =
        rows.stream()
            .filter(row -> row[3].matches("capture|plain"))
            .mapToDouble(row -> Double.parseDouble(row[5]))
            .summaryStatistics();
    double captured = Double.parseDouble(rows.get(0)[5]);
    double replayed = millis(name, replay(name));

    List<String[]> controls = rows.stream().filter(row -> CONTROLS.containsKey(row[3])).toList();
    assertThat(controls).isNotEmpty();
    for (int i = 0; i < controls.size(); i++) {
      String[] row = controls.get(i);
      double change = millis(name, replay(name, CONTROLS.getOrDefault(row[3], ""))) - replayed;
      double real = Double.parseDouble(row[5]);
      double ratio = 1 + change / captured;
      errors.compare(
          "captures/%s, control %d (%s)".formatted(name, i + 1, row[3]),
          "ratio of the times",
          real / unchanged.getAverage(),
          ratio,
          ratio >= 0.85 * real / unchanged.getMax() && ratio <= 1.15 * real / unchanged.getMin());
    }
  }

  /**
   * The guest timed only the reader of virtio, and ran the children of requests one by one. A
   * parent only waits for its children, and the replay keeps that pause.
   */
  private static double millis(String name, MachineReport replay) {
    LongStream times = replay.tasks().stream().mapToLong(task -> task.record().virtualNanos());
    return switch (name) {
      case "busy/virtio" -> times.findFirst().orElseThrow() / 1e6;
      case "busy/requests", "noisy/requests" -> times.skip(1).sum() / 1e6;
      case "busy/prefork4-sata" -> times.skip(1).max().orElseThrow() / 1e6;
      default -> times.max().orElseThrow() / 1e6;
    };
  }

  @Test
  void refaultsUnderALimitFaultAgainAndWastedReadaheadEvictsPages() {
    String name = "busy/python-limit";
    MachineReport with = replay(name);
    MachineReport without = replay(name, "vm.page-cluster=0");

    assertThat(with.vmstat().get(VmstatItem.PGFAULT))
        .isCloseTo(capture(name).accesses(), withinPercentage(5));
    assertThat(
            with.vmstat().get(VmstatItem.PGSTEAL_DIRECT)
                - without.vmstat().get(VmstatItem.PGSTEAL_DIRECT))
        .isCloseTo(
            with.vmstat().get(VmstatItem.SWAP_RA) - with.vmstat().get(VmstatItem.SWAP_RA_HIT),
            withinPercentage(20));
  }
}
