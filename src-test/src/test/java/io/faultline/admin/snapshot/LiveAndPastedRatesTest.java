package io.faultline.admin.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.admin.diagnosis.Diagnosis;
import io.faultline.admin.pasted.PastedEvidence;
import io.faultline.config.Gauge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("integration")
class LiveAndPastedRatesTest {
  @ParameterizedTest
  @ValueSource(strings = {"debian-disk", "debian-thrash"})
  void theSameCountersGiveTheSameGauges(String machine, @TempDir Path directory)
      throws IOException {
    MachineCopies copies = MachineCopies.of(machine, directory);
    Files.writeString(copies.before().resolve("proc/uptime"), "5000.00 0.00\n");
    Files.writeString(copies.after().resolve("proc/uptime"), "5001.00 0.00\n");
    String paste =
        "$ cat /proc/vmstat; sleep 1; cat /proc/vmstat\n"
            + Files.readString(copies.before().resolve("proc/vmstat"))
            + Files.readString(copies.after().resolve("proc/vmstat"));

    var pasted =
        Diagnosis.of(PastedEvidence.ofTexts(Map.of(Path.of("paste"), paste)).signs()).machine();
    var live = Diagnosis.of(HostSigns.of(copies.snapshot().reader("live"))).machine();

    for (Gauge rate :
        new Gauge[] {
          Gauge.SWAP_IN,
          Gauge.SWAP_OUT,
          Gauge.REFAULTS,
          Gauge.RECLAIMED,
          Gauge.MAJOR_FAULTS,
          Gauge.READS
        }) {
      assertThat(live.get(rate)).as("%s", rate).isPresent().isEqualTo(pasted.get(rate));
    }
  }
}
