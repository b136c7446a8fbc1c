package io.faultline.app.advise;

import io.faultline.config.ConfigError;
import io.faultline.config.ContentSpec;
import io.faultline.config.ContentSpec.Kind;
import io.faultline.config.Experiment;
import io.faultline.config.ZswapSpec.Compressor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What /proc and /sys say of a machine, as settings of an experiment. A drive is taken for the
 * preset of its kind.
 *
 * @param root where the two lie
 */
record ThisMachine(Path root) {

  private static final String ZSWAP = "sys/module/zswap/parameters/";

  private static final int ORIG_DATA_SIZE = 0;
  private static final int COMPR_DATA_SIZE = 1;
  private static final int MEM_LIMIT = 3;
  private static final int SAME_PAGES = 5;
  private static final long PAGE = 4096;

  /** A zram that holds less says little of how the machine's pages compress. */
  private static final long TELLING_BYTES = 16 << 20;

  /** What puts the work of an experiment on this machine; what cannot be read stays as it is. */
  List<String> settings(Experiment work) {
    List<String> settings = new ArrayList<>();
    String kib =
        find("proc/meminfo", "MemTotal: *([0-9]+)")
            .orElseThrow(
                () ->
                    new ConfigError(
                        "--this-machine: cannot read "
                            + root.resolve("proc/meminfo")
                            + "; it needs Linux"));
    settings.add("machine.memory=" + Long.parseLong(kib) / 4 * 4 + "KiB");
    settings.add(
        "machine.cpus="
            + Math.max(
                1, text("proc/stat").lines().filter(line -> line.matches("cpu[0-9].*")).count()));
    find("proc/sys/kernel/osrelease", "([0-9]+\\.[0-9]+)")
        .ifPresent(release -> settings.add("kernel=\"" + release + "\""));
    for (String name :
        List.of("page-cluster", "swappiness", "min_free_kbytes", "watermark_scale_factor")) {
      find("proc/sys/vm/" + name, "([0-9]+)")
          .ifPresent(value -> settings.add("vm." + name + "=" + value));
    }
    for (String name : List.of("dirty_ratio", "dirty_background_ratio")) { // 0 where bytes are set
      find("proc/sys/vm/" + name, "([1-9][0-9]*)")
          .ifPresent(value -> settings.add("vm." + name + "=" + value));
    }
    find("sys/kernel/mm/swap/vma_ra_enabled", "(true|false)")
        .ifPresent(on -> settings.add("machine.vma-ra-enabled=" + on));
    settings.add(
        "machine.lru="
            + (text("sys/kernel/mm/lru_gen/enabled").matches("0x.*[1357]") ? "mglru" : "classic"));
    settings.add("zswap.enabled=" + text(ZSWAP + "enabled").equals("Y"));
    find(ZSWAP + "compressor", "(lzo|lz4|zstd)")
        .ifPresent(name -> settings.add("zswap.compressor=" + name));
    find(ZSWAP + "max_pool_percent", "([0-9]+)")
        .ifPresent(share -> settings.add("zswap.max-pool-percent=" + share));
    find(ZSWAP + "shrinker_enabled", "(Y)")
        .ifPresent(on -> settings.add("zswap.shrinker-enabled=true"));
    work.swapAreas().forEach(area -> settings.add("swap." + area.name() + ".enabled=false"));
    List<String> swaps = text("proc/swaps").lines().skip(1).toList();
    for (int i = 0; i < swaps.size(); i++) {
      String[] columns = swaps.get(i).strip().split("\\s+", -1);
      String drive = drive(columns[0].startsWith("/dev/") ? columns[0] : mountedAt(columns[0]));
      settings.add("devices.host" + i + "={ " + device(drive) + " }");
      compressionRatio(drive)
          .ifPresent(ratio -> settings.add("machine.compression-ratio=" + ratio));
      settings.add(
          "swap.host%s={ enabled = true, device = host%1$s, size = %2$sKiB, priority = %3$s }"
              .formatted(
                  i,
                  Long.parseLong(columns[2]) / 4 * 4 + 4,
                  Math.max(-1, Integer.parseInt(columns[4]))));
    }
    return settings;
  }

  /** What zstd would make of the pages that a zram holds now; empty if they are too few to tell. */
  private Optional<Double> compressionRatio(String drive) {
    double bytes = mmStat(drive, ORIG_DATA_SIZE) - PAGE * mmStat(drive, SAME_PAGES);
    if (bytes < TELLING_BYTES) {
      return Optional.empty();
    }
    Compressor compressor = Compressor.valueOf(compressor(drive).toUpperCase(Locale.ROOT));
    double withZstd =
        (double) mmStat(drive, COMPR_DATA_SIZE)
            * Kind.PROGRAM.meanBytes(Compressor.ZSTD)
            / Kind.PROGRAM.meanBytes(compressor);
    double ratio = Math.max(1, Math.min(ContentSpec.LARGEST_RATIO, bytes / withZstd));
    return Optional.of(Math.round(100 * ratio) / 100.0);
  }

  /** A column of a zram's {@code mm_stat}, from 0; 0 if there is none. */
  private long mmStat(String drive, int column) {
    return find("sys/block/" + drive + "/mm_stat", "^(?:[0-9]+ +){" + column + "}([0-9]+)")
        .map(Long::parseLong)
        .orElse(0L);
  }

  private String compressor(String zram) {
    return find("sys/block/" + zram + "/comp_algorithm", "\\[(lzo|lz4|zstd)").orElse("lzo");
  }

  private String device(String drive) {
    String block = "sys/block/" + drive;
    if (drive.startsWith("zram")) {
      return "model = zram, compressor = %s, mem-limit = %sB"
          .formatted(compressor(drive), mmStat(drive, MEM_LIMIT));
    }
    boolean rotational = text(block + "/queue/rotational").equals("1");
    String model =
        drive.startsWith("nvme")
            ? "nvme-pcie4"
            : drive.startsWith("mmcblk")
                ? "sd-card"
                : drive.matches("x?vd.*") ? "cloud-disk" : rotational ? "hard-disk" : "sata-ssd";
    return "model = "
        + model
        + ", rotational = "
        + rotational
        + find(block + "/queue/scheduler", "\\[(none|mq-deadline)")
            .map(name -> ", scheduler = " + name)
            .orElse("");
  }

  /** The device of the file system that a swap file lies in. */
  private String mountedAt(String file) {
    return text("proc/mounts")
        .lines()
        .map(line -> line.split(" ", -1))
        .filter(mount -> mount.length > 1 && Path.of(file).startsWith(mount[1]))
        .max(Comparator.comparingInt(mount -> mount[1].length()))
        .map(mount -> mount[0])
        .orElse("");
  }

  /** The drive of a partition, or the first below a mapped device. */
  private String drive(String device) {
    String typed = device.replaceFirst(".*/", "");
    String name =
        names("sys/block").stream()
            .filter(
                each -> !typed.isEmpty() && text("sys/block/" + each + "/dm/name").equals(typed))
            .findFirst()
            .orElse(typed);
    List<String> below = names("sys/block/" + name + "/slaves");
    return below.isEmpty()
        ? name.replaceFirst("(?<=[0-9])p[0-9]+$|^(x?[svh]d[a-z]+)[0-9]+$", "$1")
        : drive(below.get(0));
  }

  private List<String> names(String directory) {
    String[] names = root.resolve(directory).toFile().list();
    return names == null ? List.of() : Arrays.stream(names).sorted().toList();
  }

  private Optional<String> find(String file, String pattern) {
    return Pattern.compile(pattern)
        .matcher(text(file))
        .results()
        .findFirst()
        .map(match -> match.group(1));
  }

  /** In one read: a sysctl answers no second one. */
  private String text(String file) {
    try (Stream<String> lines = Files.lines(root.resolve(file), StandardCharsets.ISO_8859_1)) {
      return lines.collect(Collectors.joining("\n")).strip();
    } catch (IOException | UncheckedIOException notThere) {
      return "";
    }
  }
}
