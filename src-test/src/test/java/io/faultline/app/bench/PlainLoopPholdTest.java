package io.faultline.app.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlainLoopPholdTest {

  @ParameterizedTest
  @ValueSource(longs = {Phold.ACTORS + 1, 50_000})
  void endsAtTheSameVirtualNanosecondAsTheActors(long events) {
    Phold.Outcome plain = new PlainLoopPhold(events).run();

    assertThat(plain.endNanos()).isPositive().isEqualTo(new Phold(events).run().endNanos());
    assertThat(plain.round().operations()).isEqualTo(events);
  }
}
