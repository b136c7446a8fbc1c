package io.faultline.study.report;

import static io.faultline.actors.observe.Measured.Better.LOWER;
import static io.faultline.actors.observe.Measured.Quantity.COUNT;
import static io.faultline.actors.observe.Measured.Quantity.NANOS;
import static io.faultline.actors.observe.Measured.Quantity.SHARE;

import io.faultline.actors.machine.LockMetrics;
import io.faultline.actors.machine.LockReport;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.Measured;
import io.faultline.actors.work.LockStat;
import io.faultline.config.LockClass;
import io.faultline.study.output.Block.Section;
import io.faultline.study.output.Block.Sentences;
import io.faultline.study.output.Figures;
import io.faultline.study.output.TextTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The locks and TLB shootdowns of a run: the key {@code locks} of {@code summary.json}.
 *
 * @param limit the name of the contended class, which need not limit the run; null without one
 * @param waitNanos the CPU time spent spinning on any lock
 * @param waitShare that time as a share of the CPU time of all threads
 * @param classes those that were taken at least once
 */
public record LockSummary(
    @Nullable String limit,
    @Measured(value = NANOS, better = LOWER) long waitNanos,
    @Measured(value = SHARE, better = LOWER) double waitShare,
    Shootdowns shootdowns,
    List<Lock> classes) {

  /**
   * Any machine that swaps out beside a running task has some shootdowns, so this share is high.
   */
  private static final double MANY_SHOOTDOWNS = 0.4;

  /**
   * A class of locks, as a row of {@code /proc/lock_stat}.
   *
   * @param utilisation the share of the run for which its busiest lock was held
   */
  public record Lock(
      String name,
      @Measured(COUNT) long acquisitions,
      @Measured(value = COUNT, better = LOWER) long contentions,
      @Measured(value = NANOS, better = LOWER) long waitNanos,
      @Measured(value = SHARE, better = LOWER) double waitShare,
      @Measured(value = NANOS, better = LOWER) long holdNanos,
      @Measured(SHARE) double utilisation) {}

  /**
   * The TLB shootdowns of reclaim.
   *
   * @param perPage shootdowns for each page swapped out; NaN if no page was
   * @param cpuNanos the time of the senders and the targets
   */
  public record Shootdowns(
      @Measured(value = COUNT, better = LOWER) long count,
      @Measured(value = COUNT, better = LOWER) long interrupts,
      @Measured(value = COUNT, better = LOWER) double perPage,
      @Measured(value = NANOS, better = LOWER) long cpuNanos,
      @Measured(value = SHARE, better = LOWER) double cpuShare) {}

  static LockSummary of(MachineReport run) {
    LockReport locks = run.locks();
    long shootdownNanos = LockMetrics.shootdownNanos(run);
    return new LockSummary(
        locks.limit().map(stat -> stat.lock().word()).orElse(null),
        locks.waitNanos(),
        locks.share(locks.waitNanos()),
        new Shootdowns(
            locks.shootdowns().count(),
            locks.shootdowns().interrupts(),
            LockMetrics.shootdownsPerPage(run),
            shootdownNanos,
            locks.share(shootdownNanos)),
        locks.classes().stream()
            .filter(stat -> stat.acquisitions() > 0)
            .map(stat -> lock(run, stat))
            .toList());
  }

  private static Lock lock(MachineReport run, LockStat stat) {
    return new Lock(
        stat.lock().word(),
        stat.acquisitions(),
        stat.contentions(),
        stat.waitNanos(),
        run.locks().share(stat.spinNanos()),
        stat.holdNanos(),
        LockMetrics.utilisation(run, stat));
  }

  /** How a sentence refers to the class with this name. */
  public static String described(String name) {
    return named(name).description();
  }

  private static LockClass named(String name) {
    return Arrays.stream(LockClass.values())
        .filter(lock -> lock.word().equals(name))
        .findFirst()
        .orElseThrow();
  }

  /** States the long waits, if there are any. Only a rerun can show that they limit the run. */
  String sentence(long threadNanos) {
    List<String> facts = new ArrayList<>();
    sleptOn(LockReport.LIMITING_SHARE * (double) threadNanos)
        .forEach(lock -> facts.add(sleeping(lock)));
    if (shootdowns.cpuShare() >= MANY_SHOOTDOWNS && shootdowns.cpuShare() > waitShare) {
      facts.add(
          "TLB shootdowns took "
              + Figures.wholePercent(shootdowns.cpuShare())
              + " of the CPU time.");
    }
    classes.stream()
        .filter(lock -> lock.name().equals(limit))
        .map(this::spinning)
        .forEach(facts::add);
    return String.join(" ", facts);
  }

  private List<Lock> sleptOn(double longerThanNanos) {
    return classes.stream()
        .filter(lock -> named(lock.name()).sleeps() && lock.waitNanos() > longerThanNanos)
        .toList();
  }

  private static String sleeping(Lock lock) {
    return "Threads waited on %s for %s in total."
        .formatted(described(lock.name()), Figures.duration(lock.waitNanos()));
  }

  private String spinning(Lock lock) {
    double others = waitShare - lock.waitShare();
    return "Spinning on %s took %s of the CPU time%s."
        .formatted(
            described(lock.name()),
            Figures.wholePercent(lock.waitShare()),
            others < LockReport.NOTABLE_SHARE
                ? ""
                : ", and on other locks " + Figures.wholePercent(others));
  }

  /** The table, with the longest wait first. It is empty unless the time is notable. */
  Section section(long threadNanos) {
    boolean busy =
        waitShare >= LockReport.NOTABLE_SHARE || shootdowns.cpuShare() >= LockReport.NOTABLE_SHARE;
    if (!busy && sleptOn(LockReport.NOTABLE_SHARE * (double) threadNanos).isEmpty()) {
      return Section.of();
    }
    TextTable table =
        new TextTable()
            .left("lock")
            .right("acquisitions")
            .right("contentions")
            .times("lock wait")
            .right("spin share")
            .times("hold time")
            .right("utilisation");
    for (Lock lock :
        classes.stream().sorted(Comparator.comparingLong(Lock::waitNanos).reversed()).toList()) {
      table.row(
          lock.name(),
          lock.acquisitions(),
          lock.contentions(),
          lock.waitNanos(),
          named(lock.name()).sleeps() ? "sleeps" : Figures.percent(lock.waitShare()),
          lock.holdNanos(),
          Figures.percent(lock.utilisation()));
    }
    return Section.of(
        "locks",
        table,
        Sentences.of(totals()),
        Sentences.of(
            sentence(threadNanos).isEmpty()
                ? ""
                : "Only 'run --bottlenecks' shows whether these waits limit the run."));
  }

  private String totals() {
    String spinning = "Spinning took " + Figures.percent(waitShare) + " of the CPU time.\n";
    return shootdowns.count() == 0
        ? spinning
        : spinning
            + String.format(
                Locale.ROOT,
                "TLB shootdowns took %s: %d were sent (%s per page swapped out), with %d"
                    + " interrupts.\n",
                Figures.percent(shootdowns.cpuShare()),
                shootdowns.count(),
                Figures.decimal(shootdowns.perPage(), 3),
                shootdowns.interrupts());
  }
}
