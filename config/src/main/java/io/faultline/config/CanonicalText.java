package io.faultline.config;

import com.typesafe.config.ConfigUtil;
import io.faultline.device.DeviceFigures;
import io.faultline.trace.TraceOptions;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** An experiment as text: every key, sorted, one a line. */
final class CanonicalText {

  private CanonicalText() {}

  static String of(Experiment experiment) {
    return of(experiment, true);
  }

  /** The same without the paths of files, whose content is there by its hash. */
  static String withoutPaths(Experiment experiment) {
    return of(experiment, false);
  }

  private static String of(Experiment experiment, boolean paths) {
    Node root = new Node();
    root.put("kernel", quoted(experiment.kernel().release()));
    machine(root.child("machine"), experiment.machine());
    Node groups = root.child("groups");
    for (GroupSpec group : experiment.groups()) {
      Node node = groups.child(group.name());
      node.put("memory-max", Quantity.ofPages(group.memoryMaxPages()));
      node.put("unlimited-when-measuring", Boolean.toString(group.unlimitedWhenMeasuring()));
      node.limit("zswap-max", group.zswapMaxPages());
      group
          .file()
          .ifPresent(
              file -> {
                Node set = node.child("file");
                set.put("size", Quantity.ofPages(file.pages()));
                set.put("accesses", Quantity.ofReal(file.accesses()));
                set.put("read", Quantity.ofNanos(file.readNanos()));
              });
      if (!group.protection().equals(MemoryProtection.NONE)) {
        node.put("memory-min", Quantity.ofPages(group.protection().minPages()));
        node.put("memory-low", Quantity.ofPages(group.protection().lowPages()));
      }
      node.limit("memory-high", group.limits().highPages());
      node.limit("swap-max", group.limits().swapMaxPages());
      node.limit("swap-high", group.limits().swapHighPages());
      group.parent().ifPresent(parent -> node.put("parent", quoted(parent)));
      if (group.oomGroup()) {
        node.put("memory-oom-group", "true");
      }
      if (!group.zswapWriteback()) {
        node.put("zswap-writeback", "false");
      }
    }
    Node devices = root.child("devices");
    for (DeviceSpec device : experiment.devices()) {
      Node node = devices.child(device.name());
      device(node, device);
      device.postProcessing().print(experiment.kernel(), node::put);
      if (!device.postProcessing().requests().isEmpty()) {
        Node requests = node.child("requests");
        device
            .postProcessing()
            .requests()
            .forEach(each -> each.print(requests.child(each.name())::put));
      }
    }
    Node areas = root.child("swap");
    for (SwapAreaSpec area : experiment.swapAreas()) {
      Node node = areas.child(area.name());
      node.put("device", quoted(area.device()));
      node.put("size", Quantity.ofPages(area.pages()));
      area.priority().ifPresent(priority -> node.put("priority", Integer.toString(priority)));
    }
    Node processes = root.child("processes");
    for (ProcessSpec process : experiment.processes()) {
      Node node = processes.child(process.name());
      process
          .trace()
          .ifPresentOrElse(
              trace -> trace(node, process, trace, paths), () -> process(node, process));
      if (process.oomScoreAdj() != inheritedOomScoreAdj(experiment, process)) {
        node.put("oom-score-adj", Integer.toString(process.oomScoreAdj()));
      }
    }
    if (!experiment.objects().isEmpty()) {
      Node objects = root.child("objects");
      experiment.objects().forEach(object -> object(objects.child(object.name()), object));
    }
    if (!experiment.files().isEmpty()) {
      Node files = root.child("files");
      experiment.files().forEach(file -> file(files.child(file.name()), file));
    }
    if (!experiment.builds().isEmpty()) {
      Node builds = root.child("builds");
      experiment.builds().forEach(build -> build(builds.child(build.name()), build));
    }
    Node readahead = root.child("readahead");
    readahead.put("algorithm", quoted(experiment.readahead().algorithm()));
    readahead.put("scope", experiment.readahead().scope().word());
    readahead.put("placement", experiment.readahead().placement().word());
    readahead.put("marking", experiment.readahead().marking().word());
    Node swapoffs = root.child("swapoff");
    for (SwapoffSpec swapoff : experiment.swapoffs()) {
      Node node = swapoffs.child(swapoff.name());
      node.put("area", quoted(swapoff.area()));
      swapoff.after().ifPresent(after -> node.put("after", quoted(after)));
      node.put("start", Quantity.ofNanos(swapoff.startNanos()));
      node.put("variant", swapoff.variant().word());
      node.put("order", swapoff.order().word());
    }
    if (!experiment.memoryReclaims().isEmpty()) {
      Node writes = root.child("memory-reclaim");
      experiment.memoryReclaims().forEach(write -> write.print(writes.child(write.name())::put));
    }
    if (!experiment.senpais().isEmpty()) {
      Node senpais = root.child("senpai");
      experiment.senpais().forEach(senpai -> senpai.print(senpais.child(senpai.name())::put));
    }
    experiment.oomd().ifPresent(oomd -> oomd(root, oomd));
    experiment.kubelet().ifPresent(kubelet -> kubelet(root, kubelet, experiment));
    root.put("init", experiment.init().word());
    root.put("push-out", Boolean.toString(experiment.pushOut()));
    experiment
        .hibernation()
        .ifPresent(
            hibernation -> {
              Node node = root.child("hibernation");
              node.put("image", Quantity.ofPages(hibernation.imagePages()));
              node.put("cpus", Integer.toString(hibernation.cpus()));
            });
    experiment.zswap().ifPresent(zswap -> zswap(root.child("zswap"), zswap));
    if (experiment.patches().any()) {
      experiment.patches().print(root.child(PatchesSpec.KEY)::put);
    }
    root.put("seed", Long.toString(experiment.seed()));
    root.put("interleaving", quoted(experiment.interleaving().toString()));
    Node jitter = root.child("jitter");
    jitter(jitter, experiment.jitter());
    if (!experiment.deviceJitter().equals(experiment.jitter())) {
      jitter(jitter.child("devices"), experiment.deviceJitter());
    }
    StringBuilder text = new StringBuilder();
    root.print("", text);
    return text.toString();
  }

  private static int inheritedOomScoreAdj(Experiment experiment, ProcessSpec process) {
    return process.forkOf().map(parent -> experiment.process(parent).oomScoreAdj()).orElse(0);
  }

  private static void oomd(Node root, OomdSpec oomd) {
    oomd.print(root.child(OomdSpec.KEY)::put);
    oomd.units().forEach(unit -> unit.print(root.at("groups").at(unit.group())::put));
  }

  private static void kubelet(Node root, KubeletSpec kubelet, Experiment experiment) {
    Node node = root.child(KubeletSpec.KEY);
    kubelet.print(node::put);
    Node pods = node.child("pods");
    kubelet.pods().forEach(pod -> pod.print(pods.child(pod.name())::put));
    PodGroups derived = new PodGroups(kubelet, experiment.machine(), experiment.swapAreas());
    derived
        .groups()
        .forEach((name, settings) -> settings.forEach(root.at("groups").at(name)::derived));
    for (ProcessSpec process : experiment.processes()) {
      if (process.forkOf().isEmpty() && process.group().isPresent()) {
        Node stated = root.at("processes").at(process.name());
        derived
            .oomScoreAdj(process.group().get())
            .ifPresent(score -> stated.derived(PodGroups.OOM_SCORE_ADJ, Integer.toString(score)));
      }
    }
  }

  private static void jitter(Node node, JitterSpec jitter) {
    node.put("distribution", jitter.distribution().word());
    node.put("share", Quantity.ofReal(jitter.share()));
    node.put("drift", Quantity.ofReal(jitter.drift()));
    node.put("period", Quantity.ofNanos(jitter.periodNanos()));
  }

  private static void zswap(Node node, ZswapSpec zswap) {
    node.put("enabled", "true");
    node.put("compressor", zswap.compressor().word());
    node.put("zpool", zswap.zpool().word());
    node.put("max-pool-percent", Integer.toString(zswap.maxPoolPercent()));
    node.put("accept-threshold-percent", Integer.toString(zswap.acceptThresholdPercent()));
    node.put("shrinker-enabled", Boolean.toString(zswap.shrinkerEnabled()));
    String protection = zswap.protection().word();
    node.put(
        "shrinker-protection", UserClasses.isName(protection) ? quoted(protection) : protection);
    node.put("exclusive-loads", Boolean.toString(zswap.exclusiveLoads()));
    node.put("same-filled-pages-enabled", Boolean.toString(zswap.sameFilled()));
    node.put("compress", Quantity.ofNanos(zswap.compressNanos()));
    node.put("decompress", Quantity.ofNanos(zswap.decompressNanos()));
    node.put("writeback", Quantity.ofNanos(zswap.writebackNanos()));
  }

  private static void machine(Node node, MachineSpec machine) {
    node.put("cpus", Integer.toString(machine.cpus()));
    node.put("memory", Quantity.ofPages(machine.memoryPages()));
    node.put("page-cluster", Integer.toString(machine.pageCluster()));
    node.put("swappiness", Integer.toString(machine.swappiness()));
    node.put("watermark-scale-factor", Integer.toString(machine.watermarkScaleFactor()));
    if (machine.watermarkGap() > 0) {
      node.put("watermark-gap", Integer.toString(machine.watermarkGap()));
    }
    machine.minFreeKib().ifPresent(kib -> node.put("min-free-kbytes", Long.toString(kib)));
    if (!machine.hugePages()) {
      node.put("transparent-hugepage", "false");
    }
    for (int sizes = machine.folioSizes(); sizes != 0; sizes &= sizes - 1) {
      node.put("hugepages." + quoted(4 * Integer.lowestOneBit(sizes) + "kB"), "true");
    }
    if (!machine.dirty().equals(DirtyRatios.DEFAULT)) {
      node.put("dirty-background-ratio", Integer.toString(machine.dirty().background()));
      node.put("dirty-ratio", Integer.toString(machine.dirty().limit()));
    }
    if (machine.compressionRatio() != ContentSpec.USUAL_RATIO) {
      node.put("compression-ratio", Quantity.ofReal(machine.compressionRatio()));
    }
    node.put("vma-ra-enabled", Boolean.toString(machine.vmaRaEnabled()));
    if (!machine.recursiveProtection()) {
      node.put("memory-recursiveprot", "false");
    }
    node.put("lru", machine.lru().word());
    if (machine.minTtlMillis() > 0) {
      node.put("min-ttl-ms", Integer.toString(machine.minTtlMillis()));
    }
    if (!machine.slotAllocator().isDefault()) {
      node.put(SlotAllocatorSpec.KEY, quoted(machine.slotAllocator().word()));
    }
    node.put("initial-readahead", machine.initialReadahead().word());
    node.put("run-quantum", Quantity.ofNanos(machine.runQuantumNanos()));
    node.put("tasks-per-instant", Long.toString(machine.tasksPerInstant()));
    Node cpu = node.child("cpu");
    if (machine.cpu().scheduler() != CpuScheduler.KERNEL) {
      cpu.put("scheduler", machine.cpu().scheduler().word());
    }
    if (machine.cpu().switchesInAging()) {
      cpu.put("switches-in-aging", "true");
    }
    if (machine.cpu().emulated()) {
      cpu.put("emulated", "true");
    }
    cpu.put("time-slice", Quantity.ofNanos(machine.cpu().timeSliceNanos()));
    CpuCosts costs = machine.cpu().costs();
    Node each = cpu.child("costs");
    each.put("access", Quantity.ofNanos(costs.accessNanos()));
    each.put("fault-entry", Quantity.ofNanos(costs.faultEntryNanos()));
    each.put("allocate", Quantity.ofNanos(costs.allocateNanos()));
    each.put("map", Quantity.ofNanos(costs.mapNanos()));
    each.put("copy", Quantity.ofNanos(costs.copyNanos()));
    each.put("reclaim-scan", Quantity.ofNanos(costs.reclaimScanNanos()));
    each.put("reclaim-page", Quantity.ofNanos(costs.reclaimPageNanos()));
    each.put("window-slot", Quantity.ofNanos(costs.windowSlotNanos()));
    each.put("pte-scan", Quantity.ofNanos(costs.pteScanNanos()));
    String swapCache = Quantity.ofNanos(costs.swapCacheNanos());
    if (!swapCache.equals(Schema.defaults().getString("machine.cpu.costs.swap-cache"))) {
      each.put("swap-cache", swapCache);
    }
    each.put("pageout", Quantity.ofNanos(costs.pageoutNanos()));
    if (costs.unplugNanos() > 0) {
      each.put("unplug", Quantity.ofNanos(costs.unplugNanos()));
    }
    if (costs.swapoffLookupNanos() > 0) {
      each.put("swapoff-lookup", Quantity.ofNanos(costs.swapoffLookupNanos()));
    }
  }

  private static void device(Node node, DeviceSpec device) {
    node.put("model", device.model().word());
    if (device.model().mayRotate()) {
      node.put("rotational", Boolean.toString(device.rotational()));
    }
    if (device.model().queued()
        && device.scheduler() != DeviceSpec.of(device.model()).scheduler()) {
      node.put("scheduler", device.scheduler().word());
    }
    device
        .figures()
        .print(
            new DeviceFigures.Printer() {
              @Override
              public void nanos(String key, long nanos) {
                node.put(key, Quantity.ofNanos(nanos));
              }

              @Override
              public void count(String key, int count) {
                node.put(key, Integer.toString(count));
              }

              @Override
              public void real(String key, double number) {
                node.put(key, Quantity.ofReal(number));
              }

              @Override
              public void pages(String key, long pages) {
                node.put(key, Quantity.ofPages(pages));
              }

              @Override
              public void word(String key, String word) {
                node.put(key, word);
              }
            });
  }

  private static void trace(Node node, ProcessSpec process, TraceSpec trace, boolean paths) {
    process.group().ifPresent(group -> node.put("group", quoted(group)));
    if (paths) {
      node.put("trace", ConfigUtil.quoteString(trace.file()));
    }
    node.put("sha256", quoted(trace.trace().sha256()));
    trace
        .options()
        .stated()
        .forEach(
            (key, value) ->
                node.put(
                    key,
                    key.equals(TraceOptions.FORMAT)
                        ? quoted(value)
                        : ConfigUtil.quoteString(value)));
    if (trace.accesses() < Long.MAX_VALUE) {
      node.put("accesses", Long.toString(trace.accesses()));
    }
    if (trace.startNanos() > 0) {
      node.put("start", Quantity.ofNanos(trace.startNanos()));
    }
    if (trace.slowdown() != 1) {
      node.put("slowdown", Quantity.ofReal(trace.slowdown()));
    }
  }

  private static void process(Node node, ProcessSpec process) {
    if (process.forkOf().isEmpty()) {
      process.group().ifPresent(group -> node.put("group", quoted(group)));
    }
    if (process.exits()) {
      node.put("exits", "true");
    }
    process.forkOf().ifPresent(parent -> node.put("fork-of", quoted(parent)));
    Node vmas = process.forkOf().isEmpty() ? node.child("vmas") : new Node();
    for (VmaSpec vma : process.vmas()) {
      Node each = vmas.child(vma.name());
      each.put("pages", Integer.toString(vma.pages()));
      each.put("populate", Boolean.toString(vma.populate()));
      if (!vma.content().equals(ContentSpec.PROGRAM)) {
        each.put("content", vma.content().kind().word());
        each.put("same-filled", Quantity.ofReal(vma.content().sameFilled()));
        each.put("incompressible", Quantity.ofReal(vma.content().incompressible()));
      }
      if (vma.content().zeroFilled() > 0) {
        each.put("zero-filled", Quantity.ofReal(vma.content().zeroFilled()));
      }
    }
    Node tasks = node.child("tasks");
    for (TaskSpec task : process.tasks()) {
      task(tasks.child(task.name()), task);
    }
  }

  private static void object(Node node, ObjectSpec object) {
    object.group().ifPresent(group -> node.put("group", quoted(group)));
    node.put("pages", Integer.toString(object.pages()));
    node.put("populate", Boolean.toString(object.populate()));
  }

  private static void build(Node node, BuildSpec build) {
    build.group().ifPresent(group -> node.put("group", quoted(group)));
    if (build.startNanos() > 0) {
      node.put("start", Quantity.ofNanos(build.startNanos()));
    }
    node.put("jobs", Integer.toString(build.jobs()));
    node.put("units", Integer.toString(build.units()));
    node.put("cpu", Quantity.ofNanos(build.cpuNanos()));
    node.put("pages", Integer.toString(build.pages()));
    node.put("spread", Quantity.ofReal(build.spread()));
    node.put("bursts", Integer.toString(build.bursts()));
    node.put("revisits", Integer.toString(build.revisits()));
    node.put("run", Integer.toString(build.run()));
    node.put("hot-share", Quantity.ofReal(build.hotShare()));
    node.put("hot-revisits", Quantity.ofReal(build.hotRevisits()));
    node.put("writes", Quantity.ofReal(build.writes()));
    if (build.zeroFilled() > 0) {
      node.put("zero-filled", Quantity.ofReal(build.zeroFilled()));
    }
    build.sources().ifPresent(sources -> part(node.child("sources"), sources));
    build.output().ifPresent(output -> part(node.child("output"), output));
    if (build.headers().isPresent()) {
      Node headers = node.child("headers");
      headers.put("object", quoted(build.headers().get().object()));
      headers.put("reads", Integer.toString(build.headers().get().reads()));
      headers.put("exponent", Quantity.ofReal(build.headers().get().exponent()));
    }
  }

  private static void part(Node node, BuildSpec.Sources part) {
    node.put("object", quoted(part.object()));
    node.put("pages", Integer.toString(part.pages()));
  }

  private static void file(Node node, FileSpec file) {
    node.put("device", quoted(file.device()));
    node.put("size", Quantity.ofPages(file.pages()));
    node.put("read-ahead", Quantity.ofPages(file.readAheadPages()));
  }

  private static void task(Node node, TaskSpec task) {
    TaskLife life = task.life();
    node.put("seed", Long.toString(task.seed()));
    if (task.background()) {
      node.put("background", "true");
    }
    if (life.startNanos() > 0) {
      node.put("start", Quantity.ofNanos(life.startNanos()));
    }
    life.after().ifPresent(other -> node.put("after", quoted(other)));
    if (life.phases().isEmpty()) {
      work(node, task);
    } else {
      node.put("repeat", Long.toString(life.repeat()));
      node.put("phases", life.phases().stream().map(CanonicalText::phase).toList().toString());
    }
  }

  private static String phase(TaskLife.Phase phase) {
    Node node = new Node();
    work(node, phase.work());
    node.put("sleep", Quantity.ofNanos(phase.sleepNanos()));
    node.put("give-back", phase.giveBack().word());
    return node.inLine();
  }

  private static void work(Node node, TaskSpec task) {
    node.put(task.target().key(), quoted(task.vma()));
    if (task.target() != TaskSpec.Target.VMA) {
      node.put("access", task.target().byCalls() ? "file" : "map");
    }
    node.put("first-page", Integer.toString(task.firstPage()));
    node.put("pages", Integer.toString(task.pages()));
    node.put("pattern", task.pattern().word());
    task.pattern().print(node::put);
    node.put("write", Boolean.toString(task.write()));
    node.put("accesses", Long.toString(task.accesses()));

    node.put("think", Quantity.ofNanos(task.thinkNanos()));
    if (task.burst() > 1) {
      node.put("burst", Integer.toString(task.burst()));
    }
  }

  private static String quoted(String text) {
    return '"' + text + '"';
  }

  /** An object under construction: a key has either a value or a child. */
  private static final class Node {
    private final Map<String, Object> entries = new TreeMap<>();

    void put(String key, String value) {
      entries.put(key, value);
    }

    /**
     * Turns a key into a comment if it has the value that the kubelet gives it. It then still
     * follows the kubelet's settings when the text is read with changes.
     */
    void derived(String key, String value) {
      Object stated = entries.computeIfAbsent(key, PodGroups::unset);
      if (stated.equals(value) || stated.equals(quoted(value))) {
        entries.remove(key);
        entries.put("# set by the kubelet: " + key, value);
      }
    }

    /** A child that exists. */
    Node at(String key) {
      return (Node) Objects.requireNonNull(entries.get(key));
    }

    void limit(String key, long pages) {
      if (pages != Long.MAX_VALUE) {
        put(key, Quantity.ofPages(pages));
      }
    }

    /** An object without children, on one line. */
    String inLine() {
      return entries.entrySet().stream()
          .map(entry -> entry.getKey() + " = " + entry.getValue())
          .collect(Collectors.joining(", ", "{ ", " }"));
    }

    Node child(String key) {
      Node child = new Node();
      entries.put(key, child);
      return child;
    }

    void print(String indent, StringBuilder text) {
      entries.forEach(
          (key, value) -> {
            // a bare "include" would be the statement
            text.append(indent).append(key.equals("include") ? quoted(key) : key);
            if (value instanceof Node child) {
              text.append(" {\n");
              child.print(indent + "  ", text);
              text.append(indent).append("}\n");
            } else {
              text.append(" = ").append(value).append('\n');
            }
          });
    }
  }
}
