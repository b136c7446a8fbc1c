package io.faultline.study.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.pattern.SplitMix64;
import io.faultline.validation.record.Recorder;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class KernelWorkloadTest {
  private final SplitMix64 random = new SplitMix64(7);
  private final List<KernelWorkload> drawn =
      Stream.generate(() -> KernelWorkload.drawn(random)).limit(100).toList();

  @Tag("integration")
  @Test
  void everyWorkloadCanBeRecordedAndEnlarged() {
    for (KernelWorkload workload : drawn) {
      assertThat(Recorder.obstacle(read(workload.text()))).as(workload.text()).isEmpty();
      assertThat(read(workload.text(64)).processes())
          .hasSameSizeAs(read(workload.text()).processes());
    }
  }

  @Test
  void theWorkloadsCoverEachFeatureAndEachDrive() {
    assertThat(drawn.stream().map(KernelWorkload::text).collect(Collectors.joining()))
        .contains(
            "used-swap",
            "zswap.compressor",
            "model = zram",
            "objects.",
            "memory-max",
            "memory-high",
            "memory-reclaim",
            "swapoff.",
            "start = ",
            "nvme\n",
            "nvme-pcie4",
            "virtio-blk",
            "sata-ssd",
            "cloud-disk",
            "sd-card",
            "hard-disk");
  }

  @Test
  void aMutationChangesTheExperiment() {
    assertThat(drawn)
        .allSatisfy(each -> assertThat(each.mutated(random).text()).isNotEqualTo(each.text()));
  }

  @Test
  void simplifyingEndsAtOnePlainProcessAndAddsNoLimit() {
    for (KernelWorkload workload : drawn) {
      KernelWorkload current = workload;
      while (!current.simpler().isEmpty()) {
        current = current.simpler().get(0);
      }
      Traits machine =
          workload.machine().is(Trait.LIMIT, "none")
              ? Traits.SIMPLEST.with(Trait.LIMIT, "none")
              : Traits.SIMPLEST;
      assertThat(current).isEqualTo(new KernelWorkload(machine, List.of(Traits.SIMPLEST)));
    }
  }

  private static Experiment read(String text) {
    return ExperimentReader.text("generated", text).set("kernel=7.3").read();
  }
}
