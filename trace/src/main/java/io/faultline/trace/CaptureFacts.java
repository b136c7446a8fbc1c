package io.faultline.trace;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** What a capture says about its machine, in lines of the form {@code # KEY: VALUE}. */
public final class CaptureFacts {
  private static final int PAGE_SHIFT = 12;
  private static final int DEFAULT_PAGE_CLUSTER = 3;
  private static final int MOST_PAGE_CLUSTER = 20;

  private final Map<String, String> values;

  CaptureFacts(Map<String, String> values) {
    this.values = Map.copyOf(values);
  }

  public Optional<String> text(String key) {
    return Optional.ofNullable(values.get(key));
  }

  /** Empty if the fact is missing or is no number, such as {@code max}. */
  public OptionalLong number(String key) {
    return parsed(text(key));
  }

  private static OptionalLong parsed(Optional<String> text) {
    return text.filter(value -> value.matches("-?[0-9]{1,18}")).stream()
        .mapToLong(Long::parseLong)
        .findFirst();
  }

  /** How much a counter such as {@code vmstat.pswpin} grew during the capture. */
  public OptionalLong growth(String counter) {
    OptionalLong before = number("before." + counter);
    OptionalLong after = number("after." + counter);
    return before.isPresent() && after.isPresent()
        ? OptionalLong.of(Math.max(0, after.getAsLong() - before.getAsLong()))
        : OptionalLong.empty();
  }

  /** A size of the cgroup at the start, such as {@code memory.current}, in pages. */
  OptionalLong pages(String file) {
    return number("before." + file).stream().map(bytes -> bytes >> PAGE_SHIFT).findFirst();
  }

  /**
   * A field of a swap area. After a swapoff, an area's number can exceed the last row of
   * /proc/swaps.
   */
  public Optional<String> ofArea(int area, String field) {
    if (area > 0 && text("area." + area).isEmpty()) {
      return ofArea(area - 1, field);
    }
    return text("area." + area).stream()
        .flatMap(line -> Stream.of(line.split("\\s+")))
        .filter(word -> word.startsWith(field + "="))
        .map(word -> word.substring(field.length() + 1))
        .findFirst();
  }

  public OptionalLong numberOfArea(int area, String field) {
    return parsed(ofArea(area, field));
  }

  public boolean isZram(int area) {
    return ofArea(area, "device").orElse("").startsWith("zram");
  }

  public boolean isRotational(int area) {
    return ofArea(area, "rotational").orElse("").equals("1");
  }

  /** The largest readahead window in pages. */
  public int window() {
    long order = number("/proc/sys/vm/page-cluster").orElse(DEFAULT_PAGE_CLUSTER);
    return 1 << Math.max(0, Math.min(MOST_PAGE_CLUSTER, order));
  }

  /** The share of the machine's reads that zswap served. */
  public double zswapShare() {
    long loads = growth("vmstat.zswpin").orElse(0);
    return loads == 0 ? 0 : (double) loads / (loads + growth("vmstat.pswpin").orElse(0));
  }
}
