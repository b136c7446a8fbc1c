package io.faultline.validation.record;

import io.faultline.config.DeviceSpec;
import io.faultline.config.Experiment;
import io.faultline.config.FileSpec;
import io.faultline.config.ObjectSpec;
import io.faultline.config.VmaSpec;
import io.faultline.device.Zram;
import java.util.ArrayList;
import java.util.List;

/**
 * A rough estimate of the host's CPU time for one recorded run. It uses only the experiment's
 * sizes, so a choice by cost does not depend on the model.
 */
final class RecordingCost {

  private static final double RUN_SECONDS = 0.5;
  private static final double FILL_SECONDS = 30e-6;
  private static final double PAGING_SECONDS = 100e-6;
  private static final double FAST_COMPRESSOR_SECONDS = 100e-6;
  private static final double ZSTD_SECONDS = 500e-6;
  private static final double SHARE_PER_FURTHER_CPU = 0.25;

  private RecordingCost() {}

  static double seconds(Experiment run) {
    long anonymous = anonymousPages(run);
    long files = run.files().stream().mapToLong(FileSpec::pages).sum();
    long evicted = run.pushOut() ? anonymous : Math.max(0, anonymous - run.machine().memoryPages());
    double paged = evicted + run.foregroundAccesses() / 2.0;
    return RUN_SECONDS
        + (anonymous + files) * FILL_SECONDS
        + paged
            * (PAGING_SECONDS + compressorSeconds(run))
            * (1 + SHARE_PER_FURTHER_CPU * (run.machine().cpus() - 1));
  }

  /** The pages of all VMAs and tmpfs objects. */
  static long anonymousPages(Experiment run) {
    return run.processes().stream()
            .flatMap(process -> process.vmas().stream())
            .mapToLong(VmaSpec::pages)
            .sum()
        + run.objects().stream().mapToLong(ObjectSpec::pages).sum();
  }

  private static double compressorSeconds(Experiment run) {
    List<String> compressors = new ArrayList<>();
    run.zswap().ifPresent(zswap -> compressors.add(zswap.compressor().word()));
    for (DeviceSpec device : run.devices()) {
      if (device.figures() instanceof Zram zram) {
        compressors.add(zram.compressor());
      }
    }
    return compressors.stream()
        .mapToDouble(name -> name.equals("zstd") ? ZSTD_SECONDS : FAST_COMPRESSOR_SECONDS)
        .sum();
  }
}
