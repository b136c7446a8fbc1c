package io.faultline.config;

/**
 * What zstd costs beyond Linux 6.12. The factors compare the outputs of {@code
 * tools/compressors/measure} for 7.3 and 6.12: the {@code guest} rows for the library, and the
 * {@code zram} rows for Debian's build. They count instructions, so only the CPU model {@code
 * guest} has them.
 *
 * @param compress the factor on the time that a page takes beyond an almost empty one
 * @param zswapNanos what a store in zswap adds, from recordings of stores on both kernels
 */
record ZstdCosts(double compress, double decompress, long zswapNanos) {

  static final ZstdCosts OF_6_12 = new ZstdCosts(1, 1, 0);

  static ZstdCosts of(Experiment experiment) {
    if (experiment.machine().cpu().model().kind() != CpuModel.Kind.GUEST) {
      return OF_6_12;
    }
    return inGuest(experiment.kernel());
  }

  static ZstdCosts inGuest(Kernel kernel) {
    boolean debian13 = KernelRule.ZSTD_OF_DEBIAN_13.in(kernel);
    return new ZstdCosts(
        (KernelRule.ZSTD_IS_1_5_7.in(kernel) ? 1.11 : 1) * (debian13 ? 1.19 : 1),
        debian13 ? 1.09 : 1,
        KernelRule.ZSWAP_RESETS_ZSTD.in(kernel) ? 1400 : 0);
  }
}
