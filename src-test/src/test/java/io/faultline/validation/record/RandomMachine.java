package io.faultline.validation.record;

import io.faultline.config.Seeds;
import io.faultline.config.pattern.SplitMix64;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * A whole-machine experiment that is drawn from a seed, with alternatives to its own settings.
 * Recordings of such machines show where the emulator and a real kernel disagree.
 *
 * <p>Seeds from {@link #FIRST_WIDE} give wide machines, with up to 8 CPUs, 8 processes and 1 GiB.
 * Their work comes in three waves, so a run spans several periods of the kernel's statistics. A
 * task is timed from its own start, so the pauses between the waves do not dilute the error of a
 * time.
 *
 * <p>From {@link #FIRST_BUSY}, six in seven machines are busy: they lack more memory, and their
 * work comes in one wave. Every third machine also has a process that outgrows its memory and swap.
 *
 * <p>From {@link #FIRST_LARGE}, every machine is busy and has 1 GiB. Its anonymous pages exceed
 * that by 5 to 15 %, and its files are those of a small machine. It has no leak.
 */
final class RandomMachine {

  static final int FIRST_WIDE = 5001;
  static final int FIRST_BUSY = 7001;
  static final int FIRST_LARGE = 1_000_000_000;

  private static final List<Integer> WIDE_MEBIBYTES =
      List.of(64, 128, 1024, 96, 256, 64, 192, 512, 128);
  private static final List<Integer> BUSY_MEBIBYTES = List.of(64, 64, 80, 96, 128, 192, 256);
  private static final List<Integer> WAVE_MILLIS = List.of(0, 3100, 6200);

  /** A drive model, and about how many microseconds a random read takes on it. */
  private record Drive(String model, int readMicros) {}

  private static final List<Drive> DRIVES =
      List.of(
          new Drive("nvme-pcie4", 45),
          new Drive("sata-ssd", 80),
          new Drive("cloud-disk", 600),
          new Drive("sd-card", 700),
          new Drive("nvme", 90),
          new Drive("hard-disk", 4000),
          new Drive("sata-ssd", 80),
          new Drive("virtio-blk", 50),
          new Drive("nvme-pcie4", 45),
          new Drive("disk", 5000));

  private static final List<Integer> SWAPPINESS = List.of(10, 30, 60, 60, 100, 140, 180);

  private final SplitMix64 random;
  private final Drive drive;
  private final int mebibytes;
  private final boolean mglru;
  private final boolean wide;
  private final boolean busy;
  private final boolean large;
  private final int processes;
  private final StringBuilder experiment = new StringBuilder();
  private final List<String> settings = new ArrayList<>();

  RandomMachine(int seed) {
    random = new SplitMix64(Seeds.derive(seed, "machine"));
    drive = DRIVES.get(seed % DRIVES.size());
    wide = seed >= FIRST_WIDE;
    large = seed >= FIRST_LARGE;
    busy = large || (seed >= FIRST_BUSY && seed % 7 != 0);
    mebibytes =
        large
            ? 1024
            : wide && !busy
                ? WIDE_MEBIBYTES.get(seed % WIDE_MEBIBYTES.size())
                : pick(busy ? BUSY_MEBIBYTES : List.of(32, 40, 48, 64));
    mglru = chance(0.5);
    String kernel = pick(List.of("6.12", "6.12", "6.12", "6.12", "6.1", "7.3"));
    line("# Generated from seed %d.", seed);
    line("kernel = \"%s\"", kernel);
    int cpus = pick(wide ? List.of(1, 2, 3, 4, 4, 6, 8, 8) : List.of(1, 1, 2, 4));
    int swappiness = pick(SWAPPINESS);
    processes = pick(wide ? List.of(1, 2, 2, 3, 4, 4, 6, 8) : List.of(1, 2, 2, 3));
    line(
        "machine { cpus = %d, memory = %dMiB, lru = %s, swappiness = %d }",
        wide || processes == 1 ? cpus : 1, mebibytes, mglru ? "mglru" : "classic", swappiness);
    line("devices.drive.model = %s", drive.model());
    line("swap.a { device = drive, size = %dMiB }", 2 * mebibytes);
    line("push-out = false");
    processes(processes);
    if (seed >= FIRST_BUSY && !large && seed % 3 == 0) {
      leak();
    }
    alternatives();
    if (wide) { // a wide machine takes longer to record
      settings.retainAll(List.of(pick(settings)));
    }
  }

  /** The experiment, in HOCON. */
  String experiment() {
    return experiment.toString();
  }

  /** Each alternative, as one line of HOCON. */
  List<String> settings() {
    return List.copyOf(settings);
  }

  private double overcommit() {
    if (large) {
      return between(1.05, 1.15);
    }
    return busy ? between(1.2, 1.5) : between(1.0, wide ? 1.25 : 1.4);
  }

  private void processes(int count) {
    boolean cgroups = chance(0.5);
    double anonymous = mebibytes * 256 * overcommit();
    double[] weights = new double[Math.max(3, count)];
    Arrays.setAll(weights, i -> i == 0 ? between(2, 4) : between(1, i == 1 ? 3 : 2));
    double sum = 0;
    for (int i = 0; i < count; i++) {
      sum += weights[i];
    }
    for (int i = 0; i < count; i++) {
      String name = "p" + (i + 1);
      int pages = (int) (anonymous * weights[i] / sum);
      String kind =
          pick(
              i == 0
                  ? List.of("heap", "heap", "mapped")
                  : List.of("heap", "mapped", "growing", "streaming"));
      line(
          "processes.%s.vmas.heap { pages = %d, populate = %b, incompressible = %s }",
          name, pages, !kind.equals("growing"), pick(List.of("0", "0", "0.05", "0.15")));
      if (cgroups) {
        line("groups.g%s { %s }", name, limit(pages));
        line("processes.%s.group = g%s", name, name);
      }
      switch (kind) {
        case "heap" -> heap(name);
        case "mapped" -> mapped(name);
        case "growing" -> growing(name);
        default -> streaming(name);
      }
    }
  }

  /**
   * The leak fills either a cgroup or the machine. In the latter, any process can be the victim.
   */
  private void leak() {
    int size;
    if (busy && chance(0.6)) {
      line("swap.a.size = %dMiB", mebibytes * 3 / 4);
      size = (int) (mebibytes * between(0.6, 1.2));
    } else {
      line("groups.leak { memory-max = 16MiB, swap-max = 8MiB }");
      line("processes.leak.group = leak");
      size = (int) between(26, 40);
    }
    line(
        "processes.leak { oom-score-adj = %d, vmas.heap { pages = %d, populate = false } }",
        pick(List.of(0, 0, 300, -300)), 256 * size);
    line(
        "processes.leak.tasks.t { start = 20ms, vma = heap, pattern = sequential, write = true, think = %dus, burst = 16 }",
        think());
  }

  private String limit(int pages) {
    int mebibytesUsed = pages / 256;
    return switch (random.nextBelow(8)) {
      case 0 -> "memory-max = " + Math.min(mebibytes, Math.max(8, mebibytesUsed * 4 / 5)) + "MiB";
      case 1 -> "memory-low = " + mebibytesUsed / 2 + "MiB";
      case 2 -> "memory-high = " + Math.min(mebibytes, Math.max(8, mebibytesUsed * 9 / 10)) + "MiB";
      default -> "";
    };
  }

  /** Slow drives get fewer accesses, so that a run takes seconds rather than minutes. */
  private int accesses(int threads) {
    double alone = between(0.6, 1.4) * Math.min(30_000, 8e6 / drive.readMicros());
    return (int) (wide ? Math.max(128, alone / Math.sqrt(processes) / threads) : alone);
  }

  private int threads() {
    return wide ? pick(processes > 2 ? List.of(1, 1, 1, 2) : List.of(1, 2, 4)) : 1;
  }

  /** The threads of a process share its VMA. */
  private void tasks(String name, int threads, String keys) {
    if (!wide) {
      line("processes.%s.tasks.t { %s }", name, keys);
      return;
    }
    for (int start : busy ? List.of(0) : WAVE_MILLIS) {
      for (int thread = 1; thread <= threads; thread++) {
        line("processes.%s.tasks.t%d-%d { start = %dms, %s }", name, thread, start, start, keys);
      }
    }
  }

  private void heap(String name) {
    int threads = threads();
    tasks(
        name,
        threads,
        format(
            "vma = heap, %s, write = %b, accesses = %d, think = %dus, burst = 16",
            pattern(), chance(0.5), accesses(threads), think()));
  }

  private void mapped(String name) {
    int threads = threads();
    line(
        "files.f%s { device = drive, size = %dMiB }",
        name, (int) (fileMebibytes() * between(0.1, 0.4)));
    int repeat = accesses(threads) / 64;
    String heap =
        format(
            "vma = heap, %s, write = %b, accesses = 48, think = %dus, burst = 48",
            pattern(), chance(0.5), 4 * think());
    String file =
        format(
            "file = f%s, access = map, pattern = zipf, exponent = %.1f, accesses = 16",
            name, between(0.8, 1.3));
    tasks(name, threads, phases(repeat, heap, file));
  }

  private void growing(String name) {
    line(
        "processes.%s.tasks.t { start = %dms, vma = heap, pattern = sequential, write = true, passes = %d, think = %dus, burst = 16 }",
        name,
        pick(wide && !busy ? WAVE_MILLIS : List.of(10, 50, 100)),
        pick(List.of(1, 2)),
        think());
  }

  private void streaming(String name) {
    int size = (int) (fileMebibytes() * between(0.5, 1.5));
    line("files.f%s { device = drive, size = %dMiB }", name, size);
    String read = format("file = f%s, pattern = sequential, accesses = 32", name);
    if (chance(0.4)) {
      tasks(
          name,
          1,
          phases(
              8 * size,
              read,
              format("file = o%s, pattern = sequential, accesses = 32, write = true", name)));
      line("files.o%s { device = drive, size = %dMiB }", name, size);
    } else {
      tasks(
          name,
          1,
          phases(
              8 * size,
              read,
              format(
                  "vma = heap, pattern = zipf, exponent = 1.1, accesses = 8, think = %dus, burst = 8",
                  think())));
    }
  }

  private int fileMebibytes() {
    return wide ? Math.max(16, (large ? 192 : mebibytes) / Math.max(3, processes)) : mebibytes;
  }

  private static String phases(int repeat, String first, String second) {
    return format("repeat = %d, phases = [{ %s }, { %s }]", repeat, first, second);
  }

  private int think() {
    return pick(List.of(40, 80, 80, 160));
  }

  private String pattern() {
    return switch (random.nextBelow(6)) {
      case 0, 1 -> format("pattern = zipf, exponent = %.1f", between(0.6, 1.1));
      case 2 ->
          format(
              "pattern = hot-cold, hot-share = %.1f, hot-accesses = %.1f",
              between(0.1, 0.4), between(0.7, 0.9));
      case 3 -> format("pattern = partly-random, random-share = %.1f", between(0.1, 0.7));
      case 4 -> "pattern = random";
      default -> "pattern = sequential";
    };
  }

  private void alternatives() {
    settings.add(
        format(
            "devices.zram0 { model = zram, compressor = %s }, swap.zram0 { device = zram0, size = %dMiB, priority = 100 }%s",
            pick(List.of("lz4", "zstd")), mebibytes, chance(0.5) ? ", " + tuning() : ""));
    settings.add(
        format(
            "zswap { compressor = %s, zpool = zsmalloc, max-pool-percent = %d }%s",
            pick(List.of("lz4", "zstd", "lzo")),
            pick(List.of(10, 20, 20, 35)),
            chance(0.5) ? ", " + tuning() : ""));
    settings.add(
        format(
            "machine.lru = %s%s", mglru ? "classic" : "mglru", chance(0.5) ? ", " + tuning() : ""));
  }

  private String tuning() {
    return chance(0.7) ? "machine.swappiness = " + pick(SWAPPINESS) : "machine.page-cluster = 0";
  }

  @SuppressWarnings("AnnotateFormatMethod") // its annotation is not on the class path
  private void line(String template, Object... values) {
    experiment.append(format(template, values)).append('\n');
  }

  @SuppressWarnings("AnnotateFormatMethod") // its annotation is not on the class path
  private static String format(String template, Object... values) {
    return String.format(Locale.ROOT, template, values);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextBelow(choices.size()));
  }

  private boolean chance(double share) {
    return random.nextDouble() < share;
  }

  private double between(double least, double most) {
    return least + (most - least) * random.nextDouble();
  }
}
