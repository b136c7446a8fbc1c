package io.faultline.actors.memory;

import io.faultline.config.MemoryProtection;
import org.jspecify.annotations.Nullable;

/**
 * The memory that a cgroup and its descendants use, with its limit and its protection. All amounts
 * are in pages. The root cgroup has no limit, so the counters of its children have no parent.
 *
 * <p>Source: mm/page_counter.c, 6.12 and 7.3 [V].
 */
final class PageCounter {

  private final Group owner;
  private @Nullable PageCounter parent;
  private long usage;
  private long peak;
  private long max;

  /** They count towards the limit and the peak, but not towards the usage. */
  private long pageTables;

  private MemoryProtection setting = MemoryProtection.NONE;

  /** {@code children_min_usage} and {@code children_low_usage}: what the children claim. */
  private long childrenMin;

  private long childrenLow;

  PageCounter(Group owner, long max) {
    this.owner = owner;
    this.max = max;
  }

  /** Makes an empty counter the child of another. */
  void nestIn(PageCounter above) {
    parent = above;
  }

  long usage() {
    return usage;
  }

  /** The pages that still fit below its own limit. */
  long room() {
    return max - usage - pageTables;
  }

  void addPageTables(long pages) {
    if (max != Group.UNLIMITED) {
      pageTables = Math.min(Frames.mostPageTables(max), pageTables + pages);
    }
    if (parent != null) {
      parent.addPageTables(pages);
    }
  }

  long peak() {
    return peak;
  }

  void resetPeak() {
    peak = usage + pageTables;
  }

  long max() {
    return max;
  }

  void max(long pages) {
    max = pages;
  }

  /** {@code page_counter_charge}, or {@code page_counter_uncharge} for a negative amount. */
  void add(long pages) {
    usage += pages;
    peak = Math.max(peak, usage + pageTables);
    if (parent != null) {
      long before = usage - pages;
      parent.childrenMin += claim(usage, setting.minPages()) - claim(before, setting.minPages());
      parent.childrenLow += claim(usage, setting.lowPages()) - claim(before, setting.lowPages());
      parent.add(pages);
    }
  }

  /**
   * The test of {@code page_counter_try_charge}.
   *
   * @return the first cgroup upwards that so many more pages would take past its limit, or null
   */
  @Nullable Group refuser(int pages) {
    for (PageCounter at = this; at != null; at = at.parent) {
      if (pages > at.room()) {
        return at.owner;
      }
    }
    return null;
  }

  /** Sets {@code memory.min} and {@code memory.low}. */
  void protect(MemoryProtection other) {
    if (parent != null) {
      parent.childrenMin += claim(usage, other.minPages()) - claim(usage, setting.minPages());
      parent.childrenLow += claim(usage, other.lowPages()) - claim(usage, setting.lowPages());
    }
    setting = other;
  }

  /** Whether this or an ancestor has protection. If not, every effective value is 0. */
  boolean isProtected() {
    return setting.minPages() > 0
        || setting.lowPages() > 0
        || (parent != null && parent.isProtected());
  }

  /**
   * {@code page_counter_calculate_protection}: the protection that holds at present.
   *
   * @param target this counter or an ancestor, whose cgroup is being reclaimed
   * @param recursive whether cgroup2 is mounted with {@code memory_recursiveprot}
   */
  MemoryProtection effective(PageCounter target, boolean recursive) {
    if (this == target) {
      return MemoryProtection.NONE;
    } else if (parent == null || parent == target) {
      return setting;
    }
    MemoryProtection above = parent.effective(target, recursive);
    long whole = parent.usage;
    return new MemoryProtection(
        share(setting.minPages(), above.minPages(), parent.childrenMin, whole, recursive),
        share(setting.lowPages(), above.lowPages(), parent.childrenLow, whole, recursive));
  }

  /** {@code effective_protection}: this counter's share of what its parent has. */
  private long share(long own, long ofParent, long claims, long parentUsage, boolean recursive) {
    long claim = claim(usage, own);
    if (claims > ofParent) {
      return claim * ofParent / claims;
    }
    return recursive && usage > claim && parentUsage > claims
        ? claim + (ofParent - claims) * (usage - claim) / (parentUsage - claims)
        : claim;
  }

  /** A cgroup claims only the protection that it uses. */
  private static long claim(long usage, long setting) {
    return Math.min(usage, setting);
  }
}
