package io.faultline.study.grade;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.study.output.Evidence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UnrecordedTest {

  private static Set<Unrecorded> with(String settings) throws IOException {
    String base = Files.readString(Path.of("src/test/resources/baseline/inputs/two.conf"));
    Experiment experiment = ExperimentReader.text("two", base + settings).read();
    return Unrecorded.in(experiment, Evidence.of(experiment));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "kernel = \"7.3\"",
        "kernel = \"6.1\", zswap.compressor = lz4",
        "machine.lru = mglru",
        "machine.page-cluster = 0",
        "machine.vma-ra-enabled = false",
        "readahead.algorithm = none",
        "devices.ssd.model = hard-disk",
        "devices.ssd.model = zram",
        "machine { memory = 64GiB, cpus = 64 }"
      })
  void theSettingsOfARecordedKernelAreCovered(String settings) throws IOException {
    assertThat(with(settings)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "patches.locks.swap-area = removed | LOCK_PATCH",
        "patches.locks.lru = 2 | LOCK_PATCH",
        "rules.prefer-nonfull-clusters = true | CHANGED_KERNEL",
        "readahead.scope = task | CHANGED_KERNEL",
        "readahead.algorithm = leap | CHANGED_KERNEL",
        "machine.lru = exact | CHANGED_KERNEL",
        "machine.slot-allocator = \"6.1\" | CHANGED_KERNEL",
        "zswap.shrinker-protection = counter | CHANGED_KERNEL",
        "kernel = \"6.8\" | RELEASE",
        "machine.cpu.lock-scale = 32 | SCALED",
        "machine.cpu.model = server | CPUS",
        "machine.cpus = 16, processes.a.tasks.t.copies = 9 | CPUS",
        "machine.memory = 4GiB, swap.a.size = 8GiB, processes.a.vmas.v.pages = 800000 | MEMORY",
        "devices.ssd.write-error-rate = 0.1 | DEVICE"
      })
  void whatNoRecordingHasIsFound(String settings, Unrecorded expected) throws IOException {
    assertThat(with(settings)).containsExactly(expected);
  }

  @Test
  void aReplayThatIsNotFaithfulIsNotValidated() {
    Experiment experiment = ExperimentReader.preset("trap").read();
    Evidence failed =
        Evidence.of(experiment).with(new Evidence.Replayed("trap", false, "It differs."));
    assertThat(Unrecorded.in(experiment, failed)).containsExactly(Unrecorded.UNFAITHFUL_REPLAY);
  }
}
