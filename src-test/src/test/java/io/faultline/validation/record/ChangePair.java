package io.faultline.validation.record;

import io.faultline.config.ConfigError;
import io.faultline.config.DeviceSpec;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.GroupSpec;
import io.faultline.config.Seeds;
import io.faultline.config.pattern.SplitMix64;
import io.faultline.device.Disk;
import io.faultline.device.Zram;
import io.faultline.study.hunt.DrawnWorkloads;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A generated machine and one change of it. The README of recordings/timed/changes has the
 * protocol. Nothing here depends on the result of a run.
 *
 * @param set seeds the draws, together with the pair's name
 * @param number counts the pairs with this source and change from 1
 */
record ChangePair(long set, Source source, Change change, int number) {

  static final long STORED_SET = 20_270_102;
  static final List<Long> SEEDS = List.of(1L, 2L, 3L, 4L, 5L);

  private static final List<String> KERNELS = List.of("6.1", "6.12", "7.3");
  private static final int UNUSED_SEEDS = 1_000_000;

  /** Where a machine comes from. */
  enum Source {
    HUNT(27, 8),
    MACHINE(8, 14),
    LARGE(5, 22);

    private final int pairsOfEachChange;
    private final double mostSecondsPerRun;

    Source(int pairsOfEachChange, double mostSecondsPerRun) {
      this.pairsOfEachChange = pairsOfEachChange;
      this.mostSecondsPerRun = mostSecondsPerRun;
    }
  }

  /** What differs between the two sides. */
  enum Change {
    SETTING,
    KERNEL
  }

  /** The base, and the {@link Setting} that gives the other side. */
  record Sides(ExperimentReader base, String setting) {
    List<Experiment> read() {
      return List.of(base.read(), Setting.apply(base, setting).read());
    }
  }

  /** The pairs of a set. Every prefix has about the same mix, and the last pairs are small. */
  static List<ChangePair> of(long set) {
    List<ChangePair> pairs = new ArrayList<>();
    for (Source source : Source.values()) {
      for (Change change : Change.values()) {
        for (int number = 1; number <= source.pairsOfEachChange; number++) {
          pairs.add(new ChangePair(set, source, change, number));
        }
      }
    }
    pairs.sort(
        Comparator.comparingDouble(pair -> (pair.number - 0.75) / pair.source.pairsOfEachChange));
    return pairs;
  }

  /** The pair that replaces this one if its guest fails. No two pairs have the same reserve. */
  ChangePair reserve() {
    return new ChangePair(set, source, change, number + source.pairsOfEachChange);
  }

  String name() {
    return String.format(Locale.ROOT, "%s-%s-%02d", source, change, number)
        .toLowerCase(Locale.ROOT);
  }

  /** The first draw that can be recorded at an acceptable cost. */
  Sides sides() {
    SplitMix64 random = new SplitMix64(Seeds.derive(set, name()));
    return Stream.generate(() -> draw(random))
        .limit(10_000)
        .flatMap(Optional::stream)
        .findFirst()
        .orElseThrow();
  }

  private Optional<Sides> draw(SplitMix64 random) {
    List<String> kernels = new ArrayList<>(KERNELS);
    String inTurn = kernels.remove((number + source.ordinal()) % kernels.size());
    String text = machine(random) + kernel(change == Change.KERNEL ? kernels.get(0) : inTurn);
    ExperimentReader base =
        ExperimentReader.text(
            name(), text.contains("devices.drive") ? text + "\ndevices.drive.spread = 1" : text);
    try {
      Sides sides =
          new Sides(
              base,
              change == Change.KERNEL
                  ? kernel(kernels.get(1))
                  : RandomSetting.of(base.read(), random));
      return Optional.of(sides).filter(this::isAdmissible);
    } catch (ConfigError unsupported) { // such as a feature that the older kernel lacks
      return Optional.empty();
    }
  }

  private static String kernel(String release) {
    return "kernel=\"" + release + "\"";
  }

  private String machine(SplitMix64 random) {
    if (source == Source.HUNT) {
      return DrawnWorkloads.next(random);
    }
    int first = source == Source.LARGE ? RandomMachine.FIRST_LARGE : UNUSED_SEEDS;
    RandomMachine machine =
        new RandomMachine(first + random.nextBelow(RandomMachine.FIRST_LARGE - UNUSED_SEEDS));
    // Only its alternative can give a machine zram or zswap.
    return machine.experiment()
        + (random.nextBelow(2) == 0 ? "" : machine.settings().get(0) + "\n");
  }

  private boolean isAdmissible(Sides sides) {
    List<Experiment> both = sides.read();
    return both.stream()
            .allMatch(
                side ->
                    Recorder.obstacle(side).isEmpty()
                        && hasItsCgroupFiles(side)
                        && side.devices().stream().noneMatch(ChangePair::isConstantDrive))
        && both.stream().mapToDouble(RecordingCost::seconds).sum() <= 2 * source.mostSecondsPerRun;
  }

  /** Linux 6.1 has no memory.zswap.writeback. */
  private static boolean hasItsCgroupFiles(Experiment side) {
    return side.kernel().base() != GuestKernel.OLDEST
        || side.groups().stream().allMatch(GroupSpec::zswapWriteback);
  }

  private static boolean isConstantDrive(DeviceSpec device) {
    return !(device.spread().varies()
        || device.figures() instanceof Disk
        || device.figures() instanceof Zram);
  }
}
