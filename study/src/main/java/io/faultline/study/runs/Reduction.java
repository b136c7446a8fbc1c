package io.faultline.study.runs;

import java.io.IOException;

/**
 * What a study keeps of a run, and how the {@link ResultCache} stores that.
 *
 * @param <T> what is kept
 */
public interface Reduction<T> {

  /** Reductions of the same kind write the same entry for a run, and so share it. */
  String kind();

  /** Reduces a run that is not cached. */
  T of(RunResult run);

  /** The entry for a valid run. */
  byte[] entry(RunResult run) throws IOException;

  /** What {@link #of} returns for the run of an entry. */
  T read(byte[] entry) throws IOException;
}
