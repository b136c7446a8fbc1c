package io.faultline.study.grade;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What became of a change on the nearest recorded machine and with the other CPU models. The
 * components are the keys of {@code repeats} in JSON.
 *
 * @param variant names the side among those of its comparison
 * @param change that of the comparison itself, as a share of the base
 * @param machines the nearest recorded one comes first; empty if the outcome is unknown
 * @param obstacle why the outcome is unknown; null if it is known
 */
public record Repeats(
    String variant,
    Outcome outcome,
    double change,
    List<Machine> machines,
    @Nullable String obstacle) {

  /** Whether every machine has the direction of the comparison. */
  public enum Outcome {
    HOLDS,
    DOES_NOT_HOLD,
    UNKNOWN;

    @JsonValue
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /**
   * One repeat of the comparison.
   *
   * @param scale the divisor of the size at which the comparison ran
   * @param agrees whether it has a clear change in the same direction
   */
  public record Machine(String cpuModel, int cpus, int scale, double change, boolean agrees) {}

  /** Copies the list. */
  public Repeats {
    machines = List.copyOf(machines);
  }

  /** The repeats of a change on all machines. */
  public static Repeats on(String variant, double change, List<Machine> machines) {
    boolean holds = machines.stream().allMatch(Machine::agrees);
    return new Repeats(
        variant, holds ? Outcome.HOLDS : Outcome.DOES_NOT_HOLD, change, machines, null);
  }

  /** A change that could not be repeated. The obstacle follows the word "because". */
  public static Repeats unknown(String variant, double change, String obstacle) {
    return new Repeats(variant, Outcome.UNKNOWN, change, List.of(), obstacle);
  }
}
