package io.faultline.config;

import io.faultline.config.ReadaheadSpec.Placement;
import io.faultline.config.ReadaheadSpec.Scope;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A kernel generation: a release whose rules are known, and the releases around it that have what
 * sets it apart. {@link KernelRule} has the rules that changed from one to another.
 */
public enum Kernel {
  /** The fixed window, slots given out one by one, as the patches of 2012 found it. */
  V3_6(3, 6, 3, 6),
  /** The first with the global hit counter. */
  V3_14(3, 14, 3, 14),
  /** The first with VMA readahead; only newly read pages are marked. */
  V4_14(4, 14, 4, 14),
  /** That of the swapoff thread of 2020: a walk along page tables that never looks a page up. */
  V5_6(5, 6, 5, 1),
  /** Swapoff looks pages up. The last whose anonymous memory starts on the active list. */
  V5_8(5, 8, 5, 8),
  /** Anonymous workingset detection (since 5.9); a slot is freed before the page is mapped. */
  V6_1(6, 1, 5, 9),
  /** As 6.1, but for the multi-generational LRU, and for zswap's exclusive loads and shrinker. */
  V6_8(6, 8, 6, 8),
  /** Clusters of slots are kept in lists; distributions have the multi-generational LRU on. */
  V6_12(6, 12, 6, 12),
  /**
   * So are those of rotational areas; the slot caches are gone, and each CPU stays in a cluster.
   */
  V6_15(6, 15, 6, 14),
  /** Swapoff earns no readahead hits any more; clusters with holes are filled first. */
  V6_18(6, 18, 6, 18),
  /** Areas without a priority take turns. */
  V6_19(6, 19, 6, 19),
  /** A write fault leaves the page its slot; zram is never read ahead. */
  V7_0(7, 0, 7, 0),
  /** Reclaim at a group's limit ends when enough is reclaimed. */
  V7_1(7, 1, 7, 1),
  /** Among generations, pages begin lower that come from swap; the first sighting counts. */
  V7_2(7, 2, 7, 2),
  /** A write fault frees the slot again. */
  V7_3(7, 3, 7, 3);

  private static final Pattern RELEASE = Pattern.compile("v?([3-9])\\.([0-9]{1,2})(?:[^0-9].*)?");

  private final int major;
  private final int minor;
  private final int first;

  /** A release, and the first one that has what sets the generation apart. */
  Kernel(int major, int minor, int firstMajor, int firstMinor) {
    this.major = major;
    this.minor = minor;
    this.first = position(firstMajor, firstMinor);
  }

  /** The generation as it is written in an experiment, such as {@code 6.1}. */
  public String release() {
    return major + "." + minor;
  }

  /**
   * What the kernel chooses by itself: VMA readahead if there is any, it is enabled and no area
   * rotates ({@code swap_use_vma_readahead}); else cluster readahead.
   *
   * <p>Source: mm/swap_state.c, 4.14 cycle, 5.3 and 6.8 cycles [V].
   *
   * @param vmaRaEnabled {@code /sys/kernel/mm/swap/vma_ra_enabled}
   * @param rotatingAreas {@code nr_rotate_swap}: swap areas on rotational devices, at least 0
   */
  public ReadaheadSpec readahead(boolean vmaRaEnabled, int rotatingAreas) {
    boolean byVma = KernelRule.VMA_READAHEAD.in(this) && vmaRaEnabled && rotatingAreas == 0;
    return new ReadaheadSpec(
        KernelRule.READAHEAD_ALGORITHM.in(this),
        byVma ? Scope.VMA : Scope.GLOBAL,
        byVma ? Placement.ADDRESSES : Placement.SLOTS,
        KernelRule.READAHEAD_MARKING.in(this));
  }

  /**
   * The generation that a release belongs to; empty if the text is none or older than all.
   *
   * @param release such as {@code 6.1}, {@code v5.10} or {@code 6.1.0-58-amd64}
   */
  public static Optional<Kernel> of(String release) {
    int asked = position(release);
    return Arrays.stream(values())
        .filter(kernel -> kernel.first <= asked)
        .reduce((older, newer) -> newer);
  }

  /**
   * What to say where a release was taken for its generation: that, and which rules the release has
   * otherwise; empty where nothing was taken for anything.
   */
  public static Optional<String> taken(String release) {
    return of(release)
        .filter(kernel -> !kernel.release().equals(release))
        .map(kernel -> "kernel " + release + " is emulated as " + kernel + kernel.unlike(release));
  }

  private String unlike(String release) {
    int asked = position(release);
    int own = position(major, minor);
    if (asked > own && ordinal() == values().length - 1) {
      return ", the newest version that Faultline knows";
    }
    List<String> rules =
        KernelRule.all().stream()
            .filter(rule -> rule.changedBetween(own, asked))
            .map(KernelRule::name)
            .toList();
    return rules.isEmpty()
        ? ", which has no known differences"
        : ", which differs in: " + String.join("; ", rules);
  }

  /**
   * The generation that somebody asked for.
   *
   * @throws ConfigError if there is none; the message names all
   */
  public static Kernel named(String release) {
    return of(release)
        .orElseThrow(
            () ->
                new ConfigError(
                    (release.isBlank()
                            ? "the kernel version is missing"
                            : "unknown kernel version " + release)
                        + "\nthe emulated kernel versions are "
                        + releases()));
  }

  /** The generations there are, for a message: {@code 5.8, 6.1, ...}. */
  public static String releases() {
    return Arrays.stream(values()).map(Kernel::release).collect(Collectors.joining(", "));
  }

  @Override
  public String toString() {
    return release();
  }

  /** Whether it is this release or a later one. */
  public boolean since(int otherMajor, int otherMinor) {
    return major > otherMajor || (major == otherMajor && minor >= otherMinor);
  }

  public static int position(String release) {
    Matcher matcher = RELEASE.matcher(release);
    return matcher.matches()
        ? position(Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2)))
        : -1;
  }

  /**
   * Releases since 3.0. A number beyond its series is the first of the next, as 6.20 became 7.0.
   */
  public static int position(int major, int minor) {
    int releases = Math.min(minor, releasesOf(major));
    for (int earlier = 3; earlier < major; earlier++) {
      releases += releasesOf(earlier);
    }
    return releases;
  }

  private static int releasesOf(int major) {
    return major == 4 ? 21 : 20;
  }
}
