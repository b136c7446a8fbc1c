package io.faultline.validation.validate;

import io.faultline.app.Baseline;
import io.faultline.config.Release;
import io.faultline.validation.record.TimedRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Compares the values of one test with their recordings. Each must either agree, or have the error
 * that {@code known-errors.tsv} lists. {@link #close} reports all failures together.
 */
public final class KnownErrors implements AutoCloseable {
  /** A listed value may move by this share of itself or of its error, whichever is smaller. */
  private static final double DRIFT = 0.05;

  private final Path table;
  private final String check;
  private final boolean update;
  private final Map<List<String>, KnownError> unchecked = new LinkedHashMap<>();
  private final Set<List<String>> compared = new HashSet<>();
  private final List<String> failures = new ArrayList<>();

  KnownErrors(Path table, String check, boolean update) throws IOException {
    this.table = table;
    this.check = check;
    this.update = update;
    KnownError.read(table).stream()
        .filter(row -> row.check().equals(check))
        .forEach(row -> unchecked.put(row.key(), row));
  }

  /** Opens the rows of one check. The caller must compare all of them. */
  public static KnownErrors of(String check) throws IOException {
    return new KnownErrors(KnownError.TABLE, check, Baseline.UPDATE);
  }

  /** Names a single run of a recording as a case. */
  public static String caseOf(String recording, TimedRun run) {
    return "%s on %s, run %s".formatted(recording, Release.named(run.kernel()).release(), run.id());
  }

  /** Compares a value whose tolerance is a share of the recorded one. */
  public void within(double share, String caseName, String metric, double recorded, double emulated)
      throws IOException {
    compare(
        caseName,
        metric,
        recorded,
        emulated,
        Math.abs(emulated - recorded) <= share * Math.abs(recorded));
  }

  /** Compares a value for which the test has its own rule of agreement. */
  public void compare(
      String caseName, String metric, double recorded, double emulated, boolean agrees)
      throws IOException {
    List<String> key = List.of(check, caseName, metric);
    KnownError listed = unchecked.remove(key);
    if (!compared.add(key)) {
      failures.add("Two values have the name " + key + ".");
    } else if (!Double.isFinite(recorded) || !Double.isFinite(emulated)) {
      failures.add("A value of " + key + " is not a finite number.");
    } else if (listed != null) {
      compareListed(listed, listed.withValues(recorded, emulated), agrees);
    } else if (!agrees) {
      fail(
          "This error is new. Correct it, or complete and add this row",
          new KnownError(check, caseName, metric, recorded, emulated, "", "", ""));
    }
  }

  private void compareListed(KnownError listed, KnownError now, boolean agrees) throws IOException {
    double drift = DRIFT * Math.min(Math.abs(listed.emulated()), Math.abs(listed.difference()));
    double growth = Math.abs(now.difference()) - Math.abs(listed.difference());
    String before = " The table has " + KnownError.figure(listed.emulated()) + ".";
    if (now.recorded() != listed.recorded()) {
      fail("The recorded value has changed. Replace the row", now);
    } else if (agrees) {
      if (update) {
        KnownError.replace(table, listed, List.of());
      } else {
        fail("This error has disappeared. -Dfaultline.test.update=true deletes its row", now);
      }
    } else if (now.difference() * listed.difference() < 0) {
      fail("This error has changed its sign." + before + " Correct it, or replace the row", now);
    } else if (growth > drift) {
      fail("This error has grown." + before + " Correct it, or replace the row", now);
    } else if (growth < -drift) {
      if (update) {
        KnownError.replace(table, listed, List.of(now));
      } else {
        fail(
            "This error has shrunk." + before + " -Dfaultline.test.update=true writes this row",
            now);
      }
    }
  }

  private void fail(String problem, KnownError row) {
    failures.add(problem + ":\n" + row.line());
  }

  @Override
  public void close() {
    unchecked.values().forEach(row -> fail("The test did not compare this row", row));
    if (!failures.isEmpty()) {
      throw new AssertionError(
          "The emulation does not match " + table + ".\n" + String.join("\n", failures));
    }
  }
}
