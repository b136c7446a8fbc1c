package io.faultline.trace;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A text as people keep it: packed or not, in UTF-8 with or without a byte order mark, or in UTF-16
 * with one.
 */
public final class TextFile {

  private TextFile() {}

  /** Whether something that begins so is text in UTF-16, in which every other byte may be 0. */
  public static boolean isUtf16(byte[] head) {
    return !ByteOrderMark.of(head).charset().equals(StandardCharsets.UTF_8);
  }

  /**
   * Opens one; the mark is no part of what is read.
   *
   * @throws IOException if it cannot be read. A text in another encoding fails as it is read, with
   *     a {@link java.nio.charset.CharacterCodingException}, one for a terminal with {@link
   *     ColourCodes}.
   */
  public static BufferedReader open(Path file) throws IOException {
    InputStream raw = Files.newInputStream(file);
    try {
      return new BufferedReader(new ColourCodes.Refused(decoded(raw, CodingErrorAction.REPORT)));
    } catch (IOException | RuntimeException e) {
      raw.close();
      throw e;
    }
  }

  /** Unpacks and decodes a stream. A byte that is not text becomes a replacement character. */
  public static Reader lenient(InputStream raw) throws IOException {
    return decoded(raw, CodingErrorAction.REPLACE);
  }

  private static Reader decoded(InputStream raw, CodingErrorAction onError) throws IOException {
    PushbackInputStream plain =
        new PushbackInputStream(Unpacked.of(raw).content(), ByteOrderMark.LONGEST);
    byte[] head = plain.readNBytes(ByteOrderMark.LONGEST);
    ByteOrderMark mark = ByteOrderMark.of(head);
    plain.unread(head, mark.length(), head.length - mark.length());
    return new InputStreamReader(plain, mark.charset().newDecoder().onMalformedInput(onError));
  }
}
