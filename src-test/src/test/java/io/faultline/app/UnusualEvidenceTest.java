package io.faultline.app;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Evidence that 'why' accepts also gets advice. */
class UnusualEvidenceTest {
  @TempDir private Path directory;

  private String write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text).toString();
  }

  private String meminfo(long kib, long availableKib, long usedSwapKib) throws IOException {
    return write(
        "meminfo",
        "MemTotal: %s kB\nMemAvailable: %s kB\nSwapTotal: %s kB\nSwapFree: 0 kB\n"
            .formatted(kib, availableKib, usedSwapKib));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 4, 2_000_000})
  void anExtremeLimitIsDiagnosedButNotEmulated(int kib) throws IOException {
    String log =
        """
    a invoked oom-killer: gfp_mask=0xcc0, order=0, oom_score_adj=0
    memory: usage %skB, limit %skB, failcnt 3
    Memory cgroup stats for /a:
    """
            .formatted(kib, kib);

    Typed advice = typed("advise", write("log", log), meminfo(1_000_000, 800_000, 0));

    assertThat(advice.out())
        .as(advice.err())
        .contains("/a reached its memory limit", "outside the range");
  }

  @ParameterizedTest
  @CsvSource({"4096, 8", "1, 50"})
  void anExtremeMachineIsDiagnosedButNotEmulated(long gib, long swapGib) throws IOException {
    Typed advice = typed("advise", meminfo(gib << 20, 1024, swapGib << 20));

    assertThat(advice.out()).as(advice.err()).contains("Add more swap", "outside the range");
  }

  @Test
  void anOlderKernelIsEmulatedAsTheOldest() throws IOException {
    Typed shown = typed("show", write("uname", "$ uname -r\n2.6.32-5-amd64\n"));

    assertThat(shown.err()).contains("2.6.32-5-amd64 is emulated as 3.6");
    assertThat(shown.out()).contains("kernel = \"3.6\"");
  }

  @Test
  void whyNamesTheNextStep() throws IOException {
    assertThat(typed("why", meminfo(500_000, 1000, 100_000)).err()).contains("faultline advise");
    assertThat(typed("why", meminfo(500_000, 400_000, 0)).err()).doesNotContain("faultline advise");
    assertThat(typed("why", write("dmesg", "")).out()).contains("systemd-oomd", "journalctl");
  }

  @Test
  void littleHeadroomWithoutRatesIsNoAllClear() throws IOException {
    assertThat(typed("advise", meminfo(500_000, 100_000, 0)).out())
        .contains(
            "if the machine works well", "If the machine freezes or kills programs, add swap");
  }

  @Test
  void unrelatedFilesAreSkippedButAMissingOneIsNot() throws IOException {
    String meminfo = meminfo(1_000_000, 800_000, 0);

    Typed advice =
        typed(
            "advise",
            write("notes.md", "It was slow again today."),
            directory.toString(),
            write("screen.png", "PNG\0\1"),
            meminfo);

    assertThat(advice.out()).as(advice.err()).contains("Nothing needs to change now");
    assertThat(advice.err()).contains("notes.md is not recognized");
    assertThat(typed("advise", meminfo, meminfo + "2").exitCode()).isEqualTo(2);
  }
}
