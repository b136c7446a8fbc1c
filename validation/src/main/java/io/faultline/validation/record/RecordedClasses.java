package io.faultline.validation.record;

import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.OwnClasses;
import io.faultline.config.UserClasses;
import io.faultline.study.output.CsvFile;
import io.faultline.study.output.CsvText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The user classes that took part in a recording, so that an edit is not taken for an error of the
 * model.
 *
 * @param checksums by class name; see {@link OwnClasses#fingerprint}
 */
public record RecordedClasses(SortedMap<String, String> checksums) {

  static final String FILE = "classes.csv";
  private static final List<String> COLUMNS = List.of("class", "sha256");

  /** Those that some experiments select, as this process has them. */
  static RecordedClasses of(Stream<Experiment> experiments) {
    SortedMap<String, String> found = new TreeMap<>();
    experiments
        .flatMap(experiment -> experiment.userClasses().stream())
        .forEach(name -> OwnClasses.fingerprint(name).ifPresent(sum -> found.put(name, sum)));
    return new RecordedClasses(found);
  }

  /** Those of a recording's directory, which need not have any. */
  static RecordedClasses read(Path directory) {
    SortedMap<String, String> stored = new TreeMap<>();
    if (Files.exists(directory.resolve(FILE))) {
      new CsvFile(directory.resolve(FILE))
          .forEach(
              COLUMNS,
              row -> {
                if (!row.text("sha256").matches("[0-9a-f]{64}")) {
                  throw row.wrong("sha256", "64 hexadecimal digits");
                } else if (stored.put(row.text("class"), row.text("sha256")) != null) {
                  throw row.wrong("class", "unique");
                }
              });
    }
    return new RecordedClasses(stored);
  }

  String table() {
    CsvText table = new CsvText().row(COLUMNS);
    checksums.forEach((name, sum) -> table.row(List.of(name, sum)));
    return table.render();
  }

  /** Throws a {@link ConfigError} if an experiment selects another class than the recorded one. */
  public void check(Experiment experiment) {
    for (String name : experiment.userClasses()) {
      String recorded = checksums.get(name);
      Optional<String> given = OwnClasses.fingerprint(name);
      if (recorded != null && given.isPresent() && !given.get().equals(recorded)) {
        throw new ConfigError(
            "class "
                + name
                + " differs from the one that was recorded; pass that one with --class-path, or"
                + " record again");
      }
    }
  }

  /** A sentence for each class of an experiment that {@link #check} cannot compare. */
  public Stream<String> unchecked(Experiment experiment) {
    return experiment.userClasses().stream()
        .filter(UserClasses::exists) // A missing class is an error of its own.
        .filter(name -> !checksums.containsKey(name) || OwnClasses.fingerprint(name).isEmpty())
        .map(
            name ->
                "class %s is unchecked, because %s; if it has changed since it was recorded, record again"
                    .formatted(
                        name,
                        checksums.containsKey(name)
                            ? "it was not given with --class-path"
                            : "the recording has no checksum of it"));
  }
}
