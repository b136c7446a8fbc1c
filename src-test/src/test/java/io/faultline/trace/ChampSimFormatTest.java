package io.faultline.trace;

import static io.faultline.trace.ToldTrace.assertWrong;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ChampSimFormatTest {

  private final ChampSimFormat champSim = new ChampSimFormat();

  @Test
  void anInstructionIsReadThenLoadsThenStores() {
    byte[] trace =
        new Records().champSim(0x401136, 0x7000, 0x8000).champSim(0x40113a, 0, 0x9000).bytes();
    assertThat(ToldTrace.of(champSim, trace)).isEqualTo("1/1: r401 r8 w7 r401 r9");
  }

  @Test
  void anAddressBeyondUserSpaceIsAnErrorWithItsOffset() {
    byte[] trace = new Records().champSim(0x401136, 0, 0).champSim(0x40113a, -8, 0).bytes();
    assertWrong(champSim, trace)
        .hasMessageStartingWith("trace, byte 64: not a ChampSim instruction");
  }
}
