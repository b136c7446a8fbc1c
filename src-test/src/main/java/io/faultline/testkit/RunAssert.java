package io.faultline.testkit;

import static io.faultline.testkit.Names.place;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Absence;
import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineMetrics;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.readahead.Heuristics;
import io.faultline.study.compare.Metrics;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.assertj.core.api.AbstractDoubleAssert;
import org.assertj.core.api.AbstractLongAssert;
import org.assertj.core.api.AbstractStringAssert;
import org.assertj.core.api.MapAssert;
import org.jspecify.annotations.Nullable;

/**
 * Assertions on a finished run. Start with {@link #assertThatRun} or {@link SteppedMachine#finish}.
 * A task is named {@code PROCESS.TASK}, such as {@code p1.seq}. An unknown name throws an {@link
 * IllegalArgumentException} that lists the choices. An assertion on a value that is unknown throws
 * an {@link IllegalStateException} that says why.
 */
public final class RunAssert {

  /** Null if a test has stepped the run. */
  private final @Nullable Scenario scenario;

  private final MachineReport report;
  private final Supplier<String> interleaving;
  private @Nullable RunMetrics metrics;

  private RunAssert(Scenario scenario) {
    this.scenario = scenario;
    this.report = scenario.run();
    this.interleaving = scenario::interleaving;
  }

  RunAssert(Machine stepped, MachineReport report) {
    this.scenario = null;
    this.report = report;
    this.interleaving = stepped::interleaving;
  }

  /**
   * Runs a scenario to its end, and returns assertions on the result. If the experiment is invalid
   * or an actor fails, this throws with the cause.
   */
  public static RunAssert assertThatRun(Scenario scenario) {
    return new RunAssert(scenario);
  }

  /**
   * Asserts that every page, slot, charge and hit is accounted for. A failure shows the
   * interleaving of the threads.
   */
  public RunAssert keepsInvariants() {
    if (!report.invariantsHold()) {
      throw new AssertionError(violations(report) + interleaving.get());
    }
    return this;
  }

  /** A line for each invariant that does not hold. */
  static String violations(MachineReport report) {
    return report.invariants().stream()
        .filter(invariant -> !invariant.holds())
        .map(invariant -> invariant.detail() + " (invariant: " + invariant.name() + ")\n")
        .collect(Collectors.joining());
  }

  /** Asserts that no process was killed. */
  public RunAssert killsNobody() {
    assertThat(report.killed()).as("killed").isEmpty();
    return this;
  }

  /**
   * Runs the scenario again, and asserts that it delivers the same messages at the same times.
   *
   * @throws IllegalStateException if this run came from a {@link SteppedMachine}
   */
  public RunAssert repeats() {
    if (scenario == null) {
      throw new IllegalStateException(
          "a stepped run cannot repeat itself; step a second one and compare the event hashes");
    }
    return hasTheEventsOf(scenario);
  }

  /** Runs another scenario, and asserts that it delivers the same messages at the same times. */
  public RunAssert hasTheEventsOf(Scenario other) {
    eventHash().isEqualTo(other.run().eventHash());
    return this;
  }

  /**
   * Returns an assertion on the hash of all delivered messages. The hash may change between
   * releases. A run with {@code interleaving = parallel} has none, so this fails.
   */
  public AbstractStringAssert<?> eventHash() {
    if (report.eventHash() == null) {
      throw new AssertionError("a run with interleaving = parallel has no event hash");
    }
    return assertThat(report.eventHash()).as("event hash");
  }

  /** Returns an assertion on a counter of {@code /proc/vmstat}, such as {@code pswpin}. */
  public AbstractLongAssert<?> counter(String name) {
    return assertThat(report.vmstat().get(Names.counter(name))).as(name);
  }

  /**
   * The value of a metric, such as {@code slowest}, {@code devices.d.writeErrors} or {@code
   * tasks.p1.seq.fault-latency}. The names are those of {@code faultline compare --metric}, without
   * wildcards.
   *
   * @return the value, in nanoseconds for a time; NaN if this run has no value, such as a hit ratio
   *     without readahead
   * @throws IllegalStateException if the value is unknown, such as {@code collapsed} with a
   *     statistics actor, or {@code slowest} after a task was killed
   */
  public double value(String metric) {
    Absence absence = Absence.of(metric);
    boolean ofMachine = MachineMetrics.names().contains(metric);
    double value = ofMachine ? MachineMetrics.value(metric, report) : metrics().value(metric);
    if (absence == Absence.CROSS_TALK) {
      requireVisibleCounter();
    }
    boolean known =
        ofMachine
            ? absence != Absence.COLLAPSE || !report.hidesCollapse()
            : !Double.isNaN(value) || Absence.isForLackOfEvents(metric, report);
    require(known, metric, absence.reason());
    require(
        report.tasks().stream()
            .filter(task -> task.record().killed() && !task.spec().background())
            .noneMatch(
                task ->
                    metric.equals("slowest")
                        || metric.equals(Metrics.prefix(task) + "virtualNanos")),
        metric,
        "a task was killed before it finished");
    return value;
  }

  private RunMetrics metrics() {
    if (metrics == null) {
      metrics = new RunMetrics(report);
    }
    return metrics;
  }

  /**
   * Returns an assertion on a task's elapsed time, in virtual nanoseconds. It is 0 if the task
   * never ran.
   */
  public AbstractLongAssert<?> nanos(String task) {
    return assertThat(task(task).record().virtualNanos()).as("nanoseconds of %s", task);
  }

  /** Returns an assertion on the number of a task's major faults, which had to read their page. */
  public AbstractLongAssert<?> majorFaults(String task) {
    return assertThat(task(task).record().majorFaults()).as("major faults of %s", task);
  }

  /**
   * Returns an assertion on a task's readahead windows. The map gives the number of decisions for
   * each window size in pages.
   */
  public MapAssert<Integer, Long> windows(String task) {
    return assertThat(task(task).windows()).as("windows of %s", task);
  }

  /**
   * Returns an assertion on the fraction of a task's readahead decisions that chose a window of
   * {@code pages} pages, from 0 to 1. It is 0 if the task made no decision.
   */
  public AbstractDoubleAssert<?> shareOfWindow(String task, int pages) {
    Map<Integer, Long> windows = task(task).windows();
    double calls = windows.values().stream().mapToLong(Long::longValue).sum();
    return assertThat(windows.getOrDefault(pages, 0L) / Math.max(1, calls))
        .as("share of %s's windows of %d among %s", task, pages, windows);
  }

  /**
   * Returns an assertion on the number of readahead hits that one task earned and another, or the
   * same one, spent. A task earns a hit by using a page that was read ahead. It spends hits when
   * its fault takes them from the counter to size a window.
   */
  public AbstractLongAssert<?> hits(String earnedBy, String spentBy) {
    requireVisibleCounter();
    List<String> names = report.ledger().names();
    return assertThat(report.ledger().spent(place(earnedBy, names), place(spentBy, names)))
        .as("hits earned by %s and spent by %s", earnedBy, spentBy);
  }

  /**
   * Returns an assertion on the fraction of all spent hits that a different task had earned, from 0
   * to 1. It is 0 if no hit was spent. See {@link #hits}.
   */
  public AbstractDoubleAssert<?> crossTalk() {
    requireVisibleCounter();
    double crossTalk = report.ledger().crossTalk();
    if (Double.isNaN(crossTalk)) {
      require(
          Absence.isForLackOfEvents("ledger.crossTalk", report),
          "cross-talk",
          "most hits bypassed the hit counter");
      crossTalk = 0;
    }
    return assertThat(crossTalk).as("cross-talk");
  }

  private void requireVisibleCounter() {
    if (Heuristics.isActor(report.experiment())) {
      throw new IllegalStateException(
          "only your statistics actor knows who spent which hits; assert on windows or on counter(\"swap_ra_hit\") instead");
    }
    require(!report.hidesHits(), "the spending of hits", Absence.SPENDERS.reason());
  }

  private static void require(boolean hasValue, String what, String reason) {
    if (!hasValue) {
      throw new IllegalStateException("this run has no value for " + what + ", because " + reason);
    }
  }

  private MachineReport.TaskReport task(String name) {
    return report
        .tasks()
        .get(place(name, report.ledger().names().subList(0, report.tasks().size())));
  }
}
