package io.faultline.study.runs;

import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.study.output.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A run that {@code .ci/validate} may keep as a witness of the campaign that made it. That script
 * names a directory in {@code FAULTLINE_WITNESS_CANDIDATES}, because a campaign's child processes
 * inherit a variable.
 *
 * @param experiment the canonical text
 * @param counters the counters of {@code /proc/vmstat} that moved, which show the paths that it
 *     took
 * @param wallNanos the real duration, including the setup phase
 */
public record WitnessCandidate(String experiment, List<String> counters, long wallNanos) {

  private static final @Nullable String DIRECTORY = System.getenv("FAULTLINE_WITNESS_CANDIDATES");

  private static WitnessCandidate of(MachineReport report, long wallNanos) {
    return new WitnessCandidate(
        report.experiment().render(),
        Arrays.stream(VmstatItem.values())
            .filter(item -> report.vmstat().get(item) != 0)
            .map(VmstatItem::kernelName)
            .toList(),
        wallNanos);
  }

  /** Writes a run to a file of its own if a campaign is collecting them. Any thread may call it. */
  static void offer(MachineReport report, long wallNanos) {
    if (DIRECTORY == null) {
      return;
    }
    try {
      Path file = Files.createTempFile(Path.of(DIRECTORY), "run", ".json");
      Files.writeString(file, Json.text(of(report, wallNanos)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
