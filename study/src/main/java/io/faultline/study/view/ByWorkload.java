package io.faultline.study.view;

import io.faultline.config.grid.Axes;
import io.faultline.config.grid.Axis;
import io.faultline.config.sweep.SweepSpec;
import io.faultline.config.sweep.Variants;
import io.faultline.study.league.League;
import io.faultline.study.measure.Measurements;
import io.faultline.study.measure.WorkloadRuns;
import io.faultline.study.measure.WorkloadRuns.Side;
import io.faultline.study.table.Along;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A base against its variants, workload by workload, in the {@link View} of any format.
 *
 * @param along if given, only this axis has variants, and the others name the workloads
 */
public record ByWorkload(@Nullable Along along) implements Layout {

  @Override
  public Printout of(Measurements measured, Audience audience) {
    Measurements arranged = arranged(measured);
    List<String> asides = new ArrayList<>();
    if (audience.format() == Format.CSV) { // It has no place for sentences.
      Stream.ofNullable(measured.sizing()).forEach(sizing -> asides.addAll(sizing.sentences()));
      asides.addAll(measured.idleSettings());
    }
    return new Printout(
        audience.format().view.print(arranged, audience),
        asides,
        () -> PatchViews.files(arranged, audience));
  }

  /** Only the table and the figure of the league; empty if there is none. */
  public Optional<Map<String, String>> leagueFiles(Measurements measured) {
    return League.of(arranged(measured)).map(league -> PatchViews.files(league, measured));
  }

  /** The runs with a side for each variant in each workload. */
  public Measurements arranged(Measurements measured) {
    return along != null || variesExperiment(measured.axes()) ? regrouped(measured) : measured;
  }

  /** Whether a sweep with these axes is judged by its times, in this layout. */
  public static boolean suits(Axes axes) {
    return variesExperiment(axes)
        || axes.all().stream().map(Axis::name).anyMatch(Variants.AXIS::equals);
  }

  /** Whether the workloads are an axis, as they are in a sweep. */
  private static boolean variesExperiment(Axes axes) {
    return axes.all().stream().anyMatch(ByWorkload::isOfWorkloads);
  }

  /** Whether there is a variant to compare with the base. */
  public boolean hasVariant(Axes axes) {
    return along != null
        || axes.all().stream().anyMatch(axis -> !isOfWorkloads(axis) && axis.size() > 1);
  }

  private static boolean isOfWorkloads(Axis axis) {
    return axis.name().equals(SweepSpec.EXPERIMENT);
  }

  /** Sorts the combinations of the axes by workload and variant. The first variant is the base. */
  private Measurements regrouped(Measurements measured) {
    Set<Map<String, String>> variants = new LinkedHashSet<>();
    if (along != null) {
      variants.add(along.baseline());
    }
    Map<String, Map<Map<String, String>, Side>> byWorkload = new LinkedHashMap<>();
    for (Side side : measured.first().sides()) {
      Map<String, String> variant = variant(side.settings());
      variants.add(variant);
      byWorkload
          .computeIfAbsent(
              workload(side.settings(), measured.first().name()), first -> new LinkedHashMap<>())
          .put(variant, side);
    }
    Measurements.Stored stored = measured.stored();
    List<String> heldOut = stored == null ? List.of() : stored.heldOut();
    List<WorkloadRuns> workloads = new ArrayList<>();
    byWorkload.forEach(
        (name, sides) -> {
          Map<String, String> place = sides.values().iterator().next().settings();
          workloads.add(
              new WorkloadRuns(
                  name,
                  variants.stream()
                      .map(each -> sides.getOrDefault(each, Side.missing(each)).named(each))
                      .toList(),
                  place,
                  heldOut.contains(place.getOrDefault(SweepSpec.EXPERIMENT, ""))));
        });
    return measured.arranged(workloads);
  }

  private Map<String, String> variant(Map<String, String> settings) {
    Map<String, String> variant = new LinkedHashMap<>(settings);
    variant
        .keySet()
        .removeIf(
            key -> along == null ? key.equals(SweepSpec.EXPERIMENT) : !key.equals(along.axis()));
    return variant;
  }

  private String workload(Map<String, String> settings, String otherwise) {
    if (along == null) {
      return settings.getOrDefault(SweepSpec.EXPERIMENT, otherwise);
    }
    return settings.size() == 1 ? otherwise : along.place(settings);
  }
}
