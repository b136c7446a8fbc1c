package io.faultline.admin.advise;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.invariants.CheckedRun;
import io.faultline.study.report.KnownBugTest;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZswapGuardTest {

  private static final Map<Knob, String> ZSWAP = Map.of(MachineKnob.COMPRESSION, "zswap with lz4");

  private static KillRisk guard(String... settings) {
    return new KillRisk(CheckedRun.read(KnownBugTest.WASTEFUL, settings));
  }

  @ParameterizedTest
  @CsvSource({"6.15,", "6.16, 0", "7.3, 0", "7.4,"})
  void newZswapComesWithoutReadaheadOnAKernelWithTheBug(String kernel, String pageCluster) {
    KillRisk guard = guard("kernel=\"" + kernel + "\"", "zswap.enabled=false");

    assertThat(guard.completed(ZSWAP).get(MachineKnob.PAGE_CLUSTER)).isEqualTo(pageCluster);
  }

  @Test
  void readaheadIsNotTurnedOnBesideZswap() {
    Map<Knob, String> readahead = Map.of(MachineKnob.PAGE_CLUSTER, "2");

    assertThat(guard("vm.page-cluster=0").forbids(readahead)).isTrue();
    assertThat(guard("zswap.enabled=false").forbids(readahead)).isFalse();
  }

  @Test
  void thePresentSettingsAndZramAreLeftAlone() {
    Map<Knob, String> zram = Map.of(MachineKnob.COMPRESSION, "zram with lz4");

    assertThat(guard().completed(Map.of())).isEmpty();
    assertThat(guard().completed(zram)).isEqualTo(zram);
  }
}
