package io.faultline.app.serve;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import io.faultline.config.ConfigError;
import io.faultline.config.ExperimentReader;
import io.faultline.study.league.League;
import io.faultline.study.league.LeagueExperiments;
import io.faultline.study.output.Evidence;
import io.faultline.study.output.Failures;
import io.faultline.study.output.Json;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The league that {@code compare} has saved. A run's names are its workload and its side's index.
 */
final class ComparedLeague implements LeagueSource {

  private final Path directory;
  private final Folders folders;
  private final Map<String, JsonNode> read = new HashMap<>();

  ComparedLeague(Path directory, Folders folders) {
    this.directory = directory;
    this.folders = folders;
  }

  private JsonNode json(String name) {
    return read.computeIfAbsent(
        name,
        first -> {
          Path file = folders.checked(directory.resolve(name));
          FinishedWork.checkSize(file);
          return FinishedWork.json(file);
        });
  }

  private <T> T part(ObjectReader reader, String key, Class<T> type) {
    JsonNode part = json(Folders.Work.SUITE.file).path(key);
    if (!part.isObject()) {
      throw LeagueSource.none(directory.toString());
    }
    try {
      return reader.treeToValue(part, type);
    } catch (JsonProcessingException e) {
      throw new ConfigError(Failures.oneLine(directory + " does not contain a valid league"), e);
    }
  }

  @Override
  public League league() {
    League league =
        part(
            Json.LENIENT.reader().with(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES),
            "league",
            League.class);
    if (league.standings().size() < 2
        || league.standings().stream().noneMatch(each -> each.variant() == null)) {
      throw new ConfigError(Failures.oneLine(directory + " does not have all rows of its league"));
    }
    return league;
  }

  @Override
  public Evidence evidence() {
    return part(Json.LENIENT.reader(), "evidence", Evidence.class);
  }

  @Override
  public List<String> grades() {
    return json(Folders.Work.SUITE.file)
        .path("grades")
        .valueStream()
        .map(JsonNode::asText)
        .toList();
  }

  @Override
  public Dot dot(String workload, int variant) {
    double[] changes =
        json(Folders.Work.SUITE.file)
            .path("rows")
            .valueStream()
            .filter(
                row ->
                    row.path("workload").asText().equals(workload)
                        && row.path("variant").asInt() == variant)
            .limit(1)
            .flatMap(row -> row.path("changes").valueStream())
            .mapToDouble(JsonNode::asDouble)
            .toArray();
    List<String> base = List.of(workload, "0");
    return new Dot(
        List.of(base, List.of(workload, String.valueOf(variant + 1))),
        stored(base).read().seed() + LeagueSource.typical(changes));
  }

  @Override
  public ExperimentReader reader(List<String> names, long seed) {
    ExperimentReader stored = stored(names);
    return ExperimentReader.text(stored.name(), stored.read().reseeded(seed).render());
  }

  private ExperimentReader stored(List<String> names) {
    if (!folders.isInside(directory.resolve(LeagueExperiments.FILE))) {
      throw new ConfigError(
          Failures.oneLine(directory + " has no " + LeagueExperiments.FILE)
              + "; repeat 'faultline compare' with --out, or open the league's sweep");
    }
    if (names.size() != 2 || !names.get(1).matches("[0-9]{1,6}")) {
      throw MapSource.noSuchCell();
    }
    JsonNode text =
        json(LeagueExperiments.FILE)
            .path("experiments")
            .path(names.get(0))
            .path(Integer.parseInt(names.get(1)));
    if (!text.isTextual()) {
      throw new Refusal(Refusal.UNKNOWN, LeagueExperiments.FILE + " does not have this run");
    }
    return GuardedReading.reader(
        folders,
        guard ->
            ExperimentReader.unsaved(
                Path.of(names.get(0).replaceAll("\\p{Cntrl}|/", "-")), text.asText(), guard));
  }
}
