package io.faultline.trace;

import static io.faultline.trace.ToldTrace.assertWrong;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Formats of one address or page a line. */
class PlainListFormatTest {

  private final CourseFormat course = new CourseFormat();
  private final PinatraceFormat pinatrace = new PinatraceFormat();
  private final PageListFormat pageList = new PageListFormat();

  @ParameterizedTest
  @ValueSource(
      strings = {"31348900 W", "0x31348900 w", "31348900\tW", " 31348900   W ", "000031348900 W"})
  void aCourseTraceIsAnAddressAndALetter(String line) {
    assertThat(ToldTrace.of(course, "0041F7A0 R\n" + line)).isEqualTo("1/1: +1 r41f +1 w31348");
  }

  @ParameterizedTest
  @ValueSource(strings = {"31348900", "31348900 X", "31348900W", "R 31348900", "3134890g W"})
  void otherLinesOfACourseTraceAreErrors(String line) {
    assertWrong(course, "0041f7a0 R\n" + line + "\n0041f7a0 R\n")
        .hasMessage(
            "trace:2: expected an address and R or W, such as '31348900 W', not '" + line + "'");
  }

  @Test
  void pinSaysWhichInstructionAccessedWhat() {
    assertThat(ToldTrace.of(pinatrace, "0x401136: W 0x7ffd5e8f1c20\n0x40113a: R 0x4c7010\n#eof\n"))
        .isEqualTo("1/1: +1 w7ffd5e8f1 +1 r4c7");
    assertWrong(pinatrace, "0x401136: W 0x7ffd5e8f1c20\n0x40113a: R")
        .hasMessageStartingWith("trace:2: expected an access such as")
        .hasMessageEndingWith("may be truncated");
  }

  @Test
  void aPageListIsDecimal() {
    assertThat(ToldTrace.of(pageList, "7\n131071\n7\n")).isEqualTo("1/1: +1 r7 +1 r1ffff +1 r7");
    assertWrong(pageList, "7\n0x7000\n").hasMessageStartingWith("trace:2: expected a decimal");
    assertWrong(pageList, "99999999999999999999\n").hasMessageStartingWith("trace:1: ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", "\r", " \n", "\n\n\n", "\n# 12345678\n"})
  void pagesOfAnyLengthAreReadWhateverEndsTheLines(String end) {
    StringBuilder text = new StringBuilder();
    StringBuilder steps = new StringBuilder("1/1:");
    for (String digits = "1"; digits.length() < 15; digits += (digits.length() + 1) % 10) {
      text.append(digits).append(end).append("0".repeat(18 - digits.length())).append(digits);
      text.append(end);
      steps.append((" +1 r" + Long.toHexString(Long.parseLong(digits))).repeat(2));
    }

    assertThat(ToldTrace.of(pageList, text.toString())).hasToString(steps.toString());
  }

  @Test
  void noOtherCharacterIsADigit() {
    for (char c = 1; c < 0x80; c++) {
      if ("0123456789 \t\r\n\u001b".indexOf(c) < 0) {
        assertWrong(pageList, "7\n12" + c + "4\n").hasMessageStartingWith("trace:2: expected a");
        assertWrong(pageList, "7\n12345678" + c + "\n").hasMessageStartingWith("trace:2: expected");
      }
    }
  }
}
