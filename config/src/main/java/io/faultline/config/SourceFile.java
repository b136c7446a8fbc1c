package io.faultline.config;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A Java source file of the user's.
 *
 * @param path as it was typed
 * @param text without a byte order mark, and with line feeds at the ends of its lines
 */
record SourceFile(Path path, String text) {

  private static final int MOST_MEBIBYTES = 4;
  private static final char BYTE_ORDER_MARK = 0xFEFF;

  /**
   * Reads a file in UTF-8, UTF-16 or Latin-1.
   *
   * @throws ConfigError if it is too large or is not text
   */
  static SourceFile read(Path path) throws IOException {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(path)) {
      bytes = in.readNBytes((MOST_MEBIBYTES << 20) + 1);
    }
    if (bytes.length > MOST_MEBIBYTES << 20) {
      throw new ConfigError(
          path + " exceeds the limit of " + MOST_MEBIBYTES + " MiB for a source file");
    }
    String text = decoded(bytes);
    if (text.indexOf('\0') >= 0) {
      throw new ConfigError(path + " is not a text file; save it as plain text in UTF-8");
    }
    int start = text.indexOf(BYTE_ORDER_MARK) == 0 ? 1 : 0;
    return new SourceFile(path, text.substring(start).replaceAll("\r\n?", "\n"));
  }

  /** Java source begins with an ASCII character, so UTF-16 shows even without its mark. */
  private static String decoded(byte[] bytes) {
    int first = bytes.length < 2 ? 1 : Byte.toUnsignedInt(bytes[0]);
    int second = bytes.length < 2 ? 1 : Byte.toUnsignedInt(bytes[1]);
    if (second == 0 || (first == 0xFF && second == 0xFE)) {
      return new String(bytes, StandardCharsets.UTF_16LE);
    }
    if (first == 0 || (first == 0xFE && second == 0xFF)) {
      return new String(bytes, StandardCharsets.UTF_16BE);
    }
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      return new String(bytes, StandardCharsets.ISO_8859_1);
    }
  }
}
