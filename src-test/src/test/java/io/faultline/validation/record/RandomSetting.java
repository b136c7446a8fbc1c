package io.faultline.validation.record;

import io.faultline.config.DeviceSpec;
import io.faultline.config.Experiment;
import io.faultline.config.GroupSpec;
import io.faultline.config.MachineSpec;
import io.faultline.config.ZswapSpec;
import io.faultline.config.pattern.SplitMix64;
import io.faultline.device.Zram;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A setting that an administrator might change on a generated machine. */
final class RandomSetting {

  /** For each key that applies, the settings that give it another value. */
  private final List<List<String>> keys = new ArrayList<>();

  private RandomSetting(Experiment base) {
    MachineSpec machine = base.machine();
    offer("machine.page-cluster=", machine.pageCluster(), 0, 1, 3, 5);
    offer("machine.swappiness=", machine.swappiness(), 10, 60, 100, 180);
    offer("machine.lru=", machine.lru().word(), "classic", "mglru");
    if (base.swapAreas().stream().anyMatch(area -> !base.device(area.device()).rotational())) {
      offer("machine.vma-ra-enabled=", machine.vmaRaEnabled(), true, false);
    }
    base.devices().forEach(this::device);
    compression(base);
    limits(base);
  }

  /** Draws one of the keys that apply, and then one of its other values. */
  static String of(Experiment base, SplitMix64 random) {
    List<List<String>> keys = new RandomSetting(base).keys;
    List<String> settings = keys.get(random.nextBelow(keys.size()));
    return settings.get(random.nextBelow(settings.size()));
  }

  private void device(DeviceSpec device) {
    String prefix = "devices." + device.name();
    if (device.figures() instanceof Zram zram) {
      offer(prefix + ".compressor=", zram.compressor(), "lz4", "zstd");
    } else {
      offer(
          prefix + ".model=",
          device.model().word(),
          "nvme",
          "nvme-pcie4",
          "sata-ssd",
          "virtio-blk",
          "cloud-disk",
          "hard-disk");
    }
  }

  private void compression(Experiment base) {
    if (base.zswap().isPresent()) {
      ZswapSpec zswap = base.zswap().get();
      keys.add(List.of("zswap.enabled=false"));
      offer("zswap.compressor=", zswap.compressor().word(), "lzo", "lz4", "zstd");
      offer("zswap.shrinker-enabled=", zswap.shrinkerEnabled(), true, false);
    } else if (base.devices().stream().noneMatch(device -> device.figures() instanceof Zram)) {
      offer("zswap.enabled=true, zswap.compressor=", "", "lzo", "lz4", "zstd");
      offer(
          "swap.zram { device=zram, priority=100, size="
              + 4 * RecordingCost.anonymousPages(base)
              + "KiB }, devices.zram.model=zram, devices.zram.compressor=",
          "",
          "lz4",
          "zstd");
    }
  }

  private void limits(Experiment base) {
    long memory = base.machine().memoryPages();
    List<String> settings = new ArrayList<>();
    for (GroupSpec group : base.groups()) {
      for (int percent : List.of(75, 125, 150)) {
        String prefix = "groups." + group.name();
        if (group.memoryMaxPages() < memory) {
          settings.add(resized(prefix + ".memory-max", group.memoryMaxPages(), percent));
        }
        if (group.limits().highPages() < memory) {
          settings.add(resized(prefix + ".memory-high", group.limits().highPages(), percent));
        }
      }
    }
    if (RecordingCost.anonymousPages(base) > memory) {
      settings.add(resized("machine.memory", memory, 125));
    }
    if (!settings.isEmpty()) {
      keys.add(settings);
    }
  }

  private static String resized(String key, long pages, int percent) {
    return key + "=" + pages * percent / 100 * 4 + "KiB";
  }

  private void offer(String prefix, Object current, Object... values) {
    keys.add(
        Stream.of(values)
            .filter(value -> !value.equals(current))
            .map(value -> prefix + value)
            .toList());
  }
}
