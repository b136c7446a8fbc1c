package io.faultline.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.faultline.config.hocon.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * What an experiment asks of a kernel that does not have it. It runs without, so that one file
 * serves a comparison of kernels.
 */
final class KernelNotes {

  private static final String SCALE_FACTOR = "machine.watermark-scale-factor";
  private static final List<String> ON = List.of("true", "yes", "on");
  private static final List<String> OFF = List.of("false", "no", "off");

  private KernelNotes() {}

  /** A sentence each. The experiment has not been checked yet: any key may hold anything. */
  static List<String> of(Config experiment) {
    List<String> notes = new ArrayList<>();
    String release = release(experiment);
    Kernel.taken(release).ifPresent(notes::add);
    Kernel.of(release)
        .ifPresent(
            kernel -> {
              if (experiment.root().get("machine") instanceof ConfigObject machine) {
                ofMachine(machine, kernel, notes);
              }
              if (experiment.root().get("zswap") instanceof ConfigObject zswap
                  && !OFF.contains(word(zswap, "enabled"))) {
                ofZswap(zswap, kernel, notes);
              }
            });
    return notes;
  }

  static String release(Config experiment) {
    return word(experiment.root(), "kernel");
  }

  private static void ofMachine(ConfigObject machine, Kernel kernel, List<String> notes) {
    String factor = word(machine, "watermark-scale-factor");
    if (!KernelRule.WATERMARKS_SCALE.in(kernel)
        && factor.matches("[1-9][0-9_]*")
        && !factor.equals(Schema.defaults().getString(SCALE_FACTOR))) {
      notes.add(
          "kernel "
              + kernel
              + " has no watermark_scale_factor, so the setting is ignored; use machine.watermark-gap = "
              + factor
              + " to get that distance on any kernel");
    }
    if (!KernelRule.SWAPS_IN_LARGE_FOLIOS.in(kernel)
        && machine.get("hugepages") instanceof ConfigObject sizes
        && new TreeSet<>(sizes.keySet())
            .stream().anyMatch(size -> ON.contains(word(sizes, size)))) {
      notes.add(
          "kernel "
              + kernel
              + " does not swap in large folios, so machine.hugepages has no effect");
    }
  }

  private static void ofZswap(ConfigObject zswap, Kernel kernel, List<String> notes) {
    if (!KernelRule.ZSWAP.in(kernel)) {
      notes.add("kernel " + kernel + " has no zswap, so the zswap settings are ignored");
    } else if (word(zswap, "zpool").equals("zbud") && !KernelRule.ZBUD.in(kernel)) {
      notes.add("kernel " + kernel + " has no zbud, so zswap uses zsmalloc");
    }
  }

  /** A value as it was typed, 6.10 with its zero; empty where there is no single one. */
  private static String word(ConfigObject section, String key) {
    ConfigValue value = section.get(key);
    if (value == null) {
      return "";
    }
    return switch (value.valueType()) {
      case STRING, NUMBER, BOOLEAN -> value.atKey("it").getString("it");
      case OBJECT, LIST, NULL -> "";
    };
  }
}
