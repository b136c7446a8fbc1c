package io.faultline.actors.memory;

import io.faultline.protocol.MemoryMessage.Charge;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The pages of its cgroup's {@link FileSet} that a charge reads before it takes its own frames. */
final class FileSetReads {

  /** Has no page left, so nothing changes it. */
  static final FileSetReads NONE = new FileSetReads(new int[0]);

  private final int[] pages;
  private int read;
  private long nanos;

  private FileSetReads(int[] pages) {
    this.pages = pages;
  }

  /** Draws the reads that go with a charge. */
  static FileSetReads of(Charge charge, @Nullable FileSet files) {
    if (files == null || charge.mayFail()) {
      return NONE;
    }
    int[] pages = new int[files.accesses(charge.groups().length)];
    Arrays.setAll(pages, any -> files.draw());
    return new FileSetReads(pages);
  }

  boolean hasNext() {
    return read < pages.length;
  }

  int next() {
    return pages[read];
  }

  /** The next page has been read. */
  void advance(long readNanos) {
    read++;
    nanos += readNanos;
  }

  /** What the reads took. */
  long nanos() {
    return nanos;
  }
}
