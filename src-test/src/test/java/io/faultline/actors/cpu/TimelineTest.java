package io.faultline.actors.cpu;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.cpu.CfsRq.Entity;
import io.faultline.config.pattern.SplitMix64;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TimelineTest {
  @Test
  void itPicksTheEligibleTaskWithTheEarliestDeadlineThatArrivedFirst() {
    SplitMix64 random = new SplitMix64(1);
    List<Entity> all = IntStream.range(0, 80).mapToObj(Entity::new).toList();
    List<Entity> queued = new ArrayList<>();
    Timeline timeline = new Timeline();
    for (int step = 0; step < 3000; step++) {
      Entity entity = all.get(random.nextBelow(all.size()));
      if (queued.remove(entity)) {
        timeline.remove(entity);
      } else {
        entity.vruntime = random.nextBelow(100);
        entity.deadline = random.nextBelow(20);
        entity.arrival = step;
        queued.add(entity);
        timeline.add(entity);
      }
      long average = random.nextBelow(40);
      assertThat(timeline.firstUpTo(average))
          .isSameAs(
              queued.stream()
                  .filter(each -> each.vruntime <= average)
                  .min(
                      Comparator.<Entity>comparingLong(each -> each.deadline)
                          .thenComparingLong(each -> each.arrival))
                  .orElse(null));
    }
  }
}
