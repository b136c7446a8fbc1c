package io.faultline.validation.validate;

import java.util.List;

/**
 * What one setting contributes to the {@link Headline} figures. No error has a sign.
 *
 * @param times relative errors
 * @param somePoints errors of PSI some, in percentage points
 * @param fullPoints the same for PSI full
 * @param killsAgree one element for each comparison in which either side has a kill
 */
record SettingErrors(
    List<Double> times,
    List<Double> somePoints,
    List<Double> fullPoints,
    List<Boolean> killsAgree) {

  static final SettingErrors NONE = new SettingErrors(List.of(), List.of(), List.of(), List.of());

  /** The errors of the emulator. */
  static SettingErrors of(TimedComparison row) {
    PressureComparison pressure = row.pressure();
    return new SettingErrors(
        row.errors().boxed().toList(),
        pressure == null ? List.of() : List.of(Math.abs(pressure.some().errorPoints())),
        pressure == null ? List.of() : List.of(Math.abs(pressure.full().errorPoints())),
        row.hasKills() ? List.of(row.killsAgree()) : List.of());
  }
}
