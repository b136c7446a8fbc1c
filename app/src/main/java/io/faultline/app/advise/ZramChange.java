package io.faultline.app.advise;

import io.faultline.config.Experiment;
import io.faultline.config.Sizes;
import io.faultline.config.SwapAreaSpec;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The shell commands that add, replace or remove swap on zram. A device that is set up cannot be
 * changed, so a trial adds another one in front of it, and only a reboot replaces it.
 *
 * @param wanted the device that the machine should have; empty for none
 * @param existing the names of the devices that it has, or is assumed to have
 */
record ZramChange(Optional<Device> wanted, List<String> existing, Host host) {

  /** The last file name wins, and every drop-in outranks zram-generator.conf. */
  static final String DROP_IN = "/etc/systemd/zram-generator.conf.d/zz-faultline.conf";

  /** Defines a test of whether the pages of a swap area fit into half of the available memory. */
  static final String FITS =
      """
      fits() {
        awk -v area="$1" '$1 == area { used = $4 } $1 == "MemAvailable:" { free = $2 }
          END { exit !(2 * used < free) }' /proc/swaps /proc/meminfo
      }""";

  private static final String SWAPOFF_WARNING =
      """
      # Warning: swapoff moves every page of the zram device back into memory. This can stall the
      # machine, so it is done only if the pages fit into half of the available memory.
      """;

  private static final String ADDED = Tunable.SAVED + "/zram-added";
  private static final String REMOVED = Tunable.SAVED + "/zram-removed";

  /** Size and limit are shares of memory, so that they fit a machine of any size. */
  record Device(String compressor, double size, double limit) {}

  /** The change that a setting makes to zram; empty if it makes none. */
  static Optional<ZramChange> of(
      Map<Knob, String> turned, Experiment stated, Experiment advised, Host host) {
    List<SwapAreaSpec> before = MachineKnob.onZram(stated);
    List<SwapAreaSpec> after = MachineKnob.onZram(advised);
    if (before.equals(after)) {
      return Optional.empty();
    }
    List<String> existing =
        host.examined()
            ? host.zram().stream().map(Host.ZramSwap::name).toList()
            : IntStream.range(0, before.size()).mapToObj(number -> "zram" + number).toList();
    Optional<Device> wanted =
        after.isEmpty() ? Optional.empty() : Optional.of(device(turned, advised, host));
    return Optional.of(new ZramChange(wanted, existing, host));
  }

  /** Whatever the advice does not change stays as the host has it. */
  private static Device device(Map<Knob, String> turned, Experiment advised, Host host) {
    double pages =
        host.isAtFullSize(advised) ? host.memoryKib() / 4.0 : advised.machine().memoryPages();
    String compressor = MachineKnob.compressor(advised);
    double size = MachineKnob.onZram(advised).stream().mapToLong(SwapAreaSpec::pages).sum() / pages;
    if (host.zram().isEmpty()) {
      return new Device(compressor, size, MachineKnob.zramLimitPages(advised) / pages);
    }
    double kib = host.memoryKib();
    return new Device(
        turned.containsKey(MachineKnob.COMPRESSION)
            ? compressor
            : host.zram().get(0).compressor().orElse(compressor),
        turned.containsKey(MachineKnob.SIZE)
            ? size
            : host.zram().stream().mapToLong(Host.ZramSwap::kib).sum() / kib,
        host.zram().stream().anyMatch(device -> device.limitKib() == 0)
            ? 0
            : host.zram().stream().mapToLong(Host.ZramSwap::limitKib).sum() / kib);
  }

  List<String> tryNow() {
    if (wanted.isEmpty()) {
      return List.of(
          FITS,
          SWAPOFF_WARNING
              + """
              grep '^/dev/zram' /proc/swaps | while read -r zram _ _ _ priority; do
                if fits "$zram" && swapoff "$zram"; then
                  echo "$zram $priority" >> %s
                else
                  echo "$zram stays on. Make the change persistent and reboot instead." >&2
                fi
              done"""
                  .formatted(REMOVED));
    }
    Device device = wanted.get();
    List<String> steps = new ArrayList<>();
    steps.add("[ ! -s " + ADDED + " ]");
    steps.add("{ [ -d /sys/class/zram-control ] || modprobe zram; }");
    steps.add("size=" + ofMemory(device.size));
    steps.add("zram=$(zramctl --find --algorithm " + device.compressor + " --size \"$size\")");
    steps.add("echo \"$zram\" > " + ADDED);
    if (device.limit > 0) {
      steps.add("limit=" + ofMemory(device.limit));
      steps.add("echo \"$limit\" > \"/sys/block/${zram##*/}/mem_limit\"");
    }
    steps.add("mkswap \"$zram\"");
    steps.add("swapon --priority 32767 \"$zram\"");
    return List.of(
        "# Add a zram device in front of all other swap areas. No existing device is emptied.\n"
            + String.join(" &&\n  ", steps)
            + " ||\n  echo 'No zram device was added. Undo any earlier trial first.' >&2");
  }

  static String ofMemory(double share) {
    return "$(awk '/^MemTotal:/ { printf \"%.0fK\", $2 * " + number(share) + " }' /proc/meminfo)";
  }

  private static String number(double share) {
    return BigDecimal.valueOf(share).round(new MathContext(3)).stripTrailingZeros().toPlainString();
  }

  /** Runs the commands that write the drop-in files only if zram-generator can act on its own. */
  String guarded(List<String> commands) {
    String guards =
        """
        if systemctl list-unit-files --state=enabled | grep zram; then
          echo 'That service manages zram. Disable it without stopping it, then repeat this step.' >&2
        """;
    if (wanted.isPresent()) {
      guards +=
          """
          elif grep '^/dev/%s ' /proc/mounts; then
            echo '%1$s holds a file system. Run faultline advise with --this-machine.' >&2
          elif [ ! -e /lib/systemd/system-generators/zram-generator ]; then
            echo 'Install zram-generator (Debian: systemd-zram-generator), then repeat this step.' >&2
          """
              .formatted(name());
    }
    return guards + "else\n" + String.join("\n", commands).indent(2) + "fi";
  }

  /**
   * The lines of the drop-in file. The size is given twice: zram-generator before 1.1 knows only
   * {@code zram-fraction} and {@code max-zram-size}, and in later versions these two outrank {@code
   * zram-size} even if they come from another file.
   */
  List<String> dropIn() {
    List<String> lines = new ArrayList<>();
    wanted.ifPresent(
        device -> {
          lines.add("[" + name() + "]");
          lines.add("compression-algorithm = " + device.compressor);
          lines.add("zram-size = ram * " + number(device.size));
          lines.add("zram-fraction = " + number(device.size));
          lines.add("max-zram-size = none");
          lines.add("host-memory-limit = none");
          if (device.limit > 0) {
            lines.add("zram-resident-limit = ram * " + number(device.limit));
          }
          lines.add("swap-priority = 32767");
        });
    existing.stream()
        .skip(wanted.isPresent() ? 1 : 0)
        .forEach(name -> lines.addAll(List.of("[" + name + "]", "host-memory-limit = 0")));
    return lines;
  }

  private String name() {
    return existing.isEmpty() ? host.freeZram() : existing.get(0);
  }

  /** zram-generator resets a device that is swapped off, so its unit has to set it up again. */
  List<String> undo() {
    if (wanted.isEmpty()) {
      return List.of(
          """
          if [ -s %s ]; then
            while read -r zram priority; do
              [ "$priority" -ge 0 ] || priority=-1
              swapon --priority "$priority" "$zram" || systemctl start "dev-${zram##*/}.swap"
            done < %1$s
            rm %1$s
          fi"""
              .formatted(REMOVED));
    }
    return List.of(
        FITS,
        SWAPOFF_WARNING
            + """
            if [ -s %s ] && read -r zram < %1$s; then
              if fits "$zram"; then
                swapoff "$zram"; zramctl --reset "$zram" && rm %1$s
              else
                echo "$zram holds too many pages to empty it safely. Reboot instead." >&2
              fi
            fi"""
                .formatted(ADDED));
  }

  /** What the reader has to know before running the commands. */
  List<String> warnings(Experiment stated) {
    List<String> warnings = new ArrayList<>();
    long usedKib = host.zram().stream().mapToLong(Host.ZramSwap::usedKib).sum();
    if (usedKib > 0) {
      warnings.add(
          "zram is in use and holds %s. The safe way to change it is step 2, followed by a reboot."
              .formatted(Sizes.inWords(usedKib / 4)));
    }
    List<String> foreign =
        host.zram().stream().filter(each -> !each.generated()).map(Host.ZramSwap::name).toList();
    if (!foreign.isEmpty()) {
      warnings.add(
          "zram-generator did not set up "
              + String.join(", ", foreign)
              + ". Before you reboot, disable whatever did (such as zram-tools, zram-config or a udev"
              + " rule), but do not stop it: stopping it empties the device.");
    }
    if (wanted.isEmpty()) {
      warnings.add(
          "This removes swap on zram. If swapon --show lists no swap area on a drive, the machine"
              + " is left without swap.");
      return warnings;
    }
    if (host.examined() && stated.swapAreas().size() > existing.size()) {
      warnings.add(
          "Restart the processes that swap after step 1. A page that has been on a drive can keep"
              + " going back there, while zram takes memory. Until its restart, a process may gain"
              + " nothing or get slower. To check, run swapon --show. If the drive's USED column"
              + " does not fall, the pages are still going there.");
    }
    if (!existing.isEmpty()) {
      warnings.add(
          "In step 1 your existing zram stays on behind the new device. The machine matches the"
              + " emulation only after step 2 and a reboot.");
    }
    Device device = wanted.get();
    if (device.limit > 0) {
      warnings.add(
          "The memory limit of zram survives a reboot only with zram-generator 1.2 or later.");
    } else if (device.size > 0.9) {
      warnings.add(
          "The zram device has no memory limit. If your pages compress badly, it can fill memory"
              + " before it is full. Compare DATA with TOTAL in the output of zramctl.");
    }
    boolean mayRunKubelet = host.runsKubelet() || host.source() == Host.Source.SNAPSHOT;
    if (!host.examined() || (mayRunKubelet && stated.swapAreas().isEmpty())) {
      warnings.add(
          "On a Kubernetes node, set failSwapOn: false first. By default the kubelet does not start"
              + " while swap is on.");
    }
    return warnings;
  }
}
