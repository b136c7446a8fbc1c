package io.faultline.app;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.trace.Traces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Pasted files on the command line. */
class PastedArgumentsTest {

  @TempDir private Path directory;

  private String write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text).toString();
  }

  @Test
  void aMachineThatHasSwappedSwapsInTheRun() throws IOException {
    String meminfo =
        write(
            "a",
            """
            MemTotal: 16384 kB
            MemFree: 1024 kB
            AnonPages: 12288 kB
            SwapTotal: 16380 kB
            SwapFree: 12284 kB
            """);

    Typed run = typed("run", meminfo, write("b", "[zram0]\nzram-size = ram"), "--format", "json");

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.err()).contains("the workload is assumed");
    assertThat(run.out()).containsPattern("\"pswpin\" ?: ?[1-9]");
  }

  @Test
  void theExperimentMayStandAnywhereAndSetComesLast() throws IOException {
    String sysctls = write("a.conf", "vm.swappiness = 7\nvm.page-cluster = 1");
    String blank = write("b.conf", "# nothing is set");

    Typed shown = typed("show", sysctls, "mixed", blank, "--set", "vm.page-cluster=2");

    assertThat(shown.out())
        .contains("machine.swappiness = 7", "machine.page-cluster = 2", "processes.p1")
        .isEqualTo(typed("show", "mixed", blank, sysctls, "--set", "vm.page-cluster=2").out());
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void aPipeMayBeAPastedFileOrATrace() throws Exception {
    String trace = pipe("trace", "0x1000 W\n0x2000 R\n".repeat(5000));

    Typed run = typed("show", trace, pipe("free", "MemTotal: 1048576 kB"));

    assertThat(run.out()).as(run.err()).contains("machine.memory = 1GiB", "processes.trace.trace");
    assertThat(Traces.read(Path.of(trace), null).accesses()).isEqualTo(10_000);
  }

  private String pipe(String name, String text) throws IOException {
    String pipe = directory.resolve(name).toString();
    String commands = "mkfifo \"$0\" && echo && cat \"$1\" >\"$0\"";
    Process writer =
        new ProcessBuilder("sh", "-c", commands, pipe, write(name + ".txt", text)).start();
    assertThat(writer.getInputStream().read()).isEqualTo('\n');
    return pipe;
  }

  @Test
  void aSweepSaysHowToUseAPastedFile() throws IOException {
    String out = directory.resolve("out").toString();

    Typed refused = typed("sweep", write("a", "MemTotal: 16384 kB"), "--out", out);

    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(refused.err()).contains("describes a machine, not a sweep").hasLineCount(1);
  }

  @Test
  void twoExperimentsAreRefused() {
    Typed refused = typed("run", "mixed", "random");

    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(refused.err()).contains("only one argument can be an experiment");
  }
}
