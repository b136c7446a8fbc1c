package io.faultline.admin.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real reports of cgroups that zswap has filled, some with one figure replaced. */
class ZswapKillTest {

  @Test
  void aReportWithoutItsZswapLineDoesNotSuggestALeak(@TempDir Path directory) throws IOException {
    String log =
        EvidenceFiles.text("zswap/incompressible-7.3.log").replaceAll(".* zswap \\d+\\R", "");

    assertThat(EvidenceFiles.words(EvidenceFiles.diagnose(directory, log)))
        .doesNotContain("leak", "Slab");
  }

  @ParameterizedTest
  @CsvSource({
    "incompressible-7.3, '', '', OTHER_KILL, true",
    "incompressible-6.18, '', '', OTHER_KILL, true",
    "compressible-7.3, '', '', CGROUP_MEMORY_LIMIT, false",
    // The swap limit equals the memory limit, but no page was left to swap out.
    "incompressible-7.3, limit 9\\d+kB, limit 262144kB, OTHER_KILL, true",
    "incompressible-7.3, zswap_incomp \\d+, zswap_incomp 150000000, OTHER_KILL, true",
    "incompressible-7.3, zswap_incomp \\d+, zswap_incomp 4096, CGROUP_MEMORY_LIMIT, false",
    "incompressible-7.3, (anon|kernel|zswap\\w*) \\d+, $1 134000000, CGROUP_MEMORY_LIMIT, false",
    // These reports are damaged.
    "incompressible-6.18, zswapped \\d+, zswapped 8000000, CGROUP_MEMORY_LIMIT, false",
    "compressible-7.3, zswap_incomp \\d+, zswap_incomp 9000000000, CGROUP_MEMORY_LIMIT, true",
    // These are of an older kernel, or of other data.
    "incompressible-6.18, 6\\.18\\.15, 6.17.13, CGROUP_MEMORY_LIMIT, false",
    "incompressible-6.18, zswapped \\d+, zswapped 400000000, CGROUP_MEMORY_LIMIT, true",
    "incompressible-6.18, zswapped \\d+, zswapped 800000000, CGROUP_MEMORY_LIMIT, false"
  })
  void theBugIsTheCauseOnlyIfIncompressiblePagesFillTheCgroup(
      String report,
      String figure,
      String other,
      State state,
      boolean named,
      @TempDir Path directory)
      throws IOException {
    String log =
        EvidenceFiles.text("zswap/" + report + ".log").replaceAll(" " + figure, " " + other);
    Diagnosis diagnosis = EvidenceFiles.diagnose(directory, log);

    assertThat(diagnosis.state()).isEqualTo(state);
    assertThat(EvidenceFiles.words(diagnosis).contains("dca4437a5861")).isEqualTo(named);
    if (named) {
      assertThat(diagnosis.remedy()).anyMatch(remedy -> remedy.contains("memory.zswap.max"));
    }
  }
}
