package io.faultline.config;

import io.faultline.config.hocon.Quantity;
import io.faultline.config.hocon.Schema;
import io.faultline.device.CompressorSettings;
import io.faultline.device.Zram;
import io.faultline.trace.Capture;
import io.faultline.trace.SwapIn;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Scales the times of a compressor to those of the captured misses that it served. */
record CapturedCompressor(Capture capture, Kernel kernel, List<SwapIn> misses) {
  private static final long OF_FAULT = CapturedRead.cost("fault-entry") + CapturedRead.cost("map");
  private static final long OF_FOLIO = CapturedRead.cost("allocate");

  /** A page that took this many times as long as most others was interrupted. */
  private static final int INTERRUPTED = 5;

  private static final double LEAST_SLOWDOWN = 0.01;
  private static final double MOST_SLOWDOWN = 1000;

  /** The keys of zram or zswap, each after a comma. */
  String keys(Optional<String> stated) {
    Optional<String> name = stated.flatMap(Syntax.COMPRESSOR::parse);
    String keys = name.map(known -> ", compressor = " + known).orElse("");
    if (misses.stream().allMatch(each -> each.reads().isEmpty())) {
      return keys;
    }
    double slowdown = capturedNanos() / modelledNanos(name.orElse(ZswapSpec.Compressor.LZO.word()));
    return keys
        + String.format(
            Locale.ROOT,
            ", compressor-slowdown = %.2f",
            Math.max(LEAST_SLOWDOWN, Math.min(MOST_SLOWDOWN, slowdown)));
  }

  private double capturedNanos() {
    long longest =
        INTERRUPTED
            * CapturedRead.quantile(
                misses.stream().mapToLong(this::pageNanos).sorted().toArray(), 0.9);

    return (double)
            misses.stream()
                .mapToLong(each -> Math.min(longest, pageNanos(each)) * each.reads().size())
                .sum()
        / misses.stream().mapToLong(each -> each.reads().size()).sum();
  }

  /** Reclaim comes before a read, so only the last read is certainly free of it. */
  private long pageNanos(SwapIn miss) {
    int pages = Math.max(1, miss.reads().size());
    return Math.max(
        0,
        capture.reclaim().isPresent()
            ? (miss.lastReadNanos() - OF_FAULT) / miss.folioPages()
            : (miss.nanos() - OF_FAULT - OF_FOLIO * pages / miss.folioPages()) / pages);
  }

  private double modelledNanos(String compressor) {
    CompressionTimes times =
        CompressionTimes.of(new Zram(CompressorSettings.MEASURED, compressor, 0))
            .with(ZstdCosts.inGuest(kernel));
    double ratio = Schema.CURRENT.getDouble("machine.compression-ratio");
    return IntStream.range(0, PageContent.PROGRAM_SIZES)
        .map(content -> PageContent.compressedBytes(content, times.compressor(), ratio))
        .mapToLong(
            bytes -> times.loadNanos(ContentSpec.Kind.PROGRAM, bytes, bytes < Quantity.PAGE_BYTES))
        .average()
        .orElseThrow();
  }
}
