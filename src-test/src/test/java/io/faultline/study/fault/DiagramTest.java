package io.faultline.study.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Machine;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.invariants.CheckedRun;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A diagram has a fault's rivals, and points to the message that took its readahead. */
class DiagramTest {
  private static final String TRAP =
      """
      machine.cpus = 2
      devices.d.model = nvme
      swap.s { device = d, size = 64MiB }
      processes.p.vmas.v { pages = 4096, populate = true }
      processes.p.tasks.scan { vma = v, pages = 256, pattern = sequential, start = 1ms, think = 200us }
      processes.p.tasks.lookup { vma = v, first-page = 256, pattern = random, background = true }
      """;

  private static Fault first(Experiment experiment, Fault.Kind kind, String task, long nanos) {
    FaultSearch.Batch batch =
        new FaultSearch(experiment, new FaultQuery(kind, task, nanos, 0), 1).run();
    return batch.faults().get(batch.wanted());
  }

  @ParameterizedTest
  @CsvSource({"cluster, ChooseWindow", "vma, Missed|OnCpu"})
  void theStartOfACollapseBlamesTheMessageThatMovedThePosition(String readahead, String message) {
    Experiment experiment = CheckedRun.read(TRAP, "readahead=" + readahead);
    long start =
        new Machine(experiment)
            .run().tasks().stream()
                .flatMap(task -> task.collapse().episodes().stream())
                .findFirst()
                .orElseThrow()
                .fromNanos();
    Fault fault = first(experiment, Fault.Kind.LOST, "p.scan", start);
    Diagram diagram = fault.diagram();
    Diagram.Cause cause = Objects.requireNonNull(diagram.cause());
    Diagram.Row culprit = diagram.rows().get(cause.row());

    assertThat(fault.nanos()).isEqualTo(start);
    assertThat(diagram.tasks()).containsExactly("p.scan", "p.lookup");
    assertThat(diagram.rows()).extracting(row -> row.step().nanos()).isSorted();
    assertThat(diagram.rows()).allMatch(row -> Objects.requireNonNull(row.state()).shared());
    assertThat(culprit.task()).isEqualTo("p.lookup");
    assertThat(culprit.step().message()).matches(message);
    assertThat(culprit.writes()).isTrue();
    assertThat(culprit.changed()).containsExactly("position");
    assertThat(diagram.rows())
        .filteredOn(Diagram.Row::essential)
        .contains(culprit)
        .hasSizeLessThan(diagram.rows().size() / 2);
    assertThat(cause.sentence())
        .startsWith(
            "p.lookup overwrote the position with "
                + Objects.requireNonNull(culprit.state()).position());
  }

  @Test
  void withAStateForEachTaskNobodyIsBlamed() {
    Diagram diagram =
        first(
                CheckedRun.read(TRAP, "readahead.scope=task"),
                Fault.Kind.DECISION,
                "p.scan",
                1_200_000)
            .diagram();

    assertThat(diagram.cause()).isNull();
    assertThat(diagram.tasks()).hasSize(2);
    assertThat(diagram.rows())
        .allMatch(
            row -> Objects.requireNonNull(row.state()).shared() == row.task().equals("p.scan"));
  }

  @Tag("integration")
  @Test
  void aStolenWindowPointsToAHitOfItsEarnerAndTheEarnerToTheSpender() {
    Experiment experiment = ExperimentReader.preset("shared-counter").read();
    Fault stolen = first(experiment, Fault.Kind.STOLEN, "p2.rnd", 0);
    Diagram.Row hit =
        stolen.diagram().rows().get(Objects.requireNonNull(stolen.diagram().cause()).row());
    Diagram victim = first(experiment, Fault.Kind.DECISION, "p1.seq", stolen.nanos()).diagram();

    assertThat(hit.task() + " " + hit.step().message()).isEqualTo("p1.seq Hit");
    assertThat(Objects.requireNonNull(victim.cause()).sentence())
        .matches("p2.rnd spent \\d hits? that p1.seq had earned for this window.");
  }

  @Test
  void manyRivalsAreCutAndCounted() {
    Experiment crowd =
        CheckedRun.read(
            TRAP
                + "processes.q { copies = 8, vmas.v.pages = 512, tasks.t { vma = v, pattern = random } }",
            "readahead=cluster");
    Diagram diagram = first(crowd, Fault.Kind.DECISION, "p.scan", 2_000_000).diagram();

    assertThat(diagram.tasks()).hasSize(1 + Rivals.MOST);
    assertThat(diagram.omitted()).isPositive();
  }

  @Test
  void aBoundedSearchEndsBeforeALateFault() {
    Experiment experiment = CheckedRun.read(TRAP, "readahead=cluster");
    FaultQuery query = new FaultQuery(Fault.Kind.ANY, "p.scan", 0, 0);
    assertThat(FaultSearch.first(10, experiment, query)).isEmpty();
    assertThat(FaultSearch.first(10_000, experiment, query)).isPresent();
  }

  @ParameterizedTest
  @CsvSource({"cluster", "vma"})
  void withTheProposedPatchTheThreadsOwnStateExplainsTheWindow(String readahead) {
    Experiment experiment =
        CheckedRun.read(TRAP + "patches.proposed-readahead = true", "readahead=" + readahead);
    List<Fault> faults =
        new FaultSearch(experiment, new FaultQuery(Fault.Kind.DECISION, "p.scan", 0, 0), 8)
            .run()
            .faults();
    List<String> reasons =
        faults.stream().map(fault -> Objects.requireNonNull(fault.decision()).why()).toList();
    Fault last = faults.get(faults.size() - 1);

    assertThat(reasons.get(0)).contains("starts with the shared window");
    assertThat(reasons.get(1))
        .contains("own state gives 2 pages", "the page is next to", "shared state gives 1 page.");
    assertThat(reasons).last().asString().contains("own state gives 8 pages. 7 hits + 2");
    assertThat(last.diagram().cause()).isNull();
    assertThat(last.diagram().rows())
        .filteredOn(row -> row.fault() == last.number() && !row.ownChanged().isEmpty())
        .singleElement()
        .satisfies(
            row -> {
              assertThat(row.step().message()).isEqualTo("ChooseWindow");
              assertThat(row.ownChanged()).containsExactly("hits", "position");
              assertThat(Objects.requireNonNull(row.own()).window()).isEqualTo(8);
            });
  }

  @Tag("integration")
  @Test
  void aRandomThreadBorrowsTheSharedWindowUntilItHasWastedTooMuch() {
    Experiment experiment =
        ExperimentReader.preset("shared-counter").set("patches.proposed-readahead=true").read();

    assertThat(
            new FaultSearch(experiment, new FaultQuery(Fault.Kind.DECISION, "p2.rnd", 0, 0), 400)
                .run()
                .faults())
        .map(fault -> Objects.requireNonNull(fault.decision()))
        .anyMatch(each -> each.window() > 1 && each.why().contains("borrows that larger window"))
        .anyMatch(each -> each.window() == 1 && each.why().contains("too much readahead unused"))
        .noneMatch(each -> each.why().contains("zswap"));
  }
}
