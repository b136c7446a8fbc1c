package io.faultline.study.capture;

import io.faultline.config.CaptureExperiment;
import io.faultline.config.Experiment;
import io.faultline.config.Release;
import io.faultline.config.Sizes;
import io.faultline.device.DeviceModel;
import io.faultline.study.output.ShellWords;
import io.faultline.trace.Capture;
import io.faultline.trace.CaptureFacts;
import io.faultline.trace.CapturedLayout.Place;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A swap area of the captured machine, as an administrator's commands name it. A capture may come
 * from anyone, and root runs the commands, so a name that is not plain becomes a placeholder.
 */
record HostArea(Capture capture, Experiment captured, int number) {
  private static final String UNKNOWN_PATH = "SWAP_AREA";
  private static final String UNKNOWN_DISK = "DRIVE";
  private static final int KIB_OF_PAGE = 4;

  /** The number of a partition, as in {@code sda2} and {@code nvme0n1p2}. */
  private static final Pattern PARTITION =
      Pattern.compile("^((?:[shv]|xv)d[a-z]+)[0-9]+$|^(.*[0-9])p[0-9]+$");

  static Stream<HostArea> of(Capture capture, Experiment captured) {
    return capture.facts().areas().stream().map(number -> new HostArea(capture, captured, number));
  }

  private Optional<String> field(String name) {
    return capture.facts().ofArea(number, name);
  }

  private Optional<String> deviceName(String name) {
    return field(name).filter(value -> value.matches("\\w[\\w.!-]{0,63}"));
  }

  /** The name of its device in the replay. */
  String drive() {
    return CaptureExperiment.drive(number);
  }

  boolean isRotational() {
    return capture.facts().isRotational(number);
  }

  /** Whether the capture shows a drive without seeks. An idle one may be a real hard disk. */
  boolean answersLikeFlash() {
    return of(capture, captured)
        .filter(
            other ->
                other.number == number
                    || (other.disk().equals(disk()) && !disk().equals(UNKNOWN_DISK)))
        .anyMatch(HostArea::hasFastReads);
  }

  private boolean hasFastReads() {
    long reads =
        capture.swapIns().stream()
            .filter(each -> each.missed() && each.slot().area() == number)
            .filter(each -> capture.layout().source(each) == Place.DEVICE)
            .count();
    return reads >= Streams.SHORTEST
        && !capture.facts().isZram(number)
        && captured.device(drive()).model() != DeviceModel.HARD_DISK;
  }

  /** False if it already discards freed clusters, or its drive is known not to support that. */
  boolean mayLackDiscard() {
    return answersLikeFlash()
        && !field("discards").orElse("").equals("0")
        && !List.of("pages", "both").contains(field("discard").orElse(""));
  }

  String disk() {
    return deviceName("disk")
        .or(() -> deviceName("device").map(name -> PARTITION.matcher(name).replaceFirst("$1$2")))
        .orElse(UNKNOWN_DISK);
  }

  private String path() {
    return field("path")
        .map(path -> path.replace("\\040", " "))
        .filter(path -> path.matches("/[ -~&&[^\\\\]]{1,255}"))
        .or(
            () ->
                deviceName("device")
                    .filter(any -> field("type").orElse("").equals("partition"))
                    .map(name -> "/dev/" + name))
        .orElse(UNKNOWN_PATH);
  }

  /**
   * The commands that set the flag of some areas. Each swapon runs even after a failure.
   *
   * <p>Where {@link #swapoffReadsFlag}, the flag first gets back the value that swapon saw. No file
   * of the kernel has that value, so a mark in /run tells whether these commands have changed it.
   */
  static List<String> reopened(List<HostArea> areas, boolean rotational) {
    List<String> restore = new ArrayList<>();
    List<String> change = new ArrayList<>();
    areas.forEach(area -> change.add(ShellWords.line(List.of("swapoff", area.path()))));
    for (String disk : areas.stream().map(HostArea::disk).distinct().toList()) {
      String flag = ShellWords.line(List.of("/sys/block/" + disk + "/queue/rotational"));
      change.add("echo %s > %s".formatted(rotational ? 1 : 0, flag));
      if (areas.get(0).swapoffReadsFlag()) {
        String mark = ShellWords.line(List.of("/run/faultline-" + disk));
        restore.add("if [ -e %s ]; then echo 0; else echo 1; fi > %s".formatted(mark, flag));
        change.add((rotational ? "rm -f " : "touch ") + mark);
      }
    }
    change.addAll(0, restore);
    return Stream.concat(
            Stream.of(String.join(" && ", change)), areas.stream().map(HostArea::swapon))
        .toList();
  }

  /**
   * Before 68f78bf55b24 in Linux 6.19, swapoff reads the drive's flag again to decide whether to
   * lower {@code nr_rotate_swap} (mm/swapfile.c). Any value but 0 keeps VMA readahead off. The
   * precaution does no harm on a kernel that has a backport, or whose version is unknown.
   */
  private boolean swapoffReadsFlag() {
    return capture
        .facts()
        .text("kernel")
        .flatMap(Release::of)
        .filter(release -> release.since(Release.V6_19))
        .isEmpty();
  }

  private String swapon() {
    List<String> swapon = new ArrayList<>(List.of("swapon"));
    capture.facts().numberOfArea(number, "priority").stream()
        .filter(priority -> priority >= 0)
        .forEach(priority -> Collections.addAll(swapon, "-p", String.valueOf(priority)));
    field("discard")
        .filter(List.of("once", "pages", "both")::contains)
        .ifPresent(
            policy -> swapon.add(policy.equals("both") ? "--discard" : "--discard=" + policy));
    swapon.add(path());
    return ShellWords.line(swapon);
  }

  /** What to know before some areas are {@link #reopened}. */
  static List<String> cautions(List<HostArea> areas) {
    List<String> cautions = new ArrayList<>(List.of(swapoffRisk(areas)));
    if (areas.stream().anyMatch(area -> area.path().equals(UNKNOWN_PATH))) {
      cautions.add("Replace " + UNKNOWN_PATH + " with the name in /proc/swaps.");
    }
    if (areas.stream().anyMatch(area -> area.disk().equals(UNKNOWN_DISK))) {
      cautions.add("Replace " + UNKNOWN_DISK + " with the drive's name in lsblk.");
    }
    if (areas.stream().anyMatch(area -> area.field("discard").isEmpty())) {
      cautions.add("If /etc/fstab has a discard option, add it to swapon.");
    }
    if (areas.get(0).swapoffReadsFlag()) {
      cautions.add("After a reboot, capture again first.");
    }
    return cautions;
  }

  static String swapoffRisk(List<HostArea> areas) {
    CaptureFacts facts = areas.get(0).capture.facts();
    List<OptionalLong> used =
        areas.stream().map(area -> facts.numberOfArea(area.number, "used")).toList();
    long pages = used.stream().flatMapToLong(OptionalLong::stream).sum();
    String reads =
        "swapoff reads %s back into memory"
            .formatted(
                used.contains(OptionalLong.empty()) ? "the whole area" : Sizes.inWords(pages));
    long available =
        facts.number("before.meminfo.memavailable").orElse(Long.MAX_VALUE) / KIB_OF_PAGE;
    return pages > available
        ? "%s, but only %s is available. Stop the workload first, or processes can be OOM-killed."
            .formatted(reads, Sizes.inWords(available))
        : reads
            + ". That can stall programs, and get them OOM-killed if the machine or their cgroup lacks the room.";
  }
}
