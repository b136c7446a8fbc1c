package io.faultline.actors.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SpinLockTest {

  private final SpinLock lock = new SpinLock();

  @Test
  void cpusThatAskTogetherHoldItOneAfterTheOther() {
    assertThat(lock.book(0, 0, 0, 100, 0)).isEqualTo(100);
    assertThat(lock.book(0, 0, 1, 100, 0)).isEqualTo(200);
    assertThat(lock.book(0, 50, 2, 100, 0)).isEqualTo(300);
  }

  @Test
  void aHoldThatWasBookedForLaterDelaysNobodyNow() {
    lock.book(0, 1000, 0, 100, 0);
    assertThat(lock.book(0, 0, 1, 100, 0)).isEqualTo(100);
  }

  @Test
  void aHoldUsesTheGapsBetweenEarlierBookings() {
    lock.book(0, 50, 0, 100, 0);
    lock.book(0, 180, 0, 100, 0);
    assertThat(lock.book(0, 0, 1, 100, 0)).isEqualTo(300);
  }

  @Test
  void cacheLinesMoveOnlyFromAnotherCpu() {
    assertThat(lock.book(0, 0, 0, 100, 40)).isEqualTo(100);
    assertThat(lock.book(500, 500, 0, 100, 40)).isEqualTo(600);
    assertThat(lock.book(1000, 1000, 1, 100, 40)).isEqualTo(1140);
    assertThat(lock.book(2000, 2000, 1, 100, 40)).isEqualTo(2100);
  }

  @Test
  void aHoldBeforeAllBookedOnesFollowsTheLastHolderOfThePast() {
    lock.book(0, 0, 0, 100, 40);
    lock.book(500, 5000, 1, 100, 40);
    assertThat(lock.book(500, 500, 2, 100, 40)).isEqualTo(640);
  }

  @Test
  void forAMillisecondAfterAWaitEachHoldMovesTheLines() {
    lock.book(0, 0, 0, 100, 40);
    assertThat(lock.book(10, 10, 1, 100, 40)).isEqualTo(240);
    assertThat(lock.book(10, 1000, 1, 100, 40)).isEqualTo(1140);
    assertThat(lock.book(1_000_000, 1_000_000, 1, 100, 40)).isEqualTo(1_000_140);
    assertThat(lock.book(1_100_000, 1_100_000, 1, 100, 40)).isEqualTo(1_100_100);
  }

  @Test
  void aLockIsLightlyUsedUntilItIsHeldForATwentiethOfAMillisecond() {
    assertThat(lock.staysLight(0, 50_000)).isTrue();
    assertThat(lock.staysLight(500_000, 5_000)).isFalse();
    assertThat(lock.staysLight(1_500_000, 1)).as("the next millisecond").isFalse();
    assertThat(lock.staysLight(2_500_000, 1)).isTrue();
  }

  @Test
  void eachHoldGetsTheFirstFreeNanosecondsAfterItsRequest() {
    SplittableRandom random = new SplittableRandom(1);
    BitSet held = new BitSet();
    int now = 0;
    for (int request = 0; request < 20_000; request++) {
      now += random.nextInt(14);
      int at = now + random.nextInt(600);
      int work = 1 + random.nextInt(10);
      int end = at;
      for (int i = 0; i < work; i++) {
        end = held.nextClearBit(end);
        held.set(end++);
      }
      assertThat(lock.book(now, at, random.nextInt(8), work, 0)).isEqualTo(end);
    }
    assertThat(lock.heldNanos).isEqualTo(held.cardinality());
  }
}
