package io.faultline.validation.validate;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.SlotOwners;
import io.faultline.config.Experiment;
import io.faultline.validation.record.GuestTrace;
import io.faultline.validation.record.GuestTrace.Slots;
import io.faultline.validation.record.TimedRecording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.descriptive.DescriptiveStatistics;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The key {@code intersperse} against real kernels. */
class RecordedInterspersionTest {

  private static final Path RECORDINGS = Path.of("src/test/resources/recordings/timed");
  private static final String HEADING = "# Twelve predicted cells with interspersed pages";
  private static final boolean UPDATE = Boolean.getBoolean("faultline.test.update");

  @ParameterizedTest
  @ValueSource(strings = {"6.1", "7.3"})
  void eachSlotHasTheSameOwnerAsInTheKernel(String kernel) {
    Path directory = RECORDINGS.resolve("interspersed-layout").resolve(kernel);
    GuestTrace trace = GuestTrace.read(directory);
    List<TimedSetting> settings = TimedSetting.read(List.of(directory));

    assertThat(settings).hasSize(3);
    for (TimedSetting setting : settings) {
      assertThat(emulatedOwners(setting.experiments(null, null).get(0)))
          .as(setting.id())
          .hasSize(200 + 45 + 100 + 70)
          .isEqualTo(recordedOwners(trace, setting.runs().get(0).id()));
    }
  }

  /** The predictions were made before the recordings, and are never rewritten. */
  @Test
  void thePredictedCellsAreWithinAQuarterOrWithinTheConfidenceInterval() throws IOException {
    Path directory = RECORDINGS.resolve("interspersed");
    List<String> rows = Files.readAllLines(directory.resolve("predicted.csv"));
    List<String> columns = List.of(rows.get(0).split(",", -1));
    int agreeing = 0;
    for (int number = 1; number < rows.size(); number++) {
      InterspersedCell cell = InterspersedCell.of(rows.get(number));
      String[] values = rows.get(number).split(",", -1);
      double predicted = Double.parseDouble(values[columns.indexOf("scan_ms")]);
      double separate = Double.parseDouble(values[columns.indexOf("separate_scan_ms")]);
      TimedRecording recording = TimedRecording.read(directory.resolve("cell-" + number));
      DescriptiveStatistics kernel = scanMillis(recording);
      double margin =
          new TDistribution(9).inverseCumulativeProbability(0.975)
              * Math.sqrt(kernel.getVariance() / 10);
      double error = predicted - kernel.getMean();

      assertThat(kernel.getN()).isEqualTo(10);
      assertThat(recording.experiment().read().render()).isEqualTo(cell.reader().read().render());
      agreeing += Math.abs(error) <= Math.max(margin, kernel.getMean() / 4) ? 1 : 0;
      new MarkdownTable(directory.resolve("README.md"), HEADING, UPDATE)
          .hasRow(
              number,
              cell.run(),
              cell.memory() + ", " + cell.readahead(),
              cell.drive(),
              cell.lookups(),
              oneDecimal(predicted) + " ms",
              oneDecimal(kernel.getMean()) + " ms",
              oneDecimal(margin) + " ms",
              Math.round(100 * error / kernel.getMean()) + " %",
              oneDecimal(kernel.getMean() / separate));
    }
    assertThat(rows).hasSize(1 + 12);
    assertThat(agreeing).isGreaterThanOrEqualTo(10);
  }

  private static DescriptiveStatistics scanMillis(TimedRecording recording) {
    return new DescriptiveStatistics(
        recording.runs().stream()
            .flatMap(run -> run.tasks().stream())
            .filter(task -> task.name().equals("scan.read"))
            .mapToDouble(task -> task.elapsedNanos() / 1e6)
            .toArray());
  }

  private static String oneDecimal(double value) {
    return String.format(Locale.ROOT, "%.1f", value);
  }

  /** The kernel does not show the slots of tmpfs, but the scan reads them one by one. */
  private static SortedMap<Long, String> recordedOwners(GuestTrace trace, String run) {
    SortedMap<Long, String> owners = new TreeMap<>();
    Map<String, Long> lastSlots = new HashMap<>();
    Stream.concat(
            trace.layout().stream(),
            trace.bios().stream()
                .filter(bio -> bio.task().equals("a.scan"))
                .map(bio -> new Slots(bio.run(), "table", 0, bio.pages(), "s", bio.page())))
        .filter(slots -> slots.run().equals(run))
        .forEach(
            slots -> {
              assertThat(slots.slot())
                  .as("pages get ascending slots")
                  .isGreaterThan(lastSlots.getOrDefault(slots.region(), 0L));
              lastSlots.put(slots.region(), slots.slot());
              for (long i = 0; i < slots.pages(); i++) {
                owners.put(slots.slot() + i, slots.region());
              }
            });
    return owners;
  }

  private static SortedMap<Long, String> emulatedOwners(Experiment experiment) {
    SlotOwners start = new Machine(experiment).mappingSlots().run().slotOwners().get(0);
    SortedMap<Long, String> owners = new TreeMap<>();
    for (SlotOwners.Extent extent : start.areas().get(0).extents()) {
      for (long i = 0; i < extent.slots(); i++) {
        owners.put(extent.firstSlot() + i, start.vmas().get(extent.vma()));
      }
    }
    return owners;
  }
}
