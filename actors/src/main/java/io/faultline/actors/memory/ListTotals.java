package io.faultline.actors.memory;

import java.util.List;

/** The lists of the groups that are reclaimed, taken together: {@code prepare_scan_count}. */
record ListTotals(
    long inactiveAnon,
    long inactiveFile,
    long file,
    long anonCost,
    long fileCost,
    boolean thrashing) {

  static ListTotals of(Group group) {
    return new ListTotals(
        group.anon().inactive().size(),
        group.file().inactive().size(),
        group.file().size(),
        group.anon().cost(),
        group.file().cost(),
        group.thrashing());
  }

  static ListTotals of(List<Group> groups) {
    ListTotals sum = of(groups.get(0));
    for (int i = 1; i < groups.size(); i++) {
      sum = sum.plus(of(groups.get(i)));
    }
    return sum;
  }

  private ListTotals plus(ListTotals other) {
    return new ListTotals(
        inactiveAnon + other.inactiveAnon,
        inactiveFile + other.inactiveFile,
        file + other.file,
        anonCost + other.anonCost,
        fileCost + other.fileCost,
        thrashing || other.thrashing);
  }

  /** {@code cache_trim_mode}: whether there are file pages enough that nobody misses. */
  boolean trimsCache(int priority) {
    return inactiveFile >> priority > 0
        && !ListPair.inactiveIsLow(inactiveFile, file - inactiveFile)
        && !thrashing;
  }
}
