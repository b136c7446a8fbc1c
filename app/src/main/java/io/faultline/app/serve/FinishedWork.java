package io.faultline.app.serve;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.faultline.config.ConfigError;
import io.faultline.study.metrics.Metrics;
import io.faultline.study.output.Evidence;
import io.faultline.study.output.Failures;
import io.faultline.study.output.Json;
import io.faultline.study.stats.Unit;
import io.faultline.sweep.ModelCounts;
import io.faultline.sweep.results.SweepTable;
import io.faultline.validation.reproduce.Reproduction;
import io.faultline.validation.reproduce.Reproductions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a command has left in a directory.
 *
 * @param content its JSON; of a sweep a {@link Table}, or its progress if it is unfinished; of a
 *     recording, a map or a curve file its source, for the job that makes it
 */
record FinishedWork(String kind, Object content) {

  /** The rows of a sweep: the values of its axes, then its figures, null where a point has none. */
  record Table(
      List<String> axes,
      List<String> metrics,
      List<Unit> units,
      List<List<@Nullable Object>> rows,
      @Nullable Evidence evidence) {}

  static final String MAP = "map";

  private static final long MOST_BYTES = 64 << 20;

  static FinishedWork read(String source, Folders folders) {
    if (ServedCurve.isSource(source, folders)) {
      return new FinishedWork(
          ServedCurve.of(source, folders).plan().isMap() ? MAP : ServedCurve.KIND, source);
    }
    Path directory = folders.path(source);
    Folders.Work work =
        folders
            .workIn(directory)
            .orElseThrow(
                () ->
                    new Refusal(
                        Refusal.UNKNOWN, Failures.oneLine(source) + " contains no saved results"));
    Path file = folders.checked(directory.resolve(work.file));
    checkSize(file);
    if (work == Folders.Work.CURVE && CurveCells.isMap(json(file))) {
      return new FinishedWork(MAP, source);
    }
    return new FinishedWork(
        work.word(),
        switch (work) {
          case RUN -> own(file, json(file), "experimentSha256");
          case SWEEP -> table(folders.sweep(source).table());
          case UNFINISHED -> folders.sweep(source).progress();
          case CURVE -> own(file, listing(file, "lines", "name"), "xUnit");
          case COMPARISON -> comparison(own(file, listing(file, "metrics", "name"), "statement"));
          case SUITE -> suite(file);
          case REPRODUCTION -> reproduction(listing(file, "cells", "row", "column", "role"));
          case RECORDING -> source;
        });
  }

  /** Refuses a file of results that is too large for the page. */
  static void checkSize(Path file) {
    try {
      if (Files.size(file) > MOST_BYTES) {
        throw new Refusal(Refusal.TOO_LARGE, file + " is larger than the web UI's limit of 64 MiB");
      }
    } catch (IOException e) {
      throw Failures.unreadable(file, e);
    }
  }

  static ObjectNode json(Path file) {
    try {
      if (Json.read(file) instanceof ObjectNode content) {
        return content;
      }
      throw new ConfigError(file + " does not contain a JSON object");
    } catch (JsonProcessingException e) {
      throw new ConfigError(file + " is not valid JSON", e);
    } catch (IOException e) {
      throw Failures.unreadable(file, e);
    }
  }

  /** Another program may use the same name for a file, and the page must not get its content. */
  private static ObjectNode own(Path file, ObjectNode content, String key) {
    if (!content.has(key)) {
      throw new ConfigError(file + " has no " + key + ", so it is not a result of Faultline");
    }
    return content;
  }

  /** An object with a list, of which each element has some texts. */
  private static ObjectNode listing(Path file, String list, String... texts) {
    ObjectNode content = json(file);
    if (!content.path(list).isArray() || content.path(list).isEmpty()) {
      throw new ConfigError(file + " has no " + list);
    }
    for (JsonNode element : content.path(list)) {
      for (String key : texts) {
        if (!element.path(key).isTextual()) {
          throw new ConfigError(file + ": an element of " + list + " has no " + key);
        }
      }
    }
    return content;
  }

  /** The page would show a number that was saved as text as a missing one. */
  private static ObjectNode suite(Path file) {
    ObjectNode content = listing(file, "rows", "workload", "measure", "metric", "unit", "result");
    for (JsonNode row : content.path("rows")) {
      for (String key : List.of("base", "patched", "change", "low", "high")) {
        if (!row.path(key).isNumber() && !row.path(key).isNull()) {
          throw new ConfigError(file + ": " + key + " must be a number or null in every row");
        }
      }
      ((ObjectNode) row).put("better", Metrics.better(row.path("metric").asText()));
    }
    return content;
  }

  /** Adds to each metric which direction is better. */
  private static ObjectNode comparison(ObjectNode content) {
    for (JsonNode metric : content.path("metrics")) {
      ((ObjectNode) metric).put("better", Metrics.better(metric.path("name").asText()));
    }
    return content;
  }

  /** The file of a reproduction does not say what its figures are, so that is added. */
  private static ObjectNode reproduction(ObjectNode content) {
    for (Reproduction known : Reproductions.all()) {
      if (known.name().equals(content.path("name").asText())) {
        content.put("description", known.description()).putPOJO("style", known.chart());
      }
    }
    return content;
  }

  private static Table table(SweepTable table) {
    List<String> metrics = table.metrics();
    boolean mixed = table.mixesModels();
    List<String> axes = new ArrayList<>(table.axes());
    if (mixed) {
      axes.add(SweepSlices.MODEL);
    }
    Map<String, Integer> positions = table.positions(metrics);
    List<List<@Nullable Object>> rows = new ArrayList<>();
    for (SweepTable.Row row : table.rows()) {
      List<@Nullable Object> cells = new ArrayList<>(row.values());
      if (mixed) {
        cells.add(ModelCounts.label(row.model()));
      }
      for (int position : positions.values()) {
        cells.add(Double.isNaN(row.figure(position)) ? null : row.figure(position));
      }
      rows.add(cells);
    }
    Evidence evidence = table.evidence();
    return new Table(
        axes,
        metrics,
        metrics.stream().map(Metrics::unit).toList(),
        rows,
        evidence.workload() == Evidence.Source.UNKNOWN ? null : evidence);
  }
}
