package io.faultline.config.pattern;

import io.faultline.config.hocon.Node;
import io.faultline.config.hocon.Section;

/**
 * A walk in sequence with random accesses in between, as a program that follows pointers while it
 * scans. An access draws a double of the task's {@link SplitMix64}: below {@code randomShare} it
 * goes to the next number, unsigned, modulo P; else to the page after the last one that was visited
 * in sequence, from page 0 on and again from there after the last.
 *
 * @param randomShare share of the accesses that are random, 0 to 1
 */
record PartlyRandom(double randomShare) implements PatternSpec {

  static final String WORD = "partly-random";

  static PartlyRandom read(Section task, int pages) {
    return new PartlyRandom(task.real("random-share", 0, false, 1));
  }

  @Override
  public String word() {
    return WORD;
  }

  @Override
  public void print(Node node) {
    node.real("random-share", randomShare);
  }

  @Override
  public AccessPattern walk(int pages, SplitMix64 random) {
    AccessPattern inSequence = new Sequential().walk(pages, random);
    return () -> random.nextDouble() < randomShare ? random.nextBelow(pages) : inSequence.next();
  }
}
