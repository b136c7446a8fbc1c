package io.faultline.validation.validate;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A row of {@code known-errors.tsv}: an emulated value that is outside the tolerance of its test.
 *
 * @param check the name that the test gives to {@link KnownErrors#of}
 * @param page the name of the page in {@code docs/reference} about the subsystem at fault
 */
record KnownError(
    String check,
    String caseName,
    String metric,
    double recorded,
    double emulated,
    String page,
    String cause,
    String evidence) {

  static final Path TABLE = Path.of("src/test/resources/recordings/known-errors.tsv");
  static final String HEADER =
      "check\tcase\tmetric\trecorded\temulated\tpage\tcause (model-labelled)\tevidence";

  KnownError {
    recorded = Double.parseDouble(figure(recorded));
    emulated = Double.parseDouble(figure(emulated));
  }

  static synchronized List<KnownError> read(Path table) throws IOException {
    List<String> lines = Files.readAllLines(table);
    if (lines.indexOf(HEADER) != 0) {
      throw new IOException(table + ":1: expected the header " + HEADER);
    }
    List<KnownError> rows = new ArrayList<>();
    Set<List<String>> keys = new HashSet<>();
    for (int i = 1; i < lines.size(); i++) {
      String place = table + ":" + (i + 1);
      if (!lines.get(i).matches("([^\t]+\t){3}(-?\\d+(\\.\\d+)?\t){2}[^\t]+\t[^\t]+\t[^\t]+")) {
        throw new IOException(
            place + ": expected eight filled cells, with numbers in the fourth and fifth");
      }
      String[] cells = lines.get(i).split("\t", -1);
      KnownError row =
          new KnownError(
              cells[0],
              cells[1],
              cells[2],
              Double.parseDouble(cells[3]),
              Double.parseDouble(cells[4]),
              cells[5],
              cells[6],
              cells[7]);
      if (!keys.add(row.key())) {
        throw new IOException(place + ": an earlier row has the same check, case and metric");
      }
      rows.add(row);
    }
    return rows;
  }

  /** Reads the table again, because a concurrent test may have changed its own rows. */
  static synchronized void replace(Path table, KnownError old, List<KnownError> replacement)
      throws IOException {
    Stream<KnownError> rows =
        read(table).stream()
            .flatMap(row -> row.equals(old) ? replacement.stream() : Stream.of(row));
    Files.write(table, Stream.concat(Stream.of(HEADER), rows.map(KnownError::line)).toList());
  }

  /** Three significant digits, or all digits before the decimal point. */
  static String figure(double value) {
    return Math.abs(value) >= 100
        ? Long.toString(Math.round(value))
        : BigDecimal.valueOf(value).round(new MathContext(3)).stripTrailingZeros().toPlainString();
  }

  List<String> key() {
    return List.of(check, caseName, metric);
  }

  double difference() {
    return emulated - recorded;
  }

  KnownError withValues(double newRecorded, double newEmulated) {
    return new KnownError(check, caseName, metric, newRecorded, newEmulated, page, cause, evidence);
  }

  String line() {
    return String.join(
        "\t", check, caseName, metric, figure(recorded), figure(emulated), page, cause, evidence);
  }
}
