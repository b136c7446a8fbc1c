package io.faultline.device;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Writeback throttling on a device that serves one request at a time, in 1 ms. */
class WritebackThrottleTest {

  private static final long MILLI = 1_000_000;
  private static final int SWAP_PAGES = 100_000;

  private final DeviceBench device = new DeviceBench(new VirtioBlk(MILLI, 0, 1, 64));

  WritebackThrottleTest() {
    device.queue.throttleWrites(
        new WritebackThrottle<>(64, IoScheduler.NONE, false, SWAP_PAGES, 320));
  }

  private void write(int firstPage, int pages) {
    device.write("write", IntStream.range(firstPage, firstPage + pages).toArray(), new int[pages]);
  }

  private void scatteredWrites(int firstPage, int count) {
    IntStream.range(0, count).forEach(i -> write(firstPage + 2 * i, 1));
  }

  @Test
  void aReadWaitsForSixteenWritesAtMost() {
    scatteredWrites(0, 50);
    device.read("read", 999).untilIdle();

    assertThat(device.ended).hasSize(51);
    assertThat(device.ended.get(16).plug()).isEqualTo("read");
  }

  @Test
  void writersSleepUntilLessThanHalfOfTheLimitIsInFlight() {
    scatteredWrites(0, 17);

    assertThat(device.until(8 * MILLI).queue.congested()).isTrue();
    assertThat(device.until(9 * MILLI).queue.congested()).isFalse();
  }

  @Test
  void thePlugJoinsAdjacentBatchesIntoRequestsOfTheLargestSize() {
    IntStream.range(0, 40).forEach(batch -> write(32 * batch, 32));

    assertThat(device.queue.congested()).isFalse();
    assertThat(device.untilIdle()).as("the last request waits in the plug").isEqualTo(3 * MILLI);
    assertThat(device.ended).hasSize(30);
  }

  @Test
  void batchesOfDifferentScansCountSeparately() {
    for (int batch = 0; batch < 17; batch++) {
      write(32 * batch, 32);
      device.queue.unplug(0);
    }

    assertThat(device.queue.congested()).isTrue();
  }

  @Test
  void writesToFilesDoNotBlockWritesToSwap() {
    scatteredWrites(SWAP_PAGES, 30);
    scatteredWrites(0, 16);

    assertThat(device.queue.congested()).isFalse();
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
