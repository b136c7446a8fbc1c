package io.faultline.app.serve;

import io.faultline.config.grid.Axis.Value;
import io.faultline.study.map.RatioMap;
import io.faultline.study.output.Evidence;
import io.faultline.study.output.Failures;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;

/** Results that make a map, with the experiments behind its cells. */
interface MapSource extends StoredRuns {

  /**
   * A map with what a reader must know of its runs.
   *
   * @param notes follow the map's own sentences
   */
  record Noted(RatioMap map, Evidence evidence, List<String> notes, String csv) {}

  /** The results in a served directory, or those of a curve that has been computed. */
  static MapSource of(String source, Folders folders) {
    if (ServedCurve.isSource(source, folders)) {
      return CurveJobs.computed(ServedCurve.of(source, folders))
          .map(curve -> new CurveCells(source, curve, folders))
          .orElseThrow(() -> new Refusal(Refusal.UNKNOWN, "open the map first, and choose a cell"));
    }
    Path directory = folders.path(source);
    Folders.Work work = folders.workIn(directory).orElseThrow(() -> none(source));
    return switch (work) {
      case SWEEP, UNFINISHED -> new SweepCells(folders.sweep(source), folders);
      case CURVE -> {
        Path file = folders.checked(directory.resolve(work.file));
        FinishedWork.checkSize(file);
        yield new CurveCells(source, FinishedWork.json(file), folders);
      }
      default -> throw none(source);
    };
  }

  static Refusal none(String source) {
    return new Refusal(Refusal.WRONG, Failures.oneLine(source) + " contains no map and no sweep");
  }

  static Refusal noSuchCell() {
    return new Refusal(Refusal.UNKNOWN, "the map has no such cell; choose one from the map");
  }

  /** The map, given the required parameters of a request. */
  Noted map(UnaryOperator<String> parameters);

  /** Names one side of a cell in a way that stays valid when a sweep grows. */
  List<String> names(List<Value> place);
}
