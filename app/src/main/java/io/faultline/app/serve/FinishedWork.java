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
import io.faultline.study.output.CsvFile;
import io.faultline.study.output.Evidence;
import io.faultline.study.output.Failures;
import io.faultline.sweep.ModelCounts;
import io.faultline.sweep.results.ResultTable;
import io.faultline.sweep.results.SweepCoverage;
import io.faultline.sweep.results.SweepDirectory;
import io.faultline.sweep.results.SweepEvidence;
import io.faultline.sweep.results.SweepReport;
import io.faultline.sweep.results.ThisBuild;
import io.faultline.validation.reproduce.Reproduction;
import io.faultline.validation.reproduce.Reproductions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a command has left in a directory.
 *
 * @param content its JSON; of a sweep a {@link Table}; of a recording its path, for {@link
 *     Recordings}
 */
record FinishedWork(String kind, Object content) {

  /** The rows of a sweep: the values of its axes, then its figures, null where a point has none. */
  record Table(
      List<String> axes,
      List<String> metrics,
      List<Unit> units,
      List<List<@Nullable Object>> rows,
      @Nullable Evidence evidence,
      @JsonIgnore List<String> seeds,
      @JsonIgnore List<ModelCounts.Model> models,
      @JsonIgnore Optional<String> otherBuild,
      @JsonIgnore SweepCoverage coverage) {

    /** What {@code report --along} says about a metric. */
    List<String> findings(String axis, String metric) {
      if (!metrics.contains(metric)) {
        throw new ConfigError("this sweep has no metric " + Failures.oneLine(metric));
      }
      if (models.size() > 1) {
        return ModelCounts.mixture(models);
      }
      Map<Map<String, String>, List<Reading>> runs = new LinkedHashMap<>();
      Map<String, Integer> numbers = new LinkedHashMap<>();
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
      List<WorkloadRuns.Side> sides = new ArrayList<>();
      runs.forEach(
          (settings, own) ->
              sides.add(
                  new WorkloadRuns.Side(settings, null, own, null, coverage.at(settings, models))));
      Along along = Along.parse(axis, runs.keySet());
      WorkloadRuns all = new WorkloadRuns("", sides);
      List<String> findings = new ArrayList<>(along.findings(all, metric));
      findings.addAll(Compared.gradeLines(List.of(along.metric(all, metric))));
      List<String> doubt = ModelCounts.doubt(models);
      findings.addAll(doubt.isEmpty() ? otherBuild.stream().toList() : doubt);
      return findings;
    }
  }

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
    checkSize(file);
    return new FinishedWork(
        work.word(),
        switch (work) {
          case RUN -> json(file);
          case SWEEP -> table(file, directory);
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

  private static ObjectNode json(Path file) {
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

  /** A link is not followed, because it could lead out of the folders that are served. */
  private static @Nullable Evidence evidence(Path status) {
    if (!Files.isRegularFile(status, LinkOption.NOFOLLOW_LINKS)) {
      return null;
    }
    checkSize(status);
    Evidence stored = SweepEvidence.storedIn(status);
    return stored.workload() == Evidence.Source.UNKNOWN ? null : stored;
  }

  private static Table table(Path file, Path directory) {
    Evidence evidence = evidence(directory.resolve(SweepDirectory.STATUS));
    List<String> axes = new ArrayList<>();
    List<String> metrics = new ArrayList<>();
    List<List<@Nullable Object>> rows = new ArrayList<>();
    List<String> seeds = new ArrayList<>();
    List<String> labels = new ArrayList<>();
    ModelCounts models = new ModelCounts();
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
              seeds.add(row.text(SEED));
              Integer model = SweepReport.model(row);
              labels.add(ModelCounts.label(model));
              // A table that has neither column is not one that a sweep wrote.
              if (row.cells().isMapped(ResultTable.VERSION)
                  || row.cells().isMapped(ResultTable.RESULTS)) {
                models.add(model, 1);
              }
            });
    if (metrics.isEmpty()) {
      throw new ConfigError(file + " has no rows with metrics");
    }
    if (models.models().size() > 1) { // As an axis, the model keeps its runs out of other means.
      for (int i = 0; i < rows.size(); i++) {
        rows.get(i).add(axes.size(), labels.get(i));
      }
      axes.add("model number");
    }
    return new Table(
        axes,
        metrics,
        metrics.stream().map(Metrics::unit).toList(),
        rows,
        evidence,
        seeds,
        models.models(),
        // Only a status that has given evidence is known to be safe to read.
        evidence == null ? Optional.empty() : ThisBuild.notice(directory),
        evidence == null
            ? SweepCoverage.UNKNOWN
            : SweepEvidence.coverageIn(directory.resolve(SweepDirectory.STATUS)));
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
