package io.faultline.trace;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Looks at the beginning of a file or a pipe, without taking it from whoever reads it next. */
public final class Pipes {

  public static final Path STANDARD_INPUT = Path.of("-");

  /** The pipes that were looked at and not opened yet. */
  private static final Map<Path, BufferedInputStream> WAITING = new HashMap<>();

  /** What was seen of each pipe. */
  private static final Map<Path, byte[]> SEEN = new HashMap<>();

  private static volatile Consumer<Path> guard = file -> {};

  private Pipes() {}

  /** Sets who is told of each {@linkplain #announce announced} file. It may throw to refuse one. */
  public static void guardWith(Consumer<Path> next) {
    guard = next;
  }

  /** Must be called before reading a file that another file has named, because it may be a pipe. */
  public static void announce(Path file) {
    guard.accept(file);
  }

  static synchronized void forget() {
    WAITING.clear();
    SEEN.clear();
  }

  /** Whether it gives its content only once. {@code -} is standard input. */
  public static boolean isPipe(Path file) {
    return file.equals(STANDARD_INPUT)
        || (Files.isReadable(file) && !Files.isRegularFile(file) && !Files.isDirectory(file));
  }

  /** The first bytes; fewer if there are no more, or if a pipe has been read since. */
  public static synchronized byte[] head(Path file, int bytes) throws IOException {
    if (!isPipe(file)) {
      try (InputStream in = Files.newInputStream(file)) {
        return in.readNBytes(bytes);
      }
    }
    if (!SEEN.containsKey(file)) {
      WAITING.put(file, new BufferedInputStream(open(file)));
    }
    BufferedInputStream in = WAITING.get(file);
    if (in != null) {
      in.mark(bytes);
      byte[] read = in.readNBytes(bytes);
      SEEN.put(file, read);
      in.reset();
      if (read.length < bytes && file.equals(STANDARD_INPUT)) {
        // A terminal would wait for another Ctrl-D.
        WAITING.put(file, new BufferedInputStream(new ByteArrayInputStream(read)));
      }
    }
    byte[] seen = SEEN.getOrDefault(file, new byte[0]);
    return Arrays.copyOf(seen, Math.min(bytes, seen.length));
  }

  /** The whole content of a file or a pipe. */
  public static synchronized InputStream open(Path file) throws IOException {
    InputStream waiting = WAITING.remove(file);
    if (waiting != null) {
      return waiting;
    } else if (file.equals(STANDARD_INPUT)) {
      return new FileInputStream(FileDescriptor.in);
    }
    // a stream of Files asks for its position, which a pipe does not have
    return isPipe(file) ? new FileInputStream(file.toFile()) : Files.newInputStream(file);
  }
}
