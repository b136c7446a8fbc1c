package io.faultline.trace;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** The bytes of a text without a byte order mark. UTF-16, which Windows writes, becomes UTF-8. */
final class PlainText extends InputStream {

  private static final int CHUNK = 1 << 12;

  private final TraceInput in;
  private final Charset charset;

  /** What was converted and not read yet. */
  private ByteBuffer converted = ByteBuffer.allocate(0);

  PlainText(TraceInput in) throws IOException {
    this.in = in;
    ByteOrderMark mark = ByteOrderMark.of(in.head());
    charset = mark.charset();
    for (int i = 0; i < mark.length(); i++) {
      in.read();
    }
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int first, int length) throws IOException {
    int read;
    if (charset.equals(StandardCharsets.UTF_8)) {
      read = in.read(into, first, length);
    } else {
      if (!converted.hasRemaining()) {
        convert();
      }
      read = Math.min(length, converted.remaining());
      converted.get(into, first, read);
    }
    return read == 0 && length > 0 ? -1 : read;
  }

  private void convert() throws IOException {
    byte[] wide = new byte[CHUNK + Character.BYTES];
    int length = in.read(wide, 0, CHUNK);
    int high = CHUNK - (charset.equals(StandardCharsets.UTF_16BE) ? 2 : 1);
    if (Character.isHighSurrogate((char) (wide[high] << Byte.SIZE))) {
      length += in.read(wide, CHUNK, Character.BYTES);
    }
    converted = StandardCharsets.UTF_8.encode(new String(wide, 0, length & ~1, charset));
  }
}
