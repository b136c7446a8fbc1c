package io.faultline.app.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.sweep.SweepAxis;
import io.faultline.config.sweep.SweepSpec;
import io.faultline.study.compare.MapLayout.Place;
import io.faultline.sweep.results.SweepDirectory;
import io.faultline.sweep.results.SweepEvidence;
import io.faultline.sweep.results.SweepMap;
import io.faultline.sweep.results.SweepReport;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** The maps of a finished sweep. Its status file has the definition of its runs. */
record SweepCells(Path results, Folders folders) implements MapSource {

  @Override
  public Noted map(UnaryOperator<String> parameters) {
    SweepMap drawn =
        SweepMap.of(
            new SweepReport(FinishedWork.stored(results)),
            String.valueOf(results.resolveSibling("")),
            parameters.apply("x"),
            parameters.apply("y"),
            parameters.apply("along") + "=" + parameters.apply("baseline"),
            parameters.apply("metric"));
    return new Noted(drawn.map(), drawn.evidence(), drawn.notes(), drawn.csv());
  }

  @Override
  public List<String> names(Place place) {
    Map<String, String> settings = place.settings();
    return definition().axes().stream()
        .map(axis -> settings.getOrDefault(axis.key(), SweepAxis.plain(axis.values().get(0))))
        .toList();
  }

  @Override
  public ExperimentReader reader(List<String> names, long seed) {
    SweepSpec spec = definition();
    if (names.size() != spec.axes().size()) {
      throw MapSource.noSuchCell();
    }
    int point = 0;
    int runsOfValue = spec.points();
    for (int i = 0; i < names.size(); i++) {
      List<String> values = spec.axes().get(i).values();
      int index = values.stream().map(SweepAxis::plain).toList().indexOf(names.get(i));
      if (index < 0) {
        throw MapSource.noSuchCell();
      }
      runsOfValue /= values.size();
      point += index * runsOfValue;
    }
    spec.traces().forEach(folders::guard);
    Experiment experiment = spec.experiment(spec.point(point)).reseeded(seed);
    return ExperimentReader.text(experiment.name(), experiment.render());
  }

  private SweepSpec definition() {
    Path status = results.resolveSibling(SweepDirectory.STATUS);
    if (Files.isRegularFile(status, LinkOption.NOFOLLOW_LINKS)) {
      FinishedWork.checkSize(status);
      if (FinishedWork.json(status).get(SweepEvidence.DEFINITION) instanceof ObjectNode stored) {
        check(stored);
        return SweepSpec.parse(stored.toString());
      }
    }
    throw new ConfigError(
        "%s does not contain the sweep's experiment, as in release 0.5.0 and earlier; run the sweep again with --fresh"
            .formatted(status));
  }

  private static void check(JsonNode stored) {
    if (stored.isTextual()) {
      StoredText.checked(stored.asText());
    }
    stored.forEach(SweepCells::check);
  }
}
