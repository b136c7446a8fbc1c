package io.faultline.validation.measure;

import com.fasterxml.jackson.databind.JsonNode;
import io.faultline.config.Percentiles;
import io.faultline.device.LatencyDistribution.Percentile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The latency percentiles of a job, in microseconds. A direction without usable ones is empty. */
public record FioLatencies(List<Percentile> reads, List<Percentile> writes) {

  static final FioLatencies NONE = new FioLatencies(List.of(), List.of());

  static FioLatencies of(JsonNode read, JsonNode write) {
    return new FioLatencies(percentiles(read), percentiles(write));
  }

  public List<Percentile> of(boolean write) {
    return write ? writes : reads;
  }

  /** Before version 3, fio reports microseconds, and its keys have no suffix. */
  private static List<Percentile> percentiles(JsonNode direction) {
    boolean nanos = direction.has("clat_ns") || direction.has("lat_ns");
    String suffix = nanos ? "_ns" : "";
    JsonNode table = direction.path("lat" + suffix).path("percentile");
    double submission = 0;
    if (table.isEmpty()) {
      table = direction.path("clat" + suffix).path("percentile");
      double mean = direction.path("slat" + suffix).path("mean").asDouble();
      submission = mean > 0 ? mean : 0;
    }
    List<Percentile> all = new ArrayList<>();
    for (Map.Entry<String, JsonNode> entry : table.properties()) {
      // Old versions fill the table up with "0.00": 0.
      if (entry.getKey().matches("\\d{1,3}(\\.\\d{1,9})?") && entry.getValue().asDouble() > 0) {
        double micros = (submission + entry.getValue().asDouble()) / (nanos ? 1000 : 1);
        all.add(new Percentile(Double.parseDouble(entry.getKey()), Math.round(10 * micros) / 10.0));
      }
    }
    all.sort(Comparator.comparingDouble(Percentile::percent));
    return Percentiles.problem(all).isEmpty() && coversBothHalves(all)
        ? List.copyOf(all)
        : List.of();
  }

  /** A list such as 99:99.9 says nothing about most requests. */
  private static boolean coversBothHalves(List<Percentile> all) {
    return all.get(0).percent() <= 50 && all.get(all.size() - 1).percent() >= 90;
  }
}
