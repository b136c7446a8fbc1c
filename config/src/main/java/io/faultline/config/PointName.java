package io.faultline.config;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The name of a {@link PreemptionPoint} in a schedule or a test. A thread's arrivals in private
 * memory and in tmpfs are counted separately, because the schedules of releases up to 0.4 count
 * only the former. The plain name means private memory, unless the thread has none.
 *
 * @param prefixed whether the name begins with {@code shmem:}, which always means tmpfs
 */
public record PointName(PreemptionPoint point, boolean prefixed) {

  private static final String PREFIX = "shmem:";

  /** Reads a name such as {@code shmem:swapin_readahead}; empty if there is no such point. */
  public static Optional<PointName> parse(String text) {
    boolean prefixed = text.startsWith(PREFIX);
    return PreemptionPoint.before(prefixed ? text.substring(PREFIX.length()) : text)
        .filter(point -> !prefixed || point.existsInShmem())
        .map(point -> new PointName(point, prefixed));
  }

  /** The valid names that have the prefix if the given text has it. */
  public static List<String> choices(String text) {
    return Stream.of(PreemptionPoint.values())
        .map(point -> new PointName(point, text.startsWith(PREFIX)).toString())
        .filter(name -> parse(name).isPresent())
        .toList();
  }

  @Override
  public String toString() {
    return prefixed ? PREFIX + point.function() : point.function();
  }
}
