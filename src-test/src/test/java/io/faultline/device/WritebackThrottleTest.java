package io.faultline.device;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.protocol.VmaMessage.WriteHeld;
import io.faultline.protocol.Writers;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Writeback throttling on a device that serves one request at a time, in 1 ms. */
class WritebackThrottleTest {

  private static final long MILLI = 1_000_000;
  private static final int RECLAIM = 1;

  private int kswapdThreads = 1;
  private boolean testsOldest;
  private PlugRules.Tried tries = PlugRules.Tried.NEWEST;
  private final Set<Integer> sleeping = new TreeSet<>();

  private final DeviceBench device = new DeviceBench(new VirtioBlk(MILLI, 0, 1, 64));

  WritebackThrottleTest() {
    throttle(WritebackThrottle.Mode.FAVORS_SWAP, false);
  }

  private void throttle(WritebackThrottle.Mode mode, boolean writeCache) {
    device.queue.throttleWrites(
        new WritebackThrottle<>(
            64,
            IoScheduler.NONE,
            false,
            writeCache,
            mode,
            kswapdThreads,
            new PlugRules(32, tries, testsOldest, 320)));
    device.queue.watchCongestion(
        change -> {
          if (change.congested()) {
            sleeping.add(change.writer());
          } else {
            sleeping.remove(change.writer());
          }
        });
  }

  private void write(int writer, int firstPage, int pages) {
    device.writeAs(writer, IntStream.range(firstPage, firstPage + pages).toArray());
  }

  private void scatteredWrites(int writer, int count) {
    IntStream.range(0, count).forEach(i -> write(writer, 2 * i, 1));
  }

  /** Writes until the writer has to sleep, and returns the requests that were admitted. */
  private int admitted(int writer) {
    int count = 0;
    while (!sleeping.contains(writer)) {
      write(writer, 2 * count++, 1);
    }
    return count - 1;
  }

  private void assertWokenAt(int millis) {
    device.until((millis - 1) * MILLI);
    assertThat(sleeping).isNotEmpty();
    device.until(millis * MILLI);
    assertThat(sleeping).isEmpty();
  }

  @Test
  void aFileHearsWhenItsOwnWritesAreHeldBackAndAdmitted() {
    List<WriteHeld> heard = new ArrayList<>();
    device.queue.watchFile(100, heard::add);
    scatteredWrites(Writers.OTHER, 20);
    write(Writers.OTHER, 100, 2);
    assertThat(heard).containsExactly(new WriteHeld(100, true));
    device.until(30 * MILLI);
    assertThat(heard).containsExactly(new WriteHeld(100, true), new WriteHeld(100, false));
  }

  @Test
  void aReadWaitsForSixteenWritesAtMost() {
    scatteredWrites(Writers.ZSWAP, 50);
    device.read("read", 999).untilIdle();

    assertThat(device.ended).hasSize(51);
    assertThat(device.ended.get(16).plug()).isEqualTo("read");
  }

  @Test
  void writersSleepUntilThreeEighthsOfTheLimitAreInFlight() {
    assertThat(admitted(RECLAIM)).isEqualTo(16);
    assertWokenAt(10);
  }

  @Test
  void withAWriteCacheWritersSleepUntilNothingIsInFlight() {
    throttle(WritebackThrottle.Mode.FAVORS_SWAP, true);

    assertThat(admitted(RECLAIM)).isEqualTo(16);
    assertWokenAt(16);
  }

  @Test
  void withoutThrottlingWritersWaitOnlyForAFreeRequest() {
    throttle(WritebackThrottle.Mode.OFF, true);

    assertThat(admitted(RECLAIM)).isEqualTo(64);
    assertWokenAt(1);
  }

  @Test
  void anEarlierKernelGivesOnlyKswapdTheFullLimit() {
    throttle(WritebackThrottle.Mode.FAVORS_KSWAPD, false);

    assertThat(admitted(RECLAIM)).isEqualTo(8);
    assertThat(admitted(Writers.KSWAPD)).isEqualTo(16);
  }

  @Test
  void everyThreadOfKswapdHasThatLimit() {
    kswapdThreads = 3;
    throttle(WritebackThrottle.Mode.FAVORS_KSWAPD, false);

    assertThat(admitted(Writers.KSWAPD + 3)).isEqualTo(8);
    assertThat(admitted(Writers.KSWAPD + 2)).isEqualTo(16);
  }

  @Test
  void aRecentReadHalvesTheLimitOfOtherWritersAgain() {
    throttle(WritebackThrottle.Mode.FAVORS_KSWAPD, false);
    device.read("read", 999).untilIdle();

    assertThat(admitted(RECLAIM)).isEqualTo(4);
  }

  @ParameterizedTest
  @CsvSource({"false, 4", "true, 16"})
  void backgroundWritebackGetsAQuarterUnlessATaskWasPaused(boolean paused, int limit) {
    if (paused) {
      device.queue.dirtyingPaused(0);
    }
    scatteredWrites(Writers.BACKGROUND, 50);
    device.read("read", 999).untilIdle();

    assertThat(device.ended.get(limit).plug()).isEqualTo("read");
  }

  @ParameterizedTest
  @CsvSource({"false, 31", "true, 16"})
  void aRestReturnsToTheDefaultLimit(boolean rested, int limit) {
    scatteredWrites(Writers.ZSWAP, 3);
    device.until(150 * MILLI);
    if (rested) {
      device.queue.rested(device.now());
    }

    assertThat(admitted(RECLAIM)).isEqualTo(limit);
  }

  @Test
  void thePlugJoinsAdjacentBatchesIntoRequestsOfTheLargestSize() {
    IntStream.range(0, 40).forEach(batch -> write(RECLAIM, 32 * batch, 32));

    assertThat(sleeping).isEmpty();
    assertThat(device.untilIdle()).as("the last request waits in the plug").isEqualTo(3 * MILLI);
    assertThat(device.ended).hasSize(30);
  }

  @ParameterizedTest
  @CsvSource({"false, 1, 3", "true, 1, 0", "true, 32, 3"})
  void aSmallReadAtTheHeadKeepsLargeWritesPlugged(boolean oldest, int readPages, int issued) {
    testsOldest = oldest;
    throttle(WritebackThrottle.Mode.FAVORS_SWAP, false);
    device.queue.readsPlugged(RECLAIM, new int[] {readPages}, 0);
    IntStream.range(0, 4).forEach(request -> write(RECLAIM, 100 * request + 1, 64));
    device.untilIdle();

    assertThat(device.ended).hasSize(issued);
  }

  @ParameterizedTest
  @CsvSource({"NEWEST, 4, 2", "OLDEST, 4, 9", "OLDEST, 32, 2"})
  void aSecondRunOfWritesFallsApartBehindASmallOldestRequest(
      PlugRules.Tried tried, int firstPages, int requests) {
    tries = tried;
    testsOldest = true;
    throttle(WritebackThrottle.Mode.FAVORS_SWAP, false);
    write(RECLAIM, 1, firstPages);
    write(RECLAIM, 100, 4);
    write(RECLAIM, 104, 4);
    device.queue.unplug(RECLAIM, false, 0);
    device.read("starts the queue", 500).untilIdle();

    assertThat(device.statistics().writeRequests()).isEqualTo(requests);
    assertThat(device.statistics().pagesWritten()).isEqualTo(firstPages + 8);
  }

  private static DeviceBench withScheduler() {
    DeviceBench disk = new DeviceBench(new VirtioBlk(MILLI, 0, 1, 1), IoScheduler.MQ_DEADLINE);
    disk.queue.throttleWrites(
        new WritebackThrottle<>(
            1,
            IoScheduler.MQ_DEADLINE,
            true,
            false,
            WritebackThrottle.Mode.FAVORS_SWAP,
            1,
            new PlugRules(32, PlugRules.Tried.NEWEST, true, 320)));
    return disk;
  }

  @Test
  void aRequestCanBeAdmittedByTheFlushOfItsOwnWriter() {
    DeviceBench disk = withScheduler();
    List<WriteHeld> heard = new ArrayList<>();
    disk.queue.watchFile(100, heard::add);
    // These are 16 adjacent requests, which only the scheduler joins.
    IntStream.range(0, 32).forEach(page -> disk.writeAs(RECLAIM, page ^ 1));

    disk.writeAs(RECLAIM, 100);

    assertThat(heard).containsExactly(new WriteHeld(100, true), new WriteHeld(100, false));
  }

  @Test
  void aWriteJoinsAnotherWritersRequestOnlyAfterBothPlugsHaveEnded() {
    DeviceBench disk = withScheduler();
    List<Boolean> congested = new ArrayList<>();
    disk.queue.watchCongestion(change -> congested.add(change.congested()));
    IntStream.range(0, 17).forEach(writer -> disk.writeAs(writer, 2 * writer, 2 * writer + 1));
    assertThat(congested).containsExactly(true);

    IntStream.range(0, 17).forEach(writer -> disk.queue.unplug(writer, false, 0));

    assertThat(congested).as("absorbed requests return their places").containsExactly(true, false);
    assertThat(disk.statistics().writeRequests()).isOne();
  }

  @Test
  void eachReclaimHasItsOwnPlug() {
    for (int batch = 0; batch < 10; batch++) {
      write(RECLAIM, 32 * batch, 32);
      write(Writers.KSWAPD, 1000 + 32 * batch, 32);
    }
    device.queue.unplug(RECLAIM, false, 0);
    device.queue.unplug(Writers.KSWAPD, false, 0);

    assertThat(device.statistics().writeRequests()).isEqualTo(2);
  }

  @Test
  void batchesOfDifferentScansCountSeparately() {
    for (int batch = 0; batch < 17; batch++) {
      write(RECLAIM, 32 * batch, 32);
      device.queue.unplug(RECLAIM, false, 0);
    }

    assertThat(sleeping).containsExactly(RECLAIM);
  }

  @Test
  void writesToFilesDoNotBlockWritesToSwap() {
    scatteredWrites(Writers.OTHER, 30);

    assertThat(admitted(RECLAIM)).isEqualTo(16);
  }

  /** The limit after a window with three writes and one read of the given latency. */
  private static int after(WritebackDepth depth, int window, long readNanos) {
    depth.submitted(0);
    IntStream.range(0, 3).forEach(write -> depth.completed(true, MILLI));
    depth.completed(false, readNanos);
    long end = 100 * MILLI * window;
    depth.advance(end, true, end);
    return depth.limit();
  }

  @Test
  void slowReadsHalveTheLimit() {
    assertThat(after(new WritebackDepth(64, false), 1, 3 * MILLI)).isEqualTo(8);
  }

  @Test
  void aRotationalDeviceToleratesSlowerReads() {
    assertThat(after(new WritebackDepth(64, true), 1, 3 * MILLI)).isEqualTo(31);
  }

  @Test
  void fastReadsRaiseTheLimitToThreeQuartersOfTheQueueUntilOneIsSlow() {
    WritebackDepth depth = new WritebackDepth(64, false);

    assertThat(IntStream.of(1, 2, 3).map(window -> after(depth, window, MILLI)))
        .containsExactly(31, 48, 48);
    assertThat(after(depth, 4, 3 * MILLI)).isEqualTo(16);
  }
}
