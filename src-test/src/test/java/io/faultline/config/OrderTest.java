package io.faultline.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.config.hocon.BundledFiles;
import io.faultline.config.hocon.Schema;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OrderTest {

  private static final String TEXT =
      """
      machine { cpus = 4, memory = 16MiB }
      readahead = cluster
      devices.d.model = nvme
      swap.s { device = d, size = 8MiB }
      groups { batch.memory-max = 2MiB, web.memory-max = 4MiB }
      processes.lookup { group = web, vmas.v.pages = 64, tasks.t { vma = v, pattern = random } }
      processes.scan {
        group = batch
        vmas.v.pages = 256
        tasks.t { copies = 2, split = true, vma = v, pattern = sequential }
      }
      """;
  private static final ExperimentReader MIXTURE = ExperimentReader.text("mixture", TEXT);

  private static Stream<Experiment> seeds(ExperimentReader reader, int seeds) {
    Experiment experiment = reader.read();
    return IntStream.rangeClosed(1, seeds).mapToObj(seed -> experiment.reseeded(seed).arranged());
  }

  private static List<String> fills(Experiment arranged) {
    return arranged.processes().stream()
        .flatMap(process -> process.tasks().stream().map(t -> process.name() + "." + t.name()))
        .toList();
  }

  private static List<String> starts(Experiment arranged) {
    List<String> tasks = fills(arranged);
    long[] delays = StartDelays.of(arranged);
    return tasks.stream().sorted(Comparator.comparingLong(t -> delays[tasks.indexOf(t)])).toList();
  }

  private static List<String> cgroups(Experiment arranged) {
    return arranged.groups().stream().map(GroupSpec::name).toList();
  }

  private static Map<List<String>, Long> counts(Function<Experiment, List<String>> order) {
    return seeds(MIXTURE, 600).collect(Collectors.groupingBy(order, Collectors.counting()));
  }

  @Tag("integration")
  @Test
  void seedsSampleAllOrdersEvenly() {
    assertThat(counts(OrderTest::starts).values()).hasSize(6).allMatch(n -> n > 70 && n < 130);
    assertThat(counts(OrderTest::fills).values()).hasSize(4).allMatch(n -> n > 115 && n < 185);
    assertThat(counts(OrderTest::cgroups).values()).hasSize(2).allMatch(n -> n > 260);
  }

  @Test
  void tasksThatAreDueTogetherStartFiveMicrosecondsApart() {
    assertThat(StartDelays.of(MIXTURE.read().arranged()))
        .containsExactlyInAnyOrder(0, 5000, 10_000);
    assertThat(StartDelays.of(MIXTURE.set("processes.scan.tasks.t.start=1ms").read().arranged()))
        .containsExactlyInAnyOrder(0, 0, 5000);
  }

  @Test
  void reseedingEqualsReadingWithThatSeed() {
    assertThat(MIXTURE.read().reseeded(7)).isEqualTo(MIXTURE.seed(7).read());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "readahead=vma",
        "groups.batch.memory-max=8MiB",
        "processes.lookup.vmas.v.pages=1024",
        "devices.a.model=zram"
      })
  void bothSidesOfAComparisonHaveTheSameOrder(String setting) {
    Function<Experiment, Object> all = it -> List.of(fills(it), starts(it), cgroups(it));

    assertThat(seeds(MIXTURE.set(setting), 10).map(all))
        .isEqualTo(seeds(MIXTURE, 10).map(all).toList());
  }

  @Test
  void eachTaskKeepsItsResultWhenRenamedAndReportsStayInTheOrderOfNames() {
    ExperimentReader renamed = ExperimentReader.text("mixture", TEXT.replace("lookup", "worker"));
    for (int seed = 1; seed <= 4; seed++) {
      MachineReport before = new Machine(MIXTURE.seed(seed).read()).run();
      List<String> expected = new ArrayList<>(times(before));
      expected.add(expected.remove(0).replace("lookup", "worker"));

      assertThat(times(new Machine(renamed.seed(seed).read()).run())).isEqualTo(expected);
      assertThat(before.memory().groups()).extracting("name").containsExactly("batch", "web");
    }
  }

  private static List<String> times(MachineReport report) {
    return report.tasks().stream()
        .map(task -> task.process() + "." + task.spec().name() + task.record().virtualNanos())
        .toList();
  }

  @Test
  void twinsKeepWhatBelongsToThem() {
    String twins =
        """
        groups { g {}, h {} }
        processes.a { group = g, vmas.v.pages = 8, tasks.t { vma = v, pattern = random } }
        processes.b = ${processes.a} { group = %s }
        processes.c = ${processes.a} { group = %s }
        processes.d = ${processes.a} { group = h }
        """;
    Function<Experiment, List<String>> members =
        it -> it.processes().stream().map(p -> p.group() + " " + p.tasks().get(0).seed()).toList();

    assertThat(seeds(ExperimentReader.text("", twins.formatted("g", "h")), 5).map(members))
        .isEqualTo(
            seeds(ExperimentReader.text("", twins.formatted("h", "g")), 5).map(members).toList());
  }

  @Test
  void listedNamesComeFirstAndTheSeedOrdersTheirCopies() {
    ExperimentReader listed = MIXTURE.set("order=[web, scan.t]");

    assertThat(seeds(listed, 20).map(OrderTest::starts).distinct())
        .containsExactlyInAnyOrder(
            List.of("scan.t-1", "scan.t-2", "lookup.t"),
            List.of("scan.t-2", "scan.t-1", "lookup.t"));
    assertThat(seeds(listed, 20).map(it -> fills(it).get(2))).containsOnly("lookup.t");
    assertThat(seeds(listed, 20).map(it -> cgroups(it).get(0))).containsOnly("web");
    assertThat(ExperimentReader.text("mixture", listed.read().render()).read())
        .isEqualTo(listed.read());
  }

  @Test
  void aListedProcessMayHaveNoCopies() {
    assertThat(MIXTURE.set("order=[lookup]").set("processes.lookup.copies=0").read().order())
        .isEqualTo(Order.SEED);
  }

  @Test
  void theOrderOfNamesIsThatOfEarlierVersions() {
    Experiment named = MIXTURE.set("order=names").read().arranged();

    assertThat(fills(named)).isSorted();
    assertThat(StartDelays.of(named)).containsOnly(0);
    assertThat(named.process("lookup").tasks().get(0).seed())
        .isEqualTo(Seeds.derive(1, "lookup/t"));
  }

  @Test
  void anUnmarkedScheduleHasTheOrderOfNamesUnlessItStatesAnother() {
    ExperimentReader held = MIXTURE.set("schedule=\"lookup.t/swapin_readahead/1\"");

    assertThat(held.read().order()).isEqualTo(Order.NAMES);
    assertThat(ExperimentReader.text("", held.set("order=seed").read().render()).read().order())
        .isEqualTo(Order.SEED);
  }

  @Test
  void aSweepThatStoredDefaultsWithoutAnOrderKeepsTheOrderOfNames() {
    BundledFiles earlier = BundledFiles.stored(Map.of(Schema.REFERENCE, "seed = 1"));

    assertThat(MIXTURE.withDefaults(earlier).read().order()).isEqualTo(Order.NAMES);
    assertThat(MIXTURE.withDefaults(BundledFiles.current()).read().order()).isEqualTo(Order.SEED);
  }

  @Test
  void aNoteSaysWhenNamesRankTheSwapAreas() {
    ExperimentReader two = MIXTURE.set("swap.a={ device = d, size = 16MiB }");

    assertThat(two.notes()).singleElement().asString().contains("a, s have no priority");
    assertThat(two.read().arranged().swapAreas()).extracting("name").containsExactly("a", "s");
    assertThat(two.set("swap.s.priority=1").notes()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "scan | must be seed, names or a list",
        "[lokup] | did you mean lookup",
        "[scan, scan] | lists scan twice",
        "[[scan]] | must be seed, names or a list"
      })
  void aWrongOrderIsRefused(String value, String message) {
    assertThatThrownBy(() -> MIXTURE.set("order=" + value).read())
        .isInstanceOf(ConfigError.class)
        .hasMessageContaining(message);
  }
}
