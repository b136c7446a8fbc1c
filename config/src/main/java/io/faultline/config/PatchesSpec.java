package io.faultline.config;

import io.faultline.config.hocon.Node;
import io.faultline.config.hocon.Section;

/**
 * Patches that were posted to linux-mm and are in no emulated kernel. Each applies on top of any
 * kernel version, and does nothing where the experiment lacks what it changes.
 *
 * @param zswapReadaheadBypass whether a fault on a page in zswap reads that page alone
 * @param mglruSwappiness whether MGLRU divides its scan between anonymous and file pages
 */
public record PatchesSpec(boolean zswapReadaheadBypass, boolean mglruSwappiness) {

  static final String KEY = "patches";

  static PatchesSpec read(Section root) {
    Section section = root.section(KEY);
    return new PatchesSpec(
        section.flag("zswap-readahead-bypass"), section.flag("mglru-swappiness"));
  }

  /** Whether any patch is applied. */
  public boolean any() {
    return zswapReadaheadBypass || mglruSwappiness;
  }

  /** Prints the patches that are applied, so that a new one changes no other experiment's text. */
  void print(Node node) {
    if (zswapReadaheadBypass) {
      node.flag("zswap-readahead-bypass", true);
    }
    if (mglruSwappiness) {
      node.flag("mglru-swappiness", true);
    }
  }
}
