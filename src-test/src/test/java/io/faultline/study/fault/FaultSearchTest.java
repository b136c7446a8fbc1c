package io.faultline.study.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.memory.OutOfMemory;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.virtualtime.MachineFailure;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.Interleaving;
import io.faultline.config.Release;
import io.faultline.invariants.RandomExperiment;
import io.faultline.study.fault.Fault.Kind;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The faults of a replay are those of the run, and each of their messages is described. */
class FaultSearchTest {

  private static final String TWO_READERS =
      """
      kernel = "6.1"
      machine { cpus = 2, memory = 64MiB }
      groups.g.memory-max = 1MiB
      devices.d.model = nvme
      swap.a { device = d, size = 16MiB }
      readahead { scope = global, placement = slots }
      processes.p { group = g, vmas.v.pages = 256, tasks.seq { vma = v, pattern = sequential } }
      processes.q { group = g, vmas.v.pages = 256, tasks.rnd { vma = v, pattern = random } }
      processes.p.tasks.seq.think = 20us
      """;

  private static Experiment with(String more) {
    return ExperimentReader.text("faults", TWO_READERS + more.replace(';', '\n')).read();
  }

  private static List<Fault> all(Experiment experiment) {
    return new FaultSearch(experiment, new FaultQuery(Kind.ANY, "", 0, 0), Integer.MAX_VALUE)
        .run()
        .faults();
  }

  private static FaultSearch.Batch batch(Kind kind, String task, long nanos, long number) {
    return new FaultSearch(with(""), new FaultQuery(kind, task, nanos, number), FaultSearch.AFTER)
        .run();
  }

  private static List<String> arrows(Fault fault) {
    return fault.steps().stream()
        .map(
            step ->
                String.join(
                    " ",
                    fault.lanes().get(step.from()).role(),
                    step.message(),
                    fault.lanes().get(step.to()).role()))
        .toList();
  }

  private static long count(List<Fault> faults, Kind kind) {
    return faults.stream().filter(fault -> fault.kinds().contains(kind.word())).count();
  }

  /** Each message is sent by an actor that has heard of the fault, or that it waits for. */
  private static void assertCoherent(List<Fault> faults) {
    for (Fault fault : faults) {
      List<Fault.Step> steps = fault.steps();
      assertThat(steps).as("%s", fault).extracting(Fault.Step::nanos).isSorted();
      assertThat(steps.get(steps.size() - 1).nanos() - steps.get(0).nanos())
          .isEqualTo(fault.latencyNanos());
      assertThat(steps).allMatch(step -> step.sentence().endsWith("."));
      assertThat(fault.kinds()).as("%s", fault).containsAnyOf("major", "hit", "wait");
      assertThat(fault.pages())
          .as("%s", fault)
          .filteredOn(page -> page.part() == Fault.Part.FAULT)
          .allMatch(page -> fault.vma().equals(page.vma()) && page.page() == fault.page());
    }
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          STOLEN | Readahead statistics ReadWindow Swap cache | seed = 1
          HIT | Swap cache Hit Readahead statistics | interleaving = shuffled
          READAHEAD | VMA ReadEntries Swap cache | readahead { scope = vma, placement = addresses }
          READAHEAD | Readahead statistics PlaceWindow VMA | readahead.placement = addresses
          RECLAIM | Memory Direct reclaim Memory | machine.lru = mglru
          WAIT | VMA SleepBehind CPUs | processes.p.tasks.twin { vma = v, pattern = sequential }
          ZSWAP | zswap Loaded Swap cache | kernel = "6.12"; zswap.enabled = true
          ZRAM | Swap cache PageReady VMA | devices.d.model = zram
          RECLAIM | Memory Direct reclaim Memory | devices.d.model = ramdisk; \
          machine.cpu.model = server; processes.p.tasks.twin { vma = v, pattern = random }
          MAJOR | Address space MmLocked VMA | machine.cpus = 4; processes.p.vmas.w.pages = 1; \
          processes.p.tasks.twin { vma = v, pattern = sequential }; \
          processes.p.tasks.m { vma = w, accesses = 0, give-back = munmap, repeat = 500 }
          MAJOR | VMA ChargeMapped Memory | kernel = "5.6"
          FOLIO | Swap cache ChargeFolio Memory | kernel = "6.12"; devices.d.model = zram; \
          machine.hugepages { 64kB = always, defrag = always }
          """)
  void theFaultsAddUpToTheCountersOfAnUnobservedRun(Kind kind, String arrow, String more) {
    Experiment experiment = with(more);
    MachineReport report = new Machine(experiment).run();
    List<Fault> faults = all(experiment);

    assertCoherent(faults);
    assertThat(faults)
        .anyMatch(fault -> fault.kinds().contains(kind.word()) && arrows(fault).contains(arrow));
    assertThat(count(faults, Kind.MAJOR)).isEqualTo(report.vmstat().get(VmstatItem.PGMAJFAULT));
    assertThat(count(faults, Kind.DECISION))
        .isEqualTo(report.windows().values().stream().mapToLong(Long::longValue).sum());
    List<Fault.Page> pages = faults.stream().flatMap(fault -> fault.pages().stream()).toList();
    assertThat(pages.stream().filter(page -> page.part() == Fault.Part.AHEAD).count())
        .isEqualTo(report.vmstat().get(VmstatItem.SWAP_RA));
    assertThat(pages.stream().filter(page -> page.use() == Fault.Use.USED).count())
        .isEqualTo(report.vmstat().get(VmstatItem.SWAP_RA_HIT));
    MachineReport followed = new Machine(experiment).stepByStep().run();
    assertThat(followed.virtualNanos()).isEqualTo(report.virtualNanos());
  }

  @Test
  void aStolenWindowIsPaidForByAnotherTask() {
    FaultSearch.Batch batch = batch(Kind.STOLEN, "q.rnd", 0, 0);
    Fault fault =
        batch.faults().stream()
            .filter(each -> !Objects.requireNonNull(each.decision()).hits().isEmpty())
            .findFirst()
            .orElseThrow();
    Fault.Decision decision = Objects.requireNonNull(fault.decision());

    assertThat(decision.hits()).containsOnlyKeys("p.seq");
    assertThat(decision.why()).contains("+ 2, rounded up to a power of two");
    assertThat(arrows(fault))
        .containsSubsequence(
            "Task Touch VMA",
            "VMA Lookup Swap cache",
            "Swap cache ChooseWindow Readahead statistics",
            "Readahead statistics ReadWindow Swap cache",
            "Swap cache Charge Memory",
            "Memory Charged Swap cache",
            "Swap cache Read Device",
            "Device ReadCompleted Swap cache",
            "Swap cache Wake CPUs",
            "CPUs OnCpu VMA",
            "VMA Touched Task");
  }

  @Test
  void aBatchHasTheNeighborsOfTheWantedFault() {
    List<Fault> all = all(with(""));
    Fault wanted = all.get(100);
    for (FaultSearch.Batch batch :
        List.of(batch(Kind.ANY, "", 0, wanted.number()), batch(Kind.ANY, "", wanted.nanos(), 0))) {
      assertThat(batch.faults())
          .isEqualTo(all.subList(100 - FaultSearch.BEFORE, 100 + FaultSearch.AFTER));
      assertThat(batch.faults().get(batch.wanted())).isEqualTo(wanted);
      assertThat(batch.earlier() && batch.later()).isTrue();
    }
    FaultSearch.Batch end = batch(Kind.ANY, "", Long.MAX_VALUE, 0);
    assertThat(end.faults().get(end.wanted())).isEqualTo(all.get(all.size() - 1));
    assertThat(end.later()).isFalse();
  }

  @Test
  void aSearchMayFindNothing() {
    assertThat(all(with("groups.g.memory-max = 32MiB; push-out = false"))).isEmpty();
    assertThat(batch(Kind.ZRAM, "", 0, 0).faults()).isEmpty();
    assertThat(batch(Kind.ANY, "nobody", 0, 0).faults()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"V5_8, swap_readpage", "V6_1, swap_readpage", "V6_8, swap_read_folio"})
  void aFunctionHasTheNameOfTheEmulatedVersion(Release kernel, String name) {
    assertThat(KernelFunction.READ.in(kernel)).isEqualTo(name);
  }

  static LongStream seeds() {
    return LongStream.range(0, 30);
  }

  @Tag("integration")
  @ParameterizedTest
  @MethodSource("seeds")
  void everyMessageOfARandomExperimentIsDescribed(long seed) {
    ExperimentReader reader = ExperimentReader.text("random", RandomExperiment.text(seed));
    if (reader.read().interleaving() instanceof Interleaving.Parallel) {
      reader = reader.set("interleaving=fifo");
    }
    try {
      assertCoherent(all(reader.read()));
    } catch (MachineFailure failure) {
      // Some of these experiments leave no room, so their runs fail in the same way.
      assertThat(failure).hasCauseInstanceOf(OutOfMemory.class);
    }
  }

  @Test
  void aFailedReadEndsWithSigbusAndMapsNothing() {
    List<Fault> faults =
        all(
            with(
                "devices.d.read-error-rate = 1; processes.p.tasks.twin { vma = v, pattern = sequential }"));
    assertCoherent(faults);
    assertThat(faults.get(0).steps())
        .extracting(Fault.Step::label)
        .contains("I/O error")
        .endsWith("SIGBUS");
    assertThat(faults)
        .flatExtracting(Fault::steps)
        .noneMatch(step -> step.sentence().matches(".*(is mapped|maps the page).*"));
  }
}
