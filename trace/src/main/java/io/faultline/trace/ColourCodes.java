package io.faultline.trace;

import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;

/** A text was copied from a terminal, or made for one, with the codes that colour it. */
public final class ColourCodes extends IOException {

  private static final long serialVersionUID = 1;

  /** What every such code begins with, and no text has otherwise. */
  static final char ESCAPE = 0x1b;

  /** What is said of such a line. */
  public static final String WHAT = "contains terminal colour codes; save the text without them";

  private final long line;

  private ColourCodes(long line) {
    super("line " + line + " " + WHAT);
    this.line = line;
  }

  /** Number of the first line with such a code, from 1. */
  public long line() {
    return line;
  }

  /** A text that ends with this exception where the first code stands. */
  static final class Refused extends FilterReader {

    private long line = 1;
    private char last;

    Refused(Reader text) {
      super(text);
    }

    @Override
    public int read() throws IOException {
      char[] one = new char[1];
      return read(one, 0, 1) < 0 ? -1 : one[0];
    }

    @Override
    public int read(char[] into, int first, int length) throws IOException {
      int read = super.read(into, first, length);
      for (int i = first; i < first + read; i++) {
        char next = into[i];
        if (next == ESCAPE) {
          throw new ColourCodes(line);
        }
        if (next == '\r' || (next == '\n' && last != '\r')) {
          line++;
        }
        last = next;
      }
      return read;
    }
  }
}
