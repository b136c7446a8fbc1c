package io.faultline.actors.memory.lru;

import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.actors.machine.Machine;
import io.faultline.config.ConfigError;
import io.faultline.config.ExperimentReader;
import io.faultline.invariants.RandomEviction;
import io.faultline.protocol.Parameters;
import io.faultline.protocol.PolicyFailure;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.TestMemory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A user's eviction policy, in the test kit and in whole runs. */
public class OwnEvictionPolicyTest {

  private static final String PARAMETERS = "parameters." + RandomEviction.class.getName();

  private static final String LOOP =
      """
      kernel = "6.12"
      readahead.algorithm = none
      push-out = false
      machine { cpus = 1, memory = 16MiB }
      groups.g.memory-max = 2MiB
      devices.d.model = zram
      swap.a { device = d, size = 16MiB }
      processes.p { group = g, vmas.v.pages = 600, tasks.t { vma = v, pattern = sequential, accesses = 3000 } }
      """;

  /** FIFO with a second chance. A parameter gives it a defect. */
  public static class Clock implements EvictionPolicy {
    private final ArrayDeque<Integer> queue = new ArrayDeque<>();
    private final Defect defect;

    /** What it does wrong. */
    public enum Defect {
      NONE,
      ADDED,
      PUT_BACK,
      REMOVED,
      EVICTS,
      NEXT_CANDIDATE,
      NO_CANDIDATE,
      FOREIGN_FRAME,
      SAME_FRAME,
      SPARES_ALL
    }

    public Clock(Parameters p) {
      defect = p.choice("defect", Defect.NONE);
    }

    private void at(Defect method) {
      if (defect == method) {
        throw new IllegalStateException("oops");
      }
    }

    @Override
    public void added(int frame, int refaultDistance) {
      at(Defect.ADDED);
      queue.add(frame);
    }

    @Override
    public int nextCandidate() {
      at(Defect.NEXT_CANDIDATE);
      return switch (defect) {
        case NO_CANDIDATE -> -1;
        case FOREIGN_FRAME -> 1 << 30;
        case SAME_FRAME -> queue.element();
        default -> queue.remove();
      };
    }

    @Override
    public boolean evicts(int frame, boolean referenced) {
      at(Defect.EVICTS);
      return !referenced && defect != Defect.SPARES_ALL;
    }

    @Override
    public void putBack(int frame) {
      at(Defect.PUT_BACK);
      queue.add(frame);
    }

    @Override
    public void removed(int frame) {
      at(Defect.REMOVED);
      queue.removeFirstOccurrence(frame);
    }
  }

  private static Scenario loop() {
    return Scenario.text(LOOP).evictedBy(RandomEviction.class).withFastDelivery();
  }

  /** The loop has 600 pages, and 512 fit. */
  @Tag("integration")
  @Test
  void inALoopFifoMissesEveryPageAndLifoFewOfThem() {
    Scenario fifo = loop().set(PARAMETERS + ".chances=0");
    assertThatRun(fifo).keepsInvariants().repeats().majorFaults("p.t").isGreaterThan(2800);
    assertThatRun(fifo.set(PARAMETERS + ".order=newest-first"))
        .keepsInvariants()
        .majorFaults("p.t")
        .isLessThan(1000);
  }

  @Tag("integration")
  @Test
  void aPolicyThatSparesPagesOftenCausesNoKill() {
    assertThatRun(loop().set("kernel=\"5.4\"").set(PARAMETERS + ".chances=16"))
        .keepsInvariants()
        .killsNobody();
  }

  @Test
  void fullSwapEndsWithAKill() {
    String text = LOOP + "swap.a.size = 128KiB, machine.lru = " + RandomEviction.class.getName();
    assertThat(new Machine(ExperimentReader.text("full", text).read()).run().killed()).hasSize(1);
  }

  @Test
  void aFileThatIsReadOnceDoesNotPushOutAnonymousPages() {
    Scenario stream =
        loop()
            .set(PARAMETERS + ".chances=0")
            .set("devices.e.model=nvme")
            .set("processes.p.vmas.v.pages=256")
            .set("files.f={device=e, size=8MiB}")
            .set("processes.p.tasks.r={file=f, pattern=sequential, accesses=2048}");
    assertThatRun(stream).keepsInvariants().counter("pswpout").isZero();
    assertThatRun(stream).counter("pgsteal_file").isGreaterThan(1500);
  }

  @Tag("integration")
  @Test
  void swappinessDividesTheScanWhenBothTypesRefault() {
    String alternating =
        """
        devices.e.model = nvme
        files.f { device = e, size = 1600KiB }
        processes.p { group = g, vmas.v.pages = 400 }
        processes.p.tasks.both { repeat = 1000, phases = [
          { vma = v, pattern = random, accesses = 2 }, { file = f, pattern = random, accesses = 2 }
        ] }
        """;
    Scenario both =
        Scenario.text(LOOP.substring(0, LOOP.indexOf("processes")) + alternating)
            .evictedBy(RandomEviction.class)
            .withFastDelivery();
    assertThatRun(both.set("machine.swappiness=0")).counter("pgsteal_anon").isZero();
    long low = assertThatRun(both.set("machine.swappiness=20")).counter("pgsteal_anon").actual();
    assertThat(low).isPositive();
    assertThatRun(both.set("machine.swappiness=180"))
        .counter("pgsteal_anon")
        .isGreaterThan(2 * low);
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({
    "added, added threw java.lang.IllegalStateException: oops (OwnEvictionPolicyTest.java:",
    "next-candidate, nextCandidate threw",
    "evicts, evicts threw",
    "put-back, putBack threw",
    "removed, removed threw",
    "no-candidate, 'nextCandidate returned -1, but it must return a queued frame'",
    "foreign-frame, 'nextCandidate returned 1073741824, but'",
    "same-frame, 'nextCandidate returned 0, but'",
    "spares-all, evicts spared 16385 unreferenced candidates in a row"
  })
  void aDefectEndsTheRunWithOneLine(String defect, String line) {
    Scenario broken =
        Scenario.text(LOOP)
            .evictedBy(Clock.class)
            .set("parameters.\"" + Clock.class.getName() + "\".defect=" + defect);
    assertThatThrownBy(() -> assertThatRun(broken))
        .cause()
        .isInstanceOf(PolicyFailure.class)
        .hasMessageStartingWith(Clock.class.getName() + "." + line)
        .hasMessageNotContaining("\n");
  }

  @ParameterizedTest
  @CsvSource({
    "Missing, eviction policy Missing is not on the class path",
    "java.lang.Object, does not implement io.faultline.actors.memory.lru.EvictionPolicy",
    "MGLRU, 'must be classic, mglru or exact'"
  })
  void aClassThatCannotBeUsedIsRefusedBeforeTheRun(String name, String reason) {
    assertThatThrownBy(
            () -> new Machine(ExperimentReader.text("x", LOOP).set("machine.lru=" + name).read()))
        .isInstanceOf(ConfigError.class)
        .hasMessageContainingAll("machine.lru", reason);
  }

  @Test
  void theTestKitGivesAUsedPageASecondChance() {
    TestMemory memory = new TestMemory(new Clock(Parameters.defaults()), 3);
    memory.touch(1, 2, 3, 4, 2, 5);
    assertThat(memory.evicted()).containsExactly(1, 3);
    assertThat(memory.resident()).containsExactly(2, 4, 5);
    assertThat(memory.faults()).isEqualTo(5);
  }

  @Test
  void theTestKitReportsRefaultDistancesAndReads() {
    List<Integer> distances = new ArrayList<>();
    List<Integer> reads = new ArrayList<>();
    EvictionPolicy policy =
        new Clock(Parameters.defaults()) {
          @Override
          public void added(int frame, int refaultDistance) {
            distances.add(refaultDistance);
            super.added(frame, refaultDistance);
          }

          @Override
          public void accessed(int frame) {
            reads.add(frame);
          }
        };
    new TestMemory(policy, 1).read(7, 7, 8, 7);
    assertThat(distances)
        .containsExactly(EvictionPolicy.NEVER_EVICTED, EvictionPolicy.NEVER_EVICTED, 2);
    assertThat(reads).containsExactly(0, 0, 0, 0);
  }

  /** The documentation test compiles and runs the code on the page. */
  @Test
  void thePageShowsTheSample() throws IOException {
    assertThat(Files.readString(Path.of("../docs/policies.md")))
        .contains(Files.readString(Path.of("../docs/samples/own-eviction-policy/Sieve.java")));
  }
}
