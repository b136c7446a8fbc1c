package io.faultline.device;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The scheduler in front of a device that holds one request, and is busy with a read of page 100.
 */
class MqDeadlineTest {

  private static DeviceBench busy(long requestNanos) {
    return new DeviceBench(new VirtioBlk(requestNanos, 0, 1, 1), IoScheduler.MQ_DEADLINE)
        .read("first", 100);
  }

  private static List<String> order(DeviceBench device) {
    device.untilIdle();
    return device.ended.stream().map(DeviceBench.Ended::plug).toList();
  }

  private static DeviceBench withManyReads(DeviceBench device) {
    IntStream.range(0, 100).forEach(i -> device.read("many", 200 + 2 * i));
    return device;
  }

  @Test
  void requestsGoUpwardsAndThenOnFromTheOldest() {
    DeviceBench device = busy(10).read("c", 50).read("b", 300).read("d", 10).read("a", 200);
    assertThat(order(device)).containsExactly("first", "a", "b", "c", "d");
  }

  @Test
  void aWriteWaitsForTheBatchUnderWayAndTwoMore() {
    DeviceBench device = withManyReads(busy(10).write("write", new int[] {5}, 1));
    assertThat(order(device).indexOf("write")).isEqualTo(48);
  }

  @Test
  void aReadThatHasWaitedHalfASecondBeginsTheNextBatch() {
    DeviceBench device = withManyReads(busy(20_000_000).read("behind", 5));
    assertThat(order(device).indexOf("behind")).isEqualTo(32);
  }

  @Test
  void aWriteThatClosesAGapMakesOneRequestOfThreeAndEachIsAnswered() {
    DeviceBench device =
        busy(10)
            .write("c", new int[] {3}, 33)
            .write("a", new int[] {1}, 11)
            .write("b", new int[] {2}, 22);

    assertThat(order(device)).containsExactly("first", "a", "b", "c");
    assertThat(device.now()).isEqualTo(20);
    assertThat(device.statistics().writeRequests()).isEqualTo(1);
    assertThat(device.queue.contents(new int[] {1, 2, 3})).containsExactly(11, 22, 33);
  }

  @ParameterizedTest
  @CsvSource({"320,40", "1024,20"})
  void aMergedRequestIsNoLargerThanTheLimit(int largestPages, long nanos) {
    DeviceBench device =
        new DeviceBench(new VirtioBlk(10, 0, 1, 1), IoScheduler.MQ_DEADLINE, largestPages)
            .read("first", 100);
    assertThat(device.read("long", IntStream.range(0, 641).toArray()).untilIdle()).isEqualTo(nanos);
  }

  @Test
  void ofALongQueueOfOverlappingRequestsEveryPageIsAnswered() {
    DeviceBench device = new DeviceBench(new VirtioBlk(10, 0, 4, 8), IoScheduler.MQ_DEADLINE);
    Random random = new Random(1);
    for (int i = 0; i < 20_000; i++) {
      int page = random.nextInt(50_000);
      device.read("plug" + i, page, page + 1, page + 7).until(i);
    }
    device.untilIdle();

    assertThat(device.ended.stream().mapToInt(part -> part.pages().size()).sum()).isEqualTo(60_000);
    assertThat(device.statistics().waiting()).isZero();
  }
}
