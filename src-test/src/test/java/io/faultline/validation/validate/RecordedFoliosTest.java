package io.faultline.validation.validate;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.faultline.actors.machine.Machine;
import io.faultline.app.Typed;
import io.faultline.config.KernelRule;
import io.faultline.config.Release;
import io.faultline.study.output.Figures;
import io.faultline.study.output.ResultDirectory;
import io.faultline.study.runs.Observation;
import io.faultline.validation.record.TimedRecording;
import io.faultline.validation.record.TimedRun;
import io.faultline.validation.validate.TimedComparison.Counter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Large folios on Linux 6.12 and 7.3. {@code -Dfaultline.test.update=true} rewrites their tables in
 * docs/evidence.md.
 */
class RecordedFoliosTest {

  private static final Path RECORDINGS =
      Path.of("src/test/resources/recordings/timed/large-folios");
  private static final Path SPLIT = RECORDINGS.resolve("split");

  /** Runs 2 and 5 split in MADV_PAGEOUT, and runs 3 and 6 in memory.reclaim. */
  @ParameterizedTest
  @ValueSource(ints = {2, 3, 5, 6})
  void thePagesOfASplitFolioGetSlotsInTheOrderOfTheKernelsRule(int number) throws IOException {
    TimedRun run = TimedRecording.read(SPLIT).runs().get(number - 1);
    boolean descends = KernelRule.SPLIT_PAGES_DESCEND.in(Release.named(run.kernel()));
    String line =
        Files.readAllLines(SPLIT.resolve("console.log")).stream()
            .dropWhile(each -> !each.equals("RUN " + number))
            .filter(each -> each.startsWith("SLOTS "))
            .findFirst()
            .orElseThrow();

    assertThat(run.folios().get(0).counters()).containsEntry("swpout_fallback", 2L);
    assertThat(Stream.of(line.split(" ", -1)).skip(2).limit(16).map(Integer::valueOf))
        .containsExactlyElementsOf(
            IntStream.range(0, 16).mapToObj(i -> descends && i > 0 ? 17 - i : 1 + i).toList());
  }

  @Test
  void aCounterThatTheKernelLacksStaysMissing(@TempDir Path copy) {
    TimedRecording recording = TimedRecording.read(SPLIT);

    recording.write(ResultDirectory.at(copy.toString()));

    assertThat(copy.resolve("folios.csv")).hasSameTextualContentAs(SPLIT.resolve("folios.csv"));
    assertThat(recording.runs().get(1).folios().get(0).counters()).doesNotContainKey("swpin");
    assertThat(recording.runs().get(4).folios().get(0).counters()).containsEntry("swpin", 0L);
  }

  @ParameterizedTest
  @CsvSource({
    "'3,48', a power of two",
    "'3,4096', a power of two",
    "'2,64', unique within its run"
  })
  void aWrongOrRepeatedSizeIsRefused(String start, String problem, @TempDir Path copy)
      throws IOException {
    TimedRecording.read(SPLIT).write(ResultDirectory.at(copy.toString()));
    Path table = copy.resolve("folios.csv");
    Files.writeString(table, Files.readString(table).replace("\n3,64", "\n" + start));

    assertThatThrownBy(() -> TimedRecording.read(copy))
        .hasMessageContainingAll("folios.csv:3: size_kb", problem);
  }

  @Test
  void validateShowsEachSizeAndLeavesZerosOutOfTheErrors() {
    assertThat(typed("validate", SPLIT.toString(), "--rows", "hugepages").out())
        .containsPattern("1 +64kB +kernel +2 +0 +0 +- +2 +- +- +2\n")
        .containsPattern("4 +64kB +emulated +2 +0 +0 +0 +2 +0 +0 +2\n")
        .containsPattern("\n +swpout_fallback +4 +0.0 % +4 +0.0 % +2\n")
        .doesNotContainPattern("\n +swpin ");
  }

  @Test
  void errorsOfDifferentSizesDoNotCancel() {
    assertThat(FolioErrors.error(List.of(new Counter(10, 11), new Counter(10, 9)))).isEqualTo(0.1);
    assertThat(FolioErrors.error(List.of(new Counter(0, 3)))).isEqualTo(1);
  }

  /**
   * In the first workload, discarded folios of 2 MiB come back only on 7.3. In the second, 6.12
   * finds free clusters only as often as discarded slots bypass the CPU's return list.
   */
  @Tag("integration")
  @ParameterizedTest
  @CsvSource({"2048kB=always, 2048kB", "swap-in=false, 64kB"})
  void allCountersAgreeAfterDiscards(String rows, String size) {
    JsonNode settings = validate("tuning", rows).get("rows");

    assertThat(settings).hasSize(2);
    for (JsonNode setting : settings) {
      assertThat(setting.get("folios").get(size))
          .isNotEmpty()
          .allSatisfy(one -> assertThat(one.get("emulated")).isEqualTo(one.get("recorded")));
    }
  }

  /** Of the pages of these folios, 15 in 16 hold only zeros. */
  @Test
  void zramDoesNotCompressTheZerosInAFolio() {
    JsonNode time = validate("tuning", "6.12.*256kB").at("/rows/0/processes/0/emulatedNanos");

    assertThat(time.asDouble()).isBetween(512 * 6200.0, 8192 * 6200.0);
  }

  @Tag("large-folios")
  @ParameterizedTest
  @CsvSource({
    "tuning, src/test/resources/recordings/validation.md, ### Workloads used for development",
    "held-out, ../docs/evidence.md, ### Held-out workloads"
  })
  void theMedianErrorsAreAtMostFivePercent(String set, Path page, String heading)
      throws IOException {
    JsonNode folios = validate(set, "hugepages").at("/summary/folios");
    MarkdownTable table =
        new MarkdownTable(page, heading, Boolean.getBoolean("faultline.test.update"));

    for (String name : List.of("swpout", "swpout_fallback", "swpin", "pswpin", "pswpout")) {
      JsonNode errors = folios.get(name);
      table.hasRow(
          "`" + name + "`",
          errors.get("settings"),
          Figures.percent(errors.get("medianError").asDouble()),
          errors.get("within5Percent"),
          Figures.percent(errors.get("largestError").asDouble()),
          errors.get("bothZero"));
      assertThat(errors.get("medianError").asDouble()).as(name).isLessThanOrEqualTo(0.05);
    }
  }

  @Tag("large-folios")
  @Test
  void theAllocatorTestAgreesInEveryRun() {
    assertThat(validate("allocator-test", "hugepages").at("/summary/folios"))
        .hasSize(6)
        .allSatisfy(errors -> assertThat(errors.get("largestError").asDouble()).isLessThan(0.05));
  }

  @Tag("large-folios")
  @ParameterizedTest
  @CsvSource({
    "8 CPUs, eight-cpus, 0, 1",
    "1 CPU, one-cpu, 0, 2",
    "1 CPU without a limit, one-cpu, 4, 6"
  })
  void theNotesHaveTheGainsOnARamDisk(String label, String machine, int small, int large)
      throws IOException {
    List<TimedSetting> settings =
        TimedSetting.read(List.of(RECORDINGS.resolve("swap-out/" + machine)));

    hasGain(
        label + ", kernel", recordedNanos(settings.get(small)), recordedNanos(settings.get(large)));
    hasGain(
        label + ", emulated",
        emulatedNanos(settings.get(small)),
        emulatedNanos(settings.get(large)));
  }

  private static void hasGain(String label, double small, double large) throws IOException {
    assertThat(large).isLessThan(small);
    new MarkdownTable(
            Path.of("../docs/evidence.md"),
            "### Swapping out to a RAM disk",
            Boolean.getBoolean("faultline.test.update"))
        .hasRow(
            label,
            Figures.duration(small),
            Figures.duration(large),
            Figures.change(small / large - 1));
  }

  private static double recordedNanos(TimedSetting setting) {
    return setting.runs().stream()
        .mapToDouble(run -> Collections.max(run.observation().nanos().values()))
        .average()
        .orElseThrow();
  }

  private static double emulatedNanos(TimedSetting setting) {
    Machine machine = new Machine(setting.reader().read());
    return Collections.max(Observation.asRecorded(machine.run()).nanos().values());
  }

  private static JsonNode validate(String set, String rows) {
    Typed typed =
        typed("validate", RECORDINGS.resolve(set).toString(), "--rows", rows, "--format=json");
    assertThat(typed.exitCode()).as(typed.err()).isZero();
    return typed.json();
  }
}
