package io.faultline.validation.validate;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.Release;
import io.faultline.study.runs.Runner;
import io.faultline.validation.validate.TimedComparison.Counter;
import io.faultline.validation.validate.TimedComparison.ProcessTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Timed recordings on which the emulation has been far off. Each process must be killed in as many
 * runs as on the kernel, and its time must be within 25 % or within the recorded range. A recording
 * stays here when its error is corrected.
 */
class RecordedDisagreementsTest {
  private static final Path RECORDINGS = Path.of("src/test/resources/recordings/timed");
  private static final int[] WORKLOADS = {
    6, 16, 17, 24, 27, 28, 29, 31, 32, 35, 37, 38, 39, 43, 45, 52, 68, 79, 86, 87, 91, 108, 110,
    112, 115, 118, 139, 140, 142, 147, 155, 162, 163, 164, 173, 183, 194
  };

  private final Runner runner = new Runner();

  @Tag("integration")
  @Test
  void generatedWorkloadsHaveOnlyTheKnownErrors() throws IOException, InterruptedException {
    try (KnownErrors errors = KnownErrors.of("hunt")) {
      for (int number : WORKLOADS) {
        compare(errors, "hunt/%03d".formatted(number));
      }
    }
  }

  @Tag("integration")
  @Test
  void reproducersHaveOnlyTheKnownErrors() throws IOException, InterruptedException {
    try (KnownErrors errors = KnownErrors.of("reproducers")) {
      compare(errors, "plugged-writer");
      compare(errors, "dirty-pages", "pgscan_file");
      compare(errors, "populate-high/classic");
      compare(errors, "fixes/second-kill-6.12");
      compare(errors, "fixes/second-kill-7.3");
      compare(errors, "fixes/shadows-128m-6.12", "workingset_refault_file");
      compare(errors, "nested-cgroups");
      compare(errors, "mmap-writers");
    }
  }

  @Tag("times")
  @Test
  void examinedCasesOfTheOtherSetsHaveOnlyTheKnownErrors()
      throws IOException, InterruptedException {
    try (KnownErrors errors = KnownErrors.of("other-sets")) {
      for (String recording :
          List.of(
              "hunt-held-out/001",
              "hunt-held-out/002",
              "hunt-held-out/026",
              "hunt-held-out/050",
              "tuning/machine-1007",
              "tuning/machine-1008")) {
        compare(errors, recording);
      }
    }
  }

  private void compare(KnownErrors errors, String recording, String... counters)
      throws IOException, InterruptedException {
    List<TimedSetting> settings = TimedSetting.read(List.of(RECORDINGS.resolve(recording)));
    List<TimedComparison> rows = new TimedEmulation(settings, null, null).compare(runner);
    boolean kernelsRepeat =
        rows.stream().map(TimedComparison::kernel).distinct().count() < rows.size();
    for (int i = 0; i < rows.size(); i++) {
      TimedComparison row = rows.get(i);
      String name =
          recording
              + " on "
              + Release.named(row.kernel()).release()
              + (kernelsRepeat ? ", setting " + (i + 1) : "");
      assertThat(row.reason()).as(name).isNull();
      assertThat(row.seeds()).as(name).isEqualTo(row.repeats());
      for (ProcessTime process : row.processes()) {
        errors.within(
            0,
            name,
            "runs that kill `%s`, of %d".formatted(process.name(), row.repeats()),
            (double) process.recordedKills(),
            (double) process.emulatedKills());
        if (process.recordedNanos() != null && process.emulatedNanos() != null) {
          errors.compare(
              name,
              "time of `%s` in ms".formatted(process.name()),
              process.recordedNanos() / 1e6,
              process.emulatedNanos() / 1e6,
              process.withinQuarterOrRange());
        }
      }
      for (String counter : counters) {
        Counter means = Objects.requireNonNull(row.counters().get(counter), counter);
        errors.within(0.25, name, counter, means.recorded(), means.emulated());
      }
    }
  }
}
