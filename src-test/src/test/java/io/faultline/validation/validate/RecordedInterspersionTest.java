package io.faultline.validation.validate;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.SlotOwners;
import io.faultline.config.Experiment;
import io.faultline.validation.record.GuestTrace;
import io.faultline.validation.record.GuestTrace.Slots;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The key {@code intersperse} against real kernels. */
class RecordedInterspersionTest {

  private static final Path RECORDINGS = Path.of("src/test/resources/recordings/timed");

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
