package io.faultline.config;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Reads whether there is zswap, and leaves to the kernel what is not stated. */
final class ZswapChoice {

  private static final String KERNEL = "kernel";
  private static final String PROTECTION = "shrinker-protection";

  /** 0.34 + 0.56 + 0.1 is more than 1 in doubles. */
  private static final double ROUNDING = 1e-12;

  private ZswapChoice() {}

  /** The section {@code zswap}; empty if there is none, it is switched off, or too new. */
  static Optional<ZswapSpec> read(Section root, Kernel kernel) {
    if (!root.has("zswap")) {
      return Optional.empty();
    }
    Section stated = root.section("zswap");
    // One protection can be set for a whole suite, in which some workloads have no zswap.
    boolean wanted = !stated.hasOnly(PROTECTION);
    Section section = stated.overTemplate("zswap");
    boolean enabled = section.flag("enabled") && wanted && KernelRule.ZSWAP.in(kernel);
    boolean shrinker = section.flag("shrinker-enabled");
    if (shrinker && !KernelRule.ZSWAP_SHRINKER.in(kernel)) {
      throw section.error(
          "shrinker-enabled",
          "must be false with kernel " + kernel + "; the shrinker needs 6.8 or later");
    }
    ZswapSpec.Compressor compressor =
        section.choice(
            "compressor", ZswapSpec.Compressor::word, Arrays.asList(ZswapSpec.Compressor.values()));
    ZswapSpec spec =
        new ZswapSpec(
            compressor,
            zpool(section, kernel),
            section.count("max-pool-percent", 0, 100),
            section.count("accept-threshold-percent", 0, 100),
            shrinker,
            protection(section, kernel),
            exclusive(section, kernel),
            section.flag("same-filled-pages-enabled")
                && KernelRule.ZSWAP_KNOWS_SAME_FILLED.in(kernel),
            section.has("compress") ? section.nanos("compress", 0) : compressor.compressNanos(),
            section.has("decompress")
                ? section.nanos("decompress", 0)
                : compressor.decompressNanos(),
            section.nanos("writeback", 0));
    return enabled ? Optional.of(spec) : Optional.empty();
  }

  private static ZswapSpec.ZpoolKind zpool(Section section, Kernel kernel) {
    String zbud = ZswapSpec.ZpoolKind.ZBUD.word();
    String zsmalloc = ZswapSpec.ZpoolKind.ZSMALLOC.word();
    String word = section.choice("zpool", each -> each, List.of(KERNEL, zbud, zsmalloc));
    if (word.equals(KERNEL)) {
      return KernelRule.ZSWAP_ZPOOL.in(kernel);
    }
    return word.equals(zbud) && KernelRule.ZBUD.in(kernel)
        ? ZswapSpec.ZpoolKind.ZBUD
        : ZswapSpec.ZpoolKind.ZSMALLOC;
  }

  private static ZswapSpec.Protection protection(Section section, Kernel kernel) {
    List<String> words = new ArrayList<>(List.of(KERNEL));
    ZswapSpec.Protection.BUILT_IN.forEach(each -> words.add(each.word()));
    String expected = String.join(", ", words) + " or the name of a class";
    String word = section.text(PROTECTION, expected);
    if (!words.contains(word) && !UserClasses.isName(word, words)) {
      throw section.error(
          PROTECTION,
          "must be "
              + expected
              + ", not "
              + section.shown(PROTECTION)
              + Section.meant(word, words));
    }
    return word.equals(KERNEL)
        ? KernelRule.ZSWAP_PROTECTION.in(kernel)
        : new ZswapSpec.Protection(word);
  }

  private static boolean exclusive(Section section, Kernel kernel) {
    String word = section.choice("exclusive-loads", each -> each, List.of(KERNEL, "true", "false"));
    return word.equals(KERNEL)
        ? KernelRule.ZSWAP_LOADS_EXCLUSIVELY.in(kernel)
        : word.equals("true");
  }

  /** What the pages of a VMA hold. */
  static ContentSpec content(Section vma) {
    ContentSpec content =
        new ContentSpec(
            vma.choice("content", ContentSpec.Kind::word, Arrays.asList(ContentSpec.Kind.values())),
            vma.real("same-filled", 0, false, 1),
            vma.real("incompressible", 0, false, 1),
            vma.real("zero-filled", 0, false, 1));
    if (content.sameFilled() + content.incompressible() > 1) {
      throw vma.error("incompressible", "and same-filled must add up to at most 1");
    }
    if (content.sameFilled() + content.incompressible() + content.zeroFilled() > 1 + ROUNDING) {
      throw vma.error("zero-filled", "plus same-filled and incompressible must be at most 1");
    }
    return content;
  }
}
