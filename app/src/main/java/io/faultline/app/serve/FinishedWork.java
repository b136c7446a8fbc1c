package io.faultline.app.serve;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.faultline.app.console.CsvFile;
import io.faultline.app.console.Failures;
import io.faultline.app.laboratory.Metrics;
import io.faultline.app.laboratory.Unit;
import io.faultline.app.reproduce.Reproduction;
import io.faultline.app.reproduce.Reproductions;
import io.faultline.config.ConfigError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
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

  /** A number whose comma cannot be one between thousands. */
  private static final Pattern DECIMAL_COMMA =
      Pattern.compile("(?![1-9][0-9]{0,2},[0-9]{3}$)[0-9]+,[0-9]+");

  static FinishedWork read(String source, Folders folders) {
    Path directory = folders.path(source);
    Folders.Work work =
        folders
            .workIn(directory)
            .orElseThrow(
                () ->
                    new Refusal(
                        Refusal.UNKNOWN, Failures.oneLine(source) + " contains no saved results"));
    Path file = folders.checked(directory.resolve(work.file));
    try {
      if (Files.size(file) > MOST_BYTES) {
        throw new Refusal(Refusal.TOO_LARGE, file + " is larger than the web UI's limit of 64 MiB");
      }
      return new FinishedWork(
          work.word(), work == Folders.Work.SWEEP ? table(file) : json(file, work));
    } catch (JsonProcessingException e) {
      throw new ConfigError(file + " is not valid JSON", e);
    } catch (IOException e) {
      throw Failures.unreadable(file, e);
    }
  }

  /** The file of a reproduction does not say what its figures are, so that is added. */
  private static ObjectNode json(Path file, Folders.Work work) throws IOException {
    if (!(new ObjectMapper().readTree(file.toFile()) instanceof ObjectNode content)) {
      throw new ConfigError(file + " does not contain a JSON object");
    }
    if (work == Folders.Work.REPRODUCTION) {
      for (Reproduction known : Reproductions.all()) {
        if (known.name().equals(content.path("name").asText())) {
          content.put("description", known.description()).putPOJO("style", known.chart());
        }
      }
    }
    return content;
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
    if (metrics.isEmpty()) {
      throw new ConfigError(file + " has no rows with metrics");
    }
    return new Table(axes, metrics, metrics.stream().map(Metrics::unit).toList(), rows);
  }

  private static @Nullable Double figure(CsvFile.Row row, String metric) {
    String text = row.text(metric);
    if (text.contains(",") && row.cells().stream().anyMatch(DECIMAL_COMMA.asMatchPredicate())) {
      text = text.replace(',', '.');
    }
    if (!text.matches("(-?[0-9]+(\\.[0-9]+)?([eE][+-]?[0-9]+)?)?")) {
      throw row.wrong(metric, "a number with a decimal point");
    }
    return text.isEmpty() ? null : Double.valueOf(text);
  }
}
