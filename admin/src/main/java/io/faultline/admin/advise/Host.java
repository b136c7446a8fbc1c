package io.faultline.admin.advise;

import io.faultline.admin.diagnosis.Note;
import io.faultline.admin.snapshot.KernelFeatures;
import io.faultline.admin.snapshot.SystemFiles;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.Observed;
import io.faultline.config.SwapAreaSpec;
import io.faultline.config.ZswapSpec.Compressor;
import io.faultline.config.host.LinuxSetting;
import io.faultline.device.Zram;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What is known about the machine on which the commands will run.
 *
 * @param lacking the features and the compressors that its kernel does not have
 * @param zram the zram devices that it swaps to
 * @param freeZram the first zram device that is not set up
 * @param zswapCompressor the kernel's name for it, which the model may not know
 */
record Host(
    Source source,
    long memoryKib,
    Set<String> lacking,
    List<ZramSwap> zram,
    String freeZram,
    Optional<String> zswapCompressor,
    boolean runsKubelet,
    HostObjects objects) {

  static final Host UNKNOWN = unexamined(Source.NONE, HostObjects.NONE);

  /** Where the knowledge comes from. */
  enum Source {
    NONE,
    /** Pasted files, which name objects but do not tell what the kernel can do. */
    PASTED,
    /** The files of the running machine. */
    SYSTEM,
    /** A stored snapshot, which knows less. */
    SNAPSHOT
  }

  /**
   * A zram device that is used as swap.
   *
   * @param compressor the kernel's name for it, which the model may not know
   * @param generated whether zram-generator set it up
   */
  record ZramSwap(
      String name,
      long kib,
      long usedKib,
      long limitKib,
      Optional<String> compressor,
      boolean generated) {}

  private static Host unexamined(Source source, HostObjects objects) {
    return new Host(source, 0, Set.of(), List.of(), "zram0", Optional.empty(), false, objects);
  }

  /** The machine that an experiment, a stored snapshot or pasted files describe. */
  static Host of(ExperimentReader reader) {
    HostObjects objects = HostObjects.of(reader);
    return reader
        .observed()
        .map(observed -> of(reader.read(), observed, objects))
        .orElseGet(
            () -> unexamined(reader.pasted().isPresent() ? Source.PASTED : Source.NONE, objects));
  }

  static Host of(SystemFiles files, HostObjects objects) {
    List<ZramSwap> zram = new ArrayList<>();
    for (SystemFiles.Swap swap : files.swaps()) {
      if (swap.path().matches("/dev/zram[0-9]+")) {
        String name = swap.path().substring("/dev/".length());
        zram.add(
            new ZramSwap(
                name,
                swap.kib(),
                swap.usedKib(),
                files.mmStat(name, SystemFiles.MEM_LIMIT) / 1024,
                files.find("sys/block/" + name + "/comp_algorithm", "\\[([\\w-]+)]"),
                files.exists("run/systemd/generator/dev-" + name + ".swap")));
      }
    }
    return new Host(
        Source.SYSTEM,
        files.memoryKib().orElse(0L),
        KernelFeatures.lacking(files),
        zram,
        IntStream.iterate(0, number -> number + 1)
            .mapToObj(number -> "zram" + number)
            .filter(name -> files.text("sys/block/" + name + "/disksize").matches("0?"))
            .findFirst()
            .orElseThrow(),
        files.read(LinuxSetting.ZSWAP_COMPRESSOR.path()).filter(name -> name.matches("[\\w-]+")),
        files.exists("var/lib/kubelet"),
        objects);
  }

  /** The machine of a stored snapshot. */
  private static Host of(Experiment snapshot, Observed observed, HostObjects objects) {
    List<ZramSwap> zram = new ArrayList<>();
    for (SwapAreaSpec area : MachineKnob.onZram(snapshot)) {
      Zram figures = (Zram) snapshot.device(area.device()).figures();
      zram.add(
          new ZramSwap(
              area.device().matches("zram[0-9]+") ? area.device() : "zram" + zram.size(),
              4 * area.pages(),
              0,
              4 * figures.limitPages(),
              Optional.of(figures.compressor()),
              true));
    }
    return new Host(
        Source.SNAPSHOT,
        4 * observed.memTotalPages().orElse(snapshot.machine().memoryPages()),
        new TreeSet<>(observed.kernelLacks()),
        zram,
        "zram0",
        Optional.empty(),
        objects.cgroups().values().stream().anyMatch(path -> path.matches(".*/kube(pods|let).*")),
        objects);
  }

  boolean examined() {
    return source == Source.SYSTEM || source == Source.SNAPSHOT;
  }

  /** Whether the commands are for one real machine, whose names must not be guessed. */
  boolean isReal() {
    return source != Source.NONE;
  }

  /** Whether the sizes of an experiment can be set as they are, and not as shares of memory. */
  boolean hasSizesOf(Experiment experiment) {
    return objects.realSizes() || isAtFullSize(experiment);
  }

  /** The pages of an experiment that correspond to MemTotal. */
  long totalPages(Experiment experiment) {
    return Math.max(hasSizesOf(experiment) ? memoryKib / 4 : 0, experiment.machine().memoryPages());
  }

  /** A size in an experiment as a share of MemTotal. */
  String share(long pages, Experiment experiment) {
    return Share.number((double) pages / totalPages(experiment));
  }

  /** A size in an experiment as a word of the shell that gives the machine's KiB. */
  String kib(long pages, Experiment experiment) {
    return hasSizesOf(experiment)
        ? String.valueOf(4 * pages)
        : "\"$(share_of_memory " + share(pages, experiment) + ")\"";
  }

  /** Whether over a tenth of MemTotal is not emulated, for example because hugetlbfs holds it. */
  boolean reservesMuchOf(Experiment experiment) {
    return experiment.machine().memoryPages() < 0.9 * totalPages(experiment);
  }

  /** Converts a whole-numbered tunable that the kernel multiplies by MemTotal. */
  String relativeToTotal(String value, Experiment experiment) {
    double exact =
        Double.parseDouble(value) * experiment.machine().memoryPages() / totalPages(experiment);
    return reservesMuchOf(experiment) ? String.valueOf(Math.max(1, Math.round(exact))) : value;
  }

  /** Whether an experiment is this machine. A snapshot leaves out the kernel's own memory. */
  boolean isAtFullSize(Experiment experiment) {
    long kib = 4 * experiment.machine().memoryPages();
    return kib <= memoryKib && 2 * kib > memoryKib;
  }

  /**
   * Whether a value may be recommended. {@code vm.min_free_kbytes} is an absolute amount, so it is
   * tried only if the emulated machine is this one at its full size. Debian builds zram without lzo
   * since Linux 6.12, so that is tried only on a host that has it.
   */
  boolean allows(Knob knob, String value, Experiment stated) {
    if (!(knob instanceof MachineKnob ofKernel)) {
      return true;
    }
    return switch (ofKernel) {
      case COMPRESSION ->
          !lacking.contains(value)
              && !lacking.contains(value.replaceFirst(" .*", ""))
              && (examined() || !value.startsWith("zram with lzo"));
      case LRU -> !lacking.contains(KernelFeatures.MGLRU);
      case VMA_READAHEAD -> !lacking.contains(knob.word());
      case MIN_FREE -> isAtFullSize(stated);
      default -> true;
    };
  }

  /** Says what the search left out, and where the emulated machine differs from this one. */
  List<Note> notes(Experiment stated) {
    List<Note> notes = new ArrayList<>();
    if (!lacking.isEmpty()) {
      notes.add(
          Note.detail(
              "Not tried, because this kernel lacks them: " + String.join(", ", lacking) + "."));
    }
    Stream.concat(
            zram.stream().flatMap(device -> device.compressor.stream()),
            zswapCompressor.filter(name -> stated.zswap().isPresent()).stream())
        .distinct()
        .filter(name -> Arrays.stream(Compressor.values()).noneMatch(it -> it.word().equals(name)))
        .forEach(
            name ->
                notes.add(
                    Note.detail(
                        "Faultline has no model of the compressor %s. It emulated %s instead."
                            .formatted(name, Compressor.emulating(name).word()))));
    return notes;
  }
}
