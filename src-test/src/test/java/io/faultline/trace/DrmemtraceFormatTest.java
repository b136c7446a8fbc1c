package io.faultline.trace;

import static io.faultline.trace.ToldTrace.assertWrong;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class DrmemtraceFormatTest {

  private static final int READ = 0;
  private static final int WRITE = 1;
  private static final int INSTRUCTION = 10;
  private static final int THREAD = 22;
  private static final int THREAD_EXIT = 23;
  private static final int PROCESS = 24;
  private static final int HEADER = 25;
  private static final int FOOTER = 26;
  private static final int MARKER = 28;
  private static final int ENCODING = 47;

  private final DrmemtraceFormat drmemtrace = new DrmemtraceFormat();

  private static Records begun() {
    return new Records()
        .drmemtrace(HEADER, 0, 4)
        .drmemtrace(THREAD, 4, 8)
        .drmemtrace(PROCESS, 4, 7);
  }

  @Test
  void anInstructionReadsItsPageAndItsAccessesFollow() {
    byte[] trace =
        begun()
            .drmemtrace(MARKER, 2, 0x2f4c4adeed586bL)
            .drmemtrace(ENCODING, 3, 0xe78948)
            .drmemtrace(INSTRUCTION, 3, 0x401ffe)
            .drmemtrace(READ, 8, 0x7000)
            .drmemtrace(WRITE, 8, 0x7ffc)
            .drmemtrace(THREAD_EXIT, 4, 8)
            .drmemtrace(FOOTER, 0, 0)
            .bytes();
    assertThat(ToldTrace.of(drmemtrace, trace)).isEqualTo("7/8: r401 r402 r7 w7 w8 7/8: ended");
  }

  @Test
  void aThreadThatComesBackIsStillOfItsProcess() {
    byte[] trace =
        begun()
            .drmemtrace(READ, 8, 0x1000)
            .drmemtrace(THREAD, 4, 10)
            .drmemtrace(PROCESS, 4, 9)
            .drmemtrace(READ, 8, 0x2000)
            .drmemtrace(THREAD, 4, 8)
            .drmemtrace(READ, 8, 0x3000)
            .drmemtrace(FOOTER, 0, 0)
            .bytes();
    assertThat(ToldTrace.of(drmemtrace, trace)).isEqualTo("7/8: r1 9/10: r2 7/8: r3");
  }

  @Test
  void theKernelsAddressesArePassedOverAndTagsTakenOff() {
    byte[] trace =
        begun()
            .drmemtrace(READ, 8, 0xffffffffff600000L)
            .drmemtrace(READ, 0, 0xb400007000001000L)
            .drmemtrace(FOOTER, 0, 0)
            .bytes();
    assertThat(ToldTrace.of(drmemtrace, trace)).isEqualTo("7/8: r7000001");
  }

  @Test
  void aTraceWithoutItsFooterWasCut() {
    assertWrong(drmemtrace, begun().drmemtrace(READ, 8, 0x1000).bytes())
        .hasMessage("trace, byte 47: the file is truncated: its footer is missing");
  }

  @Test
  void aTraceThatEndsWithinARecordWasCut() {
    byte[] trace = begun().drmemtrace(FOOTER, 0, 0).bytes();
    assertWrong(drmemtrace, Arrays.copyOf(trace, trace.length - 5))
        .hasMessage("trace, byte 36: the file is truncated inside a record of 12 bytes");
  }

  @Test
  void anUnknownRecordIsAnErrorWithItsOffset() {
    assertWrong(drmemtrace, begun().drmemtrace(50, 8, 0x1000).drmemtrace(FOOTER, 0, 0).bytes())
        .hasMessage("trace, byte 36: unknown record type 50");
  }
}
