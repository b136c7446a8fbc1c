package io.faultline.trace;

import static io.faultline.trace.ToldTrace.assertWrong;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class OracleGeneralFormatTest {

  private final OracleGeneralFormat oracleGeneral = new OracleGeneralFormat();

  @Test
  void anObjectIsAPageWhateverItsSize() {
    byte[] trace =
        new Records()
            .oracleGeneral(5, 16, 4096, 2)
            .oracleGeneral(5, 17, 512, -1)
            .oracleGeneral(6, 16, 65536, Long.MAX_VALUE)
            .bytes();
    assertThat(ToldTrace.of(oracleGeneral, trace)).isEqualTo("1/1: +1 r10 +1 r11 +1 r10");
  }

  @Test
  void aRequestThatCannotBeIsAnErrorWithItsOffset() {
    Records first = new Records().oracleGeneral(5, 16, 4096, -1);
    assertWrong(oracleGeneral, first.oracleGeneral(4, 17, 4096, -1).bytes())
        .hasMessageStartingWith("trace, byte 24: request 2 is not valid oracleGeneral");
  }

  @Test
  void hashesAreNumberedAsTheyAppearAndSmallNumbersStayPages() {
    Records trace = new Records();
    for (long object : new long[] {-2, 1L << 44, 7, -2}) {
      trace.oracleGeneral(5, object, 4096, -1);
    }
    assertThat(ToldTrace.of(oracleGeneral, trace.bytes()))
        .isEqualTo("1/1: +1 r100000000400 +1 r100000000401 +1 r7 +1 r100000000400");
  }

  @Test
  void aTraceThatEndsWithinARequestWasCut() {
    byte[] trace = new Records().oracleGeneral(5, 16, 4096, -1).oracleGeneral(5, 1, 1, -1).bytes();
    assertWrong(oracleGeneral, Arrays.copyOf(trace, 40))
        .hasMessage("trace, byte 24: the file is truncated inside a record of 24 bytes");
  }
}
