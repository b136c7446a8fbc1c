package io.faultline.config.sweep;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValueFactory;
import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.Interleaving;
import io.faultline.config.hocon.BundledFiles;
import io.faultline.config.hocon.Schema;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A sweep, complete and checked: an experiment and all that is varied in it. {@link SweepReader}
 * makes one. Its points are the product of axes, seeds and interleavings, the last of which varies
 * fastest.
 */
public final class SweepSpec {

  /** Most points of one sweep. */
  public static final int MOST_POINTS = 10_000_000;

  private static final int SHOWN_DIGITS = 16;
  private static final String EXPERIMENT_NAME = "experiment-name";
  private static final String BUNDLED = "bundled";

  private final String name;
  private final ExperimentReader base;
  private final List<SweepAxis> axes;
  private final List<Long> seeds;
  private final List<Interleaving> interleavings;
  private final List<String> metrics;

  /** The bundled files that it was read with; empty if a release that stored none wrote it. */
  private final Map<String, String> bundled;

  SweepSpec(
      String name,
      ExperimentReader base,
      List<SweepAxis> axes,
      List<Long> seeds,
      List<Interleaving> interleavings,
      List<String> metrics,
      Map<String, String> bundled) {
    this.name = name;
    this.base = base;
    this.axes = List.copyOf(axes);
    this.seeds = List.copyOf(seeds);
    this.interleavings = List.copyOf(interleavings);
    this.metrics = List.copyOf(metrics);
    this.bundled = Map.copyOf(bundled);
  }

  /**
   * A sweep that was written by {@link #text()}.
   *
   * @throws ConfigError if it was not
   */
  public static SweepSpec parse(String text) {
    try {
      Config sweep = ConfigFactory.parseString(text);
      List<SweepAxis> axes = new ArrayList<>();
      for (Config axis : sweep.getConfigList("axes")) {
        axes.add(new SweepAxis(axis.getString("key"), axis.getStringList("values")));
      }
      Map<String, String> bundled = new LinkedHashMap<>();
      if (sweep.hasPath(BUNDLED)) {
        sweep
            .getObject(BUNDLED)
            .forEach((key, file) -> bundled.put(key, String.valueOf(file.unwrapped())));
      }
      String name = sweep.getString("name");
      return new SweepSpec(
          name,
          ExperimentReader.text(sweep.getString(EXPERIMENT_NAME), sweep.getString("experiment"))
              .withDefaults(BundledFiles.stored(bundled)),
          axes,
          sweep.getLongList("seeds"),
          sweep.getStringList("interleavings").stream().map(Interleaving::parse).toList(),
          sweep.getStringList("metrics"),
          bundled);
    } catch (ConfigException | IllegalArgumentException e) {
      throw new ConfigError("not a valid sweep: " + e.getMessage(), e);
    }
  }

  /**
   * What this program means by an experiment: SHA-256 of all keys and their defaults, the first 16
   * hexadecimal digits. Two programs that differ in it make other experiments of one text.
   */
  public static String schema() {
    try {
      byte[] text = Schema.text().getBytes(StandardCharsets.UTF_8);
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(text);
      return HexFormat.of().formatHex(hash).substring(0, SHOWN_DIGITS);
    } catch (NoSuchAlgorithmException impossible) {
      throw new AssertionError("every Java platform has SHA-256", impossible);
    }
  }

  /**
   * The sweep as text that needs no other file. It includes the presets and defaults that the sweep
   * was read with, so a later version makes the same experiments of it.
   */
  public String text() {
    Map<String, Object> sweep = fields();
    sweep.put(BUNDLED, bundled);
    return rendered(sweep);
  }

  /** All that the sweep and its presets state. Equal sweeps give equal text. */
  public String definition() {
    return rendered(fields());
  }

  /**
   * Whether another sweep has the same runs. The name of the experiment does not count: that of an
   * inline experiment is the path of the sweep file as it was typed.
   */
  public boolean sameAs(SweepSpec other) {
    Map<String, Object> these = fields();
    Map<String, Object> those = other.fields();
    these.remove(EXPERIMENT_NAME);
    those.remove(EXPERIMENT_NAME);
    return these.equals(those);
  }

  /** The bundled files that it was read with, or all candidates if it does not record them. */
  List<BundledFiles> startedWith() {
    return bundled.isEmpty() ? BundledFiles.ofReleases() : List.of(BundledFiles.stored(bundled));
  }

  private Map<String, Object> fields() {
    Map<String, Object> sweep = new LinkedHashMap<>();
    sweep.put("name", name);
    sweep.put(EXPERIMENT_NAME, base.name());
    sweep.put("experiment", base.flat());
    sweep.put(
        "axes",
        axes.stream().map(axis -> Map.of("key", axis.key(), "values", axis.values())).toList());
    sweep.put("seeds", seeds);
    sweep.put("interleavings", interleavings.stream().map(Interleaving::toString).toList());
    sweep.put("metrics", metrics);
    return sweep;
  }

  private static String rendered(Map<String, Object> sweep) {
    return ConfigValueFactory.fromMap(sweep).render(ConfigRenderOptions.concise());
  }

  /** What a user calls it. */
  public String name() {
    return name;
  }

  /** What is varied, in the order of the keys. */
  public List<SweepAxis> axes() {
    return axes;
  }

  /** Seeds of the workloads; empty where the experiment is run as it is. */
  public List<Long> seeds() {
    return seeds;
  }

  /** Orders of actors within an instant; empty where the experiment's is kept. */
  public List<Interleaving> interleavings() {
    return interleavings;
  }

  /**
   * The experiment without any axis.
   *
   * @throws ConfigError if it is none
   */
  public Experiment asItIs() {
    return base.read();
  }

  /** Patterns for the names of the metrics that are kept; empty for the usual ones. */
  public List<String> metrics() {
    return metrics;
  }

  /** How many runs it is, at most {@link #MOST_POINTS}. */
  public int points() {
    return (int) size(axes, seeds, interleavings);
  }

  /** How many runs that would be; more than {@link #MOST_POINTS} if they are too many. */
  static long size(List<SweepAxis> axes, List<Long> seeds, List<Interleaving> interleavings) {
    long points = (long) Math.max(1, seeds.size()) * Math.max(1, interleavings.size());
    for (SweepAxis axis : axes) {
      points = Math.min(Integer.MAX_VALUE, points * axis.values().size());
    }
    return points;
  }

  /**
   * A run.
   *
   * @param number from 0 to {@link #points()} - 1
   */
  public SweepPoint point(int number) {
    int rest = number;
    Optional<Interleaving> interleaving = Optional.empty();
    if (!interleavings.isEmpty()) {
      interleaving = Optional.of(interleavings.get(rest % interleavings.size()));
      rest /= interleavings.size();
    }
    OptionalLong seed = OptionalLong.empty();
    if (!seeds.isEmpty()) {
      seed = OptionalLong.of(seeds.get(rest % seeds.size()));
      rest /= seeds.size();
    }
    String[] values = new String[axes.size()];
    for (int i = axes.size() - 1; i >= 0; i--) {
      List<String> stated = axes.get(i).values();
      values[i] = stated.get(rest % stated.size());
      rest /= stated.size();
    }
    return new SweepPoint(number, List.of(values), seed, interleaving);
  }

  /**
   * What is run at a point.
   *
   * @throws ConfigError if its values make no experiment
   */
  public Experiment experiment(SweepPoint point) {
    ExperimentReader reader = base;
    for (int i = 0; i < axes.size(); i++) {
      reader = reader.set(axes.get(i).key() + "=" + point.values().get(i));
    }
    Experiment experiment = reader.read();
    if (point.seed().isPresent()) {
      experiment = experiment.reseeded(point.seed().getAsLong());
    }
    return point.interleaving().map(experiment::interleaved).orElse(experiment);
  }
}
