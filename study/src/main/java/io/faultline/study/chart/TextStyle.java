package io.faultline.study.chart;

import java.util.ArrayList;
import java.util.List;

/**
 * Measures text without the host's fonts, so that a layout is the same everywhere. The widths are
 * rounded up from those of DejaVu Sans, which is wider than Helvetica and Arial.
 *
 * @param size in CSS pixels
 */
public record TextStyle(int size, boolean bold) {

  private static final int MOST_LINES = 8;

  /** The distance between two lines. */
  public int leading() {
    return size + (size + 3) / 4;
  }

  /** The width of one line. */
  public int width(String text) {
    int hundredths = text.codePoints().map(TextStyle::width).sum();
    return (int) Math.ceil(hundredths * size * (bold ? 1.14 : 1) / 100);
  }

  private static int width(int letter) {
    if (" ijlI.,:;'|/".indexOf(letter) >= 0) {
      return 33;
    } else if ("ftr()[]-!".indexOf(letter) >= 0) {
      return 41;
    } else if ("\"csz_–".indexOf(letter) >= 0) {
      return 54;
    } else if ("mwMW%@".indexOf(letter) >= 0) {
      return 100;
    } else if (letter < 0x80) {
      return Character.isLowerCase(letter) || Character.isDigit(letter) ? 64 : 84;
    }
    return letter < 0x100 ? 84 : letter <= 0xffff ? 105 : 130;
  }

  /**
   * Breaks a text into lines of at most this width: at spaces, or else after punctuation, or else
   * anywhere. A text of very many lines ends with an ellipsis.
   */
  public List<String> wrap(String text, int room) {
    List<String> lines = new ArrayList<>();
    String rest = text.strip();
    while (width(rest) > room && rest.codePointCount(0, rest.length()) > 1) {
      if (lines.size() == MOST_LINES - 1) {
        lines.add(rest.substring(0, fitting(rest, room - width("…"))) + "…");
        return lines;
      }
      int end = lineEnd(rest, fitting(rest, room));
      lines.add(rest.substring(0, end).strip());
      rest = rest.substring(end).strip();
    }
    lines.add(rest);
    return lines;
  }

  /** The length of the longest beginning that fits. It has at least one letter. */
  private int fitting(String text, int room) {
    int end = text.offsetByCodePoints(0, 1);
    while (end < text.length()
        && width(text.substring(0, text.offsetByCodePoints(end, 1))) <= room) {
      end = text.offsetByCodePoints(end, 1);
    }
    return end;
  }

  private static int lineEnd(String text, int fitting) {
    int space = text.lastIndexOf(' ', fitting);
    if (space > 0) {
      return space;
    }
    for (int end = fitting; end > fitting / 3; end--) {
      if (",.-/=:_".indexOf(text.charAt(end - 1)) >= 0) {
        return end;
      }
    }
    return fitting;
  }
}
