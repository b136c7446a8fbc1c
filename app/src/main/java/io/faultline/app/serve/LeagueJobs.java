package io.faultline.app.serve;

import io.faultline.config.Experiment;
import io.faultline.study.league.League;
import io.faultline.study.league.League.Standing;
import io.faultline.study.league.LeagueCsv;
import io.faultline.study.league.LeagueFigure;
import io.faultline.study.league.LeagueText;
import io.faultline.study.output.Evidence;
import io.faultline.study.output.Figures;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Draws a league for the page, and finds the runs and the moment that explain one of its dots. */
record LeagueJobs(Folders folders, Limits limits) {

  /** A league as the page shows it. The first sentence is the answer. */
  record Drawn(List<String> sentences, String evidence, League league, String svg, String csv) {}

  /**
   * The two runs of a dot.
   *
   * @param runs the parameters of run A, which is the baseline, and of run B
   * @param range null for the whole runs
   */
  record Example(
      String sentence,
      String context,
      List<Map<String, String>> runs,
      long seed,
      Moment.@Nullable Range range) {}

  Drawn league(String source) {
    LeagueSource ranked = LeagueSource.of(source, folders);
    League league = ranked.league();
    Evidence evidence = ranked.evidence();
    List<String> warnings = evidence.warnings();
    return new Drawn(
        Stream.of(
                List.of(new LeagueText(league).answer()), warnings, league.notes(), ranked.grades())
            .flatMap(List::stream)
            .toList(),
        evidence.line(),
        league,
        LeagueFigure.svg(league, warnings),
        LeagueCsv.of(league, warnings));
  }

  /** Takes the seed of a link, so that the link keeps its meaning when a sweep gets more seeds. */
  Jobs.Job dot(String source, String workload, String variant, OptionalLong linked) {
    LeagueSource ranked = LeagueSource.of(source, folders);
    League league = ranked.league();
    Supplier<Refusal> missing =
        () ->
            new Refusal(Refusal.UNKNOWN, "the league has no such dot; choose one from its figure");
    Standing standing =
        league.standings().stream()
            .filter(each -> each.name().equals(variant) && each.variant() != null)
            .findFirst()
            .orElseThrow(missing);
    double ratio =
        standing.results().stream()
            .filter(each -> each.workload().equals(workload))
            .flatMap(each -> Stream.ofNullable(each.ratio()))
            .findFirst()
            .orElseThrow(missing);
    LeagueSource.Dot dot = ranked.dot(workload, Objects.requireNonNull(standing.variant()));
    long seed = linked.orElse(dot.seed());
    List<Experiment> sides =
        dot.sides().stream().map(names -> ranked.reader(names, seed).read()).toList();
    sides.forEach(limits::check);
    List<Map<String, String>> runs =
        List.of(
            StoredRuns.parameters(source, dot.sides().get(0), seed, league.baseline()),
            StoredRuns.parameters(source, dot.sides().get(1), seed, variant));
    String context =
        "On %s, “%s” scores %s against “%s”. Run A is “%s” and run B is “%s”, both with seed %s."
            .formatted(
                workload,
                variant,
                Figures.decimal(ratio, 2),
                league.baseline(),
                league.baseline(),
                variant,
                seed);
    return progress -> {
      Optional<Moment> moment = Moment.of(sides.get(0), sides.get(1), ratio > 1);
      return new Example(
          moment
              .map(Moment::sentence)
              .orElse("The runs have no task in common that made an access."),
          moment.map(found -> found.detail() + " ").orElse("") + context,
          runs,
          seed,
          moment.map(Moment::range).orElse(null));
    };
  }
}
