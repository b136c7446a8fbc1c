package io.faultline.app.serve;

import com.fasterxml.jackson.databind.JsonNode;
import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.study.curve.CurveStudy;
import io.faultline.study.map.MapFigure;
import io.faultline.study.runs.ResultCache;
import io.faultline.study.runs.Runner;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes the runs of a curve when somebody first asks for it, and keeps the last results. */
record CurveJobs(Limits limits, Supplier<ResultCache> caches) {

  /**
   * How far a curve is.
   *
   * @param share of its runs that have started
   * @param figure the map so far; null for lines
   */
  record Growth(double share, @Nullable String figure) {}

  private static final int MOST_KEPT = 32;

  /** The JSON output of {@code curve} by {@link ServedCurve#version}. */
  private static final Map<String, JsonNode> COMPUTED = new LinkedHashMap<>(16, 0.75f, true);

  static Optional<JsonNode> computed(ServedCurve curve) {
    String version = curve.version();
    synchronized (COMPUTED) {
      return Optional.ofNullable(COMPUTED.get(version));
    }
  }

  private static void keep(String version, JsonNode result) {
    synchronized (COMPUTED) {
      COMPUTED.put(version, result);
      if (COMPUTED.size() > MOST_KEPT) {
        COMPUTED.remove(COMPUTED.keySet().iterator().next());
      }
    }
  }

  /** A job that needs the results of a curve. Until they are there, its progress is a growth. */
  Jobs.Job with(ServedCurve curve, int panelsInARow, Function<JsonNode, Jobs.Job> next) {
    return computed(curve).map(next).orElseGet(() -> computing(curve, panelsInARow, next));
  }

  private Jobs.Job computing(
      ServedCurve curve, int panelsInARow, Function<JsonNode, Jobs.Job> next) {
    String version = curve.version();
    return new Jobs.Job() {
      @Override
      public int machines() {
        return limits.runsOfStudy();
      }

      @Override
      public Object run(Consumer<Object> progress) {
        JsonNode result = Jobs.await(() -> compute(curve, panelsInARow, progress));
        keep(version, result);
        return next.apply(result).run(progress);
      }
    };
  }

  /** Only a run shows how far a study has scaled it. A runner passes on only a ConfigError. */
  private void check(Experiment experiment) {
    try {
      limits.check(experiment, "curve");
    } catch (Refusal refusal) {
      throw new ConfigError(String.valueOf(refusal.getMessage()), refusal);
    }
  }

  private JsonNode compute(ServedCurve curve, int panelsInARow, Consumer<Object> progress)
      throws InterruptedException {
    AtomicLong started = new AtomicLong();
    AtomicLong all = new AtomicLong(Long.MAX_VALUE);
    DoubleSupplier share = () -> Math.min(1, (double) started.get() / all.get());
    Runner runner =
        Runner.within(
            limits.runsOfStudy(),
            experiment -> {
              check(experiment);
              started.incrementAndGet();
              if (!curve.plan().isMap()) {
                progress.accept(new Growth(share.getAsDouble(), null));
              }
            });
    try (ResultCache cache = caches.get()) {
      CurveStudy study = new CurveStudy(curve.plan(), curve.experiment(), runner.caching(cache));
      all.set(study.runs().work());
      study.showGrowing(
          sofar ->
              progress.accept(
                  new Growth(
                      share.getAsDouble(),
                      MapFigure.svg(sofar.map(), sofar.evidence(), panelsInARow))));
      return Streams.tree(study.run().json());
    }
  }
}
