package io.faultline.actors.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.ExperimentReader;
import io.faultline.config.LockClass;
import org.junit.jupiter.api.Test;

class LockAccountTest {

  private final LockAccount account =
      LockAccount.of(ExperimentReader.preset("mixed").set("machine.cpus=2").read());

  private LockStat stat(LockClass lock) {
    return account.stats().get(lock.ordinal());
  }

  private void freeSlots(int cpu, int area) {
    account.bookEveryHold();
    account.runsOn(cpu, 0);
    account.takeAround(
        Hold.AREA_FREE, area, 64, () -> account.takeRepeatedly(Hold.CACHE_SHADOW, 0, 64));
  }

  @Test
  void cpusThatAnOuterLockExcludesDoNotMeetAtAnInnerOne() {
    freeSlots(0, 0);
    long hold = stat(LockClass.SWAP_AREA).holdNanos();
    freeSlots(1, 0);

    assertThat(stat(LockClass.SWAP_CACHE).waitNanos()).isZero();
    assertThat(stat(LockClass.SWAP_AREA).holdNanos()).isEqualTo(2 * hold);
    assertThat(stat(LockClass.SWAP_AREA).contentions()).isOne();
    assertThat(account.settle()).isPositive().isEqualTo(hold);
  }

  @Test
  void aWaitForAnInnerLockLengthensTheOuterHoldAndIsPaidOnce() {
    freeSlots(0, 0);
    long hold = stat(LockClass.SWAP_AREA).holdNanos();
    freeSlots(1, 1);
    long waited = stat(LockClass.SWAP_CACHE).waitNanos();

    assertThat(stat(LockClass.SWAP_AREA).holdNanos()).isEqualTo(2 * hold + waited);
    assertThat(account.settle()).isPositive().isEqualTo(waited);
  }
}
