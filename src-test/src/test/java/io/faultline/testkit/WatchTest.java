package io.faultline.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineObserver;
import io.faultline.actors.observe.Vmstat;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.invariants.CheckedRun;
import io.faultline.protocol.Tracepoints.Topic;
import io.faultline.protocol.observation.DriveEvent;
import io.faultline.protocol.observation.Observation;
import io.faultline.protocol.observation.ProcessEvent;
import io.faultline.protocol.observation.ReadaheadEvent;
import io.faultline.protocol.observation.SwapCacheEvent;
import io.faultline.protocol.observation.VmaEvent;
import io.faultline.protocol.observation.ZswapEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The records that a test gets of a machine's actors. */
class WatchTest {
  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final String TEXT =
      """
      kernel = "6.12", readahead = cluster, push-out = false
      machine { cpus = 2, memory = 32MiB }
      groups.g.memory-max = 1MiB
      devices.d.model = nvme
      swap.s { device = d, size = 16MiB }
      zswap { enabled = true, shrinker-enabled = true }
      processes.p { group = g, exits = true, vmas.v.pages = 512 }
      processes.p.tasks.t { vma = v, pattern = random, write = true, accesses = 512 }
      """;
  private static final Scenario SCENARIO = Scenario.text(TEXT);

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  private static MachineObserver into(List<Observation> seen, Topic... topics) {
    return new MachineObserver() {
      @Override
      public List<Topic> topics() {
        return List.of(topics);
      }

      @Override
      public void observe(Observation observation) {
        seen.add(observation);
      }
    };
  }

  private static long pages(List<Observation> seen, Class<? extends Observation> type) {
    return seen.stream().filter(type::isInstance).mapToLong(each -> each.pages().size()).sum();
  }

  @Test
  void theRecordsComeInTheOrderOfTimeAndAddUpToTheCounters() {
    List<Observation> seen = new ArrayList<>();
    Vmstat counted =
        new Machine(CheckedRun.read(TEXT))
            .stepByStep()
            .watchedBy(into(seen, Topic.ACTORS))
            .run()
            .vmstat();

    assertThat(seen).extracting(Observation::nanos).isSorted();
    assertThat(pages(seen, ZswapEvent.Stored.class))
        .isPositive()
        .isEqualTo(counted.get(VmstatItem.ZSWPOUT));
    assertThat(pages(seen, ZswapEvent.Loaded.class))
        .isPositive()
        .isEqualTo(counted.get(VmstatItem.ZSWPIN));
    assertThat(pages(seen, ZswapEvent.WrittenBack.class))
        .isPositive()
        .isEqualTo(counted.get(VmstatItem.ZSWPWB));
    assertThat(pages(seen, DriveEvent.Read.class))
        .isPositive()
        .isEqualTo(counted.get(VmstatItem.PSWPIN));
    assertThat(pages(seen, DriveEvent.Write.class)).isEqualTo(counted.get(VmstatItem.PSWPOUT));
    assertThat(pages(seen, ReadaheadEvent.Hit.class))
        .isEqualTo(counted.get(VmstatItem.SWAP_RA_HIT));
    assertThat(pages(seen, VmaEvent.Unmapped.class))
        .isEqualTo(pages(seen, SwapCacheEvent.SwapOut.class));
    assertThat(seen.stream().filter(VmaEvent.Fault.class::isInstance).count())
        .isEqualTo(counted.get(VmstatItem.PGFAULT));
    assertThat(
            seen.stream()
                .filter(each -> each instanceof VmaEvent.Served end && end.major())
                .count())
        .isEqualTo(counted.get(VmstatItem.PGMAJFAULT));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noTracepointChangesTheEventHash(boolean steps) {
    Supplier<Machine> machines =
        () -> {
          Machine machine = new Machine(CheckedRun.read(TEXT)).withEventHash();
          return steps ? machine.stepByStep() : machine;
        };

    assertThat(machines.get().watchedBy(into(new ArrayList<>(), Topic.values())).run().eventHash())
        .isNotEmpty()
        .isEqualTo(machines.get().run().eventHash());
  }

  @ParameterizedTest
  @CsvSource({
    "process-p, Started",
    "vma-p.v, Fault",
    "swap-cache, Lookup",
    "readahead, WindowChosen",
    "zswap, Load",
    "device-d, Read"
  })
  void aProbeGetsTheRecordsOfOneActor(String actor, String first) {
    TestProbe<Observation> probe = KIT.createTestProbe();
    try (SteppedMachine machine = SCENARIO.set("push-out=true").start()) {
      machine.watch(actor, probe.ref()).finish();
    }

    List<Observation> records = probe.receiveSeveralMessages(3);
    assertThat(records).extracting(Observation::actor).containsOnly(actor);
    assertThat(records.get(0).getClass().getSimpleName()).isEqualTo(first);
  }

  @Test
  void aTestRunsFromOneRecordToTheNextEvenWithinAnInstant() {
    try (SteppedMachine machine = SCENARIO.start()) {
      SwapCacheEvent.Lookup miss =
          machine.runUntil(SwapCacheEvent.Lookup.class, each -> !each.cached());
      ReadaheadEvent.WindowChosen chosen = machine.runUntil(ReadaheadEvent.WindowChosen.class);
      assertThat(chosen.page()).isEqualTo(miss.page());
      assertThat(chosen.after().orElseThrow().window()).isEqualTo(machine.window("p.t"));

      assertThat(machine.runUntil(ZswapEvent.Loaded.class).nanos()).isEqualTo(machine.now());
      assertThatThrownBy(() -> machine.runUntil(ProcessEvent.Killed.class))
          .hasMessageStartingWith("no actor made such a record Killed, because the run has ended");
      assertThatThrownBy(() -> machine.watch("zwsap", KIT.<Observation>createTestProbe().ref()))
          .hasMessage(
              "there is no zwsap; the choices are device-d, process-p, readahead, swap-cache, vma-p.v, zswap");
    }
  }

  @Test
  void anExceptionOfAPredicateReachesTheTestAndLeavesTheMachineIntact() {
    RuntimeException own = new IllegalStateException("of the test");
    try (SteppedMachine machine = SCENARIO.start()) {
      assertThatThrownBy(
              () ->
                  machine.runUntil(
                      VmaEvent.Fault.class,
                      each -> {
                        throw own;
                      }))
          .isSameAs(own);

      assertThat(machine.runUntil(VmaEvent.Served.class).task()).isEqualTo("p.t");
      machine.finish();
    }
  }
}
