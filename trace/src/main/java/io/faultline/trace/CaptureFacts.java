package io.faultline.trace;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** What a capture says about its machine, in lines of the form {@code # KEY: VALUE}. */
public final class CaptureFacts {
  static final String NR_ROTATE_SWAP = "nr-rotate-swap";

  private static final int PAGE_SHIFT = 12;
  private static final int DEFAULT_PAGE_CLUSTER = 3;
  private static final int MOST_PAGE_CLUSTER = 20;

  private final Map<String, String> values;
  private final CapturedAreas areas;
  private final boolean usesVmaReadahead;

  CaptureFacts(Map<String, String> values, List<SwapIn> swapIns) {
    this.values = Map.copyOf(values);
    areas =
        new CapturedAreas(
            IntStream.range(0, Capture.MOST_AREAS)
                .mapToObj(row -> text("area." + row))
                .flatMap(Optional::stream)
                .toList(),
            swapIns,
            growth("vmstat.pswpout").orElse(1) + growth("vmstat.zswpout").orElse(0) > 0);
    usesVmaReadahead =
        !text("/sys/kernel/mm/swap/vma_ra_enabled").orElse("").matches("(?i)false|0|n")
            && number(NR_ROTATE_SWAP).orElse(rotationalAreas()) == 0;
  }

  public Optional<String> text(String key) {
    return Optional.ofNullable(values.get(key));
  }

  /** Empty if the fact is missing or is no number, such as {@code max}. */
  public OptionalLong number(String key) {
    return parsed(text(key));
  }

  static OptionalLong parsed(Optional<String> text) {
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

  /** The kernel's numbers of the active swap areas, in ascending order. */
  public List<Integer> areas() {
    return areas.numbers();
  }

  List<String> doubts() {
    return areas.doubts();
  }

  /** A field of one of {@link #areas}. */
  public Optional<String> ofArea(int area, String field) {
    return areas.field(area, field);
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

  private long rotationalAreas() {
    return areas().stream().filter(this::isRotational).count();
  }

  /**
   * Whether the kernel's {@code nr_rotate_swap} is known not to be the number of rotational areas.
   * Before Linux 6.19, that follows a change of a drive's flag between swapon and swapoff.
   */
  public boolean miscountsRotationalAreas() {
    return number(NR_ROTATE_SWAP).stream().anyMatch(count -> count != rotationalAreas());
  }

  /** The largest readahead window in pages. */
  public int window() {
    long order = number("/proc/sys/vm/page-cluster").orElse(DEFAULT_PAGE_CLUSTER);
    return 1 << Math.max(0, Math.min(MOST_PAGE_CLUSTER, order));
  }

  /** Whether anonymous memory was read ahead by address ({@code swap_use_vma_readahead}). */
  public boolean usesVmaReadahead() {
    return usesVmaReadahead;
  }

  /** The growth of a counter in the target's cgroup, or else on the whole machine. */
  OptionalLong ownGrowth(String counter) {
    OptionalLong own = growth("memory.stat." + counter);
    return own.isPresent() ? own : growth("vmstat." + counter);
  }
}
