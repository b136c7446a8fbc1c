package io.faultline.config;

import com.typesafe.config.Config;
import io.faultline.config.hocon.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Where threads are held in the measured phase. Each continues when no other thread can.
 *
 * @param unmarked whether its text lacks the mark {@code v2:}, as those of the releases up to 0.6
 *     do. Such a schedule starts the threads by their names, and has the {@link FormerDefaults}.
 */
public record Schedule(List<Hold> holds, boolean unmarked) {

  /** No thread is held. */
  public static final Schedule NONE = new Schedule(List.of());

  static final String KEY = "schedule";

  private static final String MARK = "v2:";
  private static final int MOST_HOLDS = 1000;
  private static final String FORM =
      "none, or holds such as v2:p.a/swapin_readahead/3, counted from 1 and separated by spaces";
  private static final Pattern HOLD = Pattern.compile("([^/]+)/([^/]+)(?:/([1-9][0-9]{0,8}))?");

  /**
   * One hold.
   *
   * @param thread its name, such as {@code p1.seq} or {@code kswapd}
   * @param arrival which of the thread's arrivals at the point it is, counted from 1
   */
  public record Hold(String thread, PointName at, int arrival) {
    @Override
    public String toString() {
      return thread + "/" + at + "/" + arrival;
    }
  }

  /** Copies the list. */
  public Schedule {
    holds = List.copyOf(holds);
  }

  /** Holds in the run that an experiment makes without them. */
  public Schedule(List<Hold> holds) {
    this(holds, false);
  }

  /** Whether an experiment has a schedule. The first one of an exploration has no holds. */
  static boolean isStated(Config experiment) {
    return experiment.hasPath(KEY)
        && !String.valueOf(experiment.getAnyRef(KEY)).strip().equalsIgnoreCase("none");
  }

  /** Whether an experiment has a schedule that is {@link #unmarked}. */
  static boolean isUnmarked(Config experiment) {
    return isStated(experiment)
        && !String.valueOf(experiment.getAnyRef(KEY)).strip().startsWith(MARK);
  }

  static Schedule read(Section root, Interleaving interleaving) {
    String stated = root.has(KEY) ? root.text(KEY, FORM).strip() : "none";
    if (stated.equalsIgnoreCase("none")) {
      return NONE;
    }
    boolean unmarked = !stated.startsWith(MARK);
    String text = unmarked ? stated : stated.substring(MARK.length()).strip();
    if (text.isEmpty()) {
      return new Schedule(List.of(), unmarked);
    }
    if (interleaving instanceof Interleaving.Parallel) {
      throw root.error(KEY, "needs interleaving = fifo or shuffled, not " + interleaving);
    }
    String[] words = text.split("[\\s\\h,]+", MOST_HOLDS + 1);
    if (words.length > MOST_HOLDS) {
      throw root.error(KEY, "must have at most " + MOST_HOLDS + " holds");
    }
    List<Hold> holds = new ArrayList<>();
    for (String word : words) {
      if (!word.isEmpty()) {
        holds.add(hold(root, word));
      }
    }
    return new Schedule(holds.stream().distinct().toList(), unmarked);
  }

  private static Hold hold(Section root, String word) {
    Matcher parts = HOLD.matcher(word);
    if (!parts.matches()) {
      throw root.error(KEY, "must be " + FORM + ", not " + Section.printable(word));
    }
    String function = parts.group(2);
    List<String> known = PointName.choices(function);
    PointName point =
        PointName.parse(function)
            .orElseThrow(
                () ->
                    root.error(
                        KEY,
                        "names the point "
                            + Section.printable(function)
                            + ", but it must be "
                            + Section.listed(known)
                            + Section.meant(function, known)));
    int arrival = parts.group(3) == null ? 1 : Integer.parseInt(parts.group(3));
    return new Hold(parts.group(1), point, arrival);
  }

  /** Whether no thread is held. */
  public boolean isEmpty() {
    return holds.isEmpty();
  }

  /** This with one more hold. */
  public Schedule and(Hold hold) {
    List<Hold> all = new ArrayList<>(holds);
    all.add(hold);
    return new Schedule(all, unmarked);
  }

  /** The value of the key {@code schedule}. */
  @Override
  public String toString() {
    return holds.stream()
        .map(Hold::toString)
        .collect(Collectors.joining(" ", unmarked ? "" : MARK, ""));
  }
}
