package io.faultline.config;

import com.typesafe.config.ConfigUtil;
import io.faultline.config.hocon.Quantity;
import io.faultline.config.hocon.Schema;
import io.faultline.device.Zram;
import io.faultline.trace.Capture;
import io.faultline.trace.CaptureFacts;
import io.faultline.trace.CapturedLayout;
import io.faultline.trace.CapturedLayout.Place;
import io.faultline.trace.CapturedMapping;
import io.faultline.trace.SwapIn;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The machine on which a capture is replayed, and the changes to it that a capture cannot judge.
 */
public final class CaptureExperiment {
  /** Why the size of memory cannot be changed. */
  public static final String NO_MEMORY =
      "a capture does not see the pages that stay in memory, so it cannot predict another memory size; record the program with 'faultline trace' for that";

  /** What the reader of a comparison should know. */
  public static final String FIXED_LAYOUT =
      "every replay of a capture starts from the captured layout, so it does not show how another kernel would have chosen pages or slots before";

  private static final Release ASSUMED = Release.V7_3;
  private static final int MOST_CPUS = 64;

  /** The pages that one page of zswap's pool holds, rounded down. */
  private static final int COMPRESSION = 3;

  private static final String ZSWAP = "/sys/module/zswap/parameters/";

  private final Capture capture;
  private final CaptureFacts facts;

  public CaptureExperiment(Capture capture) {
    this.capture = capture;
    this.facts = capture.facts();
  }

  /** The capture that an experiment replays. It is then the only process. */
  public static Optional<Capture> in(Experiment experiment) {
    return experiment.processes().stream()
        .flatMap(process -> process.trace().stream())
        .map(TraceSpec::trace)
        .filter(Capture.class::isInstance)
        .map(Capture.class::cast)
        .findFirst();
  }

  /** Whether an experiment is valid and replays a capture. */
  public static boolean isIn(ExperimentReader reader) {
    try {
      return in(reader.read()).isPresent();
    } catch (ConfigError e) {
      return false; // Later settings may complete it. Otherwise, its next reader reports the error.
    }
  }

  /** The name in the experiment of a captured swap area. */
  public static String area(int number) {
    return "area" + number;
  }

  /** The name in the experiment of the device of a captured swap area. */
  public static String drive(int number) {
    return "drive" + number;
  }

  /**
   * The experiment with the captured settings. It opens no file, so only this process can read it.
   */
  public ExperimentReader asCaptured() {
    return ExperimentReader.text("capture", text("capture", TraceReader.nameOf(capture)));
  }

  /** {@link #lacks} reports a version that is unknown. */
  private KernelVersion version() {
    return facts
        .text("kernel")
        .filter(stated -> Release.taken(stated).isEmpty())
        .flatMap(KernelVersion::of)
        .orElse(release().version());
  }

  /** The kernel that was captured. */
  public Release release() {
    return facts.text("kernel").flatMap(Release::of).orElse(ASSUMED);
  }

  /**
   * Whether the captured kernel read anonymous memory ahead by address ({@code
   * swap_use_vma_readahead}).
   */
  public boolean usesVmaReadahead() {
    return facts.usesVmaReadahead();
  }

  /** What is missing from the capture, and where the replay's machine differs from its own. */
  public List<String> lacks() {
    List<String> lacks = new ArrayList<>(capture.lacks());
    facts
        .text("kernel")
        .filter(stated -> Release.of(stated).isEmpty() || Release.taken(stated).isPresent())
        .ifPresent(
            any ->
                lacks.add(
                    "Faultline does not know the captured kernel, so the replay uses Linux "
                        + release()
                        + "."));
    facts.number("cpus").stream()
        .filter(stated -> stated != cpus())
        .forEach(
            stated ->
                lacks.add(
                    "The capture states " + stated + " CPUs, but the replay has " + cpus() + "."));
    if (facts.miscountsRotationalAreas()) {
      lacks.add(
          "The kernel's count of rotational swap areas does not match the drives, because a drive's flag was changed while it held swap. The kernel reads ahead by %s, as the replay does. Reboot, and capture again."
              .formatted(usesVmaReadahead() ? "address" : "slot"));
    }
    return lacks;
  }

  private long cpus() {
    return Math.max(1, Math.min(MOST_CPUS, facts.number("cpus").orElse(1)));
  }

  /** Empty if the kernel has chosen it. */
  private OptionalInt priority(int area) {
    return facts.numberOfArea(area, "priority").stream()
        .filter(stated -> stated >= 0)
        .mapToInt(stated -> (int) Math.min(stated, Integer.MAX_VALUE))
        .findFirst();
  }

  String text(String name, String file) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "# The machine of a capture with %s swap-ins. Each drive has the captured latency, and otherwise the nearest model."
            .formatted(capture.accesses()));
    lines.add("# The sizes of memory are those that the replay needs, and cannot be changed.");
    lines.add("kernel = \"" + version() + "\"");
    lines.add(
        "machine { cpus = %s, memory = %s }".formatted(cpus(), Quantity.ofPages(memoryPages())));
    value("/proc/sys/vm/page-cluster", Syntax.NUMBER)
        .ifPresent(value -> lines.add("machine.page-cluster = " + value));
    if (facts.miscountsRotationalAreas()) {
      lines.add("# The captured kernel had miscounted its rotational swap areas.");
      lines.add(usesVmaReadahead() ? "readahead = vma" : "machine.vma-ra-enabled = false");
    } else {
      vmaRaEnabled().ifPresent(value -> lines.add("machine.vma-ra-enabled = " + value));
    }
    lines.add("machine.initial-readahead = " + initialReadahead().word());
    if (capture.reclaim().isPresent()) {
      lines.add("machine.lru = " + lru());
    }
    if (hasZswap()) {
      List<SwapIn> loads =
          capture.swapIns().stream()
              .filter(each -> each.missed() && capture.layout().source(each) == Place.ZSWAP)
              .toList();
      lines.add(
          "zswap { enabled = true%s }"
              .formatted(
                  new CapturedCompressor(capture, release(), loads)
                      .keys(facts.text(ZSWAP + "compressor"))));
    }
    for (int area : facts.areas()) {
      lines.add(
          "devices.%s { %s }"
              .formatted(drive(area), new CapturedDrive(capture, area).keys(release())));

      lines.add(
          "swap.%s { device = %s, size = %s, priority = %s }"
              .formatted(
                  area(area),
                  drive(area),
                  Quantity.ofPages(areaPages(area)),
                  priority(area).orElse(-1)));
    }
    lines.add("groups.%s.memory-max = %s".formatted(name, Quantity.ofPages(limitPages())));
    lines.add(
        "processes.%s { trace = %s, group = %s }"
            .formatted(name, ConfigUtil.quoteString(file), name));
    lines.add("jitter { distribution = lognormal, share = 0.05 }");
    lines.add("init = none");
    lines.add("push-out = false");
    return String.join("\n", lines) + "\n";
  }

  /**
   * The first window by slot shows the state of the global counter. Without its size, the first
   * hits do.
   */
  private InitialReadahead initialReadahead() {
    boolean byAddress = usesVmaReadahead();
    List<SwapIn> first =
        capture.swapIns().stream()
            .filter(each -> each.region().shmem() || !byAddress)
            .filter(
                each ->
                    each.reads().size() != each.folioPages() || !facts.isZram(each.slot().area()))
            .limit(2L * facts.window())
            .toList();
    if (first.isEmpty() || facts.window() == 1) {
      return InitialReadahead.BOOT; // Nothing uses the counter.
    }
    if (first.stream()
        .filter(SwapIn::missed)
        .limit(1)
        .anyMatch(miss -> miss.reads().size() > CapturedMapping.FRESH_WINDOW)) {
      return InitialReadahead.HOT;
    }
    boolean cold =
        first.stream()
            .filter(each -> !each.reads().isEmpty())
            .findFirst()
            .map(miss -> miss.reads().size() == 1)
            .orElseGet(
                () ->
                    first.stream()
                        .allMatch(
                            each ->
                                each.missed() || capture.layout().source(each) == Place.DEVICE));
    return cold ? InitialReadahead.COLD : InitialReadahead.BOOT;
  }

  private Optional<String> value(String file, Syntax syntax) {
    return facts.text(file).flatMap(syntax::parse);
  }

  private Optional<String> vmaRaEnabled() {
    return value("/sys/kernel/mm/swap/vma_ra_enabled", Syntax.TRUE_OR_FALSE);
  }

  private String lru() {
    return value("/sys/kernel/mm/lru_gen/enabled", Syntax.LRU_MASK)
        .orElse((facts.text("kernel").isEmpty() ? Lru.MULTI_GENERATION : Lru.CLASSIC).word());
  }

  private boolean hasZswap() {
    return capture.layout().count(Place.ZSWAP) > 0
        || value(ZSWAP + "enabled", Syntax.Y_OR_N).map(Boolean::parseBoolean).orElse(false);
  }

  /** There is room for every page to be swapped out again. */
  private long areaPages(int area) {
    long needed = capture.layout().end(area) + 2 * capture.peakPages();
    return Math.max(
        TraceExperiment.room(needed),
        Math.min(Capture.MOST_SLOTS, facts.numberOfArea(area, "pages").orElse(0) + 1));
  }

  private long memoryPages() {
    return TraceExperiment.room(2 * capture.peakPages());
  }

  private long limitPages() {
    CapturedLayout layout = capture.layout();
    return capture.reclaim().isEmpty()
        ? memoryPages()
        : layout.count(Place.MEMORY)
            + layout.count(Place.SWAP_CACHE)
            + layout.count(Place.READ_AHEAD)
            + layout.count(Place.ZSWAP) / COMPRESSION;
  }

  /** Refuses an experiment whose result would depend on what its capture does not contain. */
  static void check(Experiment experiment) {
    in(experiment).map(CaptureExperiment::new).ifPresent(own -> own.requireFit(experiment));
  }

  private void requireFit(Experiment experiment) {
    MachineSpec machine = experiment.machine();
    require(
        experiment.processes().size() == 1
            && Stream.of(
                    experiment.builds(),
                    experiment.objects(),
                    experiment.files(),
                    experiment.swapoffs())
                .allMatch(List::isEmpty),
        "a capture is replayed alone, without other processes, files or a swapoff; 'faultline show CAPTURE' prints its experiment");
    require(
        experiment.init() == Init.NONE
            && !experiment.pushOut()
            && experiment.hibernation().isEmpty()
            && experiment.usedSwap().isEmpty(),
        "a capture has its own start state; 'faultline show CAPTURE' prints an experiment to start from");
    require(
        machine.memoryPages() == memoryPages()
            && experiment.groups().size() == 1
            && experiment.processes().get(0).group().isPresent()
            && isAsCaptured(experiment.groups().get(0))
            && experiment.memoryReclaims().isEmpty()
            && experiment.senpais().isEmpty()
            && experiment.kubelet().isEmpty()
            && experiment.oomd().isEmpty(),
        NO_MEMORY);
    // A kernel before 6.1 needs the classic LRU.
    require(
        isDefault("machine.swappiness", machine.swappiness())
            && isDefault("machine.watermark-scale-factor", machine.watermarkScaleFactor())
            && machine.watermarkGap() == 0
            && machine.minFreeKib().isEmpty()
            && machine.minTtlMillis() == 0
            && machine.folios().anySizes() == 0
            && (machine
                    .lru()
                    .word()
                    .equals(capture.reclaim().isPresent() ? lru() : Lru.CLASSIC.word())
                || !KernelRule.MULTI_GENERATION_LRU.in(experiment.kernel())),
        "a capture does not see the pages that stay in memory, so it cannot predict another LRU, swappiness, watermark or folio size");
    require(
        experiment.zswap().isPresent() == hasZswap()
            && machine.slotAllocator().word().equals("kernel")
            && !KernelRule.SORTED_SWAP_OUT.in(experiment.kernel())
            && experiment.swapAreas().size() == facts.areas().size()
            && facts.areas().stream()
                .allMatch(
                    area ->
                        experiment.swapAreas().stream()
                            .anyMatch(stated -> isAsCaptured(stated, area))),
        "a capture fixes where its pages lie, so it cannot predict other swap areas, priorities or discard policies, another choice of slots, or turning zswap on or off; it can predict other readahead and drives");
    GroupSpec group = experiment.groups().get(0);
    require(
        experiment.zswap().stream().allMatch(CaptureExperiment::hasDefaultPool)
            && group.zswapMaxPages() == Long.MAX_VALUE
            && group.zswapWriteback()
            && experiment.devices().stream().allMatch(CaptureExperiment::keepsAllPages),
        "a capture does not see how full zswap and zram are, so it cannot predict their limits, writeback or recompression");
    require(
        experiment.processes().get(0).trace().orElseThrow().slowdown() == 1,
        "a capture does not tell computation from sleep, so it cannot predict a slower or faster program");
  }

  private static boolean isDefault(String key, int value) {
    return value == Schema.CURRENT.getInt(key);
  }

  private static boolean hasDefaultPool(ZswapSpec zswap) {
    return isDefault("defaults.zswap.max-pool-percent", zswap.maxPoolPercent())
        && isDefault("defaults.zswap.accept-threshold-percent", zswap.acceptThresholdPercent())
        && !zswap.shrinkerEnabled();
  }

  private static boolean keepsAllPages(DeviceSpec device) {
    return device.postProcessing().equals(PostProcessingSpec.NONE)
        && !(device.figures() instanceof Zram zram && zram.limitPages() != 0);
  }

  private boolean isAsCaptured(GroupSpec group) {
    return group.memoryMaxPages() == limitPages()
        && !group.unlimitedWhenMeasuring()
        && group.limits().equals(GroupLimits.NONE)
        && group.protection().equals(MemoryProtection.NONE)
        && group.file().isEmpty();
  }

  private boolean isAsCaptured(SwapAreaSpec stated, int area) {
    return stated.name().equals(area(area))
        && stated.pages() == areaPages(area)
        && stated.priority().equals(priority(area))
        && stated.discard() == SwapAreaSpec.Discard.NONE;
  }

  private static void require(boolean holds, String refusal) {
    if (!holds) {
      throw new ConfigError(refusal);
    }
  }
}
