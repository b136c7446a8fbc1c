package io.faultline.actors.memory;

import io.faultline.config.FileSetSpec;
import io.faultline.config.pattern.SplitMix64;
import io.faultline.protocol.MemoryMessage;
import java.util.HashMap;
import java.util.Map;

/**
 * File pages that a group's tasks read beside their own memory: a set from which pages are drawn at
 * random, so many for each page that is charged. Those in memory compete with anonymous pages for
 * it; a miss is a read.
 */
public final class FileSet {

  private final FileSetSpec spec;
  private final SplitMix64 generator;

  /** Of each page that was ever read its frame, or the complement of its eviction age. */
  private final Map<Integer, Integer> known = new HashMap<>();

  private double owed;

  /** A set of which nothing is in memory; the seed is that of the generator that draws pages. */
  public FileSet(FileSetSpec spec, long seed) {
    this.spec = spec;
    generator = new SplitMix64(seed);
  }

  /** How often a page is read while so many are charged; fractions add up. */
  int accesses(int charged) {
    owed += charged * spec.accesses();
    int whole = (int) owed;
    owed -= whole;
    return whole;
  }

  /** The page that is read next. */
  int draw() {
    return generator.nextBelow(spec.pages());
  }

  /** What a read that misses takes, in nanoseconds. */
  long readNanos() {
    return spec.readNanos();
  }

  /** Frame that holds a page; {@link Frames#NONE} if none does. */
  public int frame(int page) {
    return Math.max(Frames.NONE, known.getOrDefault(page, Frames.NONE));
  }

  /** A page comes in; returns the age at which it was evicted, or that it never was. */
  int holds(int page, int frame) {
    Integer before = known.put(page, frame);
    return before == null ? MemoryMessage.NEVER_EVICTED : ~before;
  }

  void evicted(int page, int age) {
    known.put(page, ~age);
  }
}
