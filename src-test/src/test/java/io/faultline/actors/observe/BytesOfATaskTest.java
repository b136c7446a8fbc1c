package io.faultline.actors.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.vma.ContentTags;
import io.faultline.actors.vma.PageTable;
import io.faultline.actors.vma.VmaState;
import io.faultline.config.ContentSpec;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openjdk.jol.info.GraphLayout;

/** A machine of many processes takes the sum of what each takes, not a product. */
class BytesOfATaskTest {

  private static final int TASK = 70;

  /** Bytes of a VMA of which one task has earned and spent hits, without what all VMAs share. */
  private static long bytesOfAVmaAmong(int tasks) {
    LedgerRows rows =
        new LedgerRows(
            IntStream.range(0, tasks).mapToObj(task -> "p" + task).toList(),
            IntStream.range(0, tasks).toArray());
    VmaState vma =
        new VmaState(
            0, "p.v", 0, new PageTable(new ContentTags(ContentSpec.PROGRAM, 0), 8, 1), rows, 0);
    vma.observed().windows().count(TASK, 8, 7);
    vma.observed().ledger().found(0, TASK, TASK, true, vma.hits(0) + 1, 0);
    vma.observed().ledger().decided(0, TASK, 8, 0);
    return GraphLayout.parseInstance(vma).totalSize() - GraphLayout.parseInstance(rows).totalSize();
  }

  @Tag("integration")
  @Test
  void aVmaTakesNoMoreWhereTheMachineHasMoreTasks() {
    assertThat(bytesOfAVmaAmong(10_000)).isEqualTo(bytesOfAVmaAmong(200));
  }

  @Test
  void countsOfTasksFarApartAreKeptAndAddedUp() {
    SparseCounts counts = new SparseCounts();
    for (int task : List.of(5000, 3, 900, 70, 5001)) {
      counts.add(task, task);
    }
    SparseCounts twice = new SparseCounts();
    counts.addTo(twice, 2);
    long[] array = new long[5002];
    counts.addTo(array);

    assertThat(IntStream.of(3, 70, 900, 5000, 5001, 71, 0, 20_000).mapToLong(twice::get))
        .containsExactly(6L, 140L, 1800L, 10_000L, 10_002L, 0L, 0L, 0L);
    assertThat(array[5001]).isEqualTo(5001);
    assertThat(counts.sum()).isEqualTo(3 + 70 + 900 + 5000 + 5001);
  }
}
