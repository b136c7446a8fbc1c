package io.faultline.actors.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.protocol.table.SparseInts;
import org.junit.jupiter.api.Test;
import org.openjdk.jol.info.GraphLayout;

/** What the estimate allows for the tables by slot. */
class HeapEstimateTest {

  /** A row of four, and one in the device, the survey, the owners and the invariants. */
  private static final int NUMBERS_PER_SLOT = 8;

  private static final int SWAP_OUTS = 1 << 20;

  private static long enoughBytes(String area, long accesses) {
    Experiment experiment =
        ExperimentReader.preset("tebibyte")
            .set("swap.a.size=" + area)
            .set("processes.p1.tasks.seq.passes=null")
            .set("processes.p1.tasks.seq.accesses=" + accesses)
            .read();
    return HeapEstimate.of(experiment).enoughBytes();
  }

  @Test
  void itCoversAnArrayThatReplacesFewHalfEmptyBlocks() {
    SparseInts numbers = new SparseInts();
    for (int page = 0; page < SWAP_OUTS; page++) {
      numbers.set(page / 32 * 256L + page % 32, 1);
    }
    assertThat(numbers.part(SparseInts.FLAT)).hasSize(8 * SWAP_OUTS);

    assertThat(enoughBytes("1TiB", 1 + SWAP_OUTS) - enoughBytes("1TiB", 1))
        .isGreaterThan(NUMBERS_PER_SLOT * GraphLayout.parseInstance(numbers).totalSize());
  }

  @Test
  void itRoundsAnAreaUpAsItsArraysDo() {
    long whole = enoughBytes("128GiB", 1);

    assertThat(enoughBytes("65GiB", 1)).isBetween(whole * 99 / 100, whole);
    assertThat(enoughBytes("64GiB", 1)).isLessThan(whole * 95 / 100);
  }

  @Test
  void itCountsNoSlotBeyondTheArea() {
    assertThat(enoughBytes("128GiB", 1 + SWAP_OUTS)).isEqualTo(enoughBytes("128GiB", 1));
  }
}
