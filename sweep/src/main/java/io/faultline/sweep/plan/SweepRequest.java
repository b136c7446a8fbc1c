package io.faultline.sweep.plan;

import io.faultline.config.ConfigError;
import io.faultline.config.sweep.SweepReader;
import io.faultline.config.sweep.SweepSpec;
import io.faultline.study.compare.MetricNames;
import io.faultline.study.output.Checksums;
import io.faultline.study.output.Version;
import io.faultline.sweep.ModelCounts;
import io.faultline.sweep.SweepPlan;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The sweep that the command line names. Decides whether it is one that a journal already has. */
public final class SweepRequest {

  private static final String REMEDY = "; " + ModelCounts.OPTION + " repeats only the old runs";

  private final String presetOrFile;
  private final @Nullable SweepSpec current;
  private final @Nullable ConfigError invalid;

  /**
   * What is submitted.
   *
   * @param notices what the user must be told about it
   */
  public record Choice(SweepPlan plan, List<String> notices) {

    /**
     * The notices for a command that may repeat the old runs, and then needs no advice to do so.
     */
    public List<String> notices(boolean repeatsOld) {
      return notices.stream().filter(notice -> !(repeatsOld && notice.endsWith(REMEDY))).toList();
    }
  }

  private SweepRequest(
      String presetOrFile, @Nullable SweepSpec current, @Nullable ConfigError invalid) {
    this.presetOrFile = presetOrFile;
    this.current = current;
    this.invalid = invalid;
  }

  /**
   * Reads a sweep with this version's presets.
   *
   * @param mayResume whether it may have been started already. It may then be valid only with the
   *     presets of that time, so an error is not reported until the journal has been read.
   * @throws ConfigError if it is invalid and cannot have been started
   */
  public static SweepRequest read(String presetOrFile, boolean mayResume)
      throws InterruptedException {
    try {
      return new SweepRequest(presetOrFile, checked(presetOrFile), null);
    } catch (ConfigError e) {
      if (!mayResume) {
        throw e;
      }
      return new SweepRequest(presetOrFile, null, e);
    }
  }

  private static SweepSpec checked(String presetOrFile) throws InterruptedException {
    SweepSpec read = SweepReader.read(presetOrFile);
    try {
      MetricNames.check(read.metrics(), read.experiments());
    } catch (ConfigError e) {
      String message = String.valueOf(e.getMessage()).replaceFirst("^--metric ", "metrics: ");
      throw new ConfigError(presetOrFile + ": " + message, e);
    }
    return read;
  }

  public String name() {
    return SweepReader.name(presetOrFile);
  }

  /**
   * The sweep with this version's presets and defaults.
   *
   * @throws ConfigError if it is invalid
   */
  public Choice started() {
    if (current == null) {
      throw Objects.requireNonNull(invalid);
    }
    SweepClasses classes = SweepClasses.namedIn(current.definition());
    SweepTraces traces = SweepTraces.namedIn(current);
    String text = traces.addedTo(classes.addedTo(current.text()));
    List<String> notices = new ArrayList<>(current.notes());
    for (String name : SweepClasses.missing(current)) {
      notices.add(
          "class "
              + name
              + " is not on the class path, so Faultline cannot check that all runs use the same code");
    }
    return new Choice(
        new SweepPlan(
            id(current, classes, traces), name(), Version.number(), current.points(), text),
        notices);
  }

  /**
   * A stored sweep as it was started; empty if the user's own files now define another one.
   *
   * @throws ConfigError if one of its user classes or traces is missing or has changed
   */
  public Optional<Choice> resumed(SweepPlan plan) {
    SweepSpec stored = SweepSpec.parse(plan.text());
    List<String> notices = new ArrayList<>(stored.kernelNotes());
    if (current == null || !current.sameAs(stored)) {
      if (!SweepReader.defines(presetOrFile, stored)) {
        return Optional.empty();
      }
      notices.add(
          "a bundled preset or profile has changed since this sweep was started; using the"
              + " experiment as it was then");
    }
    SweepClasses classes = SweepClasses.storedIn(plan.text());
    Optional<String> difference = classes.difference();
    if (difference.isPresent()) {
      throw new ConfigError(
          difference.get() + "\npass the original class to resume, or use --fresh to start again");
    }
    SweepTraces traces = SweepTraces.storedIn(plan.text());
    difference = traces.checksums().isEmpty() ? Optional.empty() : traces.difference(stored);
    if (difference.isPresent()) {
      throw new ConfigError(
          difference.get() + "\nrestore the trace to resume, or use --fresh to start again");
    }
    for (String name : SweepClasses.namedIn(stored.definition()).fingerprints().keySet()) {
      if (!classes.fingerprints().containsKey(name)) {
        notices.add(
            "the journal has no checksum of class "
                + name
                + "; if the class has changed since this sweep was started, use --fresh");
      }
    }
    String version = Version.number();
    if (!plan.id().equals(id(stored, classes, traces))) {
      version = plan.version();
      notices.add(Version.resultsMayDiffer("sweep", version) + REMEDY);
    }
    String text = current == null ? plan.text() : current.withNames(plan.text());
    return Optional.of(
        new Choice(new SweepPlan(plan.id(), plan.name(), version, plan.points(), text), notices));
  }

  /** The model that started a sweep, which its ID depends on; 0 if no release gives that ID. */
  public static int startedBy(SweepPlan plan) {
    if (plan.id().equals(Checksums.sha256(plan.version() + "\n" + plan.text()))) {
      return 1; // The first release had no number.
    }
    String identity =
        identity(
            SweepSpec.parse(plan.text()),
            SweepClasses.storedIn(plan.text()),
            SweepTraces.storedIn(plan.text()));
    for (int results = Version.RESULTS; results > 1; results--) {
      if (plan.id().equals(id(results, identity)) || plan.id().equals(id(results, plan.text()))) {
        return results;
      }
    }
    return 0;
  }

  private static String id(SweepSpec sweep, SweepClasses classes, SweepTraces traces) {
    return id(Version.RESULTS, identity(sweep, classes, traces));
  }

  private static String id(int results, String identity) {
    return Checksums.sha256("results " + results + "\n" + identity);
  }

  private static String identity(SweepSpec sweep, SweepClasses classes, SweepTraces traces) {
    return sweep.definition() + classes.identity() + traces.identity();
  }

  static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new AssertionError("every Java platform has SHA-256", impossible);
    }
  }
}
