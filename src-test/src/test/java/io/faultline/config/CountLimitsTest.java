package io.faultline.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CountLimitsTest {

  private static final String WORK = "vmas.v.pages = 1, tasks.t { vma = v, pattern = sequential }";
  private static final String PROCESS = "processes.p { " + WORK + " }\n";

  private static String many(String section, int count, String body) {
    return IntStream.range(0, count)
        .mapToObj(i -> "x" + i + " { " + body + " }")
        .collect(Collectors.joining("\n", section + " {\n", "\n}\n"));
  }

  private static Experiment read(String text) {
    return ExperimentReader.text("many", text).read();
  }

  @Test
  void aHundredThousandTasksAreRefusedBeforeAnyOfThemIsRead() {
    assertThatThrownBy(() -> read(many("processes", 100, "copies = 1000, tasks.t.pattern = wrong")))
        .isInstanceOf(ConfigError.class)
        .hasMessage(
            "many: the experiment has at least 100000 tasks, but the limit is 32768; use fewer and larger ones");
  }

  @Test
  void theVmasOfAllCopiesCount() {
    assertThatThrownBy(() -> read("processes.p { copies = 1000, " + many("vmas", 200, "") + " }"))
        .hasMessageContaining("200000 VMAs, but the limit is 131072");
  }

  @ParameterizedTest
  @CsvSource({"groups, cgroups, 16384", "files, files, 4096", "devices, devices, 1024"})
  void oneMoreThanTheLimitIsRefused(String section, String words, int limit) {
    assertThatThrownBy(() -> read(PROCESS + many(section, limit + 1, "")))
        .isInstanceOf(ConfigError.class)
        .hasMessageContaining((limit + 1) + " " + words + ", but the limit is " + limit);
  }

  @Test
  void theExactLruTakesManyCgroupsOnlyIfTheirLimitsFitInMemory() {
    String machine = PROCESS + "machine { lru = exact, memory = 1GiB }\n";

    assertThat(read(machine + many("groups", 1025, "memory-max = 64KiB")).groups()).hasSize(1025);
    assertThatThrownBy(() -> read(machine + many("groups", 1025, "")))
        .hasMessageContaining("but the limit is 1024");
  }

  @Test
  void aMessageListsOnlyTheFirstOfManyNames() {
    assertThatThrownBy(() -> read(PROCESS + "processes.p.group = none\n" + many("groups", 100, "")))
        .hasMessageContaining(" and 70 more");
  }

  @Test
  void aTaskThatWaitsForACircleIsNotBlamedForIt() {
    String task = " { vma = v, pattern = sequential, after = ";
    assertThatThrownBy(
            () ->
                read(
                    "processes.p { vmas.v.pages = 1, tasks { a"
                        + task
                        + "b }, b"
                        + task
                        + "c }, c"
                        + task
                        + "b } } }"))
        .hasMessageContaining("makes p.b wait for itself");
  }
}
