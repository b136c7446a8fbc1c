package io.faultline.actors.swap;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.protocol.SwapEntry;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shortcut to the first area follows the growth of its table. */
class SlotRowsTest {

  @ParameterizedTest
  @ValueSource(ints = {SlotTable.SMALL_AREA, SlotTable.SMALL_AREA + 1})
  void rowsStayInTheirAreaWhileItsTableGrows(int pages) {
    SlotRows rows = new SlotRows(new int[] {pages, pages});
    for (int slot = 0; slot < pages; slot += 32) {
      rows.set(SwapEntry.of(0, slot), 1, slot + 1);
      rows.set(SwapEntry.of(1, slot), 1, -slot - 1);
      if (slot % 4096 == 0) {
        assertThat(rows.nextWith(slot + 1L, pages, 1, -1)).isEqualTo(pages);
      }
    }

    for (int slot = 32; slot < pages; slot += 32) {
      assertThat(rows.get(SwapEntry.of(0, slot), 1)).isEqualTo(slot + 1);
      assertThat(rows.get(SwapEntry.of(1, slot), 1)).isEqualTo(-slot - 1);
      assertThat(rows.nextWith(slot - 31L, pages, 1, -1)).isEqualTo(slot);
    }
  }
}
