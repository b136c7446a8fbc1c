package io.faultline.readahead;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.readahead.FaultContext.Backing;
import io.faultline.actors.readahead.Lookahead;
import io.faultline.actors.readahead.Reads;
import io.faultline.testkit.TestPolicy;
import io.faultline.testkit.TestStatistics;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The single decisions of {@code lookahead}, in a full cgroup of 2048 pages on a fast SSD. */
class LookaheadTest {

  private static final long LATENCY = 90_000;

  private final TestPolicy policy =
      TestStatistics.of(new Lookahead()).room(0).usage(2048).latency(LATENCY).quietLatency(LATENCY);
  private final Set<Integer> readAhead = new HashSet<>();
  private final List<Integer> windows = new ArrayList<>();
  private int misses;

  private TestPolicy.Decision touch(int page) {
    boolean hit = readAhead.remove(page);
    misses += hit ? 0 : 1;
    TestPolicy.Decision decision = hit ? policy.hit(page) : policy.miss(page);
    readAhead.addAll(decision.pages());
    windows.add(decision.pages().size());
    return decision;
  }

  private void touch(int count, IntUnaryOperator page) {
    IntStream.range(0, count).map(page).forEach(this::touch);
  }

  /** A thread's first fault is left to Linux, whatever the other rules say. */
  private void skipFirstFaults() {
    policy.task(0).miss(2);
    policy.task(1).miss(3);
  }

  /** The pages from 0 to 4095 in an order that follows from a seed. */
  private static int[] shuffled(long seed) {
    return new Random(seed).ints(0, 4096).distinct().limit(4096).toArray();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, -1, 3, -3, 20})
  void aScanInAnyDirectionAndWithAnyStrideSoonStopsMissing(int stride) {
    touch(200, i -> (stride < 0 ? 4095 : 0) + i * stride);

    assertThat(misses).isLessThan(8);
  }

  @Test
  void hitsRefillTheLeadInBatches() {
    touch(2000, i -> i);

    assertThat(windows.subList(500, 2000))
        .filteredOn(pages -> pages > 0)
        .isNotEmpty()
        .allMatch(pages -> pages >= 16 && pages <= 128);
  }

  @Test
  void oneThreadCanFollowManyStreamsInAnyOrder() {
    int[] next = IntStream.range(0, 24).map(stream -> stream * 170).toArray();
    Random random = new Random(1);
    touch(2400, i -> next[random.nextInt(next.length)]++);

    assertThat(misses).isLessThan(2400 / 10);
  }

  @Test
  void aRandomOrderOfAddressesIsFollowedIfItsSlotsAreInOrder() {
    int[] order = shuffled(1);
    int[] slots = new int[order.length];
    IntStream.range(0, order.length).forEach(i -> slots[order[i]] = i + 1);
    policy.layout(0, slots);
    touch(1000, i -> order[i]);

    assertThat(misses).isLessThan(1000 / 20);
  }

  @Test
  void aRandomReaderAtItsLimitReadsLittleMoreThanItNeeds() {
    int[] order = shuffled(1);
    policy.usage(768);
    touch(1000, i -> order[i]);

    assertThat(windows.subList(500, 1000).stream().mapToInt(pages -> pages).sum())
        .isLessThan(500 / 8);
  }

  @Test
  void withFreeMemoryEachUsedPageEarnsMoreSlotsAroundAMiss() {
    policy.room(100_000).miss(2000); // It is left to Linux, but earns its four guesses.
    assertThat(policy.miss(100).pages()).hasSize(8).allMatch(page -> Math.abs(page - 100) <= 4);
    assertThat(policy.miss(700).pages()).containsExactlyInAnyOrder(698, 699, 701, 702);

    IntStream.of(102, 698, 98, 702, 99).forEach(policy::hit);
    TestPolicy.Decision decision = policy.miss(3000);

    assertThat(decision.pages()).hasSize(64).allMatch(page -> Math.abs(page - 3000) <= 32);
    assertThat(decision.reads().missedPageFirst()).isTrue();
  }

  @Test
  void threadsOnTheSameStretchOfADiskReadWholeBlocksForEachOther() {
    policy.backing(Backing.ROTATING);
    policy.mapping(0).layout(0, IntStream.range(0, 200).map(page -> 2 + 2 * page).toArray());
    policy.mapping(1).layout(0, IntStream.range(0, 200).map(page -> 3 + 2 * page).toArray());
    policy.mapping(2);
    skipFirstFaults();
    assertThat(policy.task(0).mapping(0).miss(0).slots()).isEmpty();

    assertThat(policy.task(1).mapping(1).miss(0).slots())
        .isEqualTo(IntStream.range(4, 64).boxed().toList());
    assertThat(policy.hit(14).slots()).isEmpty();
    assertThat(policy.hit(15).slots()).isEqualTo(IntStream.range(64, 96).boxed().toList());
  }

  @Test
  void threadsFarApartOnADiskAreNoConvoy() {
    policy.backing(Backing.ROTATING);
    skipFirstFaults();
    policy.task(0).miss(0);

    assertThat(policy.task(1).miss(2000).slots()).isEmpty();
  }

  @Test
  void fullMemoryWithCachedFilesIsLeftToLinux() {
    policy.filePages(129).room(100_000);
    skipFirstFaults();
    policy.room(0);
    assertThat(policy.task(0).filePages(128).miss(1000).reads()).isNotEqualTo(Reads.KERNEL);
    assertThat(policy.task(1).filePages(129).miss(2000).reads()).isEqualTo(Reads.KERNEL);

    policy.task(2).room(100_000).filePages(50_000);
    touch(100, i -> 100 + i);
    assertThat(misses).isLessThan(8);
  }

  @Test
  void aGrowingPageCacheIsLeftToLinuxForAWhile() {
    policy.room(100_000).filePages(10).miss(4000);
    policy.filePages(11);
    touch(255, i -> i);
    assertThat(misses).isEqualTo(255);

    assertThat(touch(255).pages()).isNotEmpty();
  }

  @Test
  void aDriveIsLeftToLinuxWhileATinyCgroupNeedsIt() {
    skipFirstFaults();
    policy.task(1).usage(255).miss(4000);

    assertThat(policy.task(0).usage(2048).miss(0).reads()).isEqualTo(Reads.KERNEL);
  }

  @Test
  void aConvoyWhoseBlocksDoNotFitIsLeftToLinux() {
    policy.backing(Backing.ROTATING).usage(1535);
    skipFirstFaults();
    policy.task(0).miss(0);

    assertThat(policy.task(1).miss(1).reads()).isEqualTo(Reads.KERNEL);
  }

  @Test
  void withFullMemoryADiskIsLeftToLinuxUntilThereIsATrail() {
    policy.backing(Backing.ROTATING).miss(4000);
    assertThat(touch(0).reads()).isEqualTo(Reads.KERNEL);

    touch(1000, i -> 1 + i);
    assertThat(misses).isLessThan(20);
  }

  @Test
  void withFullMemoryADiskIsLeftToLinuxWhileAnotherThreadMissesElsewhere() {
    policy.backing(Backing.ROTATING);
    touch(1000, i -> i);
    policy.task(1).miss(4000);

    assertThat(policy.task(0).miss(2000).reads()).isEqualTo(Reads.KERNEL);
    assertThat(policy.miss(2001).reads()).isEqualTo(Reads.KERNEL);
    assertThat(policy.miss(2002).reads()).isEqualTo(Reads.KERNEL);
    assertThat(policy.room(100_000).miss(2003).pages()).isNotEmpty();
  }

  @Test
  void aThreadsFirstFaultIsLeftToLinux() {
    policy.room(100_000);

    assertThat(policy.miss(100).reads()).isEqualTo(Reads.KERNEL);
    assertThat(policy.miss(700).pages()).isNotEmpty();
  }

  @Test
  void linuxHearsOfTheHitsThatReadNothing() {
    touch(500, i -> i);

    assertThat(IntStream.range(500, 1000).mapToObj(this::touch))
        .filteredOn(decision -> decision.pages().isEmpty())
        .hasSizeGreaterThan(400)
        .allMatch(decision -> decision.reads().leftToKernel());
  }

  @Test
  void aCloudDiskReadsTheGapsOfAShortStride() {
    policy.latency(600_000).quietLatency(600_000);
    touch(200, i -> 2 * i);

    assertThat(misses).isLessThan(40);
    assertThat(readAhead).contains(301, 303);
  }

  @Test
  void aSlowDriveGetsOneRequestThatEndsAtAGap() {
    policy.latency(600_000).quietLatency(600_000).room(100_000).layout(0, 1, 2, 3, 4, 5, 7, 8);
    policy.miss(6);
    TestPolicy.Decision decision = policy.miss(2);

    assertThat(decision.slots()).containsExactlyInAnyOrder(1, 2, 4, 5);
    assertThat(decision.reads().missedPageFirst()).isFalse();
  }

  @Test
  void randomThreadsInTheSameMappingDoNotTrapAScan() {
    int[] lookups = Arrays.stream(shuffled(1)).filter(page -> page >= 1024).toArray();
    int scanMisses = 0;
    for (int page = 0; page < 500; page++) {
      scanMisses += readAhead.contains(page) ? 0 : 1;
      policy.task(0);
      touch(page);
      for (int task = 1; task <= 3; task++) {
        policy.task(task);
        touch(lookups[3 * page + task]);
      }
    }

    assertThat(scanMisses).isLessThan(8);
  }

  @Test
  void aThreadWhosePagesAreEvictedUnusedRunsOutOfCredit() {
    int read = 0;
    for (int page = 0; page < 1000; page++) {
      List<Integer> pages = policy.miss(page).pages();
      pages.forEach(policy::evict);
      read += pages.size();
    }

    assertThat(read).isBetween(64, 64 + 1000 / 2);
  }

  @Test
  void besideAnotherThreadAFullQueueLeavesOnlyLinuxsWindow() {
    touch(1000, i -> i);
    policy.task(1).miss(4000);
    policy.task(0).readsInFlight(300);
    windows.clear();
    misses = 0;
    touch(400, i -> 1000 + i);

    assertThat(windows).filteredOn(pages -> pages > 0).hasSize(misses).containsOnly(7);
  }

  @Test
  void whileATaskWaitsForTheCpuAScanIsLeftToLinuxSoThatItSleepsAtItsMisses() {
    policy.miss(4000);
    assertThat(policy.cpuWanted(true).miss(0).reads()).isEqualTo(Reads.KERNEL);

    policy.cpuWanted(false);
    touch(63, i -> 1 + i);
    assertThat(misses).isEqualTo(63);
    assertThat(touch(64).pages()).isNotEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"ZSWAP", "SYNCHRONOUS", "ZERO_MAP"})
  void whatTheCpuReadsItselfIsLeftToLinux(Backing backing) {
    touch(100, i -> i);
    policy.backing(backing);

    assertThat(policy.miss(1000).reads()).isEqualTo(Reads.KERNEL);
  }

  @ParameterizedTest
  @CsvSource({"ZSWAP, false", "ZERO_MAP, true"})
  void onlyAMissInZswapLeavesTheNextHitsToLinux(Backing backing, boolean readsOn) {
    touch(100, i -> i);
    policy.backing(backing).miss(4000);
    policy.backing(Backing.SOLID_STATE);

    assertThat(IntStream.range(100, 200).anyMatch(page -> !policy.hit(page).reads().leftToKernel()))
        .isEqualTo(readsOn);
    assertThat(policy.miss(1000).pages()).isNotEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"SOLID_STATE", "ROTATING", "ZSWAP"})
  void aSmallCgroupIsLeftToLinux(Backing backing) {
    policy.miss(4000);
    policy.usage(999).backing(backing);

    assertThat(policy.miss(0).reads()).isEqualTo(Reads.KERNEL);
    assertThat(policy.hit(1).reads()).isEqualTo(Reads.KERNEL);
  }

  @Test
  void theMissesOfASmallCgroupStillLimitItsNeighbor() {
    touch(1000, i -> i);
    policy.task(1).usage(256).miss(4000);
    policy.task(0).usage(2048).readsInFlight(300);
    windows.clear();
    touch(400, i -> 1000 + i);

    assertThat(windows).allMatch(pages -> pages <= 7);
  }

  @Test
  void aStrideDoesNotTakeTheQuotaOfASharedCloudDisk() {
    policy.latency(600_000).quietLatency(600_000);
    touch(200, i -> 4 * i);
    assertThat(misses).isLessThan(20);

    policy.task(1).miss(4001);
    policy.task(0);
    touch(200, i -> 800 + 4 * i); // This uses up the lead.
    misses = 0;
    touch(400, i -> 1600 + 4 * i);
    assertThat(misses).isGreaterThan(300);
  }

  @Test
  void aBusyDriveGetsNoGuessesEvenIfMemoryIsFree() {
    int[] order = Arrays.stream(shuffled(1)).filter(page -> page % 100 == 0).toArray();
    policy.room(100_000);
    touch(20, i -> order[i]);
    policy.latency(2 * LATENCY);
    windows.clear();
    touch(10, i -> order[20 + i]);

    assertThat(windows).containsOnly(0);
  }
}
