package io.faultline.phenomena;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.faultline.actors.cpu.Shootdowns;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.work.Hold;
import io.faultline.actors.work.LockAccount;
import io.faultline.actors.work.LockStat;
import io.faultline.actors.work.SlotRanges;
import io.faultline.actors.zswap.PoolLocks;
import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.LockClass;
import io.faultline.config.scaling.Scaling;
import io.faultline.protocol.SwapEntry;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Spinlocks, TLB shootdowns and the models of CPUs. */
class LocksTest {

  private static final String WRITERS =
      """
      kernel = "4.9"
      machine { cpus = 16, memory = 64MiB, cpu { model = server, lock-scale = 256 } }
      groups.g.memory-max = 4MiB
      devices.r.model = ramdisk
      swap.a { device = r, size = 64MiB }
      processes.w {
        copies = 16, group = g
        vmas.v.pages = 256
        tasks.t { vma = v, pattern = sequential, write = true }
      }
      init = none
      push-out = false
      """;

  /** One thread pages out the memory of its process, while a second one computes. */
  private static final String PAGEOUT =
      """
      kernel = "6.12"
      machine { cpus = 2, memory = 64MiB, cpu.model = server }
      devices.r.model = ramdisk
      swap.a { device = r, size = 16MiB }
      processes.p {
        vmas { v { pages = 256, populate = true }, own { pages = 1, populate = true } }
        tasks.out { vma = v, accesses = 0, give-back = pageout }
        tasks.other { vma = own, pattern = sequential, accesses = 1000, think = 10us }
      }
      order = [p.other]
      push-out = false
      """;

  private static Optional<LockClass> limit(MachineReport run) {
    return run.locks().limit().map(LockStat::lock);
  }

  @Test
  void writersSaturateTheLockOfAnAreaUntilLinux411SplitsIt() {
    MachineReport before = Runs.text(WRITERS);
    MachineReport after = Runs.text(WRITERS, "kernel=\"4.11\"");

    assertThat(limit(before)).contains(LockClass.SWAP_AREA);
    assertThat(before.locks().stat(LockClass.SWAP_AREA).busiestHoldNanos())
        .isBetween(before.virtualNanos() * 7 / 10, before.virtualNanos());
    assertThat(limit(after)).isNotEqualTo(limit(before));
    assertThat(after.virtualNanos()).isLessThan(before.virtualNanos() * 2 / 3);
  }

  @Test
  void aLockIsNeverHeldForLongerThanTheRunEvenIfItsQueueLastsMilliseconds() {
    MachineReport run = Runs.text(WRITERS, "machine.cpu.line-transfer=5us");

    assertThat(run.locks().stat(LockClass.SWAP_AREA).busiestHoldNanos())
        .isBetween(run.virtualNanos() * 7 / 10, run.virtualNanos());
  }

  @Test
  void beforeLinux47AZramDeviceCompressesOnePageAtATime() {
    assertThat(limit(Runs.text(WRITERS, "kernel=\"4.6\"", "devices.r.model=zram")))
        .contains(LockClass.ZRAM_STREAM);
    assertThat(limit(Runs.text(WRITERS, "kernel=\"4.7\"", "devices.r.model=zram")))
        .contains(LockClass.SWAP_AREA);
  }

  @Test
  void withoutTheAreasLockThatOfTheSwapCacheIsNext() {
    MachineReport removed = Runs.text(WRITERS, "patches.locks.swap-area=removed");

    assertThat(removed.locks().stat(LockClass.SWAP_AREA).acquisitions()).isZero();
    assertThat(limit(removed)).contains(LockClass.SWAP_CACHE);
  }

  @Test
  void aLockWithOnePartForEachCpuIsTakenButNeverContended() {
    LockStat split =
        Runs.text(WRITERS, "patches.locks.swap-area=16").locks().stat(LockClass.SWAP_AREA);

    assertThat(split.acquisitions()).isPositive();
    assertThat(split.contentions()).isZero();
  }

  @Test
  void onOneCpuLocksAreCountedAndChangeNoTime() {
    MachineReport locked = Runs.text(WRITERS, "machine.cpus=1");
    String removeAll =
        Arrays.stream(LockClass.values())
            .map(lock -> "patches.locks." + lock.word() + " = removed\n")
            .reduce("", String::concat);

    assertThat(locked.locks().stat(LockClass.SWAP_AREA).acquisitions()).isPositive();
    assertThat(locked.locks().shootdowns().count()).isZero();
    assertThat(locked.virtualNanos())
        .isEqualTo(Runs.text(WRITERS + removeAll, "machine.cpus=1").virtualNanos());
  }

  @Test
  void theDataOfARemovedLockStillMovesButThatOfALockForEachCpuDoesNot() {
    assertThat(lostBySecondCpu("1")).isEqualTo(200);
    assertThat(lostBySecondCpu("removed")).isEqualTo(100);
    assertThat(lostBySecondCpu("2")).isZero();
  }

  private static long lostBySecondCpu(String patch) {
    LockAccount account =
        LockAccount.of(
            ExperimentReader.text("t", WRITERS)
                .set("machine.cpu.line-transfer=100ns")
                .set("patches.locks.swap-cgroup=" + patch)
                .read());
    for (int cpu = 0; cpu < 2; cpu++) {
      account.runsOn(cpu, 1000L * cpu);
      account.take(Hold.CGROUP_RECORD, 0);
    }
    return account.settle();
  }

  @Test
  void freeingACompressedPageTakesThePoolsReadLockUntilLinux73() {
    assertThat(poolWritesOfAFree("7.2")).isEqualTo(3);
    assertThat(poolWritesOfAFree("7.3")).isEqualTo(1);
  }

  private static long poolWritesOfAFree(String kernel) {
    Experiment experiment =
        ExperimentReader.text("t", WRITERS).set("kernel=\"" + kernel + "\"").read();
    LockAccount account = LockAccount.of(experiment);
    new PoolLocks(account, experiment.kernel(), false).free(0, 0);
    return account.stats().get(LockClass.POOL_COUNTERS.ordinal()).acquisitions();
  }

  @Test
  void aRestoredPageLocksTheListOfEachAncestorUntilLinux73() {
    String thrashing =
        """
        machine { cpus = 1, memory = 64MiB, lru = classic, stats-flush-period = 1ms }
        groups { a {}, b.parent = a, c { parent = b, memory-max = 7MiB } }
        devices.z.model = zram
        swap.a { device = z, size = 32MiB }
        processes.p {
          group = c
          vmas.v { pages = 2048, populate = true }
          tasks.t { vma = v, pattern = random, accesses = 60000 }
        }
        """;
    MachineReport nested = Runs.text(thrashing, "kernel=\"7.2\"");
    String shallower = "groups.c.parent=a";

    assertThat(nested.vmstat().get(VmstatItem.WORKINGSET_RESTORE_ANON)).isGreaterThan(3000);
    assertThat(lruHolds(nested) - lruHolds(Runs.text(thrashing, "kernel=\"7.2\"", shallower)))
        .isGreaterThan(nested.vmstat().get(VmstatItem.WORKINGSET_RESTORE_ANON));
    assertThat(lruHolds(Runs.text(thrashing, "kernel=\"7.3\"")))
        .isCloseTo(
            lruHolds(Runs.text(thrashing, "kernel=\"7.3\"", shallower)), withinPercentage(5));
  }

  private static long lruHolds(MachineReport run) {
    return run.locks().stat(LockClass.LRU).acquisitions();
  }

  @Test
  void aPageThatIsWrittenAtOnceLocksTheShadowNodesTwice() {
    MachineReport run = Runs.text(WRITERS, "kernel=\"6.17\"");

    assertThat(run.locks().stat(LockClass.SHADOW_NODES).acquisitions())
        .isCloseTo(2 * run.vmstat().get(VmstatItem.PSWPOUT), withinPercentage(2));
  }

  /** The guest wrote the usage four times for each page, the age twice and the ID once. */
  @Test
  void aCgroupAtItsLimitWritesSevenCountersForEachPage() {
    MachineReport run =
        Runs.text(
            WRITERS,
            "kernel=\"6.12\"",
            "machine.lru=classic",
            "processes.w.copies=1",
            "processes.w.vmas.v.pages=4096");

    assertThat(run.locks().stat(LockClass.CGROUP_COUNTERS).acquisitions())
        .isCloseTo(7 * run.vmstat().get(VmstatItem.PSWPOUT), withinPercentage(5));
  }

  @Test
  void aScaledMachineKeepsItsNumberOfLocks() {
    Experiment small = new Scaling(0.125).of(ExperimentReader.text("t", WRITERS).read());
    assertThat(small.machine().cpu().lockScale()).isEqualTo(8 * 256);

    int slots = 1 << 20;
    SlotRanges full = SlotRanges.of(SlotRanges.ADDRESS_SPACE, 1, new int[] {slots, slots});
    SlotRanges eighth =
        SlotRanges.of(SlotRanges.ADDRESS_SPACE, 8, new int[] {slots / 8, slots / 8});
    assertThat(full.number(SwapEntry.of(1, slots - 1))).isEqualTo(127);
    assertThat(eighth.number(SwapEntry.of(1, slots / 8 - 1))).isEqualTo(127);
  }

  @Test
  void eachDirtyPageInterruptsTheOtherThreadOfItsProcess() {
    MachineReport run = Runs.text(PAGEOUT);
    MachineReport free =
        Runs.text(PAGEOUT, "machine.cpu.shootdown=0ns", "machine.cpu.interrupt=0ns");
    Shootdowns sent = run.locks().shootdowns();

    assertThat(sent.count()).isEqualTo(256).isEqualTo(run.vmstat().get(VmstatItem.PSWPOUT));
    assertThat(sent.interrupts()).isEqualTo(256);
    assertThat(nanos(run, "out") - nanos(free, "out")).isEqualTo(sent.senderNanos()).isPositive();
    assertThat(nanos(run, "other") - nanos(free, "other"))
        .isEqualTo(sent.targetNanos())
        .isPositive();
  }

  @Test
  void batchedFlushesOfDirtyPagesSpeedUpTheSenderAndItsTarget() {
    MachineReport base = Runs.text(PAGEOUT);
    MachineReport patched = Runs.text(PAGEOUT, "patches.batched-dirty-flush=true");

    assertThat(patched.vmstat().get(VmstatItem.PSWPOUT)).isEqualTo(256);
    assertThat(patched.locks().shootdowns().count()).isBetween(256L / 31, 2 * 256L / 32);
    assertThat(nanos(patched, "out")).isLessThan(nanos(base, "out"));
    assertThat(nanos(patched, "other")).isLessThan(nanos(base, "other"));
  }

  @Test
  void aThreadThatDoesNotRunGetsNoInterrupt() {
    assertThat(Runs.text(PAGEOUT, "processes.p.tasks.other.start=1s").locks().shootdowns().count())
        .isZero();
  }

  @Test
  void cleanPagesShareAShootdownSinceLinux43() {
    String reader =
        PAGEOUT
            .replace("push-out = false", "")
            .replace(
                "{ vma = v, accesses = 0, give-back = pageout }",
                "{ vma = v, pattern = sequential, give-back = pageout }");

    // The end of the call adds one, because its walk has cleared young bits.
    assertThat(Runs.text(reader, "kernel=\"4.2\"").locks().shootdowns().count()).isEqualTo(256 + 1);
    assertThat(Runs.text(reader, "kernel=\"4.3\"").locks().shootdowns().count()).isBetween(3L, 8L);
  }

  @Test
  void evictingTheMappedPagesOfAFileInterruptsItsReader() {
    String reader =
        """
        machine { cpus = 2, memory = 16MiB }
        devices.d.model = ramdisk
        devices.e { model = null-blk, latency = 1us }
        swap.a { device = d, size = 1MiB }
        files.f { device = e, size = 24MiB }
        processes.p.tasks.t { file = f, access = map, pattern = sequential, think = 5us }
        push-out = false
        """;

    assertThat(Runs.text(reader).locks().shootdowns().count()).isPositive();
    assertThat(Runs.text(reader.replace("access = map, ", "")).locks().shootdowns().count())
        .isZero();
  }

  @Test
  void aPhysicalCpuSlowsKernelCodeDownButNotTheCopyOfAPage() {
    String alone = "processes.p.tasks.other.start=1s";
    long copies = 256 * 700;
    long guest = nanos(Runs.text(PAGEOUT, alone, "machine.cpu.model=guest"), "out") - copies;

    assertThat(nanos(Runs.text(PAGEOUT, alone, "machine.cpu.slowdown=3"), "out") - copies)
        .isCloseTo(3 * guest, withinPercentage(1));
  }

  @Test
  void aPatchOfALockIsANumberOrRemoved() {
    assertThatThrownBy(() -> ExperimentReader.text("t", WRITERS).set("patches.locks.lru=0").read())
        .isInstanceOf(ConfigError.class)
        .hasMessageContaining("must be removed or a number from 1 to 1024, not 0");
  }

  @Test
  void aTransferOfMoreThanAMillisecondIsRefused() {
    assertThatThrownBy(
            () -> ExperimentReader.text("t", WRITERS).set("machine.cpu.line-transfer=1h").read())
        .isInstanceOf(ConfigError.class)
        .hasMessageContaining("must be at most 1ms, not 1h");
  }

  private static long nanos(MachineReport run, String task) {
    return Runs.task(run, task).record().virtualNanos();
  }

  @Test
  void zramCountsAFreeTwiceAndZswapOnce() {
    Experiment experiment = ExperimentReader.text("t", WRITERS).set("kernel=\"7.3\"").read();
    for (boolean zram : List.of(false, true)) {
      LockAccount account = LockAccount.of(experiment);
      new PoolLocks(account, experiment.kernel(), zram).free(0, 0);

      assertThat(account.stats().get(LockClass.POOL_COUNTERS.ordinal()).acquisitions())
          .isEqualTo(zram ? 2 : 1);
    }
  }
}
