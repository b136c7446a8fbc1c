package io.faultline.config.hocon;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.faultline.config.ConfigError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The names that keys have on Linux: sysctls, zswap's module parameters, zram's sysfs files and
 * Senpai's arguments. Each layer is translated before it is laid over another, so that the later
 * wins however it spells a key.
 */
public final class SysctlNames {

  /** Each is the key of the same name in {@code machine}. */
  private static final List<String> SYSCTLS = documentedSysctls();

  /** The keys of a zram device and of its requests that have underscores in sysfs. */
  private static final List<String> ZRAM_FILES =
      List.of(
          "mem-limit",
          "backing-dev",
          "writeback-limit",
          "writeback-batch-size",
          "recomp-algorithm",
          "max-pages");

  /** The other files that /proc/sys/vm has, or had in earlier kernels. */
  private static final List<String> OTHER_SYSCTLS =
      List.of(
          """
      admin_reserve_kbytes block_dump compact_memory compact_unevictable_allowed
      compaction_proactiveness defrag_mode dirty_expire_centisecs dirty_writeback_centisecs
      dirtytime_expire_seconds drop_caches enable_soft_offline extfrag_threshold
      extra_free_kbytes highmem_is_dirtyable hugetlb_optimize_vmemmap hugetlb_shm_group
      laptop_mode legacy_va_layout lowmem_reserve_ratio max_map_count mem_profiling
      memfd_noexec memory_failure_early_kill memory_failure_recovery min_slab_ratio
      min_unmapped_ratio mmap_min_addr mmap_rnd_bits mmap_rnd_compat_bits nr_hugepages
      nr_hugepages_mempolicy nr_overcommit_hugepages numa_stat numa_zonelist_order
      oom_dump_tasks oom_kill_allocating_task overcommit_kbytes overcommit_memory
      overcommit_ratio page_lock_unfairness panic_on_oom percpu_pagelist_fraction
      percpu_pagelist_high_fraction stat_interval stat_refresh unprivileged_userfaultfd
      user_reserve_kbytes vfs_cache_pressure vfs_cache_pressure_denom
      watermark_boost_factor zone_reclaim_mode"""
              .split("\\s+", -1));

  private SysctlNames() {}

  /** The name in an assignment, if it is that of a real sysctl that is not emulated. */
  public static Optional<String> notEmulated(String assignment) {
    Matcher setting = SysctlFilter.SETTING.matcher(assignment.strip());
    if (!setting.matches() || setting.group(3) == null || !setting.group(3).matches("[^=]+")) {
      return Optional.empty();
    }
    String name = setting.group(2).replace('/', '.');
    // Whoever sets kernel.version means the key kernel.
    boolean real =
        name.startsWith("vm.")
            ? OTHER_SYSCTLS.contains(name.substring(3).replace('-', '_'))
            : !name.matches("kernel\\.(version|(os)?release)");
    return real && key(name).equals(name) ? Optional.of(name) : Optional.empty();
  }

  /** The sysctls on the {@code Linux:} lines of reference.conf, in their order. */
  private static List<String> documentedSysctls() {
    List<String> names = new ArrayList<>();
    Matcher line = Pattern.compile("# Linux: `(vm[.][^`]+)`").matcher(Schema.text());
    while (line.find()) {
      names.add(line.group(1));
    }
    // This file is in /sys, but experiments may spell it like a sysctl.
    names.add("vm.vma_ra_enabled");
    return List.copyOf(names);
  }

  /** The key of an experiment that a name stands for; the name itself if it is none of Linux's. */
  public static String key(String name) {
    String key = name.replace('_', '-');
    if (key.equals("vma-ra-enabled")
        || (key.startsWith("vm.")
            && SYSCTLS.stream().anyMatch(sysctl -> sysctl.replace('_', '-').equals(key)))) {
      return "machine." + last(key);
    }
    if (name.startsWith("senpai.")
        && name.matches("senpai\\.[\\w-]+\\.[\\w-]+")
        && Schema.CURRENT.getObject("defaults.senpai").containsKey(last(key))) {
      return name.substring(0, name.lastIndexOf('.') + 1) + last(key);
    }
    if (name.startsWith("devices.") && isOfZram(last(key))) {
      return name.substring(0, name.lastIndexOf('.') + 1) + last(key);
    }
    return key.equals("zswap." + last(key))
            && Schema.CURRENT.getObject("defaults.zswap").containsKey(last(key))
        ? key
        : name;
  }

  /**
   * A layer with the experiment's own keys alone.
   *
   * @param source what the layer is called
   * @throws ConfigError if it has two names of one key of which neither is the later
   */
  public static Config translated(String source, Config layer) {
    return translated(source, layer, List.of());
  }

  /**
   * The same for a file that includes others.
   *
   * @param files in the order in which their reading began
   */
  public static Config translated(String source, Config layer, List<Path> files) {
    Config translated = layer;
    Map<String, ConfigValue> stated = new TreeMap<>(layer.root());
    for (String section : List.of("vm", "zswap")) {
      if (stated.get(section) instanceof ConfigObject object) {
        object.forEach((name, value) -> stated.put(ConfigUtil.joinPath(section, name), value));
      }
    }
    if (stated.get("senpai") instanceof ConfigObject controllers) {
      controllers.forEach(
          (controller, block) -> {
            if (block instanceof ConfigObject object) {
              object.forEach(
                  (name, value) -> stated.put("senpai." + controller + "." + name, value));
            }
          });
    }
    if (stated.get("devices") instanceof ConfigObject devices) {
      addZramFiles(List.of("devices"), devices, stated);
    }
    stated.keySet().removeIf(name -> name.contains(".") && layer.root().containsKey(name));
    for (Map.Entry<String, ConfigValue> entry : stated.entrySet()) {
      String name = entry.getKey();
      String key = key(name);
      ConfigValue value = asFlag(key, entry.getValue());
      if (!key.equals(name)) {
        if (translated.hasPath(key)) {
          value = later(source, files, name, value, translated.getValue(key));
        }
        translated = translated.withoutPath(name).withValue(key, value);

      } else if (name.startsWith("zswap.") && !value.equals(entry.getValue())) {
        translated = translated.withValue(key, value);
      }
    }
    return translated.root().get("vm") instanceof ConfigObject rest && rest.isEmpty()
        ? translated.withoutPath("vm")
        : translated;
  }

  /** Refuses the sysctls that {@link #translated} has left, which are not emulated. */
  public static void refuseOthers(Section root) {
    if (root.size("vm") > 0) {
      root.section("vm").refuseUnknown(key -> hint("vm." + key));
    }
  }

  private static boolean isOfZram(String key) {
    return ZRAM_FILES.contains(key);
  }

  /** Adds the values below an object that are named like zram's files in sysfs. */
  private static void addZramFiles(
      List<String> path, ConfigObject object, Map<String, ConfigValue> to) {
    object.forEach(
        (name, value) -> {
          List<String> below = Stream.concat(path.stream(), Stream.of(name)).toList();
          if (value instanceof ConfigObject child) {
            addZramFiles(below, child, to);
          } else if (isOfZram(name.replace('_', '-'))) {
            to.put(ConfigUtil.joinPath(below), value);
          }
        });
  }

  /** A switch as kstrtobool reads it. */
  private static ConfigValue asFlag(String key, ConfigValue value) {
    if (!key.endsWith("enabled") && !key.endsWith("exclusive-loads")) {
      return value;
    }
    String word = String.valueOf(value.unwrapped());
    return word.matches("[1Yy0Nn]")
        ? ConfigValueFactory.fromAnyRef(word.matches("[1Yy]")).withOrigin(value.origin())
        : value;
  }

  /** A file lies over what it includes, and a line over those above it. */
  private static ConfigValue later(
      String source, List<Path> files, String name, ConfigValue one, ConfigValue other) {
    int order = Integer.compare(line(source, one), line(source, other));
    if (order == 0) {
      order = orderOfIncludes(files, index(files, one), index(files, other));
    }
    if (order == 0) {
      throw new ConfigError(
          place(source, one)
              + ": "
              + name
              + " is another name for "
              + key(name)
              + ", which is also set; remove one of them");
    }
    return order > 0 ? one : other;
  }

  private static int orderOfIncludes(List<Path> files, int one, int other) {
    int order = Integer.compare(one, other);
    if (order == 0 || Math.min(one, other) < 0) {
      return order;
    }
    Path first = files.get(Math.min(one, other));
    String second = String.valueOf(files.get(Math.max(one, other)).getFileName());
    boolean nested =
        HoconFile.text(first)
            .lines()
            .anyMatch(line -> line.strip().startsWith("include") && line.contains(second));
    return nested ? -order : order;
  }

  /** The index of the file that a value is in; -1 for a bundled one. */
  private static int index(List<Path> files, ConfigValue value) {
    return IntStream.range(0, files.size())
        .filter(i -> line(files.get(i).toString(), value) > 0)
        .findFirst()
        .orElse(-1);
  }

  private static int line(String source, ConfigValue value) {
    return Place.of(value.origin()).orElse("").startsWith(source + " line ")
        ? value.origin().lineNumber()
        : 0;
  }

  private static String place(String source, ConfigValue value) {
    return Place.of(value.origin()).orElse(source);
  }

  /** Whether a sysctl is emulated, or so like an emulated one that it must be a typing error. */
  public static boolean isEmulatedOrMisspelt(String name) {
    return !key(name).equals(name)
        || SYSCTLS.stream().anyMatch(sysctl -> NearestName.unlikeness(name, sysctl) <= 2);
  }

  public static String hint(String name) {
    return NearestName.of(name, SYSCTLS)
        .filter(near -> NearestName.unlikeness(name, near) <= 2)
        .map(near -> "; the nearest known key is " + near)
        .orElse("; the emulated sysctls are " + String.join(", ", SYSCTLS));
  }

  private static String last(String key) {
    return key.substring(key.lastIndexOf('.') + 1);
  }
}
