package io.faultline.app.serve;

import io.faultline.config.ExperimentReader;
import io.faultline.config.sweep.SuiteReader;
import io.faultline.config.sweep.Suites;
import io.faultline.config.sweep.Workload;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** The rows of the bundled suites. Unlike {@link SuiteReader#row}, this reads no user's file. */
final class SuiteRows {
  private static final Map<String, ExperimentReader> ROWS = read();

  private SuiteRows() {}

  /** All rows by {@code SUITE/NAME}, in the order of their suites. */
  static Map<String, ExperimentReader> all() {
    return ROWS;
  }

  /** Whether a source is a row. A served file or directory with that path comes first. */
  static boolean has(String source, Folders folders) {
    return ROWS.containsKey(source) && !folders.isInside(Path.of(source));
  }

  private static Map<String, ExperimentReader> read() {
    Map<String, ExperimentReader> rows = new LinkedHashMap<>();
    for (String suite : Suites.names().stream().filter(Suites::isBundled).toList()) {
      for (Workload row : SuiteReader.read(suite).orElseThrow()) {
        String source = suite + "/" + row.name();
        rows.put(source, row.reader().renamed(source));
      }
    }
    return Collections.unmodifiableMap(rows);
  }
}
