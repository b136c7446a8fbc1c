package io.faultline.app.serve;

import io.faultline.config.Experiment;
import io.faultline.config.grid.Axis.Value;
import io.faultline.study.fault.TypicalFault;
import io.faultline.study.fault.TypicalFault.Sign;
import io.faultline.study.map.MapFigure;
import io.faultline.study.map.RatioMap;
import io.faultline.study.map.RatioMap.Cell;
import io.faultline.study.map.RatioMap.Panel;
import io.faultline.study.metrics.LossCause;
import io.faultline.study.output.Unfinished;
import io.faultline.study.runs.ResultCache;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Draws a map for the page, and finds the runs and the fault that explain one of its cells. */
record MapJobs(Folders folders, Limits limits, Supplier<ResultCache> caches) {

  /**
   * A map as the page shows it. The first sentence is the answer.
   *
   * @param fitted the figure for the visitor's window, while {@code svg} is that for a file
   * @param cells their names, by their positions
   */
  record Drawn(
      List<String> sentences,
      String evidence,
      String fitted,
      String svg,
      String csv,
      Map<String, String> cells) {}

  /** A cell of a map. Its name stays the same when a sweep grows, but its position does not. */
  private record Place(RatioMap map, int ofPanel, Cell cell) {

    static Stream<Place> all(RatioMap map) {
      return IntStream.range(0, map.panels().size())
          .boxed()
          .flatMap(
              panel ->
                  map.panels().get(panel).cells().stream()
                      .map(cell -> new Place(map, panel, cell)));
    }

    Panel panel() {
      return map.panels().get(ofPanel);
    }

    String position() {
      return ofPanel + "." + cell.x() + "." + cell.y();
    }

    /** Its side and its two values, and then the further settings of its panel. */
    private List<String> names() {
      List<String> names =
          new ArrayList<>(
              List.of(
                  panel().second().name(),
                  map.xAxis().values().get(cell.x()).name(),
                  map.yAxis().values().get(cell.y()).name()));
      for (int i = 0; i < map.further().size(); i++) {
        names.add(map.further().get(i).name() + "=" + panel().further().get(i).name());
      }
      return names;
    }

    String name() {
      return Streams.json(names());
    }

    /** An axis that had one value is in no name, but it makes panels once it has a second. */
    boolean isMeantBy(String wanted) {
      if (!wanted.startsWith("[")) {
        return wanted.equals(position());
      }
      List<String> linked = StoredRuns.names(wanted);
      return linked.size() >= 3
          && linked.subList(0, 3).equals(names().subList(0, 3))
          && names().containsAll(linked);
    }
  }

  /**
   * A typical run of a cell.
   *
   * @param sentence what to see in the fault
   * @param context the cell's figures, and what the runs are
   * @param runs the parameters of run A, which is the first side, and of run B
   * @param cell its name
   * @param shown the run that has the fault
   * @param fault null if that run has no swap fault
   */
  record Example(
      String sentence,
      String context,
      List<Map<String, String>> runs,
      String cell,
      long seed,
      String shown,
      TypicalFault.@Nullable Found fault) {}

  static final int USUAL_COLUMNS = 4;

  private static final Pattern POSITION = Pattern.compile("\\d{1,4}(\\.\\d{1,4}){2}");
  private static final Pattern OF_TASK = Pattern.compile("tasks\\.([^.]+\\.[^.]+)\\.");

  Jobs.Job map(UnaryOperator<String> parameters, String inARow) {
    if (!inARow.matches("[1-9]")) {
      throw new Refusal(Refusal.WRONG, "columns must be a number from 1 to 9");
    }
    int panelsInARow = Integer.parseInt(inARow);
    return with(
        parameters,
        panelsInARow,
        source -> {
          MapSource.Noted noted = source.map(parameters);
          RatioMap map = noted.map();
          // The page and the figure both say how far a sweep is, so its answer can come first.
          Unfinished unfinished = noted.evidence().unfinished();
          List<String> sentences =
              Stream.of(
                      unfinished == null ? noted.evidence().warnings() : List.<String>of(),
                      List.of(String.join(" ", map.answer())),
                      Stream.ofNullable(unfinished).map(Unfinished::caveat).toList(),
                      noted.notes(),
                      map.grades())
                  .flatMap(List::stream)
                  .distinct()
                  .toList();
          Drawn drawn =
              new Drawn(
                  sentences,
                  noted.evidence().line(),
                  MapFigure.svg(map, noted.evidence(), panelsInARow),
                  MapFigure.svg(map, noted.evidence()),
                  noted.csv(),
                  Place.all(map).collect(Collectors.toMap(Place::position, Place::name)));
          return progress -> drawn;
        });
  }

  /** Takes the seed of a link, so that the link keeps its meaning when a sweep gets more seeds. */
  Jobs.Job cell(UnaryOperator<String> parameters, OptionalLong seed) {
    String wanted = parameters.apply("cell");
    if (!POSITION.matcher(wanted).matches() && !wanted.startsWith("[")) {
      throw new Refusal(
          Refusal.WRONG, "cell must be PANEL.X.Y, such as 0.2.1, or the name of a cell");
    }
    return with(
        parameters,
        USUAL_COLUMNS,
        source -> {
          RatioMap map = source.map(parameters).map();
          Place place =
              Place.all(map)
                  .filter(each -> each.isMeantBy(wanted))
                  .findFirst()
                  .orElseThrow(MapSource::noSuchCell);
          return example(parameters.apply("source"), source, place, seed);
        });
  }

  /** Saved results are read at once, so that a mistake is refused before any job starts. */
  private Jobs.Job with(
      UnaryOperator<String> parameters, int panelsInARow, Function<MapSource, Jobs.Job> job) {
    String source = parameters.apply("source");
    return ServedCurve.isSource(source, folders)
        ? new CurveJobs(limits, caches)
            .with(
                ServedCurve.of(source, folders),
                panelsInARow,
                curve -> job.apply(new CurveCells(source, curve, folders)))
        : job.apply(MapSource.of(source, folders));
  }

  private Jobs.Job example(String name, MapSource source, Place place, OptionalLong linked) {
    RatioMap map = place.map();
    Panel panel = place.panel();
    Cell cell = place.cell();
    Long typical = cell.typicalSeed();
    if (typical == null) {
      throw new Refusal(
          Refusal.WRONG, Objects.requireNonNullElse(cell.note(), "this cell has no runs"));
    }
    long seed = linked.orElse(typical);
    Value x = map.xAxis().values().get(cell.x());
    Value y = map.yAxis().values().get(cell.y());
    List<List<String>> sides =
        Stream.of(panel.first(), panel.second())
            .map(
                line ->
                    source.names(
                        Stream.concat(Stream.of(line, x, y), panel.further().stream()).toList()))
            .toList();
    boolean secondLoses = cell.verdict() == RatioMap.Verdict.SECOND_LOSES;
    IntFunction<Experiment> read =
        side -> {
          Experiment experiment = source.reader(sides.get(side), seed).read();
          limits.check(experiment);
          return experiment;
        };
    Experiment loser = read.apply(secondLoses ? 1 : 0);
    Experiment winner = cell.verdict().isLoss() ? read.apply(secondLoses ? 0 : 1) : loser;
    Matcher task = OF_TASK.matcher(map.metric());
    String context =
        "%s Run A is “%s” and run B is “%s”, both with the %sseed %s."
            .formatted(
                MapFigure.sentence(map, panel, cell),
                panel.first().name(),
                panel.second().name(),
                seed == typical ? "typical " : "",
                seed);
    List<Map<String, String>> runs =
        List.of(
            StoredRuns.parameters(name, sides.get(0), seed, panel.first().name()),
            StoredRuns.parameters(name, sides.get(1), seed, panel.second().name()));
    return progress -> {
      // A sweep need not have kept the counts from which a cause is derived.
      Optional<LossCause> replayed =
          cell.cause() == null && cell.verdict().isLoss()
              ? LossCause.replayed(map.metric(), loser, winner)
              : Optional.empty();
      LossCause cause = replayed.orElse(cell.cause());
      // Borrowed hits are the only cause that happens in the run of the winner.
      boolean ofWinner = cause == LossCause.BORROWED_HITS;
      String shown = secondLoses != ofWinner ? "B" : "A";
      Optional<TypicalFault.Found> fault =
          TypicalFault.of(
              ofWinner ? winner : loser, task.lookingAt() ? task.group(1) : "", signs(cause));
      String ofSeed =
          replayed
              .map(
                  found ->
                      " With this seed, the cause is “%s”: %s."
                          .formatted(found.label(), found.meaning()))
              .orElse("");
      String sentence =
          fault
              .map(found -> "Run " + shown + ": " + found.sentence())
              .orElse("Run " + shown + " has no swap fault to follow.");
      return new Example(
          sentence, context + ofSeed, runs, place.name(), seed, shown, fault.orElse(null));
    };
  }

  private static Set<Sign> signs(@Nullable LossCause cause) {
    return cause == null
        ? Set.of()
        : switch (cause) {
          case OVERWRITTEN_POSITION -> Set.of(Sign.OVERWRITTEN_POSITION, Sign.LOST_HIT);
          case SPENT_HITS -> Set.of(Sign.SPENT_HITS, Sign.LOST_HIT);
          case CHANGED_STATE -> Set.of(Sign.LOST_HIT);
          case SCATTERED_PAGES -> Set.of(Sign.FOREIGN_NEIGHBORS, Sign.DISTANT_SLOT);
          case BORROWED_HITS -> Set.of(Sign.BORROWED_HITS);
        };
  }
}
