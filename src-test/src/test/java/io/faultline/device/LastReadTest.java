package io.faultline.device;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LastReadTest {

  @Test
  void aBioThatFollowsThePlugCannotJoinTheRequestBehindIt() {
    PlugMerging merging = new PlugMerging(new PlugRules(32, PlugRules.Tried.NEWEST, false, 32));

    assertThat(merging.merge(new int[] {9, 8, 7}, false)).isEqualTo(1);
    assertThat(merging.merge(new int[] {9, 8, 7}, true)).isEqualTo(2);
    assertThat(merging.merge(new int[] {7, 8, 9}, true)).isEqualTo(1);
  }
}
