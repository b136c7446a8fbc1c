package io.faultline.sweep.results;

import static io.faultline.study.output.Evidence.UNKNOWN;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.faultline.config.ConfigError;
import io.faultline.config.sweep.SweepPoint;
import io.faultline.config.sweep.SweepSpec;
import io.faultline.study.output.Evidence;
import io.faultline.study.output.Json;
import io.faultline.study.runs.CheckedReplays;
import io.faultline.sweep.SweepStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Keeps the evidence of a finished sweep in its status file, because the rows do not tell it. */
public final class SweepEvidence {

  private static final String KEY = "evidence";
  private static final String PARTS = "partsSha256";
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /**
   * These axes change neither the tasks, the CPUs, their model nor the release, so one value of
   * each is read.
   */
  private static final Pattern TUNING =
      Pattern.compile(
          "(vm|readahead|zswap|devices|swap|groups|jitter)\\b.*|machine\\.(?!cpus|cpu\\.model|cpu$).*");

  private SweepEvidence() {}

  /**
   * The evidence is unknown if the file is missing or damaged, or if an earlier version wrote it.
   */
  public static Evidence storedIn(Path status) {
    try {
      JsonNode stored = MAPPER.readTree(status.toFile()).path(KEY);
      return stored.hasNonNull("workload") ? MAPPER.treeToValue(stored, Evidence.class) : UNKNOWN;
    } catch (IOException e) {
      return UNKNOWN;
    }
  }

  /** Whether the file has the evidence, which is the last thing that a sweep writes. */
  public static boolean isIn(Path status) {
    try {
      return MAPPER.readTree(status.toFile()).has(KEY);
    } catch (IOException e) {
      return false;
    }
  }

  /** The checksum of the merged parts. It is empty if a release up to 0.3.0 merged them. */
  public static String partsIn(Path status) throws IOException {
    return MAPPER.readTree(status.toFile()).path(PARTS).asText();
  }

  /** The text of the status file of a finished sweep. */
  static String finished(SweepStatus status, SweepSpec spec, String parts) throws IOException {
    ObjectNode content =
        MAPPER.readValue(Json.text(status), ObjectNode.class).putPOJO(KEY, of(spec));
    return Json.text(parts.isEmpty() ? content : content.put(PARTS, parts));
  }

  private static Evidence of(SweepSpec spec) {
    int seeds = Math.max(1, spec.seeds().size());
    List<Integer> axes =
        IntStream.range(0, spec.axes().size())
            .filter(axis -> !TUNING.matcher(spec.axes().get(axis).key()).matches())
            .boxed()
            .toList();
    Map<List<String>, Evidence> found = new LinkedHashMap<>();
    for (int number = 0;
        number < spec.points();
        number += seeds * Math.max(1, spec.interleavings().size())) {
      SweepPoint point = spec.point(number);
      try {
        found.computeIfAbsent(
            axes.stream().map(point.values()::get).toList(),
            values -> CheckedReplays.evidence(spec.experiment(point)));
      } catch (ConfigError refused) {
        // A refused combination has no results, and its rows say why.
      }
    }
    return found.values().stream().reduce(Evidence::and).orElse(UNKNOWN).withSeeds(seeds);
  }
}
