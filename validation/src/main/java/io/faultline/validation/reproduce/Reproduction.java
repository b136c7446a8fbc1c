package io.faultline.validation.reproduce;

import java.util.List;
import java.util.Optional;

/** A published table that the emulator is held against. */
public interface Reproduction {

  /** What it is called on the command line. */
  String name();

  /** What it shows, in one sentence without a full stop, and who measured it. */
  String description();

  /**
   * Every published figure that is emulated, the first column first.
   *
   * @param scale of the runs; what grows with the number of pages is to be multiplied back, so that
   *     it can stand beside what was published
   */
  List<Cell> cells(Scale scale);

  /** The published distributions whose counts the cells are, if they are. */
  default List<Distribution> distributions() {
    return List.of();
  }

  /** The label of the figures: {@code published}, or {@code recorded} for Faultline's own. */
  default String origin() {
    return "published";
  }

  /** Whether all figures are percentages, whose errors are then printed in points. */
  default boolean isInPercent() {
    return false;
  }

  /** What a reader should know of the figures: one sentence each. */
  default List<String> remarks() {
    return List.of();
  }

  /** What a reader should know only if the table is scaled, in full sentences. */
  default List<String> scaleNotes() {
    return List.of();
  }

  /** The scale at which the claims take at most three minutes on two cores; 1 if none is named. */
  default int quickScale() {
    return 1;
  }

  /** How it is drawn. */
  ChartStyle chart();

  /** How its parameters are found; empty if it has none. */
  default Optional<Calibration> calibration() {
    return Optional.empty();
  }
}
