package io.faultline.actors.observe;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * What sharing its readahead state did to a task. Its readahead is collapsed while it gets fewer
 * than half of the hits that it would get with that state to itself.
 *
 * @param misses its faults that asked a shared state for a window
 * @param missesAlone how many there would be if it had the state to itself
 * @param hiddenAdjacentMisses misses next to its previous one that read a single page, because
 *     another task had overwritten the previous position
 * @param episodes in the order of time, without overlap
 * @param rivals the tasks that interfered most often, for each cause
 */
public record Collapse(
    long misses,
    long missesAlone,
    long hiddenAdjacentMisses,
    List<Episode> episodes,
    List<Rival> rivals,
    Replay replay) {

  /** The result for a task that shares no state. */
  public static final Collapse NONE =
      new Collapse(0, 0, 0, List.of(), List.of(), Replay.NOT_NEEDED);

  /** The result for a task that could not be replayed. Its numbers mean nothing. */
  public static final Collapse UNKNOWN =
      new Collapse(0, 0, 0, List.of(), List.of(), Replay.IMPOSSIBLE);

  /** Whether the task's faults were replayed on a state of its own. */
  public enum Replay {
    NOT_NEEDED,
    MADE,
    IMPOSSIBLE
  }

  /** The result of a replay. */
  public Collapse(
      long misses,
      long missesAlone,
      long hiddenAdjacentMisses,
      List<Episode> episodes,
      List<Rival> rivals) {
    this(misses, missesAlone, hiddenAdjacentMisses, episodes, rivals, Replay.MADE);
  }

  /** Whether it is known if the task collapsed. */
  public boolean isKnown() {
    return replay != Replay.IMPOSSIBLE;
  }

  /** A task counts as collapsed if this share of its misses falls into episodes. */
  private static final double NOTABLE = 0.5;

  /** What other tasks did to cause a collapse. */
  public enum Cause {
    HITS_SPENT,
    POSITION_OVERWRITTEN,
    /** They changed something else that the heuristic remembers. */
    STATE_CHANGED;

    /**
     * Whether the position or the hits explain more of the misses that sharing has added. A spent
     * hit explains at most one miss, and only one that is not a hidden adjacent miss.
     */
    public static Cause behind(double addedMisses, double hiddenMisses, double spentHits) {
      double bySpentHits = Math.min(spentHits, Math.max(0, addedMisses - hiddenMisses));
      return hiddenMisses > bySpentHits ? POSITION_OVERWRITTEN : HITS_SPENT;
    }

    /** Its name in JSON. */
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * The cause with a name in JSON.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static Cause of(String word) {
      return valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /** What the rivals did, as the predicate of a sentence. */
    public String predicate() {
      return switch (this) {
        case HITS_SPENT -> "spent its hits";
        case POSITION_OVERWRITTEN -> "overwrote the previous position";
        case STATE_CHANGED -> "changed the heuristic's state";
      };
    }
  }

  /**
   * An uninterrupted collapse. Times count from the start of the measured phase.
   *
   * @param hitsSpentByOthers of the hits that the task earned, during the episode or just before it
   */
  public record Episode(
      long fromNanos,
      long toNanos,
      Cause cause,
      long misses,
      long missesAlone,
      long hitsSpentByOthers,
      long hiddenAdjacentMisses) {

    /** How long it lasted. */
    public long nanos() {
      return toNanos - fromNanos;
    }

    /** Joins this episode with one that does not begin earlier. */
    public Episode plus(Episode later, Cause ofBoth) {
      return new Episode(
          fromNanos,
          Math.max(toNanos, later.toNanos),
          ofBoth,
          misses + later.misses,
          missesAlone + later.missesAlone,
          hitsSpentByOthers + later.hitsSpentByOthers,
          hiddenAdjacentMisses + later.hiddenAdjacentMisses);
    }
  }

  /**
   * A task that interfered with this one.
   *
   * @param misses the misses of this task that followed the interference
   */
  public record Rival(String name, Cause cause, long misses) {}

  /** The rivals behind {@link #cause}. The one with the most misses comes first. */
  public List<Rival> culprits() {
    Cause main = cause();
    List<Rival> all = rivals.stream().filter(rival -> rival.cause == main).toList();
    return all.stream()
        .map(Rival::name)
        .distinct()
        .map(
            name ->
                new Rival(
                    name,
                    main,
                    all.stream()
                        .filter(rival -> rival.name.equals(name))
                        .mapToLong(Rival::misses)
                        .sum()))
        .sorted(Comparator.comparingLong(Rival::misses).reversed())
        .toList();
  }

  /** Names up to three rivals as the subject of a sentence. */
  public static String subject(List<String> names) {
    int last = names.size() - 1;
    return switch (names.size()) {
      case 0 -> "other tasks";
      case 1 -> names.get(0);
      case 2, 3 -> String.join(", ", names.subList(0, last)) + " and " + names.get(last);
      default -> names.get(0) + ", " + names.get(1) + " and other tasks";
    };
  }

  /** Whether the task counts as collapsed. A brief episode in a long run is not enough. */
  public boolean collapsed() {
    return !episodes.isEmpty() && sum(Episode::misses) >= NOTABLE * misses;
  }

  /** The duration of all episodes. */
  public long nanos() {
    return sum(Episode::nanos);
  }

  /** Adds up a number of each episode. */
  public long sum(ToLongFunction<Episode> number) {
    return episodes.stream().mapToLong(number).sum();
  }

  /** The cause whose episodes lasted longest. It means nothing without an episode. */
  public Cause cause() {
    return Stream.of(Cause.values())
        .max(Comparator.comparingLong(cause -> sum(one -> one.cause == cause ? one.nanos() : 0)))
        .orElseThrow();
  }

  /** Adds what the same task went through at another state, such as that of another VMA. */
  public Collapse plus(Collapse other) {
    if (!isKnown() || !other.isKnown()) {
      return UNKNOWN;
    }
    List<Episode> all = new ArrayList<>(episodes);
    all.addAll(other.episodes);
    all.sort(Comparator.comparingLong(Episode::fromNanos));
    List<Episode> joined = new ArrayList<>();
    for (Episode next : all) {
      if (joined.isEmpty() || joined.get(joined.size() - 1).toNanos < next.fromNanos) {
        joined.add(next);
      } else {
        Episode last = joined.remove(joined.size() - 1);
        joined.add(last.plus(next, last.misses < next.misses ? next.cause : last.cause));
      }
    }
    return new Collapse(
        misses + other.misses,
        missesAlone + other.missesAlone,
        hiddenAdjacentMisses + other.hiddenAdjacentMisses,
        List.copyOf(joined),
        Stream.concat(rivals.stream(), other.rivals.stream()).toList());
  }
}
