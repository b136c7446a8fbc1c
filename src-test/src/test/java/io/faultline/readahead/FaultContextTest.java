package io.faultline.readahead;

import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.readahead.FaultAwareHeuristic;
import io.faultline.actors.readahead.FaultContext;
import io.faultline.actors.readahead.FaultContext.Backing;
import io.faultline.actors.readahead.ReadaheadState;
import io.faultline.testkit.RunAssert;
import io.faultline.testkit.Scenario;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FaultContextTest {
  private static final Scenario READER =
      Scenario.text(
          """
          kernel = "6.12"
          readahead = cluster
          devices.d.model = nvme
          swap.s { device = d, size = 16MiB }
          processes.p { vmas.v.pages = 256, tasks.t { vma = v, pattern = sequential } }
          """);

  /** The kernel's heuristic, which notes each fault. */
  public static final class Noting implements FaultAwareHeuristic {
    @Override
    public int window(ReadaheadState state, long position, int pageCluster, FaultContext fault) {
      assertThat(position).isIn((long) fault.slot(), fault.address() / 4096);
      Sightings.note(fault);
      return state.window(position, pageCluster);
    }

    @Override
    public void hit(ReadaheadState state, long position, boolean flagged, FaultContext fault) {
      assertThat(position).isIn((long) fault.slot(), fault.address() / 4096);
      Sightings.note(fault);
      state.hit();
    }
  }

  private static List<FaultContext> seen(Scenario scenario) {
    try (Sightings<FaultContext> seen = new Sightings<>(FaultContext.class)) {
      assertThatRun(scenario.decidedBy(Noting.class)).keepsInvariants();
      return seen.all();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"slots", "addresses"})
  void eachFaultIsSeenWithItsOwnAddressAndTime(String placement) {
    List<FaultContext> faults = seen(READER.set("readahead.placement=" + placement));

    assertThat(faults).hasSize(256);
    for (int page = 1; page < 256; page++) {
      assertThat(faults.get(page).address()).isEqualTo(faults.get(0).address() + 4096L * page);
      assertThat(faults.get(page).nanos()).isGreaterThan(faults.get(page - 1).nanos());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "6.12, devices.d.model=nvme, SOLID_STATE",
    "6.12, devices.d.model=hard-disk, ROTATING",
    "6.12, zswap.enabled=true, ZSWAP",
    "6.12, processes.p.vmas.v.zero-filled=1, ZERO_MAP",
    "4.14, devices.d.model=zram, SYNCHRONOUS"
  })
  void aMissSaysWhatBacksItsPage(String kernel, String setting, Backing backing) {
    assertThat(seen(READER.set("kernel=" + kernel).set(setting)).get(0).backing())
        .isEqualTo(backing);
  }

  @Test
  void aHeldMissSeesThatItsPageHasLeftZswap() {
    Scenario two =
        READER
            .set("patches.proposed-readahead=true")
            .set("zswap.enabled=true")
            .set("processes.p.vmas.v.pages=64")
            .set("processes.p.tasks.b={vma=v, pattern=random, accesses=64}");
    try (var machine = two.start()) {
      machine.runUntil("p.b", "swapin_readahead", 3).hold("p.b").runOthers();
      machine.release("p.b").runOthers();
      assertThat(machine.window("p.b")).as("the borrowed window").isEqualTo(8);
      machine.finish().keepsInvariants();
    }
  }

  @Test
  void threadsOfOneVmaAreToldApart() {
    List<FaultContext> faults =
        seen(
            READER
                .set("machine.cpus=2")
                .set("readahead.scope=task")
                .set("processes.p.tasks.t.copies=2")
                .set("processes.p.tasks.t.split=true"));

    assertThat(faults).extracting(FaultContext::task).containsOnly(0, 1);
    assertThat(faults).extracting(FaultContext::cpu).containsOnly(0, 1);
    assertThat(faults).extracting(FaultContext::vma).containsOnly(0);
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({"vma = v, slots", "vma = v, addresses", "object = o, slots", "object = o, addresses"})
  void withTheScopeTaskNoThreadSpendsTheHitsOfAnother(String memory, String placement) {
    Scenario two =
        Scenario.text(
            """
                machine.cpus = 2
                readahead { scope = global, placement = %2$s }
                devices.d.model = nvme
                swap.s { device = d, size = 64MiB }
                objects.o { pages = 2048, populate = true }
                processes.p {
                  vmas.v.pages = 2048
                  tasks.seq { %1$s, pages = 1024, pattern = sequential, think = 5us }
                  tasks.rnd { %1$s, first-page = 1024, pages = 1024, pattern = random }
                }
                """
                .formatted(memory, placement));

    assertThatRun(two).hits("p.seq", "p.rnd").isPositive();
    RunAssert apart = assertThatRun(two.set("readahead.scope=task")).keepsInvariants();
    apart.hits("p.seq", "p.rnd").isZero();
    apart.shareOfWindow("p.seq", 8).isGreaterThan(0.9);
  }
}
