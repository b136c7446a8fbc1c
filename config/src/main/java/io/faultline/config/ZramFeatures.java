package io.faultline.config;

import io.faultline.config.hocon.Section;
import java.util.Arrays;

/**
 * Refuses the features of zram that a kernel lacks. The releases that added them are from general
 * knowledge [M], and agree with drivers/block/zram/zram_drv.c of 6.1, 6.12 and 7.3 [V].
 *
 * @param release the kernel version as the experiment states it
 * @param kernel the version that it is emulated as
 */
record ZramFeatures(String release, Kernel kernel) {

  /** Refuses a key unless both versions have a feature that was added in a release. */
  void require(Section section, String key, String feature, int major, int minor) {
    String needs = "needs kernel %d.%d or later for %s".formatted(major, minor, feature);
    if (Kernel.position(release) < Kernel.position(major, minor)) {
      throw section.error(key, needs + ", but the kernel is " + release);
    } else if (!kernel.since(major, minor)) {
      Kernel next =
          Arrays.stream(Kernel.values())
              .filter(each -> each.since(major, minor))
              .findFirst()
              .orElseThrow();
      throw section.error(
          key,
          "%s, but %s is emulated as %s; use kernel = \"%s\""
              .formatted(needs, release, kernel, next));
    }
  }
}
