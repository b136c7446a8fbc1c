package io.faultline.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueFactory;
import io.faultline.config.hocon.NamedParts;
import io.faultline.config.hocon.Node;
import io.faultline.config.hocon.Section;
import io.faultline.device.DeviceModel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The defaults of the releases up to 0.6, with which their stored work keeps its meaning. The key
 * {@code defaults-of} selects them. Whatever a later release stores states that key, so the reader
 * of a sweep, recording, witness or schedule takes its absence for 0.6.
 */
public final class FormerDefaults {

  public static final String KEY = "defaults-of";

  private static final String FORMER = "0.6";
  private static final int LAST_RESULTS = 8;
  private static final String CURRENT = "0.7";

  /** The setting that selects the former defaults. */
  public static final String SELECTED = KEY + "=" + FORMER;

  /** The setting with which stored work says that it has today's defaults. */
  public static final String DECLINED = KEY + "=" + CURRENT;

  /** The keys that take the limits on throughput from the model {@code nvme}, which had none. */
  public static final String UNLIMITED =
      "read-megabytes-per-second = none, write-megabytes-per-second = none";

  private static final Config VALUES =
      ConfigFactory.parseString(SELECTED + ", machine.cpu.model = guest, readahead.reach = kernel");

  /** The updates that plain versions stood for. The others were the mainline releases. */
  private static final List<String> UPDATES =
      List.of("6.1.195", "6.12.122", "6.16.12", "6.17.13", "6.18.15", "7.2.12", "7.3.8");

  /** The backports of those updates that the plain versions were emulated without. */
  private static final Map<Release, List<KernelRule<Boolean>>> LACKING =
      Map.of(
          Release.V6_1,
          List.of(KernelRule.MGLRU_COLD_PAGES_SKIP_OLDEST, KernelRule.REFUSED_CHARGE_COUNTS_MAX),
          Release.V6_12,
          List.of(KernelRule.GENERATIONS_STOP_AT_GOAL));

  private FormerDefaults() {}

  /** Whether they were the defaults under a model number, which is 0 if it is not known. */
  public static boolean applyTo(int results) {
    return results <= LAST_RESULTS;
  }

  /** A stored experiment, which has the former defaults unless it states others. */
  public static ExperimentReader ofStored(ExperimentReader stored) {
    return stored.layered().hasPath(KEY) ? stored : stored.set(SELECTED);
  }

  /** The settings of a stored search, with which its workloads can be repeated. */
  public static List<String> selectedBefore(List<String> settings) {
    return Stream.concat(Stream.of(SELECTED), settings.stream()).toList();
  }

  /** An experiment that is about to be stored, so that it says which defaults it has. */
  public static ExperimentReader toStore(ExperimentReader experiment) {
    return experiment.layered().hasPath(KEY) || experiment.statesSchedule()
        ? experiment
        : experiment.set(DECLINED);
  }

  /** The same as complete text, in which the former defaults are spelled out. */
  public static String toStore(Experiment experiment) {
    return experiment.render() + DECLINED + "\n";
  }

  /** What to do about a path in the files of work that was stored with these defaults. */
  public static Optional<String> adviceOnPaths(Config reference) {
    return Optional.of(
            "if a path was written for release "
                + FORMER
                + ", make it relative to the file that names it, and repeat the command")
        .filter(advice -> isFormer(reference));
  }

  /**
   * The keys of an experiment, with the former defaults for what it does not state if those apply.
   * Any key may still hold anything.
   *
   * @param reference the defaults of the release that has read the experiment first
   */
  static Config filledIn(Config keys, Config reference) {
    boolean former =
        keys.hasPath(KEY) ? isFormer(keys) : Schedule.isUnmarked(keys) || isFormer(reference);
    if (!former) {
      return keys;
    }
    return withFormerKernel(withUnlimitedNvme(LatencySpread.constantUnlessStated(keys)), reference)
        .withFallback(VALUES);
  }

  private static Config withUnlimitedNvme(Config experiment) {
    Config keys = experiment;
    for (var device : List.copyOf(NamedParts.of(experiment, "devices").entrySet())) {
      if (DeviceModel.NVME.word().equals(device.getValue().unwrapped().get("model"))) {
        String path = ConfigUtil.joinPath("devices", device.getKey());
        keys = keys.withFallback(ConfigFactory.parseString(UNLIMITED).atPath(path));
      }
    }
    return keys;
  }

  /** Replaces a plain version by a whole one, if its rules were not those that it has today. */
  private static Config withFormerKernel(Config keys, Config reference) {
    Kernel stated =
        KernelNotes.version(keys.withFallback(reference)).map(KernelVersion::kernel).orElse(null);
    if (!(stated instanceof Release plain)) {
      return keys;
    }
    String whole = plain + "." + StableSeries.update(plain, UPDATES).orElse(0);
    List<KernelRule<Boolean>> lacking = LACKING.getOrDefault(plain, List.of());
    if (lacking.isEmpty() && KernelVersion.named(whole).kernel().settingsOver(plain).isEmpty()) {
      return keys;
    }
    String settings =
        lacking.stream()
            .filter(rule -> !FormerRules.isSetByFormerName(keys, rule))
            .map(rule -> rule.settingOf(false))
            .collect(Collectors.joining("\n"));
    return keys.withValue("kernel", ConfigValueFactory.fromAnyRef(whole))
        .withFallback(ConfigFactory.parseString(settings));
  }

  private static boolean isFormer(Config keys) {
    return String.valueOf(keys.getAnyRef(KEY)).equals(FORMER);
  }

  /** The canonical text is stored too. It states whatever the former defaults have filled in. */
  static void print(Node root) {
    root.put(KEY, CURRENT);
  }

  static void check(Section root) {
    areSelected(root);
  }

  /** Whether they apply to an experiment whose keys are {@link #filledIn}. */
  static boolean areSelected(Section root) {
    return root.choice(KEY, release -> release, List.of(FORMER, CURRENT)).equals(FORMER);
  }
}
