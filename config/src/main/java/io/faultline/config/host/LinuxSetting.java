package io.faultline.config.host;

import io.faultline.config.Experiment;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.config.MachineSpec;
import io.faultline.config.Syntax;
import io.faultline.config.ZswapSpec;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The files in /proc/sys and /sys that correspond to a key of an experiment. Snapshots, pasted
 * files, the recorder, advice and the web UI all use this table. The files of large folios depend
 * on each other, and are not in this table.
 */
@SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
public enum LinuxSetting {
  PAGE_CLUSTER(
      "/proc/sys/vm/page-cluster",
      "machine.page-cluster",
      Syntax.NUMBER,
      kernel -> true,
      machine(MachineSpec::pageCluster)),
  SWAPPINESS(
      "/proc/sys/vm/swappiness",
      "machine.swappiness",
      Syntax.NUMBER,
      kernel -> true,
      machine(MachineSpec::swappiness)),
  WATERMARK_SCALE_FACTOR(
      "/proc/sys/vm/watermark_scale_factor",
      "machine.watermark-scale-factor",
      Syntax.NUMBER,
      KernelRule.WATERMARKS_SCALE::in,
      machine(MachineSpec::watermarkScaleFactor)),
  MIN_FREE_KBYTES(
      "/proc/sys/vm/min_free_kbytes",
      "machine.min-free-kbytes",
      Syntax.NUMBER,
      kernel -> true,
      experiment -> experiment.machine().minFreeKib().stream().boxed().findFirst()),
  DIRTY_BACKGROUND_RATIO(
      "/proc/sys/vm/dirty_background_ratio",
      "machine.dirty-background-ratio",
      Syntax.RATIO,
      kernel -> true,
      machine(machine -> machine.dirty().background())),
  DIRTY_BACKGROUND_BYTES(
      "/proc/sys/vm/dirty_background_bytes",
      "machine.dirty-background-ratio",
      Syntax.BYTES,
      kernel -> true,
      experiment -> Optional.empty()),
  DIRTY_RATIO(
      "/proc/sys/vm/dirty_ratio",
      "machine.dirty-ratio",
      Syntax.RATIO,
      kernel -> true,
      machine(machine -> machine.dirty().limit())),
  DIRTY_BYTES(
      "/proc/sys/vm/dirty_bytes",
      "machine.dirty-ratio",
      Syntax.BYTES,
      kernel -> true,
      experiment -> Optional.empty()),
  VMA_RA_ENABLED(
      "/sys/kernel/mm/swap/vma_ra_enabled",
      "machine.vma-ra-enabled",
      Syntax.TRUE_OR_FALSE,
      KernelRule.VMA_READAHEAD::in,
      machine(MachineSpec::vmaRaEnabled)),
  LRU_GEN(
      "/sys/kernel/mm/lru_gen/enabled",
      "machine.lru",
      Syntax.LRU_MASK,
      KernelRule.MULTI_GENERATION_LRU::in,
      machine(machine -> machine.lru().word())),
  MIN_TTL_MS(
      "/sys/kernel/mm/lru_gen/min_ttl_ms",
      "machine.min-ttl-ms",
      Syntax.NUMBER,
      KernelRule.MULTI_GENERATION_LRU::in,
      machine(MachineSpec::minTtlMillis)),
  ZSWAP_ENABLED(
      "/sys/module/zswap/parameters/enabled",
      "zswap.enabled",
      Syntax.Y_OR_N,
      KernelRule.ZSWAP::in,
      experiment -> Optional.of(experiment.zswap().isPresent())),
  ZSWAP_COMPRESSOR(
      "/sys/module/zswap/parameters/compressor",
      "zswap.compressor",
      Syntax.COMPRESSOR,
      KernelRule.ZSWAP::in,
      zswap(zswap -> zswap.compressor().word())),
  /** The file outlived zbud. Its releases are from general knowledge [M]. */
  ZSWAP_ZPOOL(
      "/sys/module/zswap/parameters/zpool",
      "zswap.zpool",
      Syntax.ZPOOL,
      kernel -> kernel.since(3, 17) && !kernel.since(6, 18),
      zswap(zswap -> zswap.zpool().word())),
  ZSWAP_MAX_POOL_PERCENT(
      "/sys/module/zswap/parameters/max_pool_percent",
      "zswap.max-pool-percent",
      Syntax.NUMBER,
      KernelRule.ZSWAP::in,
      zswap(ZswapSpec::maxPoolPercent)),
  ZSWAP_ACCEPT_THRESHOLD_PERCENT(
      "/sys/module/zswap/parameters/accept_threshold_percent",
      "zswap.accept-threshold-percent",
      Syntax.NUMBER,
      kernel -> !KernelRule.ZSWAP_STORES_EVICT.in(kernel),
      zswap(ZswapSpec::acceptThresholdPercent)),
  ZSWAP_SHRINKER_ENABLED(
      "/sys/module/zswap/parameters/shrinker_enabled",
      "zswap.shrinker-enabled",
      Syntax.Y_OR_N,
      KernelRule.ZSWAP_SHRINKER::in,
      zswap(ZswapSpec::shrinkerEnabled)),
  /** The first release with the file is from general knowledge [M]. */
  ZSWAP_EXCLUSIVE_LOADS(
      "/sys/module/zswap/parameters/exclusive_loads",
      "zswap.exclusive-loads",
      Syntax.Y_OR_N,
      kernel -> kernel.since(6, 5) && !KernelRule.ZSWAP_LOADS_EXCLUSIVELY.in(kernel),
      zswap(ZswapSpec::exclusiveLoads)),
  ZSWAP_SAME_FILLED_PAGES_ENABLED(
      "/sys/module/zswap/parameters/same_filled_pages_enabled",
      "zswap.same-filled-pages-enabled",
      Syntax.Y_OR_N,
      KernelRule.ZSWAP_KNOWS_SAME_FILLED::in,
      zswap(ZswapSpec::sameFilled));

  /** The directory of the sysctls. */
  public static final String SYSCTLS = "/proc/sys/";

  private final String path;
  private final String key;
  private final Syntax syntax;
  private final Predicate<Kernel> exists;
  private final Function<Experiment, Optional<?>> value;

  LinuxSetting(
      String path,
      String key,
      Syntax syntax,
      Predicate<Kernel> exists,
      Function<Experiment, Optional<?>> value) {
    this.path = path;
    this.key = key;
    this.syntax = syntax;
    this.exists = exists;
    this.value = value;
  }

  private static Function<Experiment, Optional<?>> machine(Function<MachineSpec, Object> value) {
    return experiment -> Optional.of(value.apply(experiment.machine()));
  }

  private static Function<Experiment, Optional<?>> zswap(Function<ZswapSpec, Object> value) {
    return experiment -> experiment.zswap().map(value);
  }

  /** The setting that has this absolute path. */
  public static Optional<LinuxSetting> at(String path) {
    return Stream.of(values()).filter(each -> each.path.equals(path)).findFirst();
  }

  /** The setting that holds the value of a key. */
  public static Optional<LinuxSetting> ofKey(String key) {
    return Stream.of(values()).filter(each -> each.key.equals(key)).findFirst();
  }

  /** The other file for the same key. The kernel clears each of them when the other is written. */
  public Optional<LinuxSetting> alternative() {
    return Stream.of(values()).filter(each -> each != this && each.key.equals(key)).findFirst();
  }

  /** The absolute path of the file. */
  public String path() {
    return path;
  }

  public String fileName() {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** The name of a sysctl, such as {@code vm.swappiness}, or else the name of the file. */
  public String linuxName() {
    return isSysctl() ? path.substring(SYSCTLS.length()).replace('/', '.') : fileName();
  }

  /** The key in an experiment. */
  public String key() {
    return key;
  }

  public Syntax syntax() {
    return syntax;
  }

  public boolean isSysctl() {
    return path.startsWith(SYSCTLS);
  }

  public boolean isOfZswap() {
    return key.startsWith("zswap.");
  }

  public boolean existsIn(Kernel kernel) {
    return exists.test(kernel);
  }

  /** The value of the key; empty if the experiment leaves the file alone. */
  public Optional<String> in(Experiment experiment) {
    return value.apply(experiment).map(Object::toString);
  }

  /** The argument of {@code --set} that gives the key a value. */
  public String assignment(Object newValue) {
    return (isSysctl() ? linuxName() : key) + "=" + newValue;
  }
}
