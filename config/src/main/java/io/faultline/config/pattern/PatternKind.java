package io.faultline.config.pattern;

import io.faultline.config.hocon.Section;
import java.util.List;
import java.util.function.BiFunction;

/** The patterns that a task may have. */
@SuppressWarnings("ImmutableEnumChecker") // methods without state, and lists that are copies
public enum PatternKind {
  SEQUENTIAL(Sequential.WORD, (task, pages) -> new Sequential()),
  REVERSE(Reverse.WORD, (task, pages) -> new Reverse()),
  STRIDED(Strided.WORD, Strided::read, "stride"),
  RANDOM(UniformRandom.WORD, (task, pages) -> new UniformRandom()),
  SHUFFLED(Shuffled.WORD, (task, pages) -> new Shuffled()),
  ZIPF(Zipf.WORD, Zipf::read, "exponent"),
  HOT_COLD(HotCold.WORD, HotCold::read, "hot-share", "hot-accesses"),
  PARTLY_RANDOM(PartlyRandom.WORD, PartlyRandom::read, "random-share");

  private final String word;

  private final BiFunction<Section, Integer, PatternSpec> reading;

  private final List<String> keys;

  /**
   * A pattern.
   *
   * @param reading makes it of a task's section and the number of pages in the task's region
   * @param keys those that no other pattern has
   */
  PatternKind(String word, BiFunction<Section, Integer, PatternSpec> reading, String... keys) {
    this.word = word;
    this.reading = reading;
    this.keys = List.of(keys);
  }

  /** The pattern of a task that has a region of so many pages. */
  public static PatternSpec read(Section task, int pages) {
    PatternKind chosen = task.choice("pattern", kind -> kind.word, List.of(values()));
    for (PatternKind other : values()) {
      for (String key : other.keys) {
        if (other != chosen && task.has(key)) {
          task.reject(
              key,
              "applies only to pattern = " + other.word + ", but the pattern is " + chosen.word);
        }
      }
    }
    return chosen.reading.apply(task, pages);
  }
}
