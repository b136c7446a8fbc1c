package io.faultline.validation.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.device.Disk;
import io.faultline.device.Zram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The set of changes follows its protocol. With {@code -Dfaultline.test.record=true}, the pairs
 * that have no recording yet are recorded first.
 */
@Tag("integration")
class ChangePairTest {

  private static final Path STORED = Path.of("src/test/resources/recordings/timed/changes");
  private static final List<ChangePair> PAIRS = ChangePair.of(ChangePair.STORED_SET);
  private static final Map<ChangePair, List<Experiment>> SIDES =
      PAIRS.stream().collect(Collectors.toMap(pair -> pair, pair -> pair.sides().read()));

  @BeforeAll
  static void recordIfAsked() throws IOException {
    if (Boolean.getBoolean("faultline.test.record")) {
      for (ChangePair pair : PAIRS) {
        new ChangeRecordings(STORED)
            .complete(
                pair, next -> ChangeRecordings.enact(next, ChangePair.SEEDS, System.err::println));
      }
    }
  }

  @Test
  void fortyPairsChangeTheKernelAndFortyASetting() {
    assertThat(SIDES.values())
        .hasSize(80)
        .noneMatch(sides -> sides.get(0).equals(sides.get(1)))
        .filteredOn(sides -> sides.get(0).kernel().equals(sides.get(1).kernel()))
        .hasSize(40);
  }

  @Test
  void tenMachinesHaveAGibibyteAndNeedMore() {
    assertThat(SIDES.values().stream().map(sides -> sides.get(0)))
        .filteredOn(base -> base.machine().memoryPages() >= 1024 * 256)
        .hasSize(10)
        .allMatch(base -> RecordingCost.anonymousPages(base) > base.machine().memoryPages());
  }

  @Test
  void everyFlashDriveIsNoisyOnBothSides() {
    assertThat(
            SIDES.values().stream().flatMap(List::stream).flatMap(side -> side.devices().stream()))
        .filteredOn(
            device -> !(device.figures() instanceof Zram || device.figures() instanceof Disk))
        .isNotEmpty()
        .allMatch(device -> device.spread().varies());
  }

  @Test
  void aPairDependsOnlyOnItsSetAndName() {
    ChangePair first = PAIRS.get(0);
    assertThat(SIDES.get(first))
        .isEqualTo(first.sides().read())
        .isNotEqualTo(ChangePair.of(1).get(0).sides().read());
    assertThat(PAIRS)
        .map(ChangePair::reserve)
        .doesNotHaveDuplicates()
        .doesNotContainAnyElementsOf(PAIRS);
  }

  @Test
  void theStoredRecordingsAreThoseOfTheirSeeds() throws IOException {
    List<Path> expected = new ArrayList<>();
    for (ChangePair first : PAIRS) {
      ChangePair pair = new ChangeRecordings(STORED).current(first);
      expected.add(STORED.resolve(pair.name()));
      TimedRecording recording = TimedRecording.read(STORED.resolve(pair.name()));
      Experiment base = recording.experiment().read();
      ChangePair.Sides sides = pair.sides();

      // A recording names the stable update that it ran on.
      Experiment drawn =
          ExperimentReader.text(base.name(), sides.base().stated())
              .set("kernel=\"" + base.kernel() + "\"")
              .read();
      assertThat(base.kernel().base()).isEqualTo(sides.base().read().kernel().base());
      assertThat(base.render()).as(pair.name()).isEqualTo(drawn.render());
      assertThat(recording.bySetting().keySet()).containsExactly("", sides.setting());
      assertThat(recording.bySetting().values())
          .allSatisfy(runs -> assertThat(runs).map(TimedRun::seed).isEqualTo(ChangePair.SEEDS));
    }
    try (Stream<Path> stored = Files.list(STORED)) {
      assertThat(stored.filter(Files::isDirectory)).containsExactlyInAnyOrderElementsOf(expected);
    }
  }
}
