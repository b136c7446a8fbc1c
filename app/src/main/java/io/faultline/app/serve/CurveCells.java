package io.faultline.app.serve;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import io.faultline.config.ConfigError;
import io.faultline.config.ExperimentReader;
import io.faultline.config.FormerDefaults;
import io.faultline.config.grid.Axes;
import io.faultline.config.grid.Axes.Variant;
import io.faultline.config.grid.Axis.Value;
import io.faultline.config.scaling.Scaling;
import io.faultline.study.map.MapCsv;
import io.faultline.study.map.RatioMap;
import io.faultline.study.output.Evidence;
import io.faultline.study.output.Failures;
import io.faultline.study.output.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The map in the JSON output of {@code curve}. */
final class CurveCells implements MapSource {

  private final JsonNode saved;
  private final Folders folders;
  private final RatioMap map;
  private final Evidence evidence;

  CurveCells(String source, JsonNode saved, Folders folders) {
    this.saved = saved;
    this.folders = folders;
    if (!isMap(saved)) {
      throw MapSource.none(source);
    }
    try {
      map = Json.LENIENT.treeToValue(saved.path("map"), RatioMap.class);
      evidence =
          saved.hasNonNull("evidence")
              ? Json.LENIENT.treeToValue(saved.path("evidence"), Evidence.class)
              : Evidence.UNKNOWN;
    } catch (JsonProcessingException e) {
      throw new ConfigError(Failures.oneLine(source) + " does not contain a valid map", e);
    }
    if (!isComplete(saved.path("map"))) {
      throw new ConfigError(Failures.oneLine(source) + " does not have all parts of its map");
    }
  }

  static boolean isMap(JsonNode curve) {
    return curve.path("map").isObject();
  }

  /** The same for a file, which is not loaded. A damaged one is no map. */
  static boolean isMap(Path curve) {
    try (JsonParser parser = Json.LENIENT.createParser(curve.toFile())) {
      parser.nextToken();
      for (String key = parser.nextFieldName(); key != null; key = parser.nextFieldName()) {
        if (parser.nextToken() == JsonToken.START_OBJECT && key.equals("map")) {
          return true;
        }
        parser.skipChildren();
      }
      return false;
    } catch (IOException e) {
      return false;
    }
  }

  private static boolean isComplete(JsonNode map) {
    int cells = map.at("/xAxis/values").size() * map.at("/yAxis/values").size();
    return cells > 0
        && has(map, "title", "experiment", "metric", "unit", "better", "further", "marks")
        && !map.path("panels").isEmpty()
        && map.path("panels")
            .valueStream()
            .allMatch(
                panel ->
                    has(panel, "title", "first", "second", "further", "boundary")
                        && panel.path("cells").size() == cells
                        && panel
                            .path("cells")
                            .valueStream()
                            .allMatch(cell -> has(cell, "verdict")));
  }

  private static boolean has(JsonNode object, String... keys) {
    return Stream.of(keys).allMatch(object::hasNonNull);
  }

  /** The divisor of the size at which the cells were emulated. */
  private int scale() {
    return Math.max(1, saved.at("/sizing/scale").asInt(saved.at("/scale/search").asInt()));
  }

  @Override
  public Noted map(UnaryOperator<String> parameters) {
    List<String> notes = new ArrayList<>();
    saved.path("notes").forEach(note -> notes.add(note.asText()));
    if (scale() > 1) {
      notes.add("The cells were emulated at 1/%s of the size, and open so.".formatted(scale()));
    }
    return new Noted(map, evidence, notes, MapCsv.of(map, evidence.warnings()));
  }

  @Override
  public List<String> names(List<Value> place) {
    return place.stream().map(Value::name).toList();
  }

  @Override
  public ExperimentReader reader(List<String> names, long seed) {
    List<Value> lines =
        Stream.concat(
                Stream.of(map.panels().get(0).first()),
                map.panels().stream().map(RatioMap.Panel::second).distinct())
            .toList();
    Variant place =
        Axes.map(lines, map.xAxis(), map.yAxis(), map.further()).variants().stream()
            .filter(each -> each.names().equals(names))
            .findFirst()
            .orElseThrow(MapSource::noSuchCell);
    if (!saved.path("definition").isTextual()) {
      throw new ConfigError(
          "this map does not contain its experiment; run 'faultline curve' again");
    }
    ExperimentReader reader =
        FormerDefaults.ofStored(
            ExperimentReader.text(
                map.experiment(), StoredText.checked(saved.path("definition").asText())));
    for (Map.Entry<String, String> setting : place.settings().entrySet()) {
      reader = reader.set(StoredText.checked(setting.getKey(), setting.getValue()));
    }
    ExperimentReader seeded = reader.seed(seed);
    reader =
        GuardedReading.reader(
            folders,
            guard -> {
              seeded.traces().forEach(guard);
              return seeded;
            });
    return scale() == 1
        ? reader
        : ExperimentReader.text(
            map.experiment(), new Scaling(1.0 / scale()).of(reader.read()).render());
  }
}
