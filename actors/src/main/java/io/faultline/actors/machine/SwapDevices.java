package io.faultline.actors.machine;

import akka.actor.typed.ActorRef;
import io.faultline.actors.filemap.FilePages;
import io.faultline.actors.swap.ActiveAreas;
import io.faultline.actors.swap.AreaSlots;
import io.faultline.actors.swap.BackingBlocks;
import io.faultline.actors.swap.SwapCharges;
import io.faultline.actors.swap.ZramDevice;
import io.faultline.actors.swap.ZramPool;
import io.faultline.actors.work.WorkAccount;
import io.faultline.actors.zswap.Zsmalloc;
import io.faultline.config.CaptureExperiment;
import io.faultline.config.CompressionTimes;
import io.faultline.config.DeviceSpec;
import io.faultline.config.Experiment;
import io.faultline.config.FileSpec;
import io.faultline.config.FolioSpec;
import io.faultline.config.JitterSource;
import io.faultline.config.KernelRule;
import io.faultline.config.PostProcessingSpec;
import io.faultline.config.PostProcessingSpec.BackingDev;
import io.faultline.config.RunClasses;
import io.faultline.config.Seeds;
import io.faultline.config.SwapAreaSpec;
import io.faultline.config.TracedFiles;
import io.faultline.config.pattern.SplitMix64;
import io.faultline.device.DeviceQueue;
import io.faultline.device.IoScheduler;
import io.faultline.device.PlugRules;
import io.faultline.device.RamDisk;
import io.faultline.device.ServiceTimeModel;
import io.faultline.device.WritebackThrottle;
import io.faultline.device.Zram;
import io.faultline.device.ZramReadTimes;
import io.faultline.protocol.BlockDeviceMessage;
import io.faultline.protocol.KernelThreads;
import io.faultline.protocol.SwapEntry;
import io.faultline.protocol.VirtualClock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/** Swap areas and files, and the devices that they lie on. */
final class SwapDevices {

  /** A device and what it is made of. */
  record DevicePlace(DeviceSpec spec, DeviceQueue<BlockDeviceMessage> queue) {
    String actor() {
      return "device-" + spec.name();
    }
  }

  /** An area and where it lies. */
  record AreaPlace(SwapAreaSpec spec, int device, int firstPage) {}

  /** A file and where it lies. */
  record FilePlace(FileSpec spec, int device, int firstPage, FilePages pages) {}

  private final Experiment experiment;
  private final RunClasses classes;
  private final Indexes indexes;

  /** The devices with writeback or recompression. They have the first daemon threads. */
  private final List<Integer> postProcessing = new ArrayList<>();

  /** By device. */
  private final @Nullable ZramPool[] pools;

  /** By zram device: where its backing device begins on its drive. */
  private final int[] firstBlocks;

  final List<FilePlace> files = new ArrayList<>();
  final List<ZramPool> zram = new ArrayList<>();
  final List<DevicePlace> devices = new ArrayList<>();
  final List<AreaPlace> areas = new ArrayList<>();

  SwapDevices(Experiment experiment, RunClasses classes) {
    this.classes = classes;
    this.experiment = experiment;
    List<DeviceSpec> specs = experiment.devices();
    indexes = new Indexes(specs, DeviceSpec::name);
    int[] used = new int[specs.size()];
    for (SwapAreaSpec area : experiment.swapAreas()) {
      int device = indexes.of(area.device());
      areas.add(new AreaPlace(area, device, used[device]));
      used[device] = Math.addExact(used[device], Math.toIntExact(area.pages()));
    }

    pools = new ZramPool[specs.size()];
    firstBlocks = new int[specs.size()];
    for (int i = 0; i < firstBlocks.length; i++) {
      if (specs.get(i).postProcessing().isUsed()) {
        postProcessing.add(i);
      }
      BackingDev backing = specs.get(i).postProcessing().backing().orElse(null);
      if (backing != null) {
        firstBlocks[i] = used[indexes.of(backing.device())];
        used[indexes.of(backing.device())] += backing.pages();
      }
    }
    List<FileSpec> allFiles = new ArrayList<>(experiment.files());
    experiment.processes().forEach(process -> allFiles.addAll(TracedFiles.of(experiment, process)));
    for (FileSpec file : allFiles) {
      int device = indexes.of(file.device());
      files.add(new FilePlace(file, device, used[device], new FilePages(file)));
      used[device] += file.pages();
    }
    for (int i = 0; i < used.length; i++) {
      DeviceSpec spec = specs.get(i);
      String identity = experiment.order().identity("device", i, spec.name());
      JitterSource jitter = experiment.deviceJitter().source(experiment.seed(), identity);
      long seed = Seeds.derive(experiment.seed(), "latency of " + identity);
      ServiceTimeModel model =
          spec.hasZsmallocPool()
              ? zramReadTimes(i)
              : spec.figures()
                  .serviceTimes(Math.max(1, used[i]), mean -> spec.spread().around(mean, seed));
      devices.add(new DevicePlace(spec, queue(spec, model, jitter)));
    }
  }

  /** From now on, requests fail at the rates of their drives. */
  void injectErrors() {
    for (int i = 0; i < devices.size(); i++) {
      DeviceSpec spec = devices.get(i).spec();
      if (spec.errors().any()) {
        String identity = experiment.order().identity("device", i, spec.name());
        SplitMix64 random =
            new SplitMix64(Seeds.derive(experiment.seed(), "errors of " + identity));
        devices.get(i).queue().inject(write -> random.nextDouble() < spec.errors().chance(write));
      }
    }
  }

  private ServiceTimeModel zramReadTimes(int device) {
    return new ZramReadTimes(
        page -> poolOf(device).readNanos(devices.get(device).queue().content(page)));
  }

  /** The CPU time of writing a page to a device without a queue, by its content. */
  IntToLongFunction writeNanos(int device) {
    DeviceSpec spec = devices.get(device).spec();
    long copyNanos = spec.figures() instanceof RamDisk disk ? disk.copyNanos() : 0;
    return spec.hasZsmallocPool() ? poolOf(device)::writeNanos : content -> copyNanos;
  }

  private ZramPool poolOf(int device) {
    return Objects.requireNonNull(pools[device]);
  }

  private DeviceQueue<BlockDeviceMessage> queue(
      DeviceSpec spec, ServiceTimeModel model, JitterSource jitter) {
    PlugRules plugs = spec.queue().plugRules(experiment.kernel());
    if (!spec.model().queued() && CaptureExperiment.in(experiment).isPresent()) {
      // Requests are served in parallel, but one CPU decompresses all of a captured huge page.
      PlugRules whole =
          new PlugRules(plugs.requests(), PlugRules.Tried.ALL, false, FolioSpec.LARGEST);
      return new DeviceQueue<>(model, jitter::apply, whole, IoScheduler.NONE);
    } else if (!spec.model().queued()) {
      return new DeviceQueue<>(model, jitter::apply, plugs.requests());
    }
    DeviceQueue<BlockDeviceMessage> queue =
        new DeviceQueue<>(model, jitter::apply, plugs, spec.scheduler());
    queue.lastReadMissesPlug(KernelRule.LAST_READ_MISSES_PLUG.in(experiment.kernel()));
    if (throttles(spec)) {
      queue.throttleWrites(
          new WritebackThrottle<>(
              model.queueDepth(),
              spec.scheduler(),
              spec.rotational(),
              spec.queue().writeCache(),
              throttling(spec),
              KernelRule.KSWAPD_THREADS.in(experiment.kernel()),
              plugs));
    }
    return queue;
  }

  private WritebackThrottle.Mode throttling(DeviceSpec spec) {
    if (!spec.queue().throttlesWriteback()) {
      return WritebackThrottle.Mode.OFF;
    }
    return KernelRule.THROTTLING_FAVORS_ALL_SWAP.in(experiment.kernel())
        ? WritebackThrottle.Mode.FAVORS_SWAP
        : WritebackThrottle.Mode.FAVORS_KSWAPD;
  }

  /** Whether a device has writeback throttling. That needs a request queue. */
  boolean throttles(DeviceSpec device) {
    return KernelRule.WRITEBACK_THROTTLING.in(experiment.kernel()) && device.model().queued();
  }

  /** Has what is written to zram take memory. */
  void chargeZram(SwapCharges charges, PageContents contents) {
    for (int i = 0; i < areas.size(); i++) {
      AreaPlace area = areas.get(i);
      DeviceSpec device = devices.get(area.device()).spec();
      if (device.figures() instanceof Zram stated && device.hasZsmallocPool()) {
        if (pools[area.device()] == null) {
          pools[area.device()] = pool(device, stated, contents);
        }
        charges.onZram(i, poolOf(area.device()), area.firstPage());
      }
    }
    Arrays.stream(pools).filter(Objects::nonNull).forEach(zram::add);
  }

  private ZramPool pool(DeviceSpec device, Zram stated, PageContents contents) {

    return new ZramPool(
        device.name(),
        new Zsmalloc(KernelRule.ZSMALLOC_CHAIN.in(experiment.kernel())),
        stated.limitPages(),
        contents.compression(CompressionTimes.of(stated)),
        device
            .postProcessing()
            .backing()
            .map(
                backing ->
                    new BackingBlocks(
                        backing,
                        KernelRule.ZRAM_WRITEBACK_BATCH.in(experiment.kernel()) > 1,
                        KernelRule.ZRAM_USES_BLOCK_ZERO.in(experiment.kernel()))));
  }

  /**
   * A device with its writeback and recompression; null if it has neither.
   *
   * @param actors those of all devices
   */
  @Nullable ZramDevice postProcessed(
      int device, List<ActorRef<BlockDeviceMessage>> actors, VirtualClock repetitions) {
    DeviceSpec spec = devices.get(device).spec();
    PostProcessingSpec stated = spec.postProcessing();
    if (!stated.isUsed() || !(spec.figures() instanceof Zram primary)) {
      return null;
    }
    PageContents contents = new PageContents(experiment);

    return new ZramDevice(
        KernelThreads.daemon(postProcessing.indexOf(device)),
        poolOf(device),
        stated,
        contents.compression(CompressionTimes.of(stated.secondary().orElse(primary))),
        actors.get(device),
        actors.get(stated.backing().map(backing -> indexes.of(backing.device())).orElse(device)),
        firstBlocks[device],
        experiment.kernel(),
        WorkAccount.withoutJitter(experiment.machine().cpu().effectiveCosts()),
        repetitions);
  }

  /** The number of threads that make requests to zram devices. */
  int zramThreads() {
    return postProcessing.size();
  }

  boolean anyZramRequests() {
    return devices.stream().anyMatch(each -> !each.spec().postProcessing().requests().isEmpty());
  }

  /** Where slots are allocated, by priority. */
  ActiveAreas activeAreas() {
    ActiveAreas active = new ActiveAreas();
    int automatic = KernelRule.FIRST_AUTOMATIC_PRIORITY.in(experiment.kernel());
    for (AreaPlace area : areas) {
      int priority = area.spec().priority().orElse(automatic);
      if (area.spec().priority().isEmpty()
          && KernelRule.AUTOMATIC_PRIORITIES_DESCEND.in(experiment.kernel())) {
        automatic--;
      }
      active.add(slots(area), priority, area.spec().refusesLargeFolios(experiment.kernel()));
    }
    return active;
  }

  private AreaSlots slots(AreaPlace area) {
    boolean rotational = devices.get(area.device()).spec().rotational();
    return new AreaSlots(
        Math.toIntExact(area.spec().pages()),
        experiment.machine().cpus(),
        rotational,
        SlotAllocators.of(
            experiment, classes, area.spec(), rotational, isSynchronous(area.device())));
  }

  /** {@code SWP_SYNCHRONOUS_IO}. */
  boolean isSynchronous(int index) {
    return devices.get(index).spec().isSynchronous(experiment.kernel());
  }

  /** The indexes of the areas on rotational devices. */
  BitSet rotationalAreas() {
    BitSet rotational = new BitSet();
    for (int area = 0; area < areas.size(); area++) {
      rotational.set(area, devices.get(areas.get(area).device()).spec().rotational());
    }
    return rotational;
  }

  /** Slots of each area. */
  int[] areaPages() {
    return areas.stream().mapToInt(area -> Math.toIntExact(area.spec().pages())).toArray();
  }

  /** What a slot holds on its device. */
  int content(long entry) {
    AreaPlace area = areas.get(SwapEntry.area(entry));
    int page = area.firstPage() + SwapEntry.slot(entry);
    return devices.get(area.device()).queue().contents(new int[] {page})[0];
  }
}
