package io.faultline.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.protocol.table.SparseBits;
import io.faultline.protocol.table.SparseInts;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The sparse tables behave like sorted collections, also at the edges of their blocks. */
class SparseTablesTest {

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
