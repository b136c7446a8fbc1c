package io.faultline.phenomena;

import static io.faultline.phenomena.Runs.small;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.machine.SwapClusters;
import io.faultline.actors.swap.FolioCounters;
import io.faultline.actors.swap.FolioStat;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A process with single pages takes the swap clusters of one with large folios. */
class FragmentedSwapTest {

  private static final String PRESET = "fragmented-swap";

  /** The share of the folios that found no slots, 0 to 1. */
  private static double fallbacks(MachineReport report) {
    FolioCounters.Size size = report.folios().get(0);
    double split = size.get(FolioStat.SWPOUT_FALLBACK);
    return split / (split + size.get(FolioStat.SWPOUT));
  }

  @Test
  void aloneTheJobHasNoFolioSplit() {
    assertThat(fallbacks(small(PRESET, "processes.service.tasks.requests.start=1h"))).isZero();
  }

  @Test
  void besideTheServiceManyFoliosAreSplitAlthoughSwapHasRoom() {
    MachineReport report = small(PRESET);

    assertThat(fallbacks(report)).isGreaterThan(0.25);
    assertThat(report.areas().get(0).used()).isLessThan(report.areas().get(0).pages() * 2 / 3);
    SwapClusters census = Objects.requireNonNull(report.clusters());
    int service = census.vmas().indexOf("service.heap");
    SwapClusters.Area area = census.areas().get(0);
    assertThat(area.used())
        .filteredOn(cluster -> cluster.shares().stream().anyMatch(share -> share.vma() == service))
        .hasSizeGreaterThan(area.clusters() * 2 / 3);
  }

  @Test
  void since618TheServiceReusesItsOwnClusters() {
    assertThat(fallbacks(small(PRESET, "kernel=6.18"))).isLessThan(0.05);
  }
}
