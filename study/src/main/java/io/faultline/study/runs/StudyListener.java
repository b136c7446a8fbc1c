package io.faultline.study.runs;

import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/** Receives the notes and the progress that a study has for its user. It changes no result. */
public interface StudyListener {

  /** Work that is counted until it is closed. */
  interface Count extends AutoCloseable {
    @Override
    void close();
  }

  /** Receives a note that is not part of the result. */
  void tell(String note);

  /**
   * Counted work begins. Any thread may call the suppliers.
   *
   * @param total an estimate
   * @param done may include fractions, as {@link Runner#progress} does
   */
  default Count count(String what, long total, DoubleSupplier done, Supplier<String> note) {
    return () -> {};
  }

  /** Counted work begins, without a note. */
  default Count count(String what, long total, DoubleSupplier done) {
    return count(what, total, done, () -> "");
  }
}
