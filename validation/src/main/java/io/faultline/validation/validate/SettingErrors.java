package io.faultline.validation.validate;

import io.faultline.study.grade.Grading;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;

/**
 * What one setting contributes to the {@link Headline} figures. No error has a sign.
 *
 * @param times relative errors
 * @param longTimes those of the {@link #isLong long} times
 * @param somePoints errors of PSI some, in percentage points
 * @param fullPoints the same for PSI full
 * @param killsAgree one element for each comparison in which either side has a kill
 */
record SettingErrors(
    List<Double> times,
    List<Double> longTimes,
    List<Double> somePoints,
    List<Double> fullPoints,
    List<Boolean> killsAgree) {

  static final SettingErrors NONE =
      new SettingErrors(List.of(), List.of(), List.of(), List.of(), List.of());

  /** Whether the recorded mean of a time is long enough for a firm verdict. */
  static boolean isLong(List<TimedOutcome> recorded, String name) {
    return StatUtils.mean(TimedOutcome.values(recorded, run -> run.nanos().get(name)))
        >= Grading.LONG_MILLIS * 1e6;
  }

  /** The errors of the emulator. */
  static SettingErrors of(TimedComparison row) {
    PressureComparison pressure = row.pressure();
    return new SettingErrors(
        row.errors().boxed().toList(),
        row.processes().stream()
            .filter(each -> isLong(row.recordedRuns(), each.name()))
            .flatMap(each -> Stream.ofNullable(each.error()))
            .map(Math::abs)
            .toList(),
        pressure == null ? List.of() : List.of(Math.abs(pressure.some().errorPoints())),
        pressure == null ? List.of() : List.of(Math.abs(pressure.full().errorPoints())),
        row.hasKills() ? List.of(row.killsAgree()) : List.of());
  }
}
