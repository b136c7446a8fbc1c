package io.faultline.app.advise;

import io.faultline.actors.memory.Watermarks;
import io.faultline.config.Experiment;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.config.MachineSpec;
import io.faultline.config.SwapAreaSpec;
import io.faultline.device.Zram;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * What an administrator can set: its values, the keys of an experiment for them, and what to type.
 */
enum Knob {
  COMPRESSION("compressed swap"),
  SIZE("the percent of memory for compressed swap"),
  LRU("the LRU"),
  PAGE_CLUSTER("vm.page-cluster"),
  VMA_READAHEAD("vma_ra_enabled"),
  SWAPPINESS("vm.swappiness"),
  SCALE_FACTOR("vm.watermark_scale_factor"),
  MIN_FREE("vm.min_free_kbytes");

  private static final String NONE = "none";
  private static final String ADDED = "advised-zram";
  private static final String ZSWAP = "/sys/module/zswap/parameters/";

  final String word;

  Knob(String word) {
    this.word = word;
  }

  /** What it is in an experiment. */
  String in(Experiment experiment) {
    MachineSpec machine = experiment.machine();
    return switch (this) {
      case COMPRESSION ->
          experiment
              .zswap()
              .map(zswap -> "zswap with " + zswap.compressor().word())
              .or(
                  () ->
                      onZram(experiment).stream()
                          .findFirst()
                          .map(
                              area ->
                                  "zram with "
                                      + ((Zram) experiment.device(area.device()).figures())
                                          .compressor()))
              .orElse(NONE);
      case SIZE ->
          String.valueOf(
              experiment
                  .zswap()
                  .map(zswap -> (long) zswap.maxPoolPercent())
                  .orElse(
                      Math.round(
                          100.0
                              * onZram(experiment).stream().mapToLong(SwapAreaSpec::pages).sum()
                              / machine.memoryPages())));
      case LRU -> machine.lru().word();
      case PAGE_CLUSTER -> String.valueOf(machine.pageCluster());
      case VMA_READAHEAD -> String.valueOf(machine.vmaRaEnabled());
      case SWAPPINESS -> String.valueOf(machine.swappiness());
      case SCALE_FACTOR -> String.valueOf(machine.watermarkScaleFactor());
      case MIN_FREE -> String.valueOf(Watermarks.of(machine, experiment.kernel()).minFreeKib());
    };
  }

  /** The values that are tried, by the experiment as it was stated and as it has become. */
  List<String> values(Experiment stated, Experiment now) {
    if (!isIn(stated.kernel())) {
      return List.of();
    }
    return switch (this) {
      case COMPRESSION ->
          List.of(
              NONE,
              "zram with lz4",
              "zram with zstd",
              "zram with lzo",
              "zswap with lz4",
              "zswap with zstd",
              "zswap with lzo");
      case SIZE ->
          now.zswap().isPresent()
              ? List.of("10", "20", "35", "50")
              : onZram(now).isEmpty() ? List.of() : List.of("25", "50", "100", "150");
      case LRU -> List.of("classic", "mglru");
      case PAGE_CLUSTER -> List.of("0", "1", "2", "3", "4", "5");
      case VMA_READAHEAD -> List.of("true", "false");
      case SWAPPINESS -> List.of("10", "60", "100", "180");
      case SCALE_FACTOR -> List.of("10", "125", "500");
      case MIN_FREE ->
          LongStream.of(1, 2, 4)
              .mapToObj(times -> String.valueOf(times * Long.parseLong(in(stated))))
              .toList();
    };
  }

  /** All three compressors are there since 4.18 [M]. */
  private boolean isIn(Kernel kernel) {
    return switch (this) {
      case COMPRESSION -> kernel.since(4, 18);
      case VMA_READAHEAD -> KernelRule.VMA_READAHEAD.in(kernel);
      case SCALE_FACTOR -> KernelRule.WATERMARKS_SCALE.in(kernel);
      default -> true;
    };
  }

  /** What gives an experiment a value. */
  List<String> settings(String value, Experiment before) {
    List<String> settings = new ArrayList<>();
    List<SwapAreaSpec> zram = onZram(before);
    String compressor = value.substring(value.lastIndexOf(' ') + 1);
    switch (this) {
      case COMPRESSION -> {
        zram.forEach(area -> settings.add("swap." + area.name() + ".enabled=false"));
        if (value.startsWith("zswap")) {
          settings.add(
              "zswap={ enabled = true, compressor = "
                  + compressor
                  + ", compress = null, decompress = null }");
        } else if (before.zswap().isPresent()) {
          settings.add("zswap.enabled=false");
        }
        if (value.startsWith("zram")) {
          long pages =
              zram.isEmpty()
                  ? before.machine().memoryPages()
                  : zram.stream().mapToLong(SwapAreaSpec::pages).sum();
          settings.add("devices." + ADDED + "={ model = zram, compressor = " + compressor + " }");
          settings.add(
              "swap.%s={ device = %1$s, priority = 32767, size = %2$sKiB }"
                  .formatted(ADDED, 4 * pages));
        }
      }
      case SIZE -> {
        if (before.zswap().isPresent()) {
          settings.add("zswap.max-pool-percent=" + value);
        } else {
          long pages = before.machine().memoryPages() * Long.parseLong(value) / 100;
          zram.forEach(
              area ->
                  settings.add("swap." + area.name() + ".size=" + pages / zram.size() * 4 + "KiB"));
        }
      }
      case LRU -> settings.add("machine.lru=" + value);
      case VMA_READAHEAD -> settings.add("machine.vma-ra-enabled=" + value);
      default -> settings.add(word + "=" + value);
    }
    return settings;
  }

  /** What root types to get from one machine to the other. */
  List<String> lines(Experiment stated, Experiment advised) {
    return switch (this) {
      case COMPRESSION, SIZE -> compressionLines(stated, advised);
      case LRU ->
          List.of(
              "echo "
                  + (in(advised).equals("mglru") ? "y" : "n")
                  + " > /sys/kernel/mm/lru_gen/enabled");
      case VMA_READAHEAD ->
          List.of("echo " + in(advised) + " > /sys/kernel/mm/swap/vma_ra_enabled");
      default -> List.of("sysctl -w " + word + "=" + in(advised));
    };
  }

  private static List<String> compressionLines(Experiment stated, Experiment advised) {
    List<String> lines = new ArrayList<>();
    String compressor = COMPRESSION.in(advised).replaceFirst(".* ", "");
    String size = SIZE.in(advised);
    if (advised.zswap().isPresent()) {
      lines.add("echo " + compressor + " > " + ZSWAP + "compressor");
      lines.add("echo " + size + " > " + ZSWAP + "max_pool_percent");
      lines.add("echo Y > " + ZSWAP + "enabled");
    } else if (stated.zswap().isPresent()) {
      lines.add("echo N > " + ZSWAP + "enabled");
    }
    if (COMPRESSION.in(advised).startsWith("zram")) {
      lines.add(
          "# needs systemd-zram-generator, and replaces its settings\ncat > /etc/systemd/zram-generator.conf <<END\n[zram0]\nzram-size = %s\ncompression-algorithm = %s\nswap-priority = 32767\nEND"
              .formatted(size.equals("100") ? "ram" : "ram * " + size + " / 100", compressor));
      lines.add("systemctl daemon-reload\nsystemctl restart systemd-zram-setup@zram0");
    } else if (!onZram(stated).isEmpty() && onZram(advised).isEmpty()) {
      lines.add("swapoff /dev/zram*");
    }
    return lines;
  }

  static List<SwapAreaSpec> onZram(Experiment experiment) {
    return experiment.swapAreas().stream()
        .filter(area -> experiment.device(area.device()).figures() instanceof Zram)
        .toList();
  }
}
