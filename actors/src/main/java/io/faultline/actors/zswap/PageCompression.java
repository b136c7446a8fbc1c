package io.faultline.actors.zswap;

import io.faultline.config.CompressionTimes;
import io.faultline.config.ContentSpec.Kind;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;

/**
 * What one compressor does with the pages of a machine, which are known by their content tags.
 *
 * @param sizes the compressed bytes; 0 for a page of one repeated word
 */
public record PageCompression(
    CompressionTimes times, IntFunction<Kind> kinds, IntUnaryOperator sizes) {
  public int bytes(int content) {
    return sizes.applyAsInt(content);
  }

  /** See {@link CompressionTimes#storeNanos}. */
  public long storeNanos(int content, boolean detectsSameFilled) {
    return times.storeNanos(kinds.apply(content), bytes(content), detectsSameFilled);
  }

  long rejectNanos(int content) {
    return times.rejectNanos(kinds.apply(content), bytes(content));
  }

  /** See {@link CompressionTimes#loadNanos}. */
  public long loadNanos(int content, boolean compressed) {
    return times.loadNanos(kinds.apply(content), bytes(content), compressed);
  }
}
