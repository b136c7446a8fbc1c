package io.faultline.study.capture;

import io.faultline.config.CaptureExperiment;
import io.faultline.config.Experiment;
import io.faultline.config.Release;
import io.faultline.config.Sizes;
import io.faultline.device.DeviceModel;
import io.faultline.study.output.ShellScript;
import io.faultline.study.output.ShellWords;
import io.faultline.trace.Capture;
import io.faultline.trace.CaptureFacts;
import io.faultline.trace.CapturedLayout.Place;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A swap area of the captured machine, as an administrator's commands name it. A capture may come
 * from anyone, and root runs the commands, so a name that is not plain becomes a placeholder.
 */
record HostArea(Capture capture, Experiment captured, int number) {
  private static final String UNKNOWN_PATH = "SWAP_AREA";
  private static final String UNKNOWN_DISK = "DRIVE";
  private static final int KIB_OF_PAGE = 4;
  private static final int BYTES_OF_PAGE = 4096;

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

  /** The commands that set the flag of some areas, one after the other. */
  static List<String> reopened(List<HostArea> areas, boolean rotational) {
    List<String> commands = new ArrayList<>(prerequisites(areas));
    commands.add(
        areas.stream()
            .map(area -> ShellScript.command("swap_line", area.path()))
            .collect(
                Collectors.joining(
                    "; ",
                    "need_room_for \"$(",
                    ")\" 'Stop the workload and repeat this step, or change the flag with a udev rule and a reboot.'")));
    areas.forEach(area -> commands.add(area.setRotational(rotational)));
    return commands;
  }

  static List<String> prerequisites(List<HostArea> areas) {
    return areas.stream()
        .flatMap(
            area ->
                Stream.of(
                    ShellScript.command("need_swap", area.path()),
                    ShellScript.command(
                        "need_file", "/sys/block/" + area.disk() + "/queue/rotational")))
        .distinct()
        .toList();
  }

  /**
   * The files that clear the flag at each boot, with their lines. A path is a word of the shell.
   * systemd waits for udev before it turns on a partition, but not before a file. That wait is no
   * requirement, so the swap file also comes up if the drive gets another name.
   */
  static Map<String, List<String>> bootFiles(List<HostArea> areas) {
    Map<String, List<String>> files = new LinkedHashMap<>();
    for (HostArea area : areas) {
      files.put(
          ShellScript.command("/etc/udev/rules.d/90-faultline-" + area.disk() + ".rules"),
          List.of(
              "ACTION!=\"remove\", KERNEL==\"%s\", ATTR{queue/rotational}=\"0\""
                  .formatted(area.disk())));
      if (!area.path().startsWith("/dev/")) {
        String device = "dev-" + area.disk().replace("-", "\\x2d").replace('!', '-') + ".device";
        files.put(
            "\"/etc/systemd/system/$(%s).d/zz-faultline-udev.conf\""
                .formatted(
                    ShellScript.command("systemd-escape", "--path", "--suffix=swap", area.path())),
            List.of("[Unit]", "Wants=" + device, "After=" + device));
      }
    }
    return files;
  }

  /** Before Linux 6.19, {@code set_rotational} relies on a mark that a reboot removes. */
  private boolean swapoffReadsFlag() {
    return capture
        .facts()
        .text("kernel")
        .flatMap(Release::of)
        .filter(release -> release.since(Release.V6_19))
        .isEmpty();
  }

  private String setRotational(boolean rotational) {
    List<String> swapon =
        new ArrayList<>(List.of("set_rotational", rotational ? "1" : "0", disk(), path()));
    capture.facts().numberOfArea(number, "priority").stream()
        .filter(priority -> priority >= 0)
        .forEach(priority -> Collections.addAll(swapon, "-p", String.valueOf(priority)));
    field("discard")
        .filter(List.of("once", "pages", "both")::contains)
        .ifPresent(
            policy -> swapon.add(policy.equals("both") ? "--discard" : "--discard=" + policy));
    return ShellWords.line(swapon);
  }

  /** What to know before some areas are {@link #reopened}. */
  static List<String> cautions(List<HostArea> areas) {
    List<String> cautions = new ArrayList<>();
    cautions.add(
        "swapoff reads %s back into memory, which can stall programs. The commands stop if that does not fit."
            .formatted(used(areas).map(Sizes::inWords).orElse("the whole area")));
    cautions.addAll(placeholders(areas));
    if (areas.stream().anyMatch(area -> area.field("discard").isEmpty())) {
      cautions.add(
          "If /etc/fstab has a discard option, append --discard to the line set_rotational at the end of each script.");
    }
    if (areas.get(0).swapoffReadsFlag()) {
      cautions.add("After a reboot, capture again first.");
    }
    return cautions;
  }

  static List<String> placeholders(List<HostArea> areas) {
    List<String> cautions = new ArrayList<>();
    if (areas.stream().anyMatch(area -> area.path().equals(UNKNOWN_PATH))) {
      cautions.add("Replace " + UNKNOWN_PATH + " with the name in /proc/swaps.");
    }
    if (areas.stream().anyMatch(area -> area.disk().equals(UNKNOWN_DISK))) {
      cautions.add("Replace " + UNKNOWN_DISK + " with the drive's name in lsblk.");
    }
    return cautions;
  }

  /** The pages in those areas that state them; empty if none does. */
  private static Optional<Long> used(List<HostArea> areas) {
    return areas.stream()
        .flatMap(area -> area.capture.facts().numberOfArea(area.number, "used").stream().boxed())
        .reduce(Long::sum);
  }

  /**
   * Why {@code need_room} would have refused to empty some areas during the capture, as a sentence
   * without its period; empty if the capture does not show that.
   */
  static Optional<String> lackOfRoom(List<HostArea> areas) {
    CaptureFacts facts = areas.get(0).capture.facts();
    long pages = used(areas).orElse(0L);
    long available =
        facts.number("before.meminfo.memavailable").orElse(Long.MAX_VALUE) / KIB_OF_PAGE;
    if (pages > available / 2) {
      return Optional.of(
          "swapoff would read %s back into memory, and only %s is available"
              .formatted(Sizes.inWords(pages), Sizes.inWords(available)));
    }
    long limit = facts.number("before.memory.max").orElse(Long.MAX_VALUE) / BYTES_OF_PAGE;
    long back =
        Math.min(pages, facts.number("before.memory.swap.current").orElse(0) / BYTES_OF_PAGE);
    long held =
        (facts.number("before.memory.stat.anon").orElse(0)
                + facts.number("before.memory.stat.shmem").orElse(0))
            / BYTES_OF_PAGE;
    return back > 0 && held + back > 0.9 * limit
        ? Optional.of(
            "swapoff would read %s back into a cgroup whose limit of %s has no room for that"
                .formatted(Sizes.inWords(back), Sizes.inWords(limit)))
        : Optional.empty();
  }
}
