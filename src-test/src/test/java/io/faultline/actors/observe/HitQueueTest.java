package io.faultline.actors.observe;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HitQueueTest {

  @Test
  void hitsThatAreNeverSpentTakeBoundedRoomAndKeepTheirOwners() {
    HitQueue queue = new HitQueue();
    for (int hit = 0; hit < 3_000_000; hit++) {
      queue.add(HitQueue.kind(hit % 3, 0), 1);
    }
    long[] byEarner = new long[3];
    int places = 0;
    for (; queue.hits() > 0; places++) {
      byEarner[HitQueue.earner(queue.firstKind())] += queue.take(queue.hits());
    }

    assertThat(places).isEqualTo(4096);
    assertThat(byEarner).containsOnly(1_000_000L);
  }
}
