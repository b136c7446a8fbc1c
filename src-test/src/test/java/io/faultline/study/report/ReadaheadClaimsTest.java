package io.faultline.study.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.phenomena.CollapseTest;
import io.faultline.study.runs.SingleRun;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a run says about its hit counters, its stolen windows and the control of a collapse. */
class ReadaheadClaimsTest {

  private static final String CASES = "src/test/resources/cases/claims/";

  /** A task in a VMA and one on tmpfs. */
  private static final String BOTH =
      """
      devices.d.model = nvme
      swap.s { device = d, size = 8MiB }
      objects.o.pages = 64
      processes.a { vmas.v.pages = 64, tasks.t { vma = v, pattern = sequential } }
      processes.b.tasks.t { object = o, access = map, pattern = sequential }
      """;

  private static Summary summary(ExperimentReader reader) {
    return Summary.of(new Machine(reader.read()).run(), 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"tmpfs", "db"})
  void tasksOnTmpfsShareTheGlobalCounter(String name) {
    assertThat(Findings.of(summary(ExperimentReader.of(CASES + name + ".conf"))))
        .contains("Faults on tmpfs use cluster readahead: they all share one hit counter.")
        .noneMatch(sentence -> sentence.contains("VMA"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          seed=1 | VMA readahead: each VMA has its own hit counter. Faults on tmpfs use cluster readahead: they all share one hit counter.
          processes.b.copies=0 | VMA readahead: each VMA has its own hit counter.
          devices.d.model=hard-disk | Cluster readahead: all tasks share one hit counter.
          readahead=cluster processes.a.copies=0 | Cluster readahead: all tasks share one hit counter.
          readahead.scope=task processes.a.copies=0 | Readahead algorithm, scope and placement on tmpfs: hits, task, slots.
          readahead.algorithm=li-2012 readahead.reach=kernel processes.a.copies=0 | Readahead algorithm, scope and placement on tmpfs: fixed, global, slots.
          devices.d.model=zram processes.b.copies=0 | No readahead window was chosen, so nothing was read ahead.
          devices.d.model=zram | Faults on tmpfs use cluster readahead: they all share one hit counter. Some misses skipped readahead and used no counter.
          """)
  void theFirstFindingDescribesTheCountersThatMissesUsed(String settings, String sentence) {
    ExperimentReader reader = ExperimentReader.text("both", BOTH);
    for (String setting : settings.split(" ", -1)) {
      reader = reader.set(setting);
    }

    assertThat(Findings.of(summary(reader))).contains(sentence);
  }

  @ParameterizedTest
  @ValueSource(strings = {"shared-counter", CASES + "six-scans.conf"})
  void stolenPagesAreAmongThoseReadAheadAndNoCauseIsClaimed(String source) {
    Summary summary = summary(ExperimentReader.of(source));

    assertThat(summary.ledger().stolenWindowPages()).isPositive();
    assertThat(summary.ledger().rows()).allMatch(row -> row.stolen() <= row.readAhead());
    assertThat(new RunTables(summary, 1, false, true).document().text())
        .contains("Stolen windows: " + summary.ledger().stolenWindowPages() + " of the ")
        .doesNotContain("because");
  }

  @Test
  void aCauseIsNamedOnlyIfTheControlRunConfirmsIt() {
    Experiment trap = ExperimentReader.text("trap", CollapseTest.TRAP).read();
    SingleRun.Finished run = new SingleRun(trap).run();
    MachineReport report = run.report();
    // A run that is its own control saves nothing.
    Summary refuted =
        Summary.of(
            report,
            0,
            null,
            null,
            ControlSummary.of(report, report).orElseThrow(),
            List.of(),
            List.of(),
            null,
            null);
    Summary untested = Summary.of(report, 0);

    assertThat(Headline.of(run.summary()).sentence()).contains("p.scan collapsed", "because");
    assertThat(Findings.of(refuted)).anyMatch(each -> each.contains("does not confirm"));
    assertThat(Findings.of(untested))
        .anyMatch(each -> each.endsWith("No control run has tested this."));
    assertThat(List.of(refuted, untested))
        .allSatisfy(
            summary ->
                assertThat(new RunTables(summary, 1, false, true).document().text())
                    .doesNotContain(
                        "because other tasks",
                        "because p.",
                        "state of its own",
                        "Readahead collapsed"));
  }
}
