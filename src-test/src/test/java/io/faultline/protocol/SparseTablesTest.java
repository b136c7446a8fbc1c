package io.faultline.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.protocol.table.SparseBits;
import io.faultline.protocol.table.SparseInts;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.openjdk.jol.info.GraphLayout;

/** The sparse tables behave like sorted collections, also at the edges of their blocks. */
class SparseTablesTest {

  private static final int FLAT = SparseInts.FLAT;
  private static final int BLOCK = 64;

  private final Random random = new Random(1);

  private long nearAPowerOfTwo(int highest) {
    return Math.max(0, (1L << random.nextInt(highest + 1)) + random.nextInt(140) - 70);
  }

  @Test
  void numbersAreFoundWhereTheyWereWritten() {
    SparseInts table = new SparseInts();
    TreeMap<Long, Integer> expected = new TreeMap<>();
    for (int step = 0; step < 3000; step++) {
      long index = nearAPowerOfTwo(24);
      int value = random.nextInt(4);
      if (random.nextBoolean()) {
        table.set(index, value);
        expected.put(index, value);
      } else {
        assertThat(table.add(index, value)).isEqualTo(expected.merge(index, value, Integer::sum));
      }
      long from = nearAPowerOfTwo(25);
      long end = from + nearAPowerOfTwo(25);
      int width = 1 << random.nextInt(3);
      assertThat(table.get(from)).isEqualTo(expected.getOrDefault(from, 0));
      assertThat(table.next(from, end, width, 2))
          .isEqualTo(
              expected.subMap(from, end).entrySet().stream()
                  .filter(each -> (each.getKey() - from) % width == 0 && (each.getValue() & 2) != 0)
                  .map(Map.Entry::getKey)
                  .findFirst()
                  .orElse(end));
    }
    table.clear();
    assertThat(table.next(0, Long.MAX_VALUE)).isEqualTo(Long.MAX_VALUE);
  }

  /** The blocks join the array three times, and some blocks remain behind it. */
  @Test
  void numbersStayWhileTheirBlocksJoinTheArray() {
    SparseInts table = new SparseInts();
    int[] expected = new int[16 * FLAT];
    TreeSet<Integer> lengths = new TreeSet<>();
    for (int step = 0; step < 45_000; step++) {
      int at =
          random.nextInt(FLAT << (step < 8000 ? 1 : step < 20_000 ? 2 : step < 44_000 ? 3 : 4));
      int value = random.nextInt(4);
      if (random.nextBoolean()) {
        table.set(at, value);
        expected[at] = value;
      } else {
        expected[at] += value;
        assertThat(table.add(at, value)).isEqualTo(expected[at]);
      }
      lengths.add(table.part(0).length);
      int from = step % 2 == 0 ? at : (FLAT << random.nextInt(4)) - random.nextInt(200);
      int end = Math.min(expected.length, from + random.nextInt(3000));
      int width = 1 << random.nextInt(3);
      int next = from;
      while (next < end && (expected[next] & 2) == 0) {
        next += width;
      }
      assertThat(table.next(from, end, width, 2)).isEqualTo(Math.min(next, end));
    }

    assertThat(lengths.tailSet(FLAT, false)).containsExactly(2 * FLAT, 4 * FLAT, 8 * FLAT);
    int[] actual = new int[expected.length];
    Arrays.setAll(actual, table::get);
    assertThat(Arrays.mismatch(actual, expected)).isEqualTo(-1);
    table.clear();
    assertThat(table.next(0, Long.MAX_VALUE)).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void blocksJoinTheArrayWhenTheyFillAQuarterOfTheirRange() {
    SparseInts table = new SparseInts();
    table.set(FLAT - 1, 1);
    int last = 2 * FLAT - 4 * BLOCK;
    for (int index = FLAT; index < last; index += 4 * BLOCK) {
      table.set(index, 1);
      table.set(index + BLOCK, 0);
    }
    assertThat(table.part(FLAT)).hasSize(BLOCK);

    table.set(last, 2);

    assertThat(table.part(FLAT)).hasSize(2 * FLAT);
    assertThat(table.get(last)).isEqualTo(2);
  }

  @Test
  void aTebibyteWithADenseStartAndScatteredSlotsStaysSparse() {
    SparseInts table = new SparseInts();
    for (long slot = 0; slot < 1 << 28; slot += slot < 2 * FLAT ? 1 : FLAT / 4) {
      table.set(slot, 1);
    }

    // One array would take 1 GiB.
    assertThat(GraphLayout.parseInstance(table).totalSize()).isLessThan(8L << 20);
  }

  @Test
  void theLastSlotOfTheLargestAreaHoldsALong() {
    SparseInts table = new SparseInts();

    table.setLong(Integer.MAX_VALUE, 0x1_8000_0001L);

    assertThat(table.getLong(Integer.MAX_VALUE)).isEqualTo(0x1_8000_0001L);
    assertThat(table.next(0, Long.MAX_VALUE)).isEqualTo(2L * Integer.MAX_VALUE);
  }

  @Test
  void bitsAreFoundWhereTheyWereSet() {
    SparseBits bits = new SparseBits();
    TreeSet<Integer> expected = new TreeSet<>();
    for (int step = 0; step < 3000; step++) {
      int bit = (int) nearAPowerOfTwo(22);
      if (random.nextBoolean()) {
        bits.set(bit);
        expected.add(bit);
      } else {
        bits.clear(bit);
        expected.remove(bit);
      }
      int from = (int) nearAPowerOfTwo(24);
      assertThat(bits.get(from)).isEqualTo(expected.contains(from));
      assertThat(bits.nextSetBit(from))
          .isEqualTo(Objects.requireNonNullElse(expected.ceiling(from), -1));
      assertThat(bits.length()).isEqualTo(expected.isEmpty() ? 0 : expected.last() + 1);
    }
  }
}
