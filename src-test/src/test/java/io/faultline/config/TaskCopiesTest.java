package io.faultline.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys {@code copies} and {@code split} of a task. */
class TaskCopiesTest {

  private static final String THREADS =
      """
      devices.d.model = nvme
      swap.s { device = d, size = 16MiB }
      processes.p {
        vmas.v.pages = 100
        tasks.t { vma = v, pattern = random, copies = 3 }
      }
      """;

  private static ExperimentReader with(String inProcess) {
    return ExperimentReader.text("it", THREADS + "processes.p { " + inProcess + " }");
  }

  private static List<TaskSpec> tasks(String inProcess) {
    return with(inProcess).read().processes().stream()
        .flatMap(process -> process.tasks().stream())
        .toList();
  }

  private static String region(TaskSpec task) {
    return task.firstPage() + "+" + task.pages();
  }

  @Test
  void copiesShareTheirRegionAndDifferInTheirSeeds() {
    List<TaskSpec> tasks = tasks("");

    assertThat(tasks).extracting(TaskSpec::name).containsExactly("t-1", "t-2", "t-3");
    assertThat(tasks).extracting(TaskCopiesTest::region).containsOnly("0+100");
    assertThat(tasks).extracting(TaskSpec::seed).doesNotHaveDuplicates();
  }

  @Test
  void aStatedSeedCountsOnThroughTheCopiesOfTheProcess() {
    assertThat(tasks("copies = 2, tasks.t.seed = 7"))
        .extracting(TaskSpec::seed)
        .containsExactly(7L, 8L, 9L, 10L, 11L, 12L);
  }

  @Test
  void splitPartsCoverTheRegionAndAPassCoversOnePart() {
    List<TaskSpec> tasks = tasks("tasks.t { split = true, first-page = 20, passes = 2 }");

    assertThat(tasks).extracting(TaskCopiesTest::region).containsExactly("20+26", "46+27", "73+27");
    assertThat(tasks).extracting(TaskSpec::accesses).containsExactly(52L, 54L, 54L);
  }

  @Test
  void splitPartsConsistOfWholeChunks() {
    assertThat(tasks("tasks.t { split = true, chunks = 5, chunk-pages = 16, pages = 70 }"))
        .extracting(TaskCopiesTest::region)
        .containsExactly("0+16", "16+16", "32+32");
  }

  @Test
  void eachPhaseIsSplitOrShared() {
    String phases =
        """
        tasks.t.copies = 0
        tasks.u.copies = 2
        tasks.u.phases = [{ vma = v, pattern = random, split = true }, { vma = v, pattern = random }]
        """;

    List<TaskSpec> tasks = tasks(phases);

    assertThat(tasks).extracting(TaskSpec::name).containsExactly("u-1", "u-2");
    assertThat(tasks.get(1).phases())
        .extracting(phase -> region(phase.work()))
        .containsExactly("50+50", "0+100");
  }

  @Test
  void theCanonicalTextGivesTheSameExperiment() {
    Experiment experiment = with("tasks.t { copies = 12, split = true }").read();

    assertThat(ExperimentReader.text("it", experiment.render()).read()).isEqualTo(experiment);
  }

  @Test
  void aSettingOfTheStatedTaskReachesEveryCopy() {
    ExperimentReader reader = with("copies = 2");
    ProcessSpec process = reader.read().processes().get(1);
    String key = reader.keyOf(process, process.tasks().get(2));

    assertThat(key).isEqualTo("processes.p.tasks.t");
    assertThat(reader.set(key + ".think=5us").read().processes().get(0).tasks())
        .extracting(TaskSpec::thinkNanos)
        .containsExactly(5000L, 5000L, 5000L);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          tasks.t-2 { vma = v, pattern = random } | tasks.t.copies creates a task t-2, which already exists
          tasks.t.copies = 1025 | 1024
          tasks.t.copies = 0 | a process needs at least one task
          tasks.t { split = true, pages = 2 } | split needs a page for each of the 3 copies, but the region has only 2
          tasks.u { vma = v, pattern = random, split = true } | split applies only to a task with copies
          tasks.u { vma = v, pattern = random, after = t } | must name a foreground task
          copies = 100, tasks.t { copies = 1000, pattern = wrong } | at least 100000 tasks
          """)
  void whatMakesNoSenseIsRefused(String inProcess, String message) {
    assertThatThrownBy(() -> with(inProcess).read())
        .isInstanceOf(ConfigError.class)
        .hasMessageContaining(message);
  }
}
