package io.faultline.trace;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.LongStream;

/** Writes captures as the script does. Each thread has its own clock. */
public final class CaptureWriter {
  private final StringBuilder text =
      new StringBuilder("# faultline-capture: 1\n# kernel: 7.3.8\n# cpus: 4\n");
  private final Map<Integer, Long> micros = new HashMap<>();
  private int thread = 1;
  private int latency = 48;

  public CaptureWriter fact(String key, Object value) {
    text.append("# " + key + ": " + value + "\n");
    return this;
  }

  public CaptureWriter thread(int id) {
    thread = id;
    return this;
  }

  public CaptureWriter latency(int ofMiss) {
    latency = ofMiss;
    return this;
  }

  /** An event that comes so many microseconds after the thread's last one. */
  public CaptureWriter event(long after, String event) {
    text.append(
        String.format(
            Locale.ROOT,
            " my task-%d [000] %.6f: %s\n",
            thread,
            micros.merge(thread, after, Long::sum) / 1e6,
            event));
    return this;
  }

  /** A swap-in of shared memory that reads some slots, or none for a hit. */
  public CaptureWriter shmem(int inode, long page, long slot, long... reads) {
    return event(2, "shmem: inode=0x%x page=%s entry=0x%x".formatted(inode, page, slot << 1 | 1))
        .finish("done:", reads);
  }

  public CaptureWriter anon(int mm, long page, long slot, long... reads) {
    return fault(mm, page, slot).finish("anon_done: result=0x0", reads);
  }

  /** A swap-in that reads a large folio, which begins at a slot. */
  public CaptureWriter folio(boolean shmem, long page, int first, int pages) {
    if (shmem) {
      event(2, "shmem: inode=0x1 page=%s entry=0x%x".formatted(page, first << 1 | 1));
    } else {
      fault(1, page, first + page % pages);
    }
    return event(1, "read: entry=0x%x pages=%s".formatted(first, pages))
        .event(latency, shmem ? "done:" : "anon_done: result=0x4");
  }

  public CaptureWriter fault(int mm, long page, long slot) {
    return event(
        2,
        "anon: mm=0x%x start=0x0 end=0x7f0000000000 address=0x%x pte=0x%x flags=0x%x"
            .formatted(mm, page << 12, (~slot << 14) >>> 5, page & 1));
  }

  private CaptureWriter finish(String done, long[] reads) {
    LongStream.of(reads).forEach(slot -> event(0, "read: entry=0x%x".formatted(slot)));
    return event(reads.length == 0 ? 1 : latency + 2L * (reads.length - 1), done);
  }

  public String text() {
    return text + "# end: time\n";
  }

  public Path write(Path directory) {
    try {
      return Files.writeString(Files.createTempFile(directory, "a", ".capture"), text());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public Capture read(Path directory) {
    return (Capture) Traces.read(write(directory), null);
  }
}
