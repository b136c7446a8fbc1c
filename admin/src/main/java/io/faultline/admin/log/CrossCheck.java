package io.faultline.admin.log;

import io.faultline.admin.diagnosis.NamedNumbers;
import io.faultline.admin.diagnosis.Wording;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the figures that a report prints more than once. They are not read at one instant, so
 * only a difference that is large enough to change the answer counts.
 */
final class CrossCheck {
  /** This share of the memory is tolerated. Chosen, not measured. */
  private static final double OF_MACHINE = 0.1;

  /** The statistics of a cgroup lag behind by up to 64 pages for each CPU. Chosen, not measured. */
  private static final double OF_CGROUP = 0.25;

  private static final double LEAST_OF_CGROUP = 16 << 20;

  /** A number that has lost a digit keeps less than this share of its value. */
  private static final double DAMAGED = 0.8;

  /** A process may map the same shared page this often. ZGC maps its heap three times. */
  private static final int MOST_VIEWS = 4;

  private static final List<String> LISTS =
      List.of("active_anon", "inactive_anon", "active_file", "inactive_file", "unevictable");

  /** Aging can move most pages from an active list to an inactive one between two lines. */
  private static final List<String> REPEATED =
      List.of(
          "active_anon and inactive_anon",
          "active_file and inactive_file",
          "slab_reclaimable and slab_unreclaimable",
          "unevictable",
          "shmem",
          "pagetables",
          "free");

  private Optional<String> found = Optional.empty();
  private double tolerance = Double.NaN;

  /** The first contradiction, in a sentence. */
  Optional<String> found() {
    return found;
  }

  /** A size that is not known is NaN, and contradicts nothing. */
  private void within(String part, double bytes, String whole, double most) {
    if (found.isEmpty() && bytes - most > tolerance && most < DAMAGED * bytes) {
      found =
          Optional.of(
              "The report has %s for %s, but only %s for %s."
                  .formatted(Wording.size(bytes), part, Wording.size(most), whole));
    }
  }

  private static double sum(NamedNumbers bytes, String... terms) {
    return bytes.sum(terms).orElse(Double.NaN);
  }

  void ofPageSize(double ofVictim, double ofBlocks) {
    if (ofVictim != ofBlocks) {
      found =
          Optional.of(
              "The victim's size gives pages of %s, but the free blocks give pages of %s."
                  .formatted(Wording.size(ofVictim), Wording.size(ofBlocks)));
    }
  }

  /** The zones are also an upper bound if other figures show that none of them is missing. */
  private void ofAllZones(NamedNumbers bytes, ZoneDump zones) {
    String[] lists = LISTS.toArray(String[]::new);
    double managed = zones.sum("managed");
    double total = sum(bytes, "total");
    if (MachineDump.isAbout(zones.sum("free"), sum(bytes, "free"))
        && MachineDump.isAbout(zones.inZones(lists), sum(bytes, lists))) {
      within("the memory", total, "all zones", managed);
    }
    if (MachineDump.isAbout(managed, total)
        && Stream.of(lists).allMatch(name -> zones.sum(name) >= 0)) {
      within(
          "the LRU lists",
          sum(bytes, lists),
          "the same counters in the lines of nodes and zones",
          zones.printed(lists));
    }
  }

  /** A report may lack nodes and zones, so their sum is only a lower bound of each counter. */
  void ofMachine(NamedNumbers bytes, ZoneDump zones, List<Resident> processes) {
    double lists = sum(bytes, LISTS.toArray(String[]::new));
    double total = sum(bytes, "total");
    tolerance = OF_MACHINE * (Double.isNaN(total) ? lists : total);
    within("the zones", zones.printed("managed"), "the memory", total);
    for (String group : REPEATED) {
      String[] names = group.split(" and ", -1);
      within(
          group + " in the lines of nodes and zones",
          zones.printed(names),
          "the same counters of the machine",
          sum(bytes, names));
    }
    ofAllZones(bytes, zones);
    double mapped = sum(bytes, "mapped");
    within(
        "one slab cache",
        sum(bytes, "largest slab"),
        "all slab",
        sum(bytes, "slab_unreclaimable", "slab_reclaimable"));
    processes.forEach(
        one ->
            within(
                "the page tables of " + one.name(),
                one.pageTables(),
                "all page tables",
                sum(bytes, "pagetables")));
    // before Linux 2.6.32, the lists are only estimated
    if (!bytes.has("slab")) {
      double swapBacked =
          sum(bytes, "active_anon", "inactive_anon", "isolated_anon?", "unevictable");
      double files = sum(bytes, "active_file", "inactive_file", "isolated_file?");
      within("shmem", sum(bytes, "shmem"), "the LRU lists that can hold it", swapBacked);
      within(
          "the page cache",
          sum(bytes, "pagecache", "-swap cache?"),
          "files, shmem and locked pages",
          files + sum(bytes, "shmem", "unevictable"));
      for (Resident one : processes) {
        // MADV_FREE moves anonymous pages to a list of files
        within(
            "the anonymous memory of " + one.name(),
            one.anonymous(),
            "the LRU lists without shmem",
            Math.max(0, swapBacked + files - sum(bytes, "shmem?")));
        if (Double.isNaN(one.anonymous())
            && one.listed() > swapBacked + files + (MOST_VIEWS - 1) * mapped) {
          within(
              one.name(),
              one.listed(),
              "the LRU lists and all mapped pages",
              swapBacked + files + mapped);
        }
      }
    }
    for (Resident one : processes) {
      within("the anonymous memory of " + one.name(), one.anonymous(), "the memory", total);
      if (!(mapped <= total && one.file() <= MOST_VIEWS * mapped)) {
        within("the file-rss of " + one.name(), one.file(), "the memory", total);
      }
      within("the swap of " + one.name(), one.swap(), "the used swap", sum(bytes, "used swap"));
    }
  }

  /**
   * Only the statistics of cgroup v2 include all descendants. A process that was moved into a
   * cgroup may have more than the cgroup is charged for.
   */
  void ofCgroup(NamedNumbers bytes, List<Resident> processes) {
    double usage = sum(bytes, "usage");
    double anonymous = sum(bytes, "anon");
    double lists = sum(bytes, "active_anon", "inactive_anon");
    double rest = sum(bytes, "usage", "-file", "-kernel?");
    tolerance = Math.max(OF_CGROUP * usage, LEAST_OF_CGROUP);
    within("anon and file", sum(bytes, "anon", "file"), "the cgroup's usage", usage);
    within("rss and cache", sum(bytes, "rss", "cache"), "the cgroup's usage", usage);
    within(
        "the usage of memory and swap",
        sum(bytes, "both"),
        "its limit",
        sum(bytes, "limit of both"));
    within(
        "the anonymous LRU lists",
        lists,
        "anon, shmem and the swap cache",
        sum(bytes, "anon", "shmem", "swapcached?", "file_writeback?"));
    for (Resident one : processes) {
      if (rest >= DAMAGED * one.anonymous()) {
        within(
            "the anonymous memory of " + one.name(),
            one.anonymous(),
            "the cgroup's anon",
            anonymous);
      }
    }
    // a limit has whole pages, and only cgroup v2 lets it be set below the usage
    if (sum(bytes, "limit") % 4096 > 0 || bytes.has("rss")) {
      within("the cgroup's usage", usage, "its limit", sum(bytes, "limit"));
    }
  }

  /** Compares the victim's row with the kill line, after the scope has set the tolerance. */
  void ofVictim(Resident row, Map<String, Long> killLine) {
    if (killLine.containsKey("anon-rss")) {
      double anonymous = (double) killLine.get("anon-rss");
      within("the victim's anon-rss", anonymous, "its rss in the table of tasks", row.listed());
      within(
          "the victim's anon-rss",
          anonymous,
          "its rss_anon in the table of tasks",
          row.anonymous());
    }
  }
}
