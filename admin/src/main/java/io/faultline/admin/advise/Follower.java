package io.faultline.admin.advise;

import io.faultline.study.runs.StudyListener;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Hears how a consultation goes. Nothing that it does changes the advice. */
public interface Follower extends StudyListener {

  Follower NOBODY = note -> {};

  /** In their order. A consultation leaves out those that it does not need. */
  enum Stage {
    SELF_CHECK("Comparing the emulation with the snapshot"),
    HEADROOM("Emulating larger loads"),
    FIT("Fitting workloads to the evidence"),
    SEARCH("Trying settings"),
    SELECTION("Testing each part of the best setting"),
    CONFIRMATION("Checking the result on new seeds"),
    ALTERNATIVES("Comparing the alternatives");

    final String words;

    Stage(String words) {
      this.words = words;
    }
  }

  /** Counts work that may go beyond its usual total. */
  default Count countAbout(String what, long usual, DoubleSupplier done) {
    return count(
        what,
        usual,
        done,
        () -> done.getAsDouble() < usual ? " (the total is an estimate)" : " (past the estimate)");
  }

  default void reach(Stage stage) {}

  /**
   * A setting is the best so far, with one seed.
   *
   * @param change of the time that counts, against the current settings; null if there is none
   */
  default void lead(Supplier<List<Verdict.Change>> setting, @Nullable Double change) {}
}
