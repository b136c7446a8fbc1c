package io.faultline.phenomena;

import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.testkit.Scenario;
import io.faultline.testkit.WorstCase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code lookahead} does to whole machines. */
class LookaheadRunsTest {

  private static final String LOOKAHEAD = "readahead=lookahead";
  private static final String SCAN_TIME = "tasks.db.scan.virtualNanos";

  @Test
  void itFreesTheScanOfTheTrap() {
    Scenario trap = Scenario.of("trap");
    double alone = assertThatRun(trap.set("processes.backend.copies=0")).value("slowest");

    assertThat(assertThatRun(trap.set(LOOKAHEAD)).keepsInvariants().repeats().value("slowest"))
        .isLessThan(alone);
  }

  @Test
  void aFaultInZswapPaysOnlyForTheReturnAtOnce() {
    Scenario scan =
        Scenario.text(
            """
            kernel = "7.3", zswap.enabled = true, devices.d.model = nvme
            swap.s { device = d, size = 4MiB }
            processes.p { vmas.v.pages = 100, tasks.t { vma = v, pattern = sequential } }
            """);
    double free =
        assertThatRun(scan.set(LOOKAHEAD).set("readahead.policy-cost=0us")).value("slowest");

    assertThat(assertThatRun(scan.set(LOOKAHEAD)).value("slowest") - free)
        .isBetween(100.0, 100 * 150.0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"pattern = sequential", "pattern = strided, stride = 2"})
  void aRepeatedScanInZswapKeepsTheGainOfLinuxsReadahead(String pattern) {
    assertSlowestLosesLittle(
        """
        kernel = "6.18", zswap.enabled = true, groups.g.memory-max = 4052KiB
        devices.d.model = nvme, swap.s { device = d, size = 16MiB }
        processes.p { group = g, vmas.v.pages = 1024, tasks.t { vma = v, passes = 4, %s } }
        """
            .formatted(pattern));
  }

  @Test
  void scansWhosePagesAlternateOnADiskPassOverItOnce() {
    assertSlowestLosesLittle(
        """
            kernel = "7.3", machine.cpus = 4, intersperse = 1
            devices.d.model = hard-disk, swap.s { device = d, size = 64MiB }
            processes.p {
              copies = 3, vmas.v { pages = 1024, populate = true }
              tasks.t { vma = v, pattern = sequential, think = 5us }
            }
            """);
  }

  @Test
  void aShortRandomReaderDoesNotPayForGuesses() {
    assertSlowestLosesLittle(
        """
            kernel = "7.3", devices.d.model = sata-ssd, swap.s { device = d, size = 64MiB }
            processes.p { vmas.v.pages = 8192, tasks.t { vma = v, pattern = random, accesses = 100 } }
            """);
  }

  @Test
  void aScanIsNotThrottledWhileReclaimTakesTheLastCachedFiles() {
    assertSlowestLosesLittle(
        """
        machine.memory = 4608KiB, devices.d.model = nvme, swap.s { device = d, size = 16MiB }
        files.f { device = d, size = 1MiB }
        processes.reader.tasks.t { file = f, pattern = sequential }
        processes.scan { vmas.v.pages = 1280, tasks.t { vma = v, pattern = sequential } }
        """);
  }

  @Tag("integration")
  @Test
  void randomWritersAtTheirLimitAreNoConvoy() {
    assertSlowestLosesLittle(
        """
        kernel = "7.3", machine.cpus = 4, init = parallel, groups.g.memory-max = 6MiB
        devices.d.model = hard-disk, swap.s { device = d, size = 32MiB }
        processes.p {
          copies = 2, group = g, vmas.v.pages = 3072
          tasks.t { vma = v, write = true, pattern = hot-cold, hot-share = 0.2, hot-accesses = 0.9, passes = 2 }
        }
        """);
  }

  @Tag("integration")
  @Test
  void aScanLeavesRoomOnTheDriveForTheReaderOfAFile() {
    Scenario both =
        Scenario.text(
            """
            machine.memory = 28MiB, devices.d.model = sata-ssd, swap.s { device = d, size = 128MiB }
            files.f { device = d, size = 8MiB }
            processes.reader.tasks.t { file = f, pattern = sequential }
            processes.scan { vmas.v.pages = 8192, tasks.t { vma = v, pattern = sequential } }
            """);
    String reader = "tasks.reader.t.virtualNanos";

    assertThat(assertThatRun(both.set(LOOKAHEAD)).value(reader))
        .isLessThan(1.4 * assertThatRun(both).value(reader));
  }

  @Tag("integration")
  @Test
  void theReaderOfAFileGetsTheMemoryThatIsStillFree() {
    assertSlowestLosesLittle(
        """
        machine.memory = 11008KiB, devices.d.model = nvme, swap.a { device = d, size = 9MiB }
        files.f { device = d, size = 8MiB }
        processes.p1 { vmas.v.pages = 512, tasks.t { vma = v, pattern = zipf, exponent = 0.9, passes = 4 } }
        processes.p2.tasks.t { file = f, pattern = strided, stride = 16, passes = 2 }
        processes.p3 { vmas.v.pages = 64, tasks.t { vma = v, pattern = sequential } }
        """);
  }

  @Test
  void aRandomReaderThatIsLeftToLinuxKeepsTheHitsOfAScan() {
    assertSlowestLosesLittle(
        """
        kernel = "6.12", machine { lru = mglru, vma-ra-enabled = false }, groups.t.memory-max = 3684KiB
        devices.d.model = nvme, swap.a { device = d, size = 8MiB }, objects.o.pages = 512
        processes.p {
          group = t, vmas.v.pages = 512
          tasks.scan { object = o, access = map, pattern = sequential }
          tasks.lookup { vma = v, pattern = random, passes = 4 }
        }
        """);
  }

  /** Without the series' fix of the classic LRU, its faster scan is killed with this seed. */
  @Tag("integration")
  @Test
  void aFasterScanIsNotKilledByStaleStatistics() {
    Scenario scan =
        Scenario.text(
            """
            kernel = "6.18", seed = 1, init = parallel, push-out = false, groups.t.memory-max = 4912KiB
            jitter { distribution = lognormal, share = 0.3 }
            devices.d.model = hard-disk, swap.a { device = d, size = 32MiB }
            files.r1 { device = d, size = 4MiB }
            processes.p1 {
              group = t, vmas.r2.pages = 2048
              tasks.t1 { file = r1, pattern = strided, stride = 2, passes = 8 }
              tasks.t2 { vma = r2, think = 50us, pattern = partly-random, random-share = 0.2, passes = 2 }
            }
            """);

    assertThat(assertThatRun(scan.set(LOOKAHEAD)).keepsInvariants().value("oom_kill")).isZero();
  }

  @Test
  void theFixOfTheLruLeavesReclaimAloneWhileItHasFilesToScan() {
    assertSlowestLosesLittle(
        """
        kernel = "7.3", groups.g.memory-max = 256KiB
        devices.d.model = nvme, swap.s { device = d, size = 2MiB }
        files.f { device = d, size = 256KiB }
        processes.p {
          group = g, vmas.v { pages = 128, populate = true }
          tasks.t {
            phases = [
              { vma = v, pattern = random, pages = 32, accesses = 96 }
              { vma = v, pattern = sequential, first-page = 32, accesses = 32 }
            ], repeat = 8
          }
        }
        processes.q { group = g, tasks.t { file = f, write = true, think = 50us, pattern = random, passes = 2 } }
        """);
  }

  @Test
  void aStrideOnADiskLeavesNoPageBehindThatCostsARevolution() {
    assertSlowestLosesLittle(
        """
        devices.d.model = hard-disk, swap.s { device = d, size = 16MiB }
        objects.o.pages = 1024
        processes.p.tasks.t { object = o, access = map, pattern = strided, stride = 2 }
        """);
  }

  @Test
  void aShortScanThatIsLeftToLinuxDoesNotWaitBehindItsNeighborsFirstWindows() {
    assertSlowestLosesLittle(
        """
        groups.g.memory-max = 1MiB
        devices.d.model = sata-ssd, swap.s { device = d, size = 4MiB }
        objects.o.pages = 128
        processes.p { group = g, vmas.v.pages = 128, tasks.t { vma = v, pattern = sequential } }
        processes.q { group = g, tasks.t { object = o, access = map, pattern = sequential } }
        """);
  }

  private static void assertSlowestLosesLittle(String experiment) {
    Scenario linux = Scenario.text(experiment);

    assertThat(assertThatRun(linux.set(LOOKAHEAD)).value("slowest"))
        .isLessThan(1.05 * assertThatRun(linux).value("slowest"));
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({"'', 0.66", "'groups.g.memory-max = 512KiB, processes.db.group = g', 1.05"})
  void itsWorstOrderIsNoSlowerThanLinuxsWorst(String limit, double most) {
    Scenario shared =
        Scenario.text(
            """
            kernel = "7.3", machine { initial-readahead = cold, lru = mglru }
            devices.d.model = nvme
            swap.s { device = d, size = 4MiB }
            processes.db {
              vmas.v { pages = 352, populate = true }
              tasks.scan { vma = v, pages = 96, pattern = sequential }
              tasks.lookup { vma = v, first-page = 96, pattern = random, think = 200us, accesses = 24 }
            }
            """
                + limit);
    WorstCase linux = shared.findWorst(48, 200, SCAN_TIME);
    WorstCase ours = shared.set(LOOKAHEAD).findWorst(48, 200, SCAN_TIME);
    System.out.println(linux + "\n" + ours);

    assertThat(ours.value()).isLessThan(most * linux.value());
  }
}
