package io.faultline.app.serve;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.faultline.app.console.CsvFile;
import io.faultline.app.console.Failures;
import io.faultline.app.laboratory.Metrics;
import io.faultline.app.laboratory.Unit;
import io.faultline.config.ConfigError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What a command has left in a directory.
 *
 * @param content its JSON; of a sweep a {@link Table}
 */
record FinishedWork(String kind, Object content) {

  /** The rows of a sweep: the values of its axes, then its figures, null where a point has none. */
  record Table(
      List<String> axes,
      List<String> metrics,
      List<Unit> units,
      List<List<@Nullable Object>> rows) {}

  private static final long MOST_BYTES = 64 << 20;
  private static final String SEED = "run.seed";
  private static final String POINT = "run.point";

  static FinishedWork read(String source, Folders folders) {
    Path directory = folders.path(source);
    Folders.Work work =
        Folders.Work.in(directory)
            .orElseThrow(
                () ->
                    new Refusal(
                        Refusal.UNKNOWN, Failures.oneLine(source) + " holds no finished work"));
    Path file = folders.checked(directory.resolve(work.file));
    try {
      if (Files.size(file) > MOST_BYTES) {
        throw new Refusal(
            Refusal.TOO_LARGE, file + " has more than the 64 MiB that the page opens");
      }
      return new FinishedWork(
          work.word(),
          work == Folders.Work.SWEEP ? table(file) : new ObjectMapper().readTree(file.toFile()));
    } catch (JsonProcessingException e) {
      throw new ConfigError(file + " is not whole JSON", e);
    } catch (IOException e) {
      throw Failures.unreadable(file, e);
    }
  }

  private static Table table(Path file) {
    List<String> axes = new ArrayList<>();
    List<String> metrics = new ArrayList<>();
    List<List<@Nullable Object>> rows = new ArrayList<>();
    new CsvFile(file)
        .forEach(
            List.of(POINT, SEED),
            row -> {
              if (rows.isEmpty()) {
                List<String> into = axes;
                for (String column : row.cells().getParser().getHeaderNames()) {
                  if (column.equalsIgnoreCase(SEED)) {
                    into = metrics;
                  } else if (!column.isBlank()
                      && !column.toLowerCase(Locale.ROOT).startsWith("run.")) {
                    into.add(column);
                  }
                }
              }
              List<@Nullable Object> cells = new ArrayList<>();
              axes.forEach(axis -> cells.add(row.text(axis)));
              metrics.forEach(metric -> cells.add(figure(row, metric)));
              rows.add(cells);
            });
    return new Table(axes, metrics, metrics.stream().map(Metrics::unit).toList(), rows);
  }

  private static @Nullable Double figure(CsvFile.Row row, String metric) {
    String text = row.text(metric);
    if (!text.matches("(-?[0-9]+(\\.[0-9]+)?([eE][+-]?[0-9]+)?)?")) {
      throw row.wrong(metric, "a number with a decimal point");
    }
    return text.isEmpty() ? null : Double.valueOf(text);
  }
}
