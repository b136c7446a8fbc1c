package io.faultline.admin.advise.workload;

import io.faultline.admin.diagnosis.Diagnosis;
import io.faultline.admin.diagnosis.State;
import io.faultline.admin.pasted.PastedSwap;
import io.faultline.config.Gauge;
import io.faultline.config.Reading;
import java.util.stream.Stream;

/**
 * What fills a machine or a cgroup, in bytes. The page cache is the rest.
 *
 * @param size the memory of the machine without the pools of zram and zswap, or the limit of the
 *     cgroup
 * @param swap all swap that it can use
 * @param resident the anonymous memory that is in RAM and can be swapped
 * @param pinned what neither swap nor reclaim can free
 * @param known false if no file shows the usage, and it is assumed
 */
record Occupancy(
    double size,
    double swap,
    double resident,
    double swapped,
    double tmpfs,
    double pinned,
    boolean known) {
  /** Less tmpfs than this share of the memory counts as anonymous memory. Chosen. */
  private static final double NOTABLE_TMPFS = 0.05;

  /** The processes keep at least a tenth of the memory. */
  private static final double MOST_PINNED = 0.9;

  static Occupancy ofMachine(Diagnosis diagnosis, long memory, PastedSwap swap, boolean zswap) {
    Reading machine = diagnosis.background();
    boolean known =
        Stream.of(Gauge.USED, Gauge.ANONYMOUS, Gauge.AVAILABLE)
            .anyMatch(machine.values()::containsKey);
    long usual = known ? 0 : Math.min(memory / 10, swap.bytes() / 2);
    // As long as swap is free, processes that fill memory are not killed.
    boolean exhausted = diagnosis.state() == State.EXHAUSTED;
    double swapped =
        machine.get(Gauge.SWAP_USED).orElse((double) (exhausted ? swap.bytes() : usual));
    double pools =
        machine.get(Gauge.ZRAM).orElse((double) swap.zramBytes((long) swapped))
            + machine
                .get(Gauge.ZSWAP)
                .orElse(zswap ? PastedSwap.ZRAM_SHARE * Math.min(swapped, memory / 2.0) : 0);
    double compressed = Math.min(MOST_PINNED * memory, pools);
    boolean full = exhausted || (swapped > 0 && diagnosis.state() != State.HEALTHY);
    double unavailable = memory - machine.get(Gauge.AVAILABLE).orElse(full ? 0 : memory / 4.0);
    double used = machine.get(Gauge.USED).orElse(machine.get(Gauge.ANONYMOUS).orElse(unavailable));
    return of(
        machine, memory - compressed, (double) swap.bytes(), used - compressed, swapped, known);
  }

  /**
   * A cgroup that is at its limit, whatever it held when it was read. If it needs room, it is also
   * taken to be at its swap limit, unless its usage of swap is known.
   */
  static Occupancy ofCgroup(Reading cgroup, long machineSwap, boolean needsRoom) {
    double limit = Symptom.limit(cgroup);
    double swap =
        Math.min((double) machineSwap, cgroup.get(Gauge.SWAP_LIMIT).orElse(Double.MAX_VALUE));
    double used = cgroup.get(Gauge.ANONYMOUS).orElse(limit - cgroup.get(Gauge.CACHE).orElse(0));
    boolean atSwapLimit = needsRoom && cgroup.get(Gauge.SWAP_LIMIT).isPresent();
    return of(
            cgroup,
            limit,
            swap,
            used,
            cgroup.get(Gauge.SWAP_USED).orElse(atSwapLimit ? swap : 0),
            true)
        .withPinned(0);
  }

  private static Occupancy of(
      Reading read, double size, double swap, double used, double swapped, boolean known) {
    double shmem = read.get(Gauge.SHMEM).orElse(0);
    double shared = shmem - read.get(Gauge.LOCKED_SHMEM).orElse(0);
    double locked = read.get(Gauge.LOCKED_ANONYMOUS).orElse(read.get(Gauge.UNEVICTABLE).orElse(0));
    double swappable =
        Math.max(0, read.get(Gauge.ANONYMOUS).orElse(used - shmem) + shared - locked);
    double tmpfs =
        shared < NOTABLE_TMPFS * size
            ? 0
            : Math.min(Math.min(shared, swappable), MOST_PINNED * size);
    return new Occupancy(size, swap, swappable - tmpfs, swapped, tmpfs, 0, known)
        .withPinned(used - swappable);
  }

  Occupancy withPinned(double bytes) {
    double bounded = Math.max(0, Math.min(bytes, MOST_PINNED * size - tmpfs));
    return new Occupancy(size, swap, resident, swapped, tmpfs, bounded, known);
  }

  /** The memory that is left for anonymous pages and the page cache. */
  double usable() {
    return size - pinned - tmpfs;
  }
}
