package io.faultline.trace;

import java.util.Locale;

/** What an access does, as traces spell it. A modification reads and then writes. */
enum Operation {
  READ,
  WRITE,
  UNKNOWN;

  /** The operation of a word or a letter, in any case. An instruction fetch is a read. */
  static Operation of(String word) {
    return switch (word.toLowerCase(Locale.ROOT)) {
      case "r", "rd", "read", "l", "ld", "load", "i", "ifetch", "fetch", "get" -> READ;
      case "w", "wr", "write", "s", "st", "store", "m", "modify", "rw", "set", "put" -> WRITE;
      default -> UNKNOWN;
    };
  }

  /** The operation of a label of Dinero's din format: 0 reads, 1 writes and 2 fetches. */
  static Operation ofLabel(long label) {
    return label == 1 ? WRITE : label == 0 || label == 2 ? READ : UNKNOWN;
  }
}
