package io.faultline.app.serve;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.faultline.actors.machine.LockMetrics;
import io.faultline.config.ConfigError;
import io.faultline.study.compare.Along;
import io.faultline.study.compare.Compared;
import io.faultline.study.compare.Metrics;
import io.faultline.study.compare.PressureMetrics;
import io.faultline.study.compare.Reading;
import io.faultline.study.compare.SideGrades;
import io.faultline.study.compare.Unit;
import io.faultline.study.compare.WorkloadRuns;
import io.faultline.study.output.Evidence;
import io.faultline.study.output.Failures;
import io.faultline.sweep.ModelCounts;
import io.faultline.sweep.results.SweepCoverage;
import io.faultline.sweep.results.SweepDirectory;
import io.faultline.sweep.results.SweepReport;
import io.faultline.sweep.results.SweepTable;
import io.faultline.validation.reproduce.Reproduction;
import io.faultline.validation.reproduce.Reproductions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a command has left in a directory.
 *
 * @param content its JSON; of a sweep a {@link Table}; of a recording or a map its source, for
 *     {@link Recordings} or {@link MapJobs}
 */
record FinishedWork(String kind, Object content) {

  /** The rows of a sweep: the values of its axes, then its figures, null where a point has none. */
  record Table(
      List<String> axes,
      List<String> metrics,
      List<Unit> units,
      List<List<@Nullable Object>> rows,
      @Nullable Evidence evidence,
      @JsonIgnore List<Long> seeds,
      @JsonIgnore List<ModelCounts.Model> models,
      @JsonIgnore SweepTable stored) {

    /** What {@code report --along} says about a metric. */
    List<String> findings(String axis, String metric) {
      if (!metrics.contains(metric)) {
        throw new ConfigError("this sweep has no metric " + Failures.oneLine(metric));
      }
      if (models.size() > 1) {
        return ModelCounts.mixture(models);
      }
      Map<Map<String, String>, List<Reading>> runs = new LinkedHashMap<>();
      Map<Long, Integer> numbers = new LinkedHashMap<>();
      for (int i = 0; i < rows.size(); i++) {
        List<@Nullable Object> row = rows.get(i);
        Map<String, String> settings = new LinkedHashMap<>();
        axes.forEach(each -> settings.put(each, String.valueOf(row.get(axes.indexOf(each)))));
        Map<String, Double> figures = new LinkedHashMap<>();
        for (String name :
            List.of(metric, LockMetrics.WAIT_SHARE, SideGrades.LENGTH, PressureMetrics.KILLS)) {
          if (metrics.contains(name)
              && row.get(axes.size() + metrics.indexOf(name)) instanceof Double value) {
            figures.put(name, value);
          }
        }
        int seed = numbers.computeIfAbsent(seeds.get(i), first -> numbers.size());
        runs.computeIfAbsent(settings, first -> new ArrayList<>())
            .add(Reading.stored(seed, "", figures, null));
      }
      SweepCoverage coverage = stored.coverage();
      List<WorkloadRuns.Side> sides = new ArrayList<>();
      runs.forEach(
          (settings, own) ->
              sides.add(
                  new WorkloadRuns.Side(
                      settings, null, own, null, coverage.at(stored.values(settings), models))));
      Along along = Along.parse(axis, runs.keySet());
      WorkloadRuns all = new WorkloadRuns("", sides);
      List<String> findings = new ArrayList<>(along.findings(all, metric));
      findings.addAll(new SweepReport(stored).idleSettings(List.of(metric)));
      findings.addAll(Compared.gradeLines(List.of(along.metric(all, metric))));
      List<String> doubt = ModelCounts.doubt(models);
      findings.addAll(doubt.isEmpty() ? stored.otherBuild().stream().toList() : doubt);
      findings.addAll(stored.notes());
      return findings;
    }
  }

  static final String MAP = "map";

  private static final long MOST_BYTES = 64 << 20;

  static FinishedWork read(String source, Folders folders) {
    if (BundledMaps.has(source)) {
      return new FinishedWork(MAP, source);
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
          case RUN -> json(file);
          case SWEEP -> table(file);
          case CURVE -> listing(file, "lines", "name");
          case COMPARISON -> comparison(listing(file, "metrics", "name"));
          case SUITE -> suite(file);
          case REPRODUCTION -> reproduction(listing(file, "cells", "row", "column", "role"));
          case RECORDING -> source;
        });
  }

  /** The content, which must be that of a sweep. */
  Table sweep() {
    if (content instanceof Table table) {
      return table;
    }
    throw new Refusal(Refusal.WRONG, "source must be a sweep, not a " + kind);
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
      if (new ObjectMapper().readTree(file.toFile()) instanceof ObjectNode content) {
        return content;
      }
      throw new ConfigError(file + " does not contain a JSON object");
    } catch (JsonProcessingException e) {
      throw new ConfigError(file + " is not valid JSON", e);
    } catch (IOException e) {
      throw Failures.unreadable(file, e);
    }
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

  /** The results of a sweep. */
  static SweepTable stored(Path file) {
    Path status = file.resolveSibling(SweepDirectory.STATUS);
    // A link is not followed, because it could lead out of the folders that are served.
    boolean hasStatus = Files.isRegularFile(status, LinkOption.NOFOLLOW_LINKS);
    if (hasStatus) {
      checkSize(status);
    }
    return SweepTable.read(
        file, hasStatus ? status : null, List.of(SweepTable.POINT, SweepTable.SEED));
  }

  private static Table table(Path file) {
    SweepTable table = stored(file);
    List<String> metrics = table.metrics();
    if (metrics.isEmpty()) {
      throw new ConfigError(file + " has no rows with metrics");
    }
    ModelCounts models = new ModelCounts();
    if (table.statesModel()) {
      table.rows().forEach(row -> models.add(row.model(), 1));
    }
    boolean mixed = models.models().size() > 1;
    List<String> axes = new ArrayList<>(table.axes());
    if (mixed) { // As an axis, the model keeps its runs out of other means.
      axes.add("model number");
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
        evidence.workload() == Evidence.Source.UNKNOWN ? null : evidence,
        table.rows().stream().map(SweepTable.Row::seed).toList(),
        models.models(),
        table);
  }
}
