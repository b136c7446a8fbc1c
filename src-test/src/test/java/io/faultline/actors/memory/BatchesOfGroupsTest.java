package io.faultline.actors.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class BatchesOfGroupsTest {

  private record Page(int group, int cpu) {}

  private final List<Page> waiting = new ArrayList<>();
  private final List<Page> searched = new ArrayList<>();
  private final BatchesOfGroups batches =
      new BatchesOfGroups(
          (group, cpu) -> {
            searched.add(new Page(group, cpu));
            return waiting.contains(new Page(group, cpu));
          });

  private void add(int group, int cpu) {
    waiting.add(new Page(group, cpu));
    batches.add(group, cpu);
  }

  @Test
  void theFirstCgroupWithAWaitingPageIsFoundWithinItsRange() {
    add(2, 100);
    add(7, 3);
    assertThat(batches.firstGroup(1, 9)).isEqualTo(2);
    assertThat(batches.firstGroup(3, 9)).isEqualTo(7);
    assertThat(batches.firstGroup(3, 6)).isEqualTo(6);
    assertThat(batches.firstGroup(8, 9)).isEqualTo(9);
  }

  @Test
  void aDrainedBatchIsSearchedOnlyOnce() {
    add(2, 100);
    add(7, 3);
    waiting.remove(new Page(2, 100));
    assertThat(batches.firstGroup(1, 9)).isEqualTo(7);
    assertThat(batches.firstGroup(1, 9)).isEqualTo(7);
    assertThat(searched).containsExactly(new Page(2, 100), new Page(7, 3), new Page(7, 3));
  }

  @Test
  void aScanVisitsOnlyTheChangedBatchesOfItsCgroup() {
    add(1, 0);
    add(2, 1);
    add(1, 5);
    add(1, 90);
    BitSet changed = new BitSet();
    changed.set(1, 6);
    assertThat(batches.nextCpu(1, changed, 0)).isEqualTo(5);
    assertThat(batches.nextCpu(1, changed, 6)).isEqualTo(-1);
    assertThat(batches.nextCpu(3, changed, 0)).isEqualTo(-1);
  }
}
