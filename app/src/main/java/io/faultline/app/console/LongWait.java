package io.faultline.app.console;

import static java.util.concurrent.TimeUnit.MINUTES;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import picocli.CommandLine.ParseResult;

/** Says once for a command that it will take long, and which of its options would shorten it. */
public final class LongWait {

  private static final long LONG_NANOS = 30_000_000_000L;

  /** With less time left, starting again would not pay. */
  private static final long WORTH_NANOS = 10_000_000_000L;

  private static final long BUDGET_MINUTES = 2;

  private static final String BUDGET = "--budget";
  private static final String SCALE = "--scale";
  private static final String SEEDS = "--seeds";
  private static final String PART = "--part";
  private static final String JOIN = "--join";

  /** With one of these, the user has already divided the work. */
  private static final List<String> ENOUGH = List.of(PART, JOIN);

  private static final Map<String, List<String>> OPTIONS =
      Map.of(
          "run", List.of(SCALE),
          "compare", List.of(BUDGET, SCALE),
          "curve", List.of(BUDGET, SCALE),
          "advise", List.of(SCALE, SEEDS),
          "bisect", List.of(SCALE, SEEDS),
          "reproduce", List.of(SCALE),
          "calibrate", List.of(SCALE),
          "search", List.of("--workloads", SEEDS),
          "sweep", List.of(PART, JOIN),
          "validate", List.of("--rows"));

  private static volatile LongWait ofProcess = new LongWait(List.of());

  /** A divisor that was given may still leave the work long. */
  private static final String LARGER_SCALE = "a larger " + SCALE;

  private final List<String> options;
  private boolean said;

  LongWait(List<String> options) {
    this.options = options;
  }

  /** A command begins in this process. */
  public static void begin(ParseResult command) {
    ofProcess = of(command);
  }

  static LongWait announced() {
    LongWait wait = new LongWait(List.of());
    wait.said = true;
    return wait;
  }

  static LongWait current() {
    return ofProcess;
  }

  /**
   * Leaves out the options that were given, except the scale, and all of them after one of {@link
   * #ENOUGH}.
   */
  static LongWait of(ParseResult command) {
    LongWait wait =
        new LongWait(
            shortening(command).stream()
                .filter(option -> command.commandSpec().findOption(option) != null)
                .map(
                    option ->
                        option.equals(SCALE) && command.hasMatchedOption(SCALE)
                            ? LARGER_SCALE
                            : option)
                .filter(option -> !command.hasMatchedOption(option))
                .filter(option -> ENOUGH.stream().noneMatch(command::hasMatchedOption))
                .toList());
    // A budget has stated the time already, and an early estimate could only contradict it.
    wait.said = command.hasMatchedOption(BUDGET);
    return wait;
  }

  /** A search that names workloads is a tuning. */
  private static List<String> shortening(ParseResult command) {
    String name = command.commandSpec().name();
    return name.equals("search") && !command.matchedPositionals().isEmpty()
        ? List.of("--candidates")
        : OPTIONS.getOrDefault(name, List.of());
  }

  /**
   * The sentence, if it is due now.
   *
   * @param work what the estimate is for, such as "40 runs"
   * @param scale the value to suggest for {@code --scale}, if one is known to suit
   */
  synchronized Optional<String> sentence(
      String work, long elapsedNanos, Estimate left, OptionalInt scale) {
    Estimate whole = left.plus(elapsedNanos);
    if (said || whole.nanos() < LONG_NANOS || left.nanos() < WORTH_NANOS) {
      return Optional.empty();
    }
    said = true;
    boolean overBudget = whole.nanos() > MINUTES.toNanos(BUDGET_MINUTES);
    List<String> ways =
        options.stream()
            .filter(option -> overBudget || !option.equals(BUDGET))
            .map(option -> way(option, scale))
            .toList();
    return Optional.of(
        work
            + " will take "
            + whole.inWords()
            + (ways.isEmpty() ? "" : "; for a quicker answer, use " + String.join(" or ", ways))
            + ".");
  }

  private static String way(String option, OptionalInt scale) {
    return switch (option) {
      case BUDGET -> BUDGET + " " + BUDGET_MINUTES + "m";
      case SCALE -> SCALE + " " + (scale.isPresent() ? String.valueOf(scale.getAsInt()) : "N");
      case PART -> "several machines with " + PART;
      case JOIN, LARGER_SCALE -> option;
      default -> "fewer " + option;
    };
  }
}
