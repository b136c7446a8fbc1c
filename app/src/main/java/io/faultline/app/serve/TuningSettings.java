package io.faultline.app.serve;

import io.faultline.admin.advise.Tuning;
import io.faultline.app.serve.Setting.Caption;
import io.faultline.app.serve.Setting.Control;
import io.faultline.app.serve.Setting.Doubt;
import io.faultline.app.serve.Setting.Group;
import io.faultline.config.Experiment;
import io.faultline.config.Sizes;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Gives each setting that {@code advise} varies its key, its words and its control. */
record TuningSettings(Tuning tuning, Experiment experiment) {

  /** Empty if the experiment has no such setting. */
  static Optional<Setting> of(Tuning tuning, Experiment experiment) {
    return tuning.values(experiment).isEmpty()
        ? Optional.empty()
        : Optional.of(new TuningSettings(tuning, experiment).setting().doubting(doubt(tuning)));
  }

  private static Doubt doubt(Tuning tuning) {
    return switch (tuning.kind()) {
      case COMPRESSION, LRU -> Doubt.EACH;
      case COMPRESSED_SIZE, SWAP_SIZE, SWAPPINESS, MIN_FREE, POD_REQUEST, POD_LIMIT, EVICTION ->
          Doubt.ENDS;
      default -> Doubt.NONE;
    };
  }

  private Setting setting() {
    String name = tuning.name();
    return switch (tuning.kind()) {
      case FOLIOS ->
          menu(
              name,
              Group.RECLAIM.caption(
                  name.substring(name.indexOf('-') + 1).replace("kB", " KiB folios"),
                  "Which VMAs get large folios of this size. With madvise, only those that ask do."),
              value -> value,
              "always",
              "madvise",
              "never");
      case COMPRESSION ->
          menu(
              "compression",
              Group.SWAP.caption(
                  "Compression",
                  "zram is a compressed swap device in RAM. zswap is a compressed cache in front of"
                      + " the swap on a drive."),
              value -> value.equals("none") ? "None" : value.replace(" with ", ", "));
      case COMPRESSED_SIZE ->
          experiment.zswap().isPresent()
              ? slider(
                  "zswap-pool",
                  Group.SWAP.caption(
                      "zswap pool",
                      "The most memory that zswap's pool may use (max_pool_percent)."),
                  percent -> size(percent) + " (" + percent + "%)")
              : slider(
                  "zram-size",
                  Group.SWAP.caption(
                      "zram size", "How much uncompressed data the swap on zram can hold."),
                  this::size);
      case ZSWAP_SHRINKER ->
          toggle(
              "zswap-shrinker",
              Group.SWAP.caption(
                  "zswap shrinker",
                  "Whether memory pressure moves cold pages from zswap to the drive (shrinker_enabled)."));
      case SWAP_SIZE ->
          slider(
              "swap-size",
              Group.SWAP.caption("Swap on drives", "The size of all swap areas on drives."),
              this::size);
      case PAGE_CLUSTER ->
          slider(
              "page-cluster",
              Group.READAHEAD.caption(
                  "page-cluster",
                  "vm.page-cluster limits the readahead window to 2^N pages, so 0 disables"
                      + " readahead."),
              order ->
                  order.equals("0")
                      ? "0 (1 page)"
                      : order + " (" + (1L << Integer.parseInt(order)) + " pages)",
              "6");
      case VMA_READAHEAD ->
          toggle(
              ReadaheadSettings.VMA_SWITCH,
              Group.READAHEAD.caption(
                  name,
                  "Whether the kernel may choose VMA readahead. It does so only if no swap area is"
                      + " on a rotational drive."));
      case LRU ->
          menu(
              "lru",
              Group.RECLAIM.caption(
                  "LRU",
                  "How reclaim tracks which pages were used recently: with the active and inactive"
                      + " lists, or with the generations of MGLRU."),
              lru -> lru.equals("mglru") ? "MGLRU" : lru.equals("classic") ? "Classic" : lru);
      case SWAPPINESS ->
          slider(
              "swappiness",
              Group.RECLAIM.caption(
                  "swappiness",
                  "vm.swappiness weighs anonymous pages against file pages in reclaim. A higher"
                      + " value swaps more."),
              value -> value,
              "0",
              "1",
              "30",
              "133",
              "200");
      case SCALE_FACTOR ->
          slider(
              "watermark-scale",
              Group.RECLAIM.caption(
                  "watermark_scale_factor",
                  "The distance between the watermarks, in ten-thousandths of memory. A higher value"
                      + " wakes kswapd earlier."),
              value -> value);
      case MIN_FREE ->
          slider(
              "min-free",
              Group.RECLAIM.caption(
                  "min_free_kbytes",
                  "The min watermark. With less free memory, a task must reclaim before it can"
                      + " allocate."),
              kib -> Sizes.inWords(Long.parseLong(kib) / 4));
      case MEMORY_LOW ->
          ofCgroup("The cgroup keeps this much memory as long as anything else can be reclaimed.");
      case MEMORY_HIGH -> ofCgroup("Above this limit, the cgroup's tasks reclaim and sleep.");
      case MEMORY_MAX -> ofCgroup("The most memory that the cgroup may use.");
      case SWAP_MAX -> ofCgroup("The most swap that the cgroup may use.");
      case POD_REQUEST ->
          ofCgroup("The container's request. With LimitedSwap, it decides the share of swap.");
      case POD_LIMIT -> ofCgroup("The container's limit, which becomes its memory.max.");
      case OOMD_PRESSURE ->
          slider(
              "oomd-pressure",
              Group.OOMD.caption(
                  "oomd pressure limit",
                  "systemd-oomd kills if the cgroup's pressure stays above this limit (%s)."
                      .formatted(name)),
              value -> value);
      case OOMD_DURATION ->
          slider(
              "oomd-duration",
              Group.OOMD.caption(
                  "Pressure duration",
                  "How long the pressure must stay above the limit (%s).".formatted(name)),
              value -> value.replace("s", " s"));
      case OOMD_SWAP ->
          slider(
              "oomd-swap",
              Group.OOMD.caption(
                  name, "systemd-oomd kills if both memory and swap are fuller than this."),
              value -> value);
      case SWAP_BEHAVIOR ->
          menu(
              "swap-behavior",
              Group.KUBELET.caption(
                  "swapBehavior",
                  "With LimitedSwap, a container may swap if its request is below its limit."),
              value -> value);
      case EVICTION ->
          slider(
              "eviction",
              Group.KUBELET.caption(
                  "evictionHard",
                  "The kubelet evicts a pod if less than this share of memory is available."),
              value -> value);
    };
  }

  private Setting ofCgroup(String meaning) {
    return slider(
        tuning.name().replace('.', '-'), Group.CGROUP.caption(tuning.name(), meaning), this::size);
  }

  private String size(String percentage) {
    if (percentage.equals(Setting.MAX)) {
      return "no limit";
    }
    long pages = tuning.pages(percentage, experiment);
    return pages == 0 ? "none" : Sizes.inWords(pages);
  }

  private Setting menu(String key, Caption caption, UnaryOperator<String> words, String... more) {
    return setting(key, caption, Control.MENU, words, more);
  }

  private Setting slider(String key, Caption caption, UnaryOperator<String> words, String... more) {
    return setting(key, caption, Control.SLIDER, words, more);
  }

  private Setting setting(
      String key, Caption caption, Control control, UnaryOperator<String> words, String... more) {
    return new Setting(
        key + tuning.group().map("."::concat).orElse(""),
        tuning.group().map(caption::of).orElse(caption),
        control,
        tuning.in(experiment),
        Stream.concat(Stream.of(more), tuning.values(experiment).stream()).toList(),
        words,
        value -> tuning.settings(value, experiment));
  }

  private Setting toggle(String key, Caption caption) {
    return new Setting(
        key,
        caption,
        Control.SWITCH,
        Boolean.parseBoolean(tuning.in(experiment)) ? "on" : "off",
        List.of("off", "on"),
        value -> value,
        value -> tuning.settings(String.valueOf(value.equals("on")), experiment));
  }
}
