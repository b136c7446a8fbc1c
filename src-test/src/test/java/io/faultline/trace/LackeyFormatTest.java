package io.faultline.trace;

import static io.faultline.trace.ToldTrace.assertWrong;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LackeyFormatTest {

  private final LackeyFormat lackey = new LackeyFormat();

  @Test
  void anInstructionReadsItsPageAndALoadOrStoreFollows() {
    assertThat(ToldTrace.of(lackey, "I  00401136,1\n S 1ffeffe7f8,8\n L 1ffeffe7f8,8\n"))
        .isEqualTo("1/1: r401 w1ffeffe r1ffeffe");
  }

  @Test
  void aModifyIsOneStore() {
    assertThat(ToldTrace.of(lackey, " M 0421c7cc,4\n")).isEqualTo("1/1: w421c");
  }

  @Test
  void anAccessAcrossPagesTouchesThemAll() {
    assertThat(ToldTrace.of(lackey, " L 00000ffc,8\n S 00000fff,4098\n"))
        .isEqualTo("1/1: r0 r1 w0 w1 w2");
  }

  @Test
  void fourInstructionsAreANanosecond() {
    assertThat(ToldTrace.of(lackey, "I  00001000,1\n".repeat(5)))
        .isEqualTo("1/1: r1 r1 r1 +1 r1 r1");
  }

  @Test
  void valgrindsOwnLinesArePassedOver() {
    String trace =
        """
        ==42== Lackey, an example Valgrind tool
        --42-- WARNING: unhandled amd64-linux syscall: 334
         L 00001000,8
        ==42== Exit code:       0
        """;
    assertThat(ToldTrace.of(lackey, trace)).isEqualTo("1/1: r1");
  }

  @Test
  void linesOfASecondProcessAreRefused() {
    assertWrong(lackey, "==42== Lackey\n L 00001000,8\n==43== Exit code: 0\n")
        .hasMessageStartingWith("trace:3: expected only lines of process 42")
        .hasMessageContaining("--log-file=NAME.%p");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "hello L 00001000,8",
        " L 00001000,0",
        " L 00001000,99999999",
        " L 00001000",
        " L ,8",
        " L 00001000,8 8",
        " X 00001000,8",
        " L ff00000000000000,8",
        " L 0000000010000000000000000,8"
      })
  void anythingElseIsAnErrorWithItsLine(String line) {
    assertWrong(lackey, " L 00001000,8\n\n" + line + "\n L 00001000,8\n")
        .hasMessageStartingWith("trace:3: expected an access such as ' L 1ffeffe7e8,8'")
        .hasMessageEndingWith("not '" + line.strip() + "'");
  }

  @Test
  void aLineThatBreaksOffIsSaidToBeCut() {
    assertWrong(lackey, " L 00001000,8\n L 0000")
        .hasMessageStartingWith("trace:2: ")
        .hasMessageEndingWith("not 'L 0000'; the file ends in this line and may be truncated");
  }
}
