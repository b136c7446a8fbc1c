package io.faultline.config;

import io.faultline.config.ZswapSpec.Compressor;
import java.util.Optional;

/** How a file in /proc/sys or /sys spells the value of a key. */
public enum Syntax {
  NUMBER,
  /** A percentage of memory. It reads as 0 while the limit is set in bytes. */
  RATIO,
  /** The alternative to a {@link #RATIO}. It is 0 while the ratio applies. */
  BYTES,
  TRUE_OR_FALSE,
  Y_OR_N,
  /** A mask whose lowest bit turns MGLRU on. */
  LRU_MASK,
  COMPRESSOR,
  ZPOOL;

  /** The value that is emulated for the content of a file; empty if the content is invalid. */
  public Optional<String> parse(String text) {
    return switch (this) {
      case NUMBER, RATIO, BYTES -> matching(text, "-?[0-9]{1,18}");
      case TRUE_OR_FALSE, Y_OR_N ->
          matching(text, "[YyNn10]|true|false")
              .map(word -> String.valueOf(word.matches("[Yy1]|true")));
      case LRU_MASK ->
          Optional.of(
              (text.matches("y|0x.*[13579bdf]") ? Lru.MULTI_GENERATION : Lru.CLASSIC).word());
      case COMPRESSOR -> matching(text, "[\\w-]+").map(name -> Compressor.emulating(name).word());
      case ZPOOL -> matching(text.replace("z3fold", "zbud"), "zbud|zsmalloc");
    };
  }

  /** The text to write to a file for a value of its key. */
  public String format(String value) {
    return switch (this) {
      case Y_OR_N -> Boolean.parseBoolean(value) ? "Y" : "N";
      case LRU_MASK -> value.equals(Lru.MULTI_GENERATION.word()) ? "y" : "n";
      case NUMBER, RATIO, BYTES, TRUE_OR_FALSE, COMPRESSOR, ZPOOL -> value;
    };
  }

  private static Optional<String> matching(String text, String pattern) {
    return text.matches(pattern) ? Optional.of(text) : Optional.empty();
  }
}
