package io.faultline.trace;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * The packed steps of all threads of a trace, in chunks of one thread each. It lies in the folder
 * {@code java.io.tmpdir} and is gone when the process ends, however it ends.
 */
final class PackedFile {

  /** Most bytes of a chunk. */
  static final int CHUNK = 1 << 16;

  /** Bytes that are mapped at once; no chunk lies across the end of such a piece. */
  private static final int PIECE = 1 << 30;

  private final FileChannel channel;
  private final List<MappedByteBuffer> pieces = new ArrayList<>();
  private long length;

  private PackedFile(FileChannel channel) {
    this.channel = channel;
  }

  static PackedFile create() {
    try {
      Path path = Files.createTempFile("faultline-", ".packed");
      return new PackedFile(
          FileChannel.open(
              path,
              StandardOpenOption.READ,
              StandardOpenOption.WRITE,
              StandardOpenOption.DELETE_ON_CLOSE));
    } catch (IOException e) {
      throw new Full(e);
    }
  }

  /** It cannot be written, most often for want of room. */
  static final class Full extends RuntimeException {

    private static final long serialVersionUID = 1;

    Full(IOException reason) {
      super(
          "cannot write a temporary file in "
              + System.getProperty("java.io.tmpdir")
              + " ("
              + reason.getMessage()
              + "); choose another directory with -Djava.io.tmpdir=DIR",
          reason);
    }
  }

  /** Writes a chunk and returns where it lies. */
  long append(byte[] chunk, int bytes) {
    if (length % PIECE + bytes > PIECE) {
      length += PIECE - length % PIECE;
    }
    long at = length;
    ByteBuffer from = ByteBuffer.wrap(chunk, 0, bytes);
    try {
      while (from.hasRemaining()) {
        length += channel.write(from, length);
      }
    } catch (IOException e) {
      throw new Full(e);
    }
    return at;
  }

  /**
   * Ends the writing. From here on it is read through memory: an interrupted reader would close a
   * channel for all others.
   */
  void seal() throws IOException {
    for (long at = 0; at < length; at += PIECE) {
      pieces.add(channel.map(MapMode.READ_ONLY, at, Math.min(PIECE, length - at)));
    }
    channel.close();
  }

  /** Gives up what was written. */
  void discard() throws IOException {
    channel.close();
  }

  /** Reads a chunk; from any thread, once sealed. */
  void read(long at, byte[] to, int bytes) {
    pieces.get((int) (at / PIECE)).get((int) (at % PIECE), to, 0, bytes);
  }
}
