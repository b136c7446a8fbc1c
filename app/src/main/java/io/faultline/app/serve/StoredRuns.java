package io.faultline.app.serve;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.faultline.config.ExperimentReader;
import io.faultline.study.output.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Results whose runs can be repeated. A request names such a run by the parameter {@code cell},
 * which is a JSON list of some names and then the seed.
 */
interface StoredRuns {

  /** The experiment that has these names. It reads no file outside the served ones. */
  ExperimentReader reader(List<String> names, long seed);

  /** The experiment of a request with that parameter. */
  static ExperimentReader reader(String source, String cell, Folders folders) {
    List<String> all = names(cell);
    String seed = all.isEmpty() ? "" : all.remove(all.size() - 1);
    if (!seed.matches("-?[0-9]{1,18}")) {
      throw MapSource.noSuchCell();
    }
    StoredRuns runs =
        !ServedCurve.isSource(source, folders)
                && folders.workIn(folders.path(source)).equals(Optional.of(Folders.Work.SUITE))
            ? new ComparedLeague(folders.path(source), folders)
            : MapSource.of(source, folders);
    return runs.reader(all, Long.parseLong(seed));
  }

  /** The elements of a JSON list. */
  static List<String> names(String list) {
    List<String> all = new ArrayList<>();
    try {
      Json.STRICT.readTree(list).forEach(name -> all.add(name.asText()));
    } catch (JsonProcessingException e) {
      throw MapSource.noSuchCell();
    }
    return all;
  }

  /**
   * The parameters of a request for one run.
   *
   * @param side what the page and its files call the run
   */
  static Map<String, String> parameters(String source, List<String> names, long seed, String side) {
    List<String> all = new ArrayList<>(names);
    all.add(String.valueOf(seed));
    return new TreeMap<>(Map.of("source", source, "cell", Streams.json(all), "side", side));
  }
}
