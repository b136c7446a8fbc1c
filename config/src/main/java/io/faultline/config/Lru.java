package io.faultline.config;

import io.faultline.config.hocon.Section;
import java.util.List;

/** How reclaim orders pages: the value of {@code machine.lru}. */
public sealed interface Lru {

  /** An active and an inactive list with a referenced bit. */
  BuiltIn CLASSIC = BuiltIn.CLASSIC;

  /** Two to four generations, since 6.1 ({@code /sys/kernel/mm/lru_gen/enabled}). */
  BuiltIn MULTI_GENERATION = BuiltIn.MULTI_GENERATION;

  /** The page whose last access is the oldest is evicted. No kernel does this. */
  BuiltIn EXACT = BuiltIn.EXACT;

  /** The value as it is written in an experiment. */
  String word();

  /** The value in the canonical text. */
  String canonical();

  /** Reads the key {@code lru} of the section {@code machine}. */
  static Lru read(Section machine) {
    List<BuiltIn> all = List.of(BuiltIn.values());
    String text = machine.text("lru", "classic, mglru or exact");
    return UserClasses.isName(text, List.of(CLASSIC.word(), MULTI_GENERATION.word(), EXACT.word()))
        ? new UserClass(text)
        : machine.choice("lru", BuiltIn::word, all);
  }

  /** The policies that Faultline has. */
  enum BuiltIn implements Lru {
    CLASSIC("classic"),
    MULTI_GENERATION("mglru"),
    EXACT("exact");

    private final String word;

    BuiltIn(String word) {
      this.word = word;
    }

    @Override
    public String word() {
      return word;
    }

    @Override
    public String canonical() {
      return word;
    }
  }

  /**
   * A user's eviction policy.
   *
   * @param word the name of its class
   */
  record UserClass(String word) implements Lru {
    @Override
    public String canonical() {
      return '"' + word + '"';
    }
  }
}
