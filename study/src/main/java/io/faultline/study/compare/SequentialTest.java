package io.faultline.study.compare;

import io.faultline.study.grade.Rule;
import java.util.List;

/**
 * Adds seeds until all verdicts are settled. It looks at the results after 5, 10, 20 seeds and so
 * on, and each look uses half of the significance level that is left. The chance of a false
 * difference at any look therefore stays below that level.
 */
final class SequentialTest {

  static final int FIRST_SEEDS = 5;

  /** The limit unless the user gives one. */
  static final int MOST_SEEDS = 160;

  /** The study that is tested. */
  interface Study {

    /** The most seeds that it can afford in all, now that it has so many. */
    int affordable(int seeds);

    /** Measures the first seeds, and judges them with a share of the level. */
    List<Effect> look(int seeds, double shareOfLevel) throws InterruptedException;
  }

  private SequentialTest() {}

  /** Returns the effects of the last look. */
  static List<Effect> run(Study study) throws InterruptedException {
    int seeds = Math.min(FIRST_SEEDS, study.affordable(0));
    for (double share = 0.5; ; share /= 2) {
      List<Effect> effects = study.look(seeds, share);
      int next = Math.min(2 * seeds, study.affordable(seeds));
      // A look with hardly more seeds would lose more by its smaller share than it gains.
      if (effects.stream().noneMatch(SequentialTest::isOpen) || 2 * next < 3 * seeds) {
        return effects;
      }
      seeds = next;
    }
  }

  /** Whether more seeds could still change the verdict. */
  static boolean isOpen(Effect effect) {
    double margin = margin(effect);
    return effect.basis() == Effect.Basis.TESTED
        && !effect.counts()
        && effect.interval().filter(it -> it.low() >= -margin && it.high() <= margin).isEmpty();
  }

  /** A change of at most this size is no answer to which side is better. */
  static double margin(Effect effect) {
    return effect.rule().limitedByLock() ? Rule.LOCK_ERROR : Rule.MODEL_ERROR;
  }
}
