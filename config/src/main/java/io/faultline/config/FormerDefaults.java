package io.faultline.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.faultline.config.hocon.Section;
import java.util.List;
import java.util.Optional;

/**
 * The defaults of the releases up to 0.6, with which their stored work keeps its meaning. The key
 * {@code defaults-of} selects them. Whatever a later release stores states that key, so the reader
 * of a sweep, recording, search or schedule takes its absence for 0.6.
 */
public final class FormerDefaults {

  public static final String KEY = "defaults-of";

  private static final String FORMER = "0.6";
  private static final String CURRENT = "0.7";

  /** The setting that selects the former defaults. */
  public static final String SELECTED = KEY + "=" + FORMER;

  /** The setting with which stored work says that it has today's defaults. */
  public static final String DECLINED = KEY + "=" + CURRENT;

  private static final Config VALUES =
      ConfigFactory.parseString("machine.cpu.model = guest, readahead.reach = kernel");

  private FormerDefaults() {}

  /** A stored experiment, which has the former defaults unless it states others. */
  public static ExperimentReader ofStored(ExperimentReader stored) {
    return stored.layered().hasPath(KEY) ? stored : stored.set(SELECTED);
  }

  /** An experiment that is about to be stored, so that it says which defaults it has. */
  public static ExperimentReader toStore(ExperimentReader experiment) {
    return experiment.layered().hasPath(KEY) || experiment.statesSchedule()
        ? experiment
        : experiment.set(DECLINED);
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
    return LatencySpread.constantUnlessStated(keys).withFallback(VALUES);
  }

  private static boolean isFormer(Config keys) {
    return String.valueOf(keys.getAnyRef(KEY)).equals(FORMER);
  }

  static void check(Section root) {
    root.choice(KEY, release -> release, List.of(FORMER, CURRENT));
  }
}
