package io.faultline.study.grade;

import io.faultline.config.CaptureExperiment;
import io.faultline.config.CpuModel;
import io.faultline.config.Experiment;
import io.faultline.config.FileSpec;
import io.faultline.config.Kernel;
import io.faultline.config.Lru;
import io.faultline.config.MachineSpec;
import io.faultline.config.ObjectSpec;
import io.faultline.config.ProcessSpec;
import io.faultline.config.ReadaheadSpec;
import io.faultline.config.UserClasses;
import io.faultline.config.VmaSpec;
import io.faultline.study.output.Evidence;
import io.faultline.trace.Capture;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** What the recordings behind the grades do not cover. A sweep stores these names. */
public enum Unrecorded {
  UNFAITHFUL_REPLAY("A replay that is not faithful needs a new capture."),
  LOCK_PATCH("A lock patch needs a measurement on a physical machine."),
  CONTENDED_LOCK("A contended lock needs a measurement on a physical machine."),
  CPUS("Over 8 busy CPUs, or a physical CPU model, need a measurement on such a machine."),
  CHANGED_KERNEL(
      "A policy or rule that this kernel lacks needs a recording of a real patch (tools/record/try-patch)."),
  RELEASE(
      "A release without recordings needs a real trial, or a repeat on Linux 6.1, 6.12 or 7.3."),
  MEMORY(
      "Over 2 GiB of memory in use needs a measurement on a real machine, or a smaller workload."),
  SCALED("A scaled-down machine needs a repeat with --scale 1, and without lock-scale."),
  SURVIVORS("Means without the killed or failed runs need a workload that always completes."),
  CONSTANT_DRIVE("An effect of constant latencies needs a repeat with devices.NAME.spread=1."),
  CAPTURED_RECLAIM("A capture of a machine that is short of memory needs a trial on that machine."),
  DAEMON("systemd-oomd, the kubelet and Senpai need a trial on a real machine."),
  DEVICE("I/O errors, recompression and custom drives need a trial on a real machine."),
  HIBERNATION("Hibernation needs a trial on a real machine."),
  SCHEDULE("A schedule of held threads needs a repeat without it."),
  UNKNOWN("Rows without this version's status.json need a new sweep.");

  /** Twice the memory of the largest recorded machines. */
  private static final long MOST_PAGES = 2L << 18;

  private final String need;

  Unrecorded(String need) {
    this.need = need;
  }

  String need() {
    return need;
  }

  /** What an experiment has of these, as far as that is known before it runs. */
  public static Set<Unrecorded> in(Experiment experiment, Evidence evidence) {
    Set<Unrecorded> found = EnumSet.allOf(Unrecorded.class);
    found.removeIf(each -> !each.isIn(experiment, evidence));
    return found;
  }

  /** What either of two sides has. */
  public static Set<Unrecorded> union(Set<Unrecorded> some, Set<Unrecorded> others) {
    Set<Unrecorded> both = EnumSet.noneOf(Unrecorded.class);
    both.addAll(some);
    both.addAll(others);
    return both;
  }

  private boolean isIn(Experiment experiment, Evidence evidence) {
    return switch (this) {
      case UNFAITHFUL_REPLAY -> !evidence.warnings().isEmpty();
      case LOCK_PATCH -> evidence.kernelOverrides().stream().anyMatch(Unrecorded::patchesLock);
      case CPUS ->
          evidence.manyBusyCpus()
              || experiment.machine().cpu().model().kind() != CpuModel.Kind.GUEST;
      case CHANGED_KERNEL ->
          !evidence.kernelOverrides().stream().allMatch(Unrecorded::patchesLock)
              || hasForeignPolicy(experiment);
      case RELEASE -> !evidence.unrecordedReleases().isEmpty();
      case MEMORY -> pagesInUse(experiment) > MOST_PAGES;
      case CAPTURED_RECLAIM ->
          CaptureExperiment.in(experiment).flatMap(Capture::reclaim).isPresent();
      case DAEMON ->
          experiment.oomd().isPresent()
              || experiment.kubelet().isPresent()
              || !experiment.senpais().isEmpty();
      case DEVICE ->
          experiment.devices().stream()
              .anyMatch(
                  each ->
                      each.errors().any()
                          || each.actor().isPresent()
                          || each.postProcessing().secondary().isPresent());
      case HIBERNATION -> experiment.hibernation().isPresent();
      case SCHEDULE -> !experiment.schedule().isEmpty();
      case SCALED -> experiment.machine().cpu().lockScale() > 1;
      case CONTENDED_LOCK, SURVIVORS, CONSTANT_DRIVE, UNKNOWN -> false;
    };
  }

  /** Whether a key, or a setting of it, removes or splits a lock. */
  public static boolean patchesLock(String key) {
    return key.matches("(patches|rules)\\.locks.*");
  }

  /** Whether it has a policy that no setting of its kernel selects. */
  private static boolean hasForeignPolicy(Experiment experiment) {
    Kernel kernel = experiment.kernel();
    MachineSpec machine = experiment.machine();
    ReadaheadSpec readahead = experiment.readahead();
    boolean ownReadahead =
        readahead.algorithm().equals(ReadaheadSpec.NO_READAHEAD) // vm.page-cluster=0
            || readahead.equals(kernel.readahead(readahead.vma(), 0));
    return !ownReadahead
        || machine.lru().equals(Lru.EXACT)
        || UserClasses.isName(machine.lru().word())
        || !machine.slotAllocator().builtIn(kernel).equals(Optional.of(kernel))
        || experiment.zswap().filter(zswap -> !zswap.isAsIn(kernel)).isPresent()
        || !experiment.swapoffs().stream().allMatch(swapoff -> swapoff.isAsIn(kernel));
  }

  private static long pagesInUse(Experiment experiment) {
    long data =
        experiment.processes().stream().mapToLong(Unrecorded::pages).sum()
            + experiment.objects().stream().mapToLong(ObjectSpec::pages).sum()
            + experiment.files().stream().mapToLong(FileSpec::pages).sum();
    // A capture has the whole mappings of its processes, but replays only their swap-ins.
    return CaptureExperiment.in(experiment).isPresent()
        ? 0
        : Math.min(data, experiment.machine().memoryPages());
  }

  private static long pages(ProcessSpec process) {
    return process
        .trace()
        .map(spec -> spec.trace().peakPages())
        .orElseGet(() -> process.vmas().stream().mapToLong(VmaSpec::pages).sum());
  }
}
