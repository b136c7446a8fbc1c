package io.faultline.study.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.Experiment;
import io.faultline.invariants.CheckedRun;
import io.faultline.study.fault.TypicalFault.Found;
import io.faultline.study.fault.TypicalFault.Sign;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fault that explains a run is found again by its number, and shows what was asked for. */
class TypicalFaultTest {
  private static final String SERVICE =
      """
      readahead = cluster
      machine.cpus = 5
      devices.d { model = nvme, spread = 1 }
      swap.s { device = d, size = 16MiB }
      processes.p.vmas.stream { pages = 256, populate = true }
      processes.p.vmas.heap { pages = 3072, populate = true }
      processes.p.tasks.scan { vma = stream, pattern = sequential, think = 5us, start = 1ms }
      processes.p.tasks.rnd { vma = heap, pattern = random, copies = 4, background = true }
      """;

  private static Fault again(Experiment experiment, Found found) {
    FaultQuery query = new FaultQuery(found.kind(), found.task(), 0, found.number());
    FaultSearch.Batch batch = new FaultSearch(experiment, query, 1).run();
    Fault fault = batch.faults().get(batch.wanted());
    assertThat(fault.number()).isEqualTo(found.number());
    return fault;
  }

  @ParameterizedTest
  @CsvSource({
    "OVERWRITTEN_POSITION, 1ms, overwrote the position",
    "SPENT_HITS, 0, that p.scan had earned"
  })
  void aRivalsMessageIsTheCauseOfItsDiagram(Sign sign, String start, String words) {
    Experiment experiment = CheckedRun.read(SERVICE, "processes.p.tasks.scan.start=" + start);
    Found found = TypicalFault.of(experiment, "", Set.of(sign)).orElseThrow();

    assertThat(found.task()).isEqualTo("p.scan");
    assertThat(found.step()).isNull();
    assertThat(Objects.requireNonNull(again(experiment, found).diagram().cause()).sentence())
        .isEqualTo(found.sentence())
        .contains(words);
  }

  @ParameterizedTest
  @CsvSource({"DISTANT_SLOT, 1, but on swap from slot", "FOREIGN_NEIGHBORS, 2, not near that page"})
  void scatteredPagesShowInTheWindow(Sign sign, int pages, String words) {
    Experiment experiment =
        CheckedRun.read(SERVICE, "intersperse=" + pages, "readahead.scope=task");
    Found found = TypicalFault.of(experiment, "", Set.of(sign)).orElseThrow();
    Fault fault = again(experiment, found);

    assertThat(found.sentence()).startsWith("p.scan").contains(words, "page " + fault.page());
    assertThat(fault.steps().get(Objects.requireNonNull(found.step()) - 1).message())
        .isEqualTo("ReadWindow");
  }

  @Test
  void aRunWithoutTheSignShowsAMajorFaultOfTheSlowestTaskInTheForeground() {
    Experiment experiment = CheckedRun.read(SERVICE, "readahead.scope=task");
    Found found = TypicalFault.of(experiment, "", Set.of(Sign.SPENT_HITS)).orElseThrow();

    assertThat(found.sentence()).startsWith("This is a typical major fault of p.scan");
    assertThat(again(experiment, found).kinds()).contains("major");
  }
}
