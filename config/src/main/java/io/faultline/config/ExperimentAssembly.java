package io.faultline.config;

import com.typesafe.config.ConfigObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/** Makes an experiment of the sections of a file; the bounds of all keys stand here. */
final class ExperimentAssembly {

  private static final long MOST_PAGES = Integer.MAX_VALUE;

  /** Pages of the largest swap area, 4 TiB. */
  private static final long MOST_AREA_PAGES = 1 << 30;

  /** {@code MAX_SWAPFILES}, less what a kernel may set aside for migration and poisoned pages. */
  private static final int MOST_AREAS = 23;

  private final Section root;

  ExperimentAssembly(Section root) {
    this.root = root;
  }

  /** The keys that the kubelet sets, as a fallback for the experiment. */
  ConfigObject kubeletDefaults() {
    MachineSpec machine = machine(root.section("machine"), kernel(), release());
    List<SwapAreaSpec> areas = swapAreas(List.copyOf(root.named("devices").keySet()));
    return new PodGroups(KubeletSpec.read(root, machine).orElseThrow(), machine, areas)
        .defaults(root);
  }

  Experiment experiment(String name) {
    Kernel kernel = kernel();
    MachineSpec machine = machine(root.section("machine"), kernel, release());
    long seed = root.seed("seed");
    InputLimits.Count.CGROUPS.check(root, root.size("groups"));
    InputLimits.Count.DEVICES.check(root, root.size("devices"));
    InputLimits.Count.FILES.check(root, root.size("files"));
    InputLimits.Count.OBJECTS.check(root, root.size("objects"));
    List<GroupSpec> groups = new ArrayList<>();
    Set<String> groupNames = root.named("groups").keySet();
    root.named("groups")
        .forEach((key, group) -> groups.add(group(key, group, machine, groupNames)));
    GroupNesting nesting = new GroupNesting(root, groups);
    if (machine.lru() == Lru.EXACT
        && groups.stream().mapToLong(GroupSpec::memoryMaxPages).sum() > machine.memoryPages()) {
      InputLimits.Count.EXACT_CGROUPS.check(root, groups.size());
    }
    List<DeviceSpec> models = new ArrayList<>();
    root.named("devices").forEach((key, device) -> models.add(DeviceSpec.read(key, device)));
    List<SwapAreaSpec> areas = swapAreas(models.stream().map(DeviceSpec::name).toList());
    List<DeviceSpec> devices =
        PostProcessingSpec.addedTo(models, root, areas, new ZramFeatures(release(), kernel));
    List<SwapoffSpec> swapoffs = swapoffs(areas, kernel);
    List<ObjectSpec> objects = new ArrayList<>();
    if (root.has("objects")) {
      root.named("objects").forEach((key, object) -> objects.add(object(key, object, groupNames)));
    }
    List<BuildSpec> builds = new ArrayList<>();
    if (root.has("builds")) {
      root.named("builds")
          .forEach((key, build) -> builds.add(BuildReader.read(key, build, groupNames, objects)));
    }
    List<FileSpec> files = FileSpec.read(root, kernel, machine, devices, areas);
    List<ProcessSpec> processes =
        new ProcessReader(root, groupNames, new TaskReader(objects, files, seed)).read(builds);
    processes.forEach(process -> nesting.requireLeaf("processes", process.name(), process.group()));
    builds.forEach(build -> nesting.requireLeaf("builds", build.name(), build.group()));
    objects.forEach(object -> nesting.requireLeaf("objects", object.name(), object.group()));
    Experiment experiment =
        new Experiment(
            name,
            kernel,
            machine,
            groups,
            devices,
            areas,
            processes,
            objects,
            files,
            builds,
            ReadaheadChoice.read(
                root, kernel.readahead(machine.vmaRaEnabled(), rotating(areas, devices))),
            swapoffs,
            MemoryReclaimSpec.read(root, release(), groupNames),
            SenpaiSpec.read(root, release(), groupNames),
            OomdSpec.read(root),
            KubeletSpec.read(root, machine),
            init(processes, objects),
            root.flag("push-out"),
            hibernation(machine),
            ZswapChoice.read(root, kernel),
            PatchesSpec.read(root),
            seed,
            interleaving(),
            jitter(root.section("jitter")),
            deviceJitter(root.section("jitter")),
            List.of());
    PeriodicWork.check(root, experiment);
    return experiment;
  }

  private Init init(List<ProcessSpec> processes, List<ObjectSpec> objects) {
    Init init = root.choice("init", Init::word, Arrays.asList(Init.values()));
    for (ObjectSpec object : objects) {
      if (init == Init.NONE && object.populate()) {
        throw root.error(
            "init",
            "must be serial or parallel because objects."
                + object.name()
                + " is populated; init = none leaves memory empty");
      }
    }
    for (ProcessSpec process : processes) {
      for (VmaSpec vma : process.vmas()) {
        if (init == Init.NONE && vma.populate()) {
          throw root.error(
              "init",
              "must be serial or parallel because processes."
                  + process.name()
                  + ".vmas."
                  + vma.name()
                  + " is populated; init = none leaves memory empty");
        }
      }
    }
    return init;
  }

  private static ObjectSpec object(String name, Section stated, Set<String> groups) {
    Section section = stated.overTemplate("object");
    return new ObjectSpec(
        name,
        section.has("group")
            ? Optional.of(section.reference("group", "cgroup", groups))
            : Optional.empty(),
        section.count("pages", 1, VmaSpec.MOST_PAGES),
        section.flag("populate"));
  }

  private String release() {
    return root.text("kernel", "a kernel version in quotes");
  }

  private Kernel kernel() {
    return Kernel.of(release())
        .orElseThrow(
            () ->
                root.error(
                    "kernel",
                    "must be one of " + Kernel.releases() + ", not " + root.shown("kernel")));
  }

  private static MachineSpec machine(Section section, Kernel kernel, String release) {
    Lru lru = section.choice("lru", Lru::word, Arrays.asList(Lru.values()));
    // by the release itself: 5.10 and 5.15 are taken for 6.1
    if (lru == Lru.MULTI_GENERATION && Kernel.position(release) < Kernel.position(6, 1)) {
      throw section.error(
          "lru", "must be classic with kernel " + release + "; mglru needs 6.1 or later");
    }
    int swappiness = section.count("swappiness", 0, 200);
    if (swappiness > KernelRule.LARGEST_SWAPPINESS.in(kernel)) {
      throw section.error(
          "swappiness",
          "must be at most "
              + KernelRule.LARGEST_SWAPPINESS.in(kernel)
              + " with kernel "
              + kernel
              + ", not "
              + section.shown("swappiness"));
    }
    long pages = section.pages("memory", 1, MOST_PAGES);
    return new MachineSpec(
        section.count("cpus", 1, 1024),
        pages,
        section.count("page-cluster", 0, 31),
        swappiness,
        section.count("watermark-scale-factor", 1, KernelRule.LARGEST_SCALE_FACTOR.in(kernel)),
        section.count("watermark-gap", 0, 3000),
        section.has("min-free-kbytes")
            ? OptionalLong.of(section.whole("min-free-kbytes", 0, 2 * pages))
            : OptionalLong.empty(),
        section.flag("transparent-hugepage"),
        folioSizes(section),
        new DirtyRatios(
            section.count("dirty-background-ratio", 0, 100), section.count("dirty-ratio", 0, 100)),
        section.real("compression-ratio", 1, false, ContentSpec.LARGEST_RATIO),
        section.flag("vma-ra-enabled"),
        section.flag("memory-recursiveprot"),
        lru,
        section.count("min-ttl-ms", 0, 3_600_000),
        SlotAllocatorSpec.read(section),
        section.choice(
            "initial-readahead", InitialReadahead::word, Arrays.asList(InitialReadahead.values())),
        cpu(section.section("cpu")),
        section.nanos("run-quantum", 1),
        section.whole("tasks-per-instant", 1, Long.MAX_VALUE));
  }

  private static int folioSizes(Section machine) {
    Section sizes = machine.section("hugepages");
    int enabled = 0;
    for (int pages = 4; pages <= 256; pages *= 2) {
      enabled |= sizes.flag(4 * pages + "kB") ? pages : 0;
    }
    return enabled;
  }

  private static CpuSpec cpu(Section section) {
    Section costs = section.section("costs");
    return new CpuSpec(
        section.choice("scheduler", CpuScheduler::word, Arrays.asList(CpuScheduler.values())),
        section.nanos("time-slice", 1),
        new CpuCosts(
            costs.nanos("access", 1),
            costs.nanos("fault-entry", 0),
            costs.nanos("allocate", 0),
            costs.nanos("unplug", 0),
            costs.nanos("map", 0),
            costs.nanos("copy", 0),
            costs.nanos("reclaim-scan", 0),
            costs.nanos("reclaim-page", 0),
            costs.nanos("window-slot", 0),
            costs.nanos("pte-scan", 0),
            costs.nanos("swapoff-lookup", 0),
            costs.nanos("swap-cache", 0),
            costs.nanos("pageout", 0)),
        section.flag("emulated"),
        section.flag("switches-in-aging"));
  }

  private static GroupSpec group(
      String name, Section stated, MachineSpec machine, Set<String> names) {
    Section section = stated.overTemplate("group");
    long limit = limit(section, "memory-max", 1);
    long pages = limit == Long.MAX_VALUE ? machine.memoryPages() : limit;
    if (pages > machine.memoryPages()) {
      throw section.error(
          "memory-max",
          "must be at most machine.memory, "
              + Quantity.ofPages(machine.memoryPages())
              + ", not "
              + section.shown("memory-max"));
    }
    return new GroupSpec(
        name,
        pages,
        section.flag("unlimited-when-measuring"),
        limit(section, "zswap-max", 0),
        section.flag("zswap-writeback"),
        file(section, machine),
        new MemoryProtection(
            section.pages("memory-min", 0, MOST_PAGES), section.pages("memory-low", 0, MOST_PAGES)),
        new GroupLimits(
            limit(section, "memory-high", 1),
            limit(section, "swap-max", 0),
            limit(section, "swap-high", 0)),
        section.has("parent")
            ? Optional.of(section.reference("parent", "cgroup", names))
            : Optional.empty(),
        section.flag("memory-oom-group"));
  }

  /**
   * A limit in pages; {@link Long#MAX_VALUE} where it is left out or is {@code max}, as in
   * cgroupfs, or {@code infinity}, as in systemd.
   */
  private static long limit(Section group, String key, long least) {
    return group.has(key) && !group.shown(key).matches("(?i)max|infinity")
        ? group.pages(key, least, MOST_PAGES)
        : Long.MAX_VALUE;
  }

  private static Optional<FileSetSpec> file(Section group, MachineSpec machine) {
    if (!group.has("file")) {
      return Optional.empty();
    }
    if (machine.lru() == Lru.EXACT) {
      throw group.error("file", "needs machine.lru = classic or mglru, not exact");
    }
    Section file = group.section("file").overTemplate("file");
    return Optional.of(
        new FileSetSpec(
            (int) file.pages("size", 1, MOST_PAGES),
            file.real("accesses", 0, false, 1000),
            file.nanos("read", 0)));
  }

  private List<SwapAreaSpec> swapAreas(List<String> devices) {
    List<SwapAreaSpec> areas = new ArrayList<>();
    for (Map.Entry<String, Section> entry : root.named("swap").entrySet()) {
      Section area = entry.getValue();
      areas.add(
          new SwapAreaSpec(
              entry.getKey(),
              area.reference("device", "device", devices),
              area.pages("size", 2, MOST_AREA_PAGES),
              area.has("priority")
                  ? priority(area.count("priority", -1, 32_767))
                  : OptionalInt.empty()));
      if (area.has("enabled") && !area.flag("enabled")) {
        areas.remove(areas.size() - 1);
      }
      if (areas.size() > MOST_AREAS) {
        throw area.error("is one swap area too many; the maximum is " + MOST_AREAS);
      }
    }

    return areas;
  }

  /** -1 is what {@code swapon} passes on when it is given no priority. */
  private static OptionalInt priority(int stated) {
    return stated < 0 ? OptionalInt.empty() : OptionalInt.of(stated);
  }

  /** {@code nr_rotate_swap}. */
  private static int rotating(List<SwapAreaSpec> areas, List<DeviceSpec> devices) {
    List<String> names =
        devices.stream().filter(DeviceSpec::rotational).map(DeviceSpec::name).toList();
    return (int) areas.stream().filter(area -> names.contains(area.device())).count();
  }

  private List<SwapoffSpec> swapoffs(List<SwapAreaSpec> areas, Kernel kernel) {
    List<String> names = areas.stream().map(SwapAreaSpec::name).toList();
    List<SwapoffSpec> swapoffs = new ArrayList<>();
    root.named("swapoff")
        .forEach(
            (name, stated) -> {
              SwapoffSpec swapoff =
                  swapoff(name, stated.overTemplate("swapoff"), names, before(swapoffs), kernel);
              for (SwapoffSpec other : swapoffs) {
                if (other.area().equals(swapoff.area())) {
                  throw stated.error(
                      "area",
                      "names "
                          + other.area()
                          + ", which swapoff "
                          + other.name()
                          + " already disables");
                }
              }
              swapoffs.add(swapoff);
            });
    return swapoffs;
  }

  private static List<String> before(List<SwapoffSpec> swapoffs) {
    return swapoffs.stream().map(SwapoffSpec::name).toList();
  }

  /** A swapoff; it may wait for one of those before it, so that none waits for itself. */
  private static SwapoffSpec swapoff(
      String name, Section section, List<String> areas, List<String> before, Kernel kernel) {
    SwapoffSpec.Order order =
        section.choice("order", SwapoffSpec.Order::word, Arrays.asList(SwapoffSpec.Order.values()));
    if (order == SwapoffSpec.Order.KERNEL) {
      order = KernelRule.SWAPOFF_ORDER.in(kernel);
    }
    SwapoffSpec.Variant variant =
        section.choice(
            "variant", SwapoffSpec.Variant::word, Arrays.asList(SwapoffSpec.Variant.values()));
    if (order == SwapoffSpec.Order.SLOTS && variant != SwapoffSpec.Variant.KERNEL) {
      throw section.error(
          "variant",
          "applies only to the page table walk, but the order is slots; set variant = kernel or order = page-tables");
    }
    if (order == SwapoffSpec.Order.PAGE_TABLES && variant == SwapoffSpec.Variant.KERNEL) {
      variant = KernelRule.SWAPOFF_VARIANT.in(kernel);
    }
    return new SwapoffSpec(
        name,
        section.reference("area", "swap area", areas),
        section.has("after")
            ? Optional.of(section.reference("after", "preceding swapoff", before))
            : Optional.empty(),
        section.nanos("start", 0),
        variant,
        order);
  }

  private Optional<HibernationSpec> hibernation(MachineSpec machine) {
    if (!root.has("hibernation")) {
      return Optional.empty();
    }
    Section section = root.section("hibernation").overTemplate("hibernation");
    if (root.flag("push-out")) {
      throw section.error("needs push-out = false, because it does the swapping out itself");
    }
    long image = section.pages("image", 1, MOST_PAGES);
    if (image > machine.memoryPages()) {
      throw section.error(
          "image",
          "must be at most machine.memory, "
              + Quantity.ofPages(machine.memoryPages())
              + ", not "
              + section.shown("image"));
    }
    int cpus = section.count("cpus", 1, 1024);
    if (cpus > machine.cpus()) {
      throw section.error(
          "cpus",
          "must be at most machine.cpus, " + machine.cpus() + ", not " + section.shown("cpus"));
    }
    return Optional.of(new HibernationSpec(image, cpus));
  }

  private Interleaving interleaving() {
    try {
      return Interleaving.parse(
          root.text(
              "interleaving", "fifo, shuffled, \"shuffled:SEED\", parallel or \"parallel:N\""));
    } catch (IllegalArgumentException e) {
      throw root.error(
          "interleaving",
          "must be fifo, shuffled, \"shuffled:SEED\", parallel or \"parallel:N\", not "
              + root.shown("interleaving"));
    }
  }

  /** What is not said of devices in particular holds for them as for processors. */
  private static JitterSpec deviceJitter(Section jitter) {
    if (!jitter.has("devices")) {
      return jitter(jitter);
    }
    Section devices = jitter.section("devices");
    return jitter(devices.over(jitter));
  }

  private static JitterSpec jitter(Section section) {
    JitterSpec.Distribution distribution =
        section.choice(
            "distribution",
            JitterSpec.Distribution::word,
            Arrays.asList(JitterSpec.Distribution.values()));
    boolean none = distribution == JitterSpec.Distribution.NONE;
    double largest =
        none ? JitterSpec.Distribution.LOGNORMAL.largestShare() : distribution.largestShare();
    double share = section.real("share", 0, false, largest);
    double drift = section.real("drift", 0, false, largest);
    long period = section.nanos("period", 0);
    if (drift > 0 && period == 0) {
      throw section.error("period", "must be above 0us when drift is set");
    }
    return none ? JitterSpec.NONE : new JitterSpec(distribution, share, drift, period);
  }
}
