package io.faultline.testkit;

import static io.faultline.testkit.Names.place;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineMetrics;
import io.faultline.actors.machine.MachineReport;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.assertj.core.api.AbstractDoubleAssert;
import org.assertj.core.api.AbstractLongAssert;
import org.assertj.core.api.AbstractStringAssert;
import org.assertj.core.api.MapAssert;
import org.jspecify.annotations.Nullable;

/** What a test asserts of one run. Tasks are named as in the tables, such as {@code p1.seq}. */
public final class RunAssert {

  /** Null if a test has stepped the run. */
  private final @Nullable Scenario scenario;

  private final MachineReport report;
  private final Supplier<String> interleaving;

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
   * Runs a scenario to its end; throws, with the cause, if it is no experiment or an actor fails.
   */
  public static RunAssert assertThatRun(Scenario scenario) {
    return new RunAssert(scenario);
  }

  /** No page, slot, charge or hit was lost or made up. A failure shows the interleaving. */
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

  /** The OOM killer killed nobody. */
  public RunAssert killsNobody() {
    assertThat(report.killed()).as("killed").isEmpty();
    return this;
  }

  /** A second run delivers the same messages at the same times. */
  public RunAssert repeats() {
    if (scenario == null) {
      throw new IllegalStateException(
          "a stepped run cannot repeat itself; step a second one and compare the event hashes");
    }
    return hasTheEventsOf(scenario);
  }

  /** Another scenario delivers the same messages at the same times. */
  public RunAssert hasTheEventsOf(Scenario other) {
    eventHash().isEqualTo(other.run().eventHash());
    return this;
  }

  /** The hash of all deliveries, which may change with a release of Faultline. */
  public AbstractStringAssert<?> eventHash() {
    if (report.eventHash() == null) {
      throw new AssertionError("a run with interleaving = parallel has no event hash");
    }
    return assertThat(report.eventHash()).as("event hash");
  }

  /** A counter of {@code /proc/vmstat}, such as {@code pswpin}. */
  public AbstractLongAssert<?> counter(String name) {
    return assertThat(report.vmstat().get(Names.counter(name))).as(name);
  }

  /**
   * The value of a metric of the whole machine, such as {@code slowest} or {@code pswpin}. The
   * names are those of {@code faultline search --metric}.
   *
   * @return NaN if this run has no value, such as a hit ratio without readahead
   */
  public double value(String metric) {
    List<String> names = MachineMetrics.names();
    return MachineMetrics.value(names.get(place(metric, names)), report);
  }

  /** How long a task took, in virtual nanoseconds. */
  public AbstractLongAssert<?> nanos(String task) {
    return assertThat(task(task).record().virtualNanos()).as("nanoseconds of %s", task);
  }

  /** Major faults of a task. */
  public AbstractLongAssert<?> majorFaults(String task) {
    return assertThat(task(task).record().majorFaults()).as("major faults of %s", task);
  }

  /** How many calls of a task were granted each window. */
  public MapAssert<Integer, Long> windows(String task) {
    return assertThat(task(task).windows()).as("windows of %s", task);
  }

  /** The share of a task's calls that were granted a window of so many pages, 0 to 1. */
  public AbstractDoubleAssert<?> shareOfWindow(String task, int pages) {
    Map<Integer, Long> windows = task(task).windows();
    double calls = windows.values().stream().mapToLong(Long::longValue).sum();
    return assertThat(windows.getOrDefault(pages, 0L) / Math.max(1, calls))
        .as("share of %s's windows of %d among %s", task, pages, windows);
  }

  /** A cell of the hit ledger. */
  public AbstractLongAssert<?> hits(String earnedBy, String spentBy) {
    List<String> names = report.ledger().names();
    return assertThat(report.ledger().spent(place(earnedBy, names), place(spentBy, names)))
        .as("hits earned by %s and spent by %s", earnedBy, spentBy);
  }

  /** The share of all hits spent that another task had earned, 0 to 1. */
  public AbstractDoubleAssert<?> crossTalk() {
    return assertThat(report.ledger().crossTalk()).as("cross-talk");
  }

  private MachineReport.TaskReport task(String name) {
    return report
        .tasks()
        .get(place(name, report.ledger().names().subList(0, report.tasks().size())));
  }
}
