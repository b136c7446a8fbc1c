package io.faultline.validation.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Typed;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The stored recordings of generated machines are those of their seeds. With {@code
 * -Dfaultline.test.record=true}, a machine that has no recording yet is recorded first.
 */
@Tag("integration")
class RandomMachineTest {

  private static final Path TIMED = Path.of("src/test/resources/recordings/timed");
  private static final int FIRST_HELD_OUT = 8001;

  static IntStream seeds() {
    return Stream.of(
            IntStream.rangeClosed(1, 40),
            IntStream.rangeClosed(1001, 1015),
            IntStream.rangeClosed(3001, 3015),
            withOneCpu(),
            IntStream.of(5001, 5002, 5003, 5004, 5005, 5007, 5008, 5010),
            IntStream.rangeClosed(6001, 6020),
            IntStream.of(7001, 7002, 7003, 7004, 7005, 7008),
            IntStream.range(FIRST_HELD_OUT, FIRST_HELD_OUT + 30))
        .flatMapToInt(seeds -> seeds);
  }

  private static IntStream withOneCpu() {
    return IntStream.iterate(4001, seed -> seed + 1)
        .filter(seed -> new RandomMachine(seed).experiment().contains("cpus = 1,"))
        .limit(15);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theRecordingHasTheMachineAndAllItsSettings(int seed, @TempDir Path scratch)
      throws IOException {
    RandomMachine machine = new RandomMachine(seed);
    boolean heldOut = seed >= FIRST_HELD_OUT;
    Path directory =
        TIMED.resolve(heldOut ? "held-out" : "tuning").resolve("machine-%03d".formatted(seed));
    if (Boolean.getBoolean("faultline.test.record") && !TimedRecording.isIn(directory)) {
      record(
          machine,
          Files.writeString(scratch.resolve("machine.conf"), machine.experiment()),
          heldOut ? 5 : 1,
          directory);
    }
    TimedRecording recording = TimedRecording.read(directory);

    Experiment generated =
        ExperimentReader.text(recording.experiment().read().name(), machine.experiment()).read();
    assertThat(recording.experiment().read()).isEqualTo(generated);
    assertThat(recording.bySetting().keySet())
        .hasSize(1 + machine.settings().size())
        .containsAll(machine.settings());
  }

  static IntStream zswapSeeds() {
    return IntStream.rangeClosed(101, 120);
  }

  @ParameterizedTest
  @MethodSource("zswapSeeds")
  void theRecordingWithZswapHasTheMachineOfItsSeed(int seed) {
    TimedRecording recording = TimedRecording.read(TIMED.resolve("zswap-held-out/machine-" + seed));
    Experiment recorded = recording.experiment().read();

    assertThat(recorded)
        .isEqualTo(
            ExperimentReader.text(recorded.name(), new RandomZswapMachine(seed).experiment())
                .read());
    assertThat(recording.runs()).hasSize(5);
  }

  private static void record(RandomMachine machine, Path file, int seeds, Path directory) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "record",
                file.toString(),
                "--seeds",
                String.valueOf(seeds),
                "--out",
                directory.toString()));
    machine.settings().forEach(setting -> command.addAll(List.of("--setting", setting)));
    Typed typed = Typed.typed(command.toArray(String[]::new));
    assertThat(typed.exitCode()).as("%s", typed.err()).isZero();
  }
}
