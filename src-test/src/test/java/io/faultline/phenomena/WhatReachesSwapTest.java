package io.faultline.phenomena;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.observe.Vmstat;
import io.faultline.actors.observe.VmstatItem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which pages of a writer at its limit are written, and how each kernel counts them. */
class WhatReachesSwapTest {

  private static final String WRITER =
      """
      kernel = "7.3"
      groups.t.memory-max = 3MiB
      devices.d.model = nvme
      swap.a { device = d, size = 32MiB }
      processes.p {
        group = t
        vmas.v.pages = 1024
        tasks.t { vma = v, pattern = sequential, write = true, passes = 3 }
      }
      """;

  private static final String ZEROS = "processes.p.vmas.v.zero-filled=";

  @ParameterizedTest
  @ValueSource(strings = {"seed=1", "zswap.compressor=zstd", "devices.d.model=zram"})
  void zerosReachNeitherZswapNorTheDevice(String setting) {
    Vmstat counted = Runs.text(WRITER, ZEROS + 1, setting).vmstat();

    assertThat(counted.get(VmstatItem.SWPIN_ZERO)).isGreaterThan(1024);
    assertThat(counted.get(VmstatItem.SWPOUT_ZERO)).isGreaterThan(256);
    assertThat(counted.get(VmstatItem.PGMAJFAULT)).isPositive();
    assertThat(counted.get(VmstatItem.PSWPIN)).isZero();
    assertThat(counted.get(VmstatItem.PSWPOUT)).isZero();
    assertThat(counted.get(VmstatItem.ZSWPOUT)).isZero();
  }

  @Test
  void aWindowHasZerosAndPagesOfTheDeviceSideBySide() {
    Vmstat counted = Runs.text(WRITER, ZEROS + 0.25).vmstat();

    long zeros = counted.get(VmstatItem.SWPIN_ZERO);
    long all = zeros + counted.get(VmstatItem.PSWPIN);
    assertThat(all).isEqualTo(counted.get(VmstatItem.PGMAJFAULT) + counted.get(VmstatItem.SWAP_RA));
    assertThat((double) zeros / all).isBetween(0.2, 0.3);
  }

  @Test
  void zerosAreWrittenBefore6_12() {
    Vmstat counted = Runs.text(WRITER, ZEROS + 1, "kernel=v6.8").vmstat();

    assertThat(counted.get(VmstatItem.SWPOUT_ZERO)).isZero();
    assertThat(counted.get(VmstatItem.PSWPOUT)).isGreaterThan(256);
  }

  @ParameterizedTest
  @ValueSource(strings = {"classic", "mglru"})
  void whatZswapRefusesStaysInMemoryIfItsGroupMayNotWriteBack(String lru) {
    Vmstat counted =
        Runs.text(
                WRITER,
                "machine.lru=" + lru,
                "zswap.compressor=zstd",
                "groups.t.zswap-writeback=false",
                "processes.p.vmas.v.incompressible=0.2")
            .vmstat();

    assertThat(counted.get(VmstatItem.ZSWPOUT)).isPositive();
    assertThat(counted.get(VmstatItem.PSWPOUT)).isZero();
  }

  @ParameterizedTest
  @CsvSource({"v7.0, false", "v7.1, true"})
  void reclaimAtALimitCountsAsDirectSince7_1(String kernel, boolean direct) {
    Vmstat counted = Runs.text(WRITER, "kernel=" + kernel).vmstat();

    long scanned = counted.get(VmstatItem.PGSCAN_ANON);
    assertThat(scanned).isPositive();
    assertThat(counted.get(VmstatItem.PGSCAN_DIRECT)).isEqualTo(direct ? scanned : 0);
  }

  @Test
  void adjacentSlotsShareARequestButOnZram() {
    Vmstat drive = Runs.text(WRITER).vmstat();
    Vmstat zram = Runs.text(WRITER, "devices.d.model=zram").vmstat();

    assertThat(drive.get(VmstatItem.NRSWPOUT)).isBetween(1L, drive.get(VmstatItem.PSWPOUT) / 2);
    assertThat(zram.get(VmstatItem.NRSWPOUT)).isEqualTo(zram.get(VmstatItem.PSWPOUT));
  }
}
